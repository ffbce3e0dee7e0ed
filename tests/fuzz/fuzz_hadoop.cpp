// Fuzzes the parsers for the responses of an HDFS NameNode: frame sizes, RPC replies, and the
// version mismatch error that Hadoop 1 sends.
#include "fuzz.h"
#include "setup/services/hadoop/hadooprpc.h"

using namespace das;
using namespace Qt::StringLiterals;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const QByteArray bytes = fuzz::bytesOf(data, size);
    const Result<qsizetype> frame = hadoopFrameSize(bytes.left(4));
    fuzz::require(!frame || *frame > 0, u"a frame has a size"_s);
    fuzz::require(parseOldHadoopIpcVersion(bytes) >= 0, u"a version is not negative"_s);
    if (const Result<HadoopReply> reply = parseHadoopReply(bytes)) {
        fuzz::require(reply->body.size() <= bytes.size() && reply->message.size() <= bytes.size(),
                      u"a reply is not longer than the input"_s);
    }
    return 0;
}
