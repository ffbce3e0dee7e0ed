#pragma once

#include "pack/packsource.h"

#include <QHash>

namespace das {

/// A PackSource that caches the files and folder listings that it reads from another PackSource.
/// When it is switched to another installation folder, setPack() reports whether the cached files
/// are identical there. The caller can then reuse the results that it computed from those files.
class CachingPack final : public PackSource {
public:
    /// Switches to reading from `pack`, which is not copied and must stay alive. Returns true if
    /// all cached files and folder listings are identical in `pack`. Otherwise clears the cache and
    /// returns false.
    bool setPack(const PackSource &pack);
    const PackSource &pack() const { return *m_underlyingPack; }

    Result<std::optional<PackFile>> read(const QString &path) const override;
    QStringList fileNames(const QString &folder) const override;
    QString describe(const QString &path) const override
    {
        return m_underlyingPack->describe(path);
    }

private:
    bool cacheMatchesPack(const PackSource &pack) const;

    const PackSource *m_underlyingPack = nullptr;
    mutable QHash<QString, Result<std::optional<PackFile>>> m_fileCacheByPath;
    mutable QHash<QString, QStringList> m_fileNameCacheByFolder; ///< File names, keyed by folder.
};

} // namespace das
