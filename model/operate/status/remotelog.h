#pragma once

#include "operate/logs/nodelog.h"
#include "setup/records/nodehistory.h"

namespace das {

/// Follows the log of one node through repeated calls of `node.sh inspect --observe`. Each call
/// sends only what was added since the previous one, also if the log was rotated in between.
class RemoteLog {
public:
    /// Returns the options that make the next call of `node.sh inspect` send only the log lines
    /// that have not been read yet.
    QStringList argumentsForNextRead() const;
    /// Parses the new log lines in the output of `node.sh inspect`. The command must have been run
    /// with the options from argumentsForNextRead(), and `lines` must be its complete output.
    void read(const QList<KeyValueLine> &lines);
    /// Returns the information parsed from the log since the server's last start. All its values
    /// are unknown if the node has no log.
    LogFacts facts() const { return m_log.facts(); }
    /// Returns the number of bytes of the current log file that have been read.
    qint64 readByteCount() const { return m_logReadPosition.section(u':', 1).toLongLong(); }

private:
    void parseNumberedLogLine(const QString &text, qint64 linesBefore);

    NodeLog m_log;
    QString m_logReadPosition = u"-"_s;
};

} // namespace das
