#pragma once

#include "base/support/result.h"
#include "operate/logs/logfacts.h"

#include <QStringList>

namespace das {

/// Parses one node's log and extracts information about the server's state into a LogFacts. The log
/// can be read from files or passed in as chunks of bytes.
class NodeLog {
public:
    void beginFile(const QString &file);
    /// Tells the parser that lines were skipped, and that the next input begins at the 1-based
    /// `line` of the current file.
    void skipToLine(qint64 line);
    qint64 lineCount() const { return m_reader.lineCount(); }
    void feed(QByteArrayView bytes);
    /// Reads the file at `path` in pieces of bounded size. Fails if it cannot be read, or if it
    /// mixes the logs of several containers.
    Result<> readFile(const QString &path);
    /// Returns the information extracted from the log so far. It includes the last log event, even
    /// if more lines of that event may follow.
    LogFacts facts() const;

private:
    LogReader m_reader{mayBeRelevantLogEvent};
    LogFacts m_facts;
};

/// Returns the existing files of a log, oldest first. The rotated files, which are named
/// `wso2carbon.log.YYYY-MM-DD`, come before the file `current` (facts: logs, file).
QStringList findLogFiles(const QString &current);

/// Parses the log `files`, which must be ordered oldest first, and returns the information logged
/// since the server last started. Older files are not read. Fails if a file cannot be read, or if
/// it mixes the logs of several containers.
Result<LogFacts> readLog(const QStringList &files);

} // namespace das
