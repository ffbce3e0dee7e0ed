// Fuzzes the parsers for the responses of a ZooKeeper server.
#include "fuzz.h"
#include "setup/services/hadoop/zookeeperhandshake.h"

using namespace das;
using namespace Qt::StringLiterals;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const QByteArray bytes = fuzz::bytesOf(data, size);
    const Result<qsizetype> responseSize = zooKeeperResponseSize(bytes.left(4));
    fuzz::require(!responseSize || (*responseSize > 0 && *responseSize < 1000),
                  u"a response has fewer than 1000 bytes"_s);
    zooKeeperSessionId(bytes);
    if (const Result<ZooKeeperStatus> status = parseZooKeeperStatus(bytes)) {
        fuzz::require(status->version.size() + status->mode.size() <= bytes.size(),
                      u"a status is not longer than the input"_s);
    }
    return 0;
}
