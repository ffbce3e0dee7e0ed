// Fuzzes the parsers for the URL of a Subversion repository and for the first response of its
// server.
#include "fuzz.h"
#include "setup/services/clockdifference.h"
#include "setup/services/svn/svnhandshake.h"

using namespace das;
using namespace Qt::StringLiterals;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const QByteArray bytes = fuzz::bytesOf(data, size);
    isSvnGreeting(bytes);
    if (const std::optional<HttpHead> head = parseHttpHead(bytes)) {
        extractSvnVersion(head->server);
        parseHttpDate(head->date);
    }
    if (const auto target = parseSvnUrl(QString::fromUtf8(bytes))) {
        fuzz::require(target->port > 0 && target->port <= 65535, u"a URL has a port"_s);
        fuzz::require(!target->host.isEmpty(), u"a URL has a host"_s);
        const QByteArray request = httpOptionsRequest(*target);
        fuzz::require(request.count('\r') == request.count("\r\n") &&
                          request.count('\n') == request.count("\r\n") &&
                          request.indexOf("\r\n\r\n") == request.size() - 4,
                      u"a URL cannot add line breaks to the HTTP request"_s);
    }
    return 0;
}
