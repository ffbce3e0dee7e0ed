#pragma once

#include "change/nodechanges.h"

#include <QHash>
#include <QString>

namespace das {

/// Computes the SHA-256 hashes of changed files in hexadecimal, as sha256sum prints them. It caches
/// the last hash for each path, because consecutive nodes often have identical files.
class FileHashCache {
public:
    QString before(const FileChange &file)
    {
        return m_hashBeforeChangeByPath[file.path].hashFor(file.before);
    }
    QString after(const FileChange &file)
    {
        return m_hashAfterChangeByPath[file.path].hashFor(file.after);
    }

private:
    /// The most recently hashed contents of one path, and their hash.
    struct CachedHash {
        QByteArray bytes;
        QString hexDigest;

        QString hashFor(const QByteArray &contents);
    };

    QHash<QString, CachedHash> m_hashBeforeChangeByPath;
    QHash<QString, CachedHash> m_hashAfterChangeByPath;
};

} // namespace das
