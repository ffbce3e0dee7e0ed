#pragma once

#include <QByteArray>
#include <QString>

namespace das {

/// Returns the SHA-256 hash of `bytes` in lowercase hexadecimal, as sha256sum prints it.
QString sha256HexDigest(const QByteArray &bytes);

} // namespace das
