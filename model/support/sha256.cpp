#include "support/sha256.h"

#include <gcrypt.h>

namespace das {

// Libgcrypt uses the processor's instructions for it, and is ten times as fast as Qt.
QString sha256Of(const QByteArray &bytes)
{
    [[maybe_unused]] static const char *const started = gcry_check_version(nullptr);
    QByteArray sum(gcry_md_get_algo_dlen(GCRY_MD_SHA256), Qt::Uninitialized);
    gcry_md_hash_buffer(GCRY_MD_SHA256, sum.data(), bytes.constData(), size_t(bytes.size()));
    return QString::fromLatin1(sum.toHex());
}

} // namespace das
