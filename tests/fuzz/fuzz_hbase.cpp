// Fuzzes the parsers for the znodes that HBase writes into ZooKeeper.
#include "fuzz.h"
#include "setup/services/hadoop/hbaseznodes.h"

using namespace das;
using namespace Qt::StringLiterals;

namespace {

void requireValidServerAddress(const HBaseServer &server)
{
    fuzz::require(!server.host.isEmpty() && server.port > 0 && server.port <= 65535,
                  u"a server has a host and a port"_s);
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const QByteArray bytes = fuzz::bytesOf(data, size);
    if (const auto server = parseHBaseServerName(QString::fromUtf8(bytes)))
        requireValidServerAddress(*server);
    if (const Result<HBaseServer> master = parseHBaseServerZnode(bytes))
        requireValidServerAddress(*master);
    fuzz::require(parseHBaseVersion(bytes).size() <= bytes.size() &&
                      stripZnodeHeader(bytes).size() <= bytes.size(),
                  u"the content of a znode is not longer than the input"_s);
    return 0;
}
