#include "pack/packreads.h"

#include <algorithm>

namespace das {

bool PackReads::turnTo(const PackSource &pack)
{
    const bool isSame = m_pack != nullptr && isLike(pack);
    m_pack = &pack;
    if (!isSame) {
        m_files.clear();
        m_names.clear();
    }
    return isSame;
}

bool PackReads::isLike(const PackSource &pack) const
{
    return std::all_of(m_files.constKeyValueBegin(), m_files.constKeyValueEnd(),
                       [&pack](const auto &known) {
                           const Result<std::optional<PackFile>> file = pack.read(known.first);
                           return file && known.second && *file == *known.second;
                       }) &&
           std::all_of(
               m_names.constKeyValueBegin(), m_names.constKeyValueEnd(),
               [&pack](const auto &known) { return pack.fileNames(known.first) == known.second; });
}

Result<std::optional<PackFile>> PackReads::read(const QString &path) const
{
    if (!m_files.contains(path))
        m_files.insert(path, m_pack->read(path));
    return m_files[path];
}

QStringList PackReads::fileNames(const QString &folder) const
{
    if (!m_names.contains(folder))
        m_names.insert(folder, m_pack->fileNames(folder));
    return m_names[folder];
}

} // namespace das
