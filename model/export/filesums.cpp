#include "export/filesums.h"

#include "support/sha256.h"

namespace das {

QString FileHashCache::CachedHash::hashFor(const QByteArray &contents)
{
    if (hexDigest.isEmpty() || bytes != contents)
        *this = {contents, sha256HexDigest(contents)};
    return hexDigest;
}

} // namespace das
