#pragma once

#include "plan/clusterplan.h"
#include "profile/productprofile.h"
#include "support/result.h"
#include "verify/logfacts.h"
#include "verify/logfile.h"

#include <QStringList>

namespace das {

/// Collects the facts of one node's log, which can be read from files or fed in pieces.
class NodeLog {
public:
    void beginFile(const QString &file);
    /// Continues at the 1-based `line` of the current file. The lines before it are left out.
    void skipToLine(qint64 line);
    qint64 lineCount() const { return m_reader.lineCount(); }
    void feed(QByteArrayView bytes);
    /// Goes on with this file, to its present end.
    Result<> readFile(const QString &path, const ReadProgress &readProgress);
    /// What was added to that file since.
    Result<FileGrowth> readOn(const ReadProgress &readProgress);
    /// Of what was read so far, the last event included.
    LogFacts facts() const;

private:
    LogReader m_reader{mayTell};
    LogFacts m_facts;
    LogFile m_file;
};

/// The files of a log, oldest first: `current` and those beside it that the product renamed at
/// midnight, `wso2carbon.log.YYYY-MM-DD` (facts: logs, file). Empty if there is none.
QStringList logFilesOf(const QString &current);

/// The log in the node's home; empty if the plan gives it no home (facts: logs, file).
QString homeLogOf(const ProductProfile &profile, const NodePlan &node);
/// Why a node has no log: `file` is empty, or does not exist.
QString noLogText(const QString &file);

/// Reads the files, oldest first; those before the beginning of the last run are not needed. At
/// most one piece of a file is in memory.
Result<NodeLog> openLog(const QStringList &files, const ReadProgress &readProgress = {});

/// What the files, oldest first, tell about the last run.
Result<LogFacts> readLog(const QStringList &files);

} // namespace das
