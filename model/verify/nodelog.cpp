#include "verify/nodelog.h"

#include "export/nodefiles.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

namespace das {

void NodeLog::beginFile(const QString &file)
{
    m_reader.beginFile(file, [this](const LogEvent &event) { collectFact(m_facts, event); });
}

void NodeLog::skipToLine(qint64 line)
{
    m_reader.skipToLine(line, [this](const LogEvent &event) { collectFact(m_facts, event); });
}

void NodeLog::feed(QByteArrayView bytes)
{
    m_reader.feed(bytes, [this](const LogEvent &event) { collectFact(m_facts, event); });
}

Result<> NodeLog::readFile(const QString &path, const ReadProgress &readProgress)
{
    m_file = LogFile(path);
    beginFile(path);
    if (const Result<FileGrowth> read = readOn(readProgress); !read)
        return tl::unexpected(read.error());
    if (m_reader.otherContainer().isEmpty())
        return {};
    return fail(
        Text::tr("the log contains several containers, such as %1; save each in a separate file")
            .arg(m_reader.otherContainer()),
        path);
}

Result<FileGrowth> NodeLog::readOn(const ReadProgress &readProgress)
{
    return m_file.readOn([this](QByteArrayView bytes) { feed(bytes); }, readProgress);
}

LogFacts NodeLog::facts() const
{
    LogFacts facts = m_facts;
    for (const LogEvent &event : m_reader.pending())
        collectFact(facts, event);
    return facts;
}

QStringList logFilesOf(const QString &current)
{
    const QFileInfo info(current);
    const QRegularExpression rotated(u'^' + QRegularExpression::escape(info.fileName()) +
                                     u"\\.\\d{4}-\\d\\d-\\d\\d$"_s);
    QStringList files;
    for (const QString &name : info.dir().entryList(QDir::Files, QDir::Name).filter(rotated))
        files.append(info.dir().filePath(name));
    if (info.exists())
        files.append(current);
    return files;
}

QString homeLogOf(const ProductProfile &profile, const NodePlan &node)
{
    const QString &folder = node.folderOnThisComputer();
    return folder.isEmpty() ? QString() : folder + u'/' + logFile(profile);
}

QString noLogText(const QString &file)
{
    return file.isEmpty() ? Text::tr("the installation folder is missing in the plan")
                          : Text::tr("%1 does not exist").arg(file);
}

Result<NodeLog> openLog(const QStringList &files, const ReadProgress &readProgress)
{
    const qsizetype newest = files.size() - 1;
    qsizetype first = newest;
    for (; first > 0; --first) {
        NodeLog log;
        if (const Result<> read = log.readFile(files[first], readProgress); !read)
            return tl::unexpected(read.error());
        if (!log.facts().run.isKnown())
            continue;
        if (first == newest)
            return log;
        break;
    }
    NodeLog log;
    for (const QString &path : files.sliced(qMax(qsizetype(0), first))) {
        if (const Result<> read = log.readFile(path, readProgress); !read)
            return tl::unexpected(read.error());
    }
    return log;
}

Result<LogFacts> readLog(const QStringList &files)
{
    return openLog(files).map([](const NodeLog &log) { return log.facts(); });
}

} // namespace das
