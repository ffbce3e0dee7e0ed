#include "eventstore/hostsmodel.h"

#include "session/plansession.h"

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
    reload();
}

bool HostsModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (!index.isValid() || role != Qt::EditRole || index.column() == ServicesColumn)
        return false;
    const auto editedHostField =
        index.column() == NameColumn ? &HostEntry::name : &HostEntry::address;
    m_session.update(tr("change of a host"), [&](ClusterPlan &plan) {
        plan.hosts[index.row()].*editedHostField = value.toString().trimmed();
    });
    return true;
}

QStringList HostsModel::missingHostNames() const
{
    return namesMissingFromHostsTable(m_session.plan(), usesHdfs(m_session.profile()));
}

void HostsModel::addHosts(const QStringList &names)
{
    m_session.update(tr("%n new hosts", nullptr, static_cast<int>(names.size())),
                     [&names](ClusterPlan &plan) {
                         for (const QString &name : names)
                             plan.hosts.append({name, QString()});
                     });
}

void HostsModel::addOrUpdateHosts(const QList<HostEntry> &hosts)
{
    m_session.update(tr("pasted hosts"), [&hosts](ClusterPlan &plan) {
        for (const HostEntry &host : hosts) {
            const auto existingHost = std::ranges::find(plan.hosts, host.name, &HostEntry::name);
            if (existingHost == plan.hosts.end())
                plan.hosts.append(host);
            else
                existingHost->address = host.address;
        }
    });
}

void HostsModel::removeHosts(const QList<int> &rowNumbers)
{
    const bool removesSingleHost = rowNumbers.size() == 1;
    m_session.update(removesSingleHost ? tr("removal of a host") : tr("removal of hosts"),
                     [&rowNumbers](ClusterPlan &plan) {
                         QList<HostEntry> remainingHosts;
                         for (int i = 0; i < plan.hosts.size(); ++i) {
                             if (!rowNumbers.contains(i))
                                 remainingHosts.append(plan.hosts[i]);
                         }
                         plan.hosts = remainingHosts;
                     });
}

void HostsModel::reload()
{
    const QList<HadoopHost> hadoopServiceHosts =
        hadoopHosts(m_session.plan(), usesHdfs(m_session.profile()));
    QList<HadoopHost> rows;
    for (const HostEntry &entry : m_session.plan().hosts) {
        QStringList serviceNames;
        for (const HadoopHost &host : hadoopServiceHosts) {
            if (host.name == entry.name || host.name == entry.address)
                serviceNames += host.serviceNames;
        }
        serviceNames.removeDuplicates();
        rows.append({entry.name, serviceNames, entry.address});
    }
    setRows(rows);
}

} // namespace das
