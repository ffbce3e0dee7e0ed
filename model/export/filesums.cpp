#include "export/filesums.h"

#include "support/sha256.h"

namespace das {

QString FileSums::Sum::of(const QByteArray &newer)
{
    if (hex.isEmpty() || bytes != newer)
        *this = {newer, sha256Of(newer)};
    return hex;
}

} // namespace das
