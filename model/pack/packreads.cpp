#include "pack/packreads.h"

#include <algorithm>

namespace das {

bool PackReads::setPack(const PackSource &pack)
{
    const bool isCacheValid = m_underlyingPack != nullptr && matchesCache(pack);
    m_underlyingPack = &pack;
    if (!isCacheValid) {
        m_files.clear();
        m_fileNames.clear();
    }
    return isCacheValid;
}

bool PackReads::matchesCache(const PackSource &pack) const
{
    return std::all_of(m_files.constKeyValueBegin(), m_files.constKeyValueEnd(),
                       [&pack](const auto &cached) {
                           const Result<std::optional<PackFile>> file = pack.read(cached.first);
                           return file && cached.second && *file == *cached.second;
                       }) &&
           std::all_of(m_fileNames.constKeyValueBegin(), m_fileNames.constKeyValueEnd(),
                       [&pack](const auto &cached) {
                           return pack.fileNames(cached.first) == cached.second;
                       });
}

Result<std::optional<PackFile>> PackReads::read(const QString &path) const
{
    if (!m_files.contains(path))
        m_files.insert(path, m_underlyingPack->read(path));
    return m_files[path];
}

QStringList PackReads::fileNames(const QString &folder) const
{
    if (!m_fileNames.contains(folder))
        m_fileNames.insert(folder, m_underlyingPack->fileNames(folder));
    return m_fileNames[folder];
}

} // namespace das
