#include "base/support/sha256.h"

#include <QCryptographicHash>

namespace das {

QString sha256HexDigest(const QByteArray &bytes)
{
    return QString::fromLatin1(QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex());
}

} // namespace das
