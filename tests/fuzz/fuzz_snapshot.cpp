// Reads what a node says of its files.
#include "fuzz.h"
#include "pack/packsource.h"
#include "pack/snapshot.h"

#include <algorithm>

using namespace das;
using namespace Qt::StringLiterals;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const Result<QList<Snapshot>> all = readSnapshots(fuzz::bytesOf(data, size), u"file"_s);
    for (const Snapshot &snapshot : all.value_or(QList<Snapshot>())) {
        fuzz::require(std::ranges::all_of(snapshot.files.keys(), isSafeRelativePath),
                      u"no file leaves the home"_s);
        const Result<QList<Snapshot>> again = readSnapshots(snapshot.bytes, u"file"_s);
        fuzz::require(again && again->size() == 1 && again->first().files == snapshot.files,
                      u"it can be saved and read again"_s);
    }
    return 0;
}
