#include "operate/logs/nodelog.h"

#include "base/support/log.h"
#include "base/support/text.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

namespace das {

DAS_LOGGING_CATEGORY(lcLogs, "logs")

void NodeLog::beginFile(const QString &file)
{
    m_reader.beginFile(file,
                       [this](const LogEvent &event) { updateFactsFromLogEvent(m_facts, event); });
}

void NodeLog::skipToLine(qint64 line)
{
    m_reader.skipToLine(line,
                        [this](const LogEvent &event) { updateFactsFromLogEvent(m_facts, event); });
}

void NodeLog::feed(QByteArrayView bytes)
{
    m_reader.feed(bytes,
                  [this](const LogEvent &event) { updateFactsFromLogEvent(m_facts, event); });
}

Result<> NodeLog::readFile(const QString &path)
{
    constexpr qint64 kLogReadChunkBytes = qint64(1024) * 1024;
    QFile file(path);
    if (const QFileInfo info(file); info.exists() && !info.isFile() && !info.isDir())
        return fail(Text::tr("the log is a pipe or a device, not a file"), path);
    beginFile(path);
    QByteArray readBuffer(kLogReadChunkBytes, Qt::Uninitialized);
    qint64 size = -1;
    if (file.open(QIODevice::ReadOnly | QIODevice::Unbuffered)) {
        while ((size = file.read(readBuffer.data(), readBuffer.size())) > 0)
            feed(QByteArrayView(readBuffer.constData(), size));
    }
    if (size < 0)
        return fail(Text::tr("the log cannot be read: %1").arg(file.errorString()), path);
    if (m_reader.otherContainerName().isEmpty())
        return {};
    return fail(
        Text::tr("the log contains several containers, such as %1; save each in a separate file")
            .arg(m_reader.otherContainerName()),
        path);
}

LogFacts NodeLog::facts() const
{
    LogFacts facts = m_facts;
    for (const LogEvent &event : m_reader.pending())
        updateFactsFromLogEvent(facts, event);
    return facts;
}

QStringList findLogFiles(const QString &current)
{
    const QFileInfo info(current);
    const QRegularExpression rotatedFilePattern(u'^' + QRegularExpression::escape(info.fileName()) +
                                                u"\\.\\d{4}-\\d\\d-\\d\\d$"_s);
    QStringList files;
    for (const QString &name :
         info.dir().entryList(QDir::Files, QDir::Name).filter(rotatedFilePattern))
        files.append(info.dir().filePath(name));
    if (info.exists())
        files.append(current);
    return files;
}

Result<LogFacts> readLog(const QStringList &files)
{
    qCDebug(lcLogs) << "read" << files;
    const qsizetype newestFileIndex = files.size() - 1;
    qsizetype first = newestFileIndex;
    for (; first > 0; --first) {
        NodeLog log;
        if (const Result<> read = log.readFile(files[first]); !read)
            return std::unexpected(read.error());
        if (!log.facts().run.isKnown())
            continue;
        if (first == newestFileIndex)
            return log.facts();
        break;
    }
    NodeLog log;
    for (const QString &path : files.sliced(qMax(qsizetype(0), first))) {
        if (const Result<> read = log.readFile(path); !read)
            return std::unexpected(read.error());
    }
    return log.facts();
}

} // namespace das
