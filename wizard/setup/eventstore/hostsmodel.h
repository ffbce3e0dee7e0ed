#pragma once

#include "frame/widgets/rowsmodel.h"
#include "setup/eventstore/hadoophosts.h"

namespace das {

class PlanSession;

/// An editable table model of the plan's host names and their IP addresses. The Hadoop hosts come
/// first and always have a row, which joins the plan when it is edited.
class HostsModel : public RowsModel<HadoopHost> {
    Q_OBJECT

public:
    enum Column : quint8 { NameColumn, AddressColumn, ServicesColumn };

    explicit HostsModel(PlanSession &session, QObject *parent = nullptr);

    /// Sets a name or an address. A range such as "192.0.2.[31-33]" continues down the column, and
    /// adds the rows that it needs.
    bool setData(const QModelIndex &index, const QVariant &value, int role) override;

    /// Writes `values` down the column, from `index` on, and adds the rows that it needs.
    void setCells(const QModelIndex &index, const QStringList &values);
    /// Adds a host without a name, and returns its row.
    int addEmptyHost();
    /// Adds `hosts` to the plan. A host that is already listed gets the new address.
    void addOrUpdateHosts(const QList<HostEntry> &hosts);
    void removeHosts(const QList<int> &rowNumbers);

private:
    void reload();

    PlanSession &m_session;
    /// The index of each row in the hosts of the plan. It is beyond their end for an unlisted host.
    QList<qsizetype> m_hostIndexByRow;
};

} // namespace das
