#pragma once

#include "eventstore/hadoophosts.h"
#include "widgets/rowsmodel.h"

namespace das {

class PlanSession;

/// An editable table model of the plan's host names and their IP addresses.
class HostsModel : public RowsModel<HadoopHost> {
    Q_OBJECT

public:
    enum Column : quint8 { NameColumn, AddressColumn, ServicesColumn };

    explicit HostsModel(PlanSession &session, QObject *parent = nullptr);

    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

    /// Returns the names of the ZooKeeper, HBase master and NameNode hosts that have no row.
    QStringList missingHostNames() const;
    void addHosts(const QStringList &names);
    /// Adds `hosts` to the plan. A host that is already listed gets the new address.
    void addOrUpdateHosts(const QList<HostEntry> &hosts);
    void removeHosts(const QList<int> &rowNumbers);

private:
    void reload();

    PlanSession &m_session;
};

} // namespace das
