#include "setup/services/svn/svnhandshake.h"

#include "base/network/http.h"
#include "base/support/text.h"
#include "setup/services/hostaddress.h"

#include <QRegularExpression>
#include <QUrl>

namespace das {

namespace {

constexpr qsizetype kMaxSvnGreetingLength = 4096;
constexpr qsizetype kMaxHttpHeaderLength = qsizetype(16) * 1024;
/// The number of bytes that are read to identify an unexpected protocol.
constexpr qsizetype kProtocolDetectionByteCount = 60;

QString protocolDisplayName(const QString &scheme)
{
    if (scheme == "svn"_L1)
        return u"Subversion"_s;
    return scheme == "https"_L1 ? u"TLS"_s : u"HTTP"_s;
}

/// Reads the server's first response into `bytes`. Returns false if the response does not match the
/// protocol of the repository URL (svn, http or https).
bool respondsWithExpectedProtocol(ProbeSocket &socket, const SvnTarget &target, QByteArray &bytes)
{
    if (target.scheme == "https"_L1) {
        bytes = socket.write(tlsClientHello()) ? socket.read(2) : QByteArray();
        // The first two bytes identify a TLS handshake record or a TLS alert.
        return bytes == "\x16\x03" || bytes == "\x15\x03";
    }
    const bool isSvnScheme = target.scheme == "svn"_L1;
    const QByteArray expectedPrefix = isSvnScheme ? "( success ( "_ba : "HTTP/"_ba;
    if (isSvnScheme || socket.write(httpOptionsRequest(target)))
        bytes = socket.read(expectedPrefix.size());
    if (bytes != expectedPrefix)
        return false;
    bytes += isSvnScheme ? socket.readUntil(" ) ) ) ", kMaxSvnGreetingLength)
                         : socket.readUntil("\r\n\r\n", kMaxHttpHeaderLength);
    return true;
}

QString wrongProtocolHint(const SvnTarget &target, const QByteArray &bytes)
{
    if (target.scheme == "https"_L1 && bytes.startsWith("HTTP/"))
        return Text::tr("Use http:// for this port, or enter the https port");
    if (target.scheme == "svn"_L1 && bytes.startsWith("HTTP/"))
        return Text::tr("Use http:// for this port, or enter the port of svnserve, usually 3690");
    if (target.scheme != "svn"_L1 && bytes.startsWith("( success "))
        return Text::tr("Use svn:// for this port");
    return Text::tr("Check scheme and port. svnserve usually has port 3690, web servers 80 or 443");
}

} // namespace

bool isSvnGreeting(const QByteArray &bytes)
{
    static const QRegularExpression pattern(
        u"\\A\\( success \\( \\d{1,4} \\d{1,4} \\( [^()]*\\) \\( [^()]*\\) \\) \\) \\z"_s);
    return pattern.match(QString::fromLatin1(bytes)).hasMatch();
}

std::optional<HttpHead> parseHttpHead(const QByteArray &bytes)
{
    const std::optional<HttpResponse> response = parseHttpResponse(bytes);
    if (!response)
        return {};
    static const QRegularExpression basicAuthPattern(u"\\bBasic\\b"_s,
                                                     QRegularExpression::CaseInsensitiveOption);
    const bool offersBasicAuth =
        response->headerValues("WWW-Authenticate"_L1).join(u' ').contains(basicAuthPattern);
    return HttpHead{response->status, response->headerValues("Server"_L1).value(0),
                    response->headerValues("Date"_L1).value(0),
                    response->status == 401 && !offersBasicAuth};
}

QString extractSvnVersion(const QString &server)
{
    static const QRegularExpression pattern(u"\\bSVN/(\\d+(?:\\.\\d+){1,2})"_s);
    return pattern.match(server).captured(1);
}

QByteArray httpOptionsRequest(const SvnTarget &target)
{
    const QUrl url(target.url);
    const QString path = url.path(QUrl::FullyEncoded);
    return formatHttpRequest("OPTIONS " + (path.isEmpty() ? "/"_ba : path.toLatin1()) + " HTTP/1.1",
                             {"Host: " + url.authority(QUrl::FullyEncoded).toLatin1(),
                              "User-Agent: das-setup", "Connection: close"});
}

QByteArray tlsClientHello()
{
    const QByteArray clientRandom(32, '\x2a');
    // The TLS ClientHello offers ECDHE and RSA key exchange with AES-128-GCM, and the groups x25519
    // and secp256r1.
    const QByteArray cipherSuites = QByteArray::fromHex("c02bc02f009c");
    const QByteArray tlsExtensions = QByteArray::fromHex("000a00060004001d0017"
                                                         "000b00020100"
                                                         "000d000a00080403080404010601");
    const auto withLengthPrefix = [](const QByteArray &bytes, int prefixByteCount) {
        QByteArray size;
        for (int shift = (prefixByteCount - 1) * 8; shift >= 0; shift -= 8)
            size.append(char((bytes.size() >> shift) & 0xff));
        return size + bytes;
    };
    const QByteArray clientHello =
        "\x03\x03"_ba + clientRandom + withLengthPrefix({}, 1) + withLengthPrefix(cipherSuites, 2) +
        withLengthPrefix(QByteArray(1, '\0'), 1) + withLengthPrefix(tlsExtensions, 2);
    return "\x16\x03\x01"_ba + withLengthPrefix("\x01"_ba + withLengthPrefix(clientHello, 3), 2);
}

ProbeResult<SvnHandshake> performSvnHandshake(const SvnTarget &target, ProbeRun &run)
{
    const QString protocol = protocolDisplayName(target.scheme);
    ProbeSocket socket(run, target.host, target.port);
    QByteArray bytes;
    const bool hasExpectedPrefix =
        socket.connectToHost() && respondsWithExpectedProtocol(socket, target, bytes);
    if (socket.failure() != SocketFailure::None)
        return std::unexpected(socket.fault(protocol));
    if (hasExpectedPrefix && (target.scheme == "https"_L1 || isSvnGreeting(bytes)))
        return SvnHandshake{socket.address(), {}, {}};
    if (const std::optional<HttpHead> httpHead = parseHttpHead(bytes);
        hasExpectedPrefix && httpHead)
        return SvnHandshake{socket.address(), *httpHead, QDateTime::currentDateTimeUtc()};
    if (socket.hasBytes())
        bytes += socket.readSome(kProtocolDetectionByteCount);
    return std::unexpected(ProbeError{Text::tr("%1 does not use %2: %3")
                                          .arg(formatHostAndPort(target.host, target.port),
                                               protocol, describeUnexpectedResponse(bytes, run)),
                                      wrongProtocolHint(target, bytes)});
}

} // namespace das
