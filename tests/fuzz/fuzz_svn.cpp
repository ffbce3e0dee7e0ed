// Reads the plan's URL of a repository and what a server there says first.
#include "fuzz.h"
#include "probe/clockdifference.h"
#include "probe/svn/svnhandshake.h"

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
        const QByteArray handshake = httpOptionsRequest(*target);
        fuzz::require(handshake.count('\r') == handshake.count("\r\n") &&
                          handshake.count('\n') == handshake.count("\r\n") &&
                          handshake.indexOf("\r\n\r\n") == handshake.size() - 4,
                      u"a request is one head"_s);
    }
    return 0;
}
