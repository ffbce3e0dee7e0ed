#pragma once

#include "eventstore/hadoophosts.h"
#include "widgets/rowsmodel.h"

namespace das {

class PlanSession;

/// The host names of the plan with their addresses; both can be edited.
class HostsModel : public RowsModel<HadoopHost> {
    Q_OBJECT

public:
    enum Column : quint8 { NameColumn, AddressColumn, UsedAsColumn };

    explicit HostsModel(PlanSession &session, QObject *parent = nullptr);

    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

    /// The names of the quorum, the HBase master and HDFS that have no row.
    QStringList missingNames() const;
    void addHosts(const QStringList &names);
    /// Adds hosts; one that is there already gets the new address.
    void merge(const QList<HostEntry> &hosts);
    void removeHosts(const QList<int> &rowNumbers);

private:
    void reload();

    PlanSession &m_session;
};

} // namespace das
