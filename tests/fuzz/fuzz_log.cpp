// Fuzzes the log reader. The result must not depend on how the log is split into chunks.
#include "fuzz.h"
#include "operate/logs/knownerrors.h"
#include "operate/logs/nodelog.h"

#include <fuzzer/FuzzedDataProvider.h>

#include <algorithm>

using namespace das;
using namespace Qt::StringLiterals;

namespace {

/// Returns all events of the log. The reader receives chunks whose sizes cycle through
/// `chunkSizes`.
QList<LogEvent> readEvents(const QByteArray &log, const QList<qsizetype> &chunkSizes)
{
    QList<LogEvent> events;
    const auto appendEvent = [&events](const LogEvent &event) { events.append(event); };
    LogReader reader;
    reader.beginFile(u"file"_s, appendEvent);
    qsizetype chunkIndex = 0;
    for (qsizetype offset = 0; offset < log.size(); ++chunkIndex) {
        const qsizetype chunkSize =
            std::min(chunkSizes[chunkIndex % chunkSizes.size()], log.size() - offset);
        reader.feed(QByteArrayView(log).sliced(offset, chunkSize), appendEvent);
        offset += chunkSize;
    }
    return events + reader.pending();
}

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    FuzzedDataProvider input(data, size);
    QList<qsizetype> chunkSizes;
    for (int i = 0; i < 4; ++i)
        chunkSizes.append(input.ConsumeIntegral<uint8_t>() + 1);
    const QByteArray log = QByteArray::fromStdString(input.ConsumeRemainingBytesAsString());

    const QList<LogEvent> events = readEvents(log, {log.size() + 1});
    fuzz::require(events == readEvents(log, chunkSizes),
                  u"chunks of any size give the same events"_s);
    LogFacts facts;
    for (const LogEvent &event : events) {
        updateFactsFromLogEvent(facts, event);
        findKnownErrors(event, false);
    }
    NodeLog node;
    node.beginFile(u"file"_s);
    node.feed(log);
    fuzz::require(node.facts() == facts, u"NodeLog finds the same facts as collectFact()"_s);
    return 0;
}
