#pragma once

#include "frame/widgets/inputbar.h"
#include "setup/input/hadoopconfiguration.h"
#include "setup/input/table.h"

class QLineEdit;

namespace das {

class HostsPanel;

/// Enters what the user has pasted, dropped or chosen on the Event store page: Hadoop's site files,
/// a table of hosts, or a quorum with its port and znode. `bar` reports each result.
class EventStoreInput {
public:
    EventStoreInput(PlanSession &session, InputBar &bar, HostsPanel &hosts,
                    const QLineEdit &quorumEdit);

    /// Returns false if `input` is an ordinary text for its field or cell.
    bool take(const SentInput &input) const;

private:
    void takeFiles(const SentInput &input) const;
    void takeHadoopFiles(const SentInput &input, const Result<HadoopConfiguration> &files) const;
    bool takeQuorum(const SentInput &input) const;
    bool takeHostTable(const SentInput &input, const Result<Table> &table) const;
    bool takeHostColumn(const SentInput &input, const QStringList &cells) const;

    PlanSession &m_session;
    InputBar &m_bar;
    HostsPanel &m_hosts;
    const QLineEdit &m_quorumEdit;
};

} // namespace das
