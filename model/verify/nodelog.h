#pragma once

#include "plan/clusterplan.h"
#include "profile/productprofile.h"
#include "support/result.h"
#include "verify/logfacts.h"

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
    /// Reads the file at `path` in pieces of bounded size. Fails if it cannot be read, or if it
    /// mixes the logs of several containers.
    Result<> readFile(const QString &path);
    /// Returns the facts of everything that was read, including the last event.
    LogFacts facts() const;

private:
    LogReader m_reader{mayBeRelevantLogEvent};
    LogFacts m_facts;
};

/// Returns the existing files of a log, oldest first: those that the product has renamed to
/// `wso2carbon.log.YYYY-MM-DD` at midnight, and then `current` (facts: logs, file).
QStringList findLogFiles(const QString &current);

/// Returns the path of the node's log on this computer, or an empty string if the plan gives the
/// node no installation folder.
QString localLogPath(const ProductProfile &profile, const NodePlan &node);

/// Returns the facts of the server's last run from `files`, which are ordered oldest first. Files
/// from before the beginning of that run are not read.
Result<LogFacts> readLog(const QStringList &files);

} // namespace das
