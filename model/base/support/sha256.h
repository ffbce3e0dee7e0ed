#pragma once

#include <QByteArray>
#include <QString>

namespace das {

/// Returns the SHA-256 hash of `bytes` in lowercase hexadecimal, as sha256sum prints it.
QString sha256HexDigest(const QByteArray &bytes);

/// Returns `byteCount` bytes of PBKDF2 with SHA-256, in lowercase hexadecimal.
QString slowHexDigest(const QByteArray &password, const QByteArray &salt, int iterationCount,
                      int byteCount);

} // namespace das
