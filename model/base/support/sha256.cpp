#include "base/support/sha256.h"

#include "base/support/recentresults.h"

#include <openssl/evp.h>
#include <openssl/sha.h>

namespace das {

namespace {

/// The contents of a large file. The nodes share the memory of their jars, which is compared first.
struct LargeFile {
    QByteArray bytes;

    qsizetype size() const { return bytes.size(); }
    bool operator==(const LargeFile &other) const
    {
        return size() == other.size() &&
               (bytes.constData() == other.bytes.constData() || bytes == other.bytes);
    }
    friend size_t qHash(const LargeFile &file, size_t seed) { return ::qHash(file.size(), seed); }
};

/// OpenSSL uses the processor's instructions for SHA-256, which QCryptographicHash does not.
QString computeDigest(const QByteArray &bytes)
{
    QByteArray hash(SHA256_DIGEST_LENGTH, '\0');
    SHA256(reinterpret_cast<const uchar *>(bytes.constData()), size_t(bytes.size()),
           reinterpret_cast<uchar *>(hash.data()));
    return QString::fromLatin1(hash.toHex());
}

} // namespace

QString sha256HexDigest(const QByteArray &bytes)
{
    // A short text is hashed quickly, and can be a password, which must not stay in memory.
    constexpr qsizetype kMinimumCachedSize = 64 << 10;
    if (bytes.size() < kMinimumCachedSize)
        return computeDigest(bytes);
    // The capacity suffices for the JDBC drivers and the SVN client libraries of a plan.
    static RecentResults<LargeFile, QString> digests(32 << 20);
    return digests.resultFor({bytes},
                             [](const LargeFile &file) { return computeDigest(file.bytes); });
}

QString slowHexDigest(const QByteArray &password, const QByteArray &salt, int iterationCount,
                      int byteCount)
{
    QByteArray hash(byteCount, '\0');
    PKCS5_PBKDF2_HMAC(password.constData(), int(password.size()),
                      reinterpret_cast<const uchar *>(salt.constData()), int(salt.size()),
                      iterationCount, EVP_sha256(), byteCount,
                      reinterpret_cast<uchar *>(hash.data()));
    return QString::fromLatin1(hash.toHex());
}

} // namespace das
