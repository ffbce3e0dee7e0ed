// Fuzzes the reader for snapshots, which contain the configuration files of a node.
#include "fuzz.h"
#include "pack/packsource.h"
#include "pack/snapshot.h"

#include <algorithm>

using namespace das;
using namespace Qt::StringLiterals;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const Result<QList<Snapshot>> snapshots = readSnapshots(fuzz::bytesOf(data, size), u"file"_s);
    for (const Snapshot &snapshot : snapshots.value_or(QList<Snapshot>())) {
        fuzz::require(std::ranges::all_of(snapshot.files.keys(), isSafeRelativePath),
                      u"no path leaves the installation folder"_s);
        const Result<QList<Snapshot>> reparsedSnapshots = readSnapshots(snapshot.bytes, u"file"_s);
        fuzz::require(reparsedSnapshots && reparsedSnapshots->size() == 1 &&
                          reparsedSnapshots->first().files == snapshot.files,
                      u"a snapshot can be saved and read again"_s);
    }
    return 0;
}
