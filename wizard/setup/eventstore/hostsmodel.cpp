#include "setup/eventstore/hostsmodel.h"

#include "base/plan/hostnames.h"
#include "frame/session/plansession.h"

#include <algorithm>

namespace das {

HostsModel::HostsModel(PlanSession &session, QObject *parent)
    : RowsModel(
          {{.title = tr("Name"),
            .text = &HadoopHost::name,
            .help = tr("The host name that Hadoop uses. Every node gets it in its hosts file."),
            .isEditable = true},
           {.title = tr("Address"),
            .text = &HadoopHost::address,
            .help = tr("The host's IP address, as seen from the nodes."),
            .isEditable = true},
           {tr("Services"),
            [](const HadoopHost &host) { return host.serviceNames.join(u", "_s); }}},
          parent),
      m_session(session)
{
    connect(&session, &PlanSession::planChanged, this, &HostsModel::reload);
    connect(&session, &PlanSession::typingInCellFinished, this, &HostsModel::reload);
    reload();
}

bool HostsModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (!index.isValid() || role != Qt::EditRole || index.column() == ServicesColumn)
        return false;
    const QString text = value.toString().trimmed();
    setCells(index, text.contains(u'[') ? splitHostNames(text) : QStringList{text});
    return true;
}

void HostsModel::setCells(const QModelIndex &index, const QStringList &values)
{
    const auto editedHostField =
        index.column() == NameColumn ? &HostEntry::name : &HostEntry::address;
    m_session.update(tr("change of a host"), [&](ClusterPlan &plan) {
        const qsizetype listedHostCount = plan.hosts.size();
        for (int row = index.row(); const QString &cellText : values) {
            const HostEntry shown{rows().value(row).name, rows().value(row).address};
            HostEntry edited = shown;
            edited.*editedHostField = cellText;
            if (const qsizetype i = m_hostIndexByRow.value(row++, listedHostCount);
                i < listedHostCount)
                plan.hosts[i] = edited;
            else if (edited != shown)
                plan.hosts.append(edited);
        }
    });
}

int HostsModel::addEmptyHost()
{
    m_session.update(tr("%n new hosts", nullptr, 1),
                     [](ClusterPlan &plan) { plan.hosts.emplaceBack(); });
    return rowCount() - 1;
}

void HostsModel::addOrUpdateHosts(const QList<HostEntry> &hosts)
{
    m_session.update(tr("pasted hosts"), [&hosts](ClusterPlan &plan) {
        for (const HostEntry &host : hosts) {
            if (const qsizetype i = indexOfHost(plan.hosts, host.name); i < 0)
                plan.hosts.append(host);
            else
                plan.hosts[i].address = host.address;
        }
    });
}

void HostsModel::removeHosts(const QList<int> &rowNumbers)
{
    const bool removesSingleHost = rowNumbers.size() == 1;
    m_session.update(removesSingleHost ? tr("removal of a host") : tr("removal of hosts"),
                     [&](ClusterPlan &plan) {
                         QList<HostEntry> remainingHosts;
                         for (int i = 0; i < plan.hosts.size(); ++i) {
                             if (!rowNumbers.contains(m_hostIndexByRow.indexOf(i)))
                                 remainingHosts.append(plan.hosts[i]);
                         }
                         plan.hosts = remainingHosts;
                     });
}

void HostsModel::reload()
{
    // The rows are sorted by their names, and must not move away from under the editor.
    if (m_session.isTypingInCell())
        return;
    const QList<HadoopHost> hadoopServiceHosts =
        hadoopHosts(m_session.plan(), usesHdfs(m_session.profile()));
    QList<HadoopHost> rows;
    QList<HostEntry> entries = m_session.plan().hosts;
    for (const QString &name :
         namesMissingFromHostsTable(m_session.plan(), usesHdfs(m_session.profile())))
        entries.append({name, {}});
    m_hostIndexByRow.resize(entries.size());
    std::iota(m_hostIndexByRow.begin(), m_hostIndexByRow.end(), 0);
    std::ranges::stable_sort(m_hostIndexByRow, {}, [&](qsizetype i) {
        return std::ranges::find(hadoopServiceHosts, HostName(entries[i].name), &HadoopHost::name) -
               hadoopServiceHosts.begin();
    });
    for (const qsizetype i : std::as_const(m_hostIndexByRow)) {
        const HostEntry &entry = entries[i];
        QStringList serviceNames;
        for (const HadoopHost &host : hadoopServiceHosts) {
            if (HostName(host.name) == entry.name || host.name == entry.address)
                serviceNames += host.serviceNames;
        }
        serviceNames.removeDuplicates();
        rows.append({entry.name, serviceNames, entry.address});
    }
    setRows(rows);
}

} // namespace das
