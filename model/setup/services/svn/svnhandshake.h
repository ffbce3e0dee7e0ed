#pragma once

#include "setup/services/probesocket.h"
#include "setup/services/svn/svnurl.h"

#include <QByteArray>
#include <QDateTime>

#include <optional>

namespace das {

/// Returns whether `bytes` are the greeting that svnserve sends to a new client, for example:
/// "( success ( 2 2 ( ) ( edit-pipeline ) ) ) "
bool isSvnGreeting(const QByteArray &bytes);

/// The status code and selected headers of an HTTP response.
struct HttpHead {
    int status = 0;
    /// The Server header, such as "Apache/2.4.62 (Debian) SVN/1.14.2". Empty if it is missing.
    QString server;
    /// The unparsed Date header, which gives the time of the server's clock.
    QString date;
    /// True if the server requires authentication (status 401) but does not offer the Basic scheme.
    /// The password must then not be sent with HTTP Basic authentication.
    bool forbidsBasicAuth = false;

    bool operator==(const HttpHead &) const = default;
};

/// Parses the status line and headers of an HTTP response. Returns std::nullopt if `bytes` are not
/// HTTP or the headers are incomplete.
std::optional<HttpHead> parseHttpHead(const QByteArray &bytes);

/// Returns the Subversion version ("1.14.2") in an HTTP Server header, or an empty string.
QString extractSvnVersion(const QString &server);

/// Returns an HTTP OPTIONS request for the repository URL. The request changes nothing on the
/// server.
QByteArray httpOptionsRequest(const SvnTarget &target);
/// Returns a TLS 1.2 ClientHello, to which any TLS server responds with a handshake or an alert.
QByteArray tlsClientHello();

/// The result of the first contact with a Subversion server, before any sign-in.
struct SvnHandshake {
    /// The IP address that the server's host name resolved to.
    QString address;
    /// The server's HTTP response. Only set for http:// URLs.
    HttpHead http;
    /// The time on this computer when the HTTP response arrived. Only set for http:// URLs.
    QDateTime localTimeAtResponse;
};

/// Connects to the server without signing in. Fails if the server cannot be reached or does not use
/// the protocol of the URL's scheme.
ProbeResult<SvnHandshake> performSvnHandshake(const SvnTarget &target, ProbeRun &run);

} // namespace das
