#pragma once

#include <QByteArray>
#include <QString>

#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstdlib>

namespace das::fuzz {

/// Prints `invariant` and aborts unless `condition` is true. libFuzzer then saves the input.
inline void require(bool condition, const QString &invariant)
{
    if (condition)
        return;
    std::fprintf(stderr, "Violated invariant: %s\n", qUtf8Printable(invariant));
    std::abort();
}

inline QByteArray bytesOf(const uint8_t *data, std::size_t size)
{
    return {reinterpret_cast<const char *>(data), static_cast<qsizetype>(size)};
}

} // namespace das::fuzz

/// libFuzzer calls this function with each input. Every fuzz target defines it.
extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size);
