#include "verify/logfollower.h"

namespace das {

bool LogFollower::read(const ReadProgress &readProgress)
{
    const QStringList files = m_file.isEmpty() ? QStringList() : logFilesOf(m_file);
    const bool isAsBefore = m_open && files == m_files;
    m_files = files;
    if (files.isEmpty())
        return giveUp({noLogText(m_file)});
    Result<FileGrowth> growth = FileGrowth::Replaced;
    if (isAsBefore)
        growth = m_open->readOn(readProgress);
    if (growth == FileGrowth::Replaced)
        growth = readAll(files, readProgress);
    if (!growth)
        return giveUp(growth.error());
    if (*growth == FileGrowth::None)
        return false;
    m_facts = m_open->facts();
    return true;
}

Result<FileGrowth> LogFollower::readAll(const QStringList &files, const ReadProgress &readProgress)
{
    Result<NodeLog> open = openLog(files, readProgress);
    if (!open)
        return tl::unexpected(open.error());
    m_open = std::move(*open);
    return FileGrowth::Grown;
}

bool LogFollower::giveUp(const Error &error)
{
    m_open.reset();
    const bool isNew = m_facts.has_value() || m_facts.error() != error;
    m_facts = tl::unexpected(error);
    return isNew;
}

} // namespace das
