#pragma once

#include "cluster/nodehistory.h"
#include "verify/nodelog.h"

namespace das {

/// Follows the log of one node through repeated calls of `node.sh status --observe`. Each call
/// sends only what was added since the previous one, also if the log was rotated in between.
class RemoteLog {
public:
    /// Returns the options that make the next call of `node.sh status` send only the log lines that
    /// have not been read yet.
    QStringList nextArguments() const;
    /// Reads the complete output of `node.sh status` that was called with nextArguments().
    void read(const QList<PorcelainLine> &lines);
    /// Returns the information parsed from the log since the server's last start. All its values
    /// are unknown if the node has no log.
    LogFacts facts() const { return m_log.facts(); }

private:
    void feedNumberedLine(const QString &text, qint64 linesBefore);

    NodeLog m_log;
    QString m_logReadPosition = u"-"_s;
};

} // namespace das
