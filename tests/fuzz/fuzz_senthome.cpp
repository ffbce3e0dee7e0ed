// Fuzzes the parser for the files that a node sends over SSH.
#include "base/pack/homeinmemory.h"
#include "fuzz.h"

#include <algorithm>

using namespace das;
using namespace Qt::StringLiterals;

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    const Result<QList<HomeInMemory>> homes = parseSentHomes(fuzz::bytesOf(data, size), u"host"_s);
    for (const HomeInMemory &home : homes.value_or(QList<HomeInMemory>()))
        fuzz::require(std::ranges::all_of(home.files.keys() + home.listedPaths, isSafeRelativePath),
                      u"no path leaves the installation folder"_s);
    return 0;
}
