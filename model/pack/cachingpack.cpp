#include "pack/cachingpack.h"

#include <algorithm>

namespace das {

bool CachingPack::setPack(const PackSource &pack)
{
    const bool isCacheValid = m_underlyingPack != nullptr && cacheMatchesPack(pack);
    m_underlyingPack = &pack;
    if (!isCacheValid) {
        m_fileCacheByPath.clear();
        m_fileNameCacheByFolder.clear();
    }
    return isCacheValid;
}

bool CachingPack::cacheMatchesPack(const PackSource &pack) const
{
    return std::all_of(m_fileCacheByPath.constKeyValueBegin(), m_fileCacheByPath.constKeyValueEnd(),
                       [&pack](const auto &cached) {
                           const Result<std::optional<PackFile>> file = pack.read(cached.first);
                           return file && cached.second && *file == *cached.second;
                       }) &&
           std::all_of(m_fileNameCacheByFolder.constKeyValueBegin(),
                       m_fileNameCacheByFolder.constKeyValueEnd(), [&pack](const auto &cached) {
                           return pack.fileNames(cached.first) == cached.second;
                       });
}

Result<std::optional<PackFile>> CachingPack::read(const QString &path) const
{
    if (!m_fileCacheByPath.contains(path))
        m_fileCacheByPath.insert(path, m_underlyingPack->read(path));
    return m_fileCacheByPath[path];
}

QStringList CachingPack::fileNames(const QString &folder) const
{
    if (!m_fileNameCacheByFolder.contains(folder))
        m_fileNameCacheByFolder.insert(folder, m_underlyingPack->fileNames(folder));
    return m_fileNameCacheByFolder[folder];
}

} // namespace das
