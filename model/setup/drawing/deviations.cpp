#include "setup/drawing/deviations.h"

#include "base/plan/databases.h"
#include "base/plan/hdfs.h"
#include "base/plan/zookeeper.h"
#include "base/support/text.h"
#include "setup/drawing/networks.h"
#include "setup/drawing/numberedtext.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace das {

namespace {

using DeviationSubject = Deviation::Subject;

QString pathOfNodeSetting(qsizetype index, QLatin1StringView key)
{
    return u"nodes/%1/%2"_s.arg(QString::number(index), key);
}

QString unusualSettingSummary(const QString &title, const QString &owner)
{
    //: %1 is a setting, such as "Cluster port", and %2 is a node, a host or a database.
    return Text::tr("%2: %1 differs").arg(title, owner);
}

QString valueOfOtherNodes(const PeerExpectation &expected)
{
    const auto count = int(expected.peerCount);
    return expected.form.isEmpty()
               ? Text::tr("%n other nodes have the default.", nullptr, count)
               : Text::tr("%n other nodes have %1.", nullptr, count).arg(expected.form);
}

QString misleadingNameSummary(Role role)
{
    switch (role) {
    case Role::Receiver:
        return Text::tr("%1 is a receiver");
    case Role::Indexer:
        return Text::tr("%1 is an indexer");
    case Role::Analyzer:
        return Text::tr("%1 is an analyzer");
    case Role::Dashboard:
        break;
    }
    return Text::tr("%1 is a dashboard");
}

/// Returns true for names such as "hdpm1" and "hdpw2", whose last letter stands for a kind of host.
bool differOnlyInLetterBeforeNumber(const QString &name, const QString &other)
{
    static const QRegularExpression letterAndNumber(uR"([a-zA-Z]\d+)"_s);
    return QString(name).remove(letterAndNumber) == QString(other).remove(letterAndNumber);
}

/// Finds misspellings of the names that occur in a series, such as "hadoop1" and "hadoop2".
class NameSeries {
public:
    explicit NameSeries(const QStringList &names)
    {
        for (const QString &name : names)
            ++m_lengthByStem[withoutDigits(name)];
        QSet<QString> stems;
        for (const QString &name : names) {
            if (const QString stem = withoutDigits(name);
                m_lengthByStem[stem] > 1 && !stems.contains(stem)) {
                stems.insert(stem);
                m_firstNames.append(name);
            }
        }
    }

    /// Returns the first name of the series that `name` misspells, or an empty string.
    QString findCorrectSpelling(const QString &name) const
    {
        if (m_lengthByStem.value(withoutDigits(name)) > 1)
            return {};
        const auto found = std::ranges::find_if(m_firstNames, [&name](const QString &other) {
            return isMisspellingOf(name, other) && !differOnlyInLetterBeforeNumber(name, other);
        });
        return found == m_firstNames.end() ? QString() : *found;
    }

private:
    static QString withoutDigits(QString text)
    {
        return text.removeIf([](QChar c) { return c.isDigit(); });
    }

    QHash<QString, int> m_lengthByStem;
    QStringList m_firstNames;
};

Deviation misspelledName(const QString &where, DeviationSubject subject, const QString &name,
                         const QString &similarName)
{
    return {where, Text::tr("%1 may be misspelled").arg(name),
            Text::tr("It nearly matches %1.").arg(similarName), subject, name};
}

/// Returns the names of the nodes, except those that stand for another role than that of `node`,
/// such as "dasr01" for a receiver. `stems` has each name without its number.
QStringList namesToCompareWith(const NodePlan &node, const ClusterPlan &plan,
                               const QStringList &stems)
{
    QHash<QString, QSet<Roles::Int>> rolesByStem;
    for (qsizetype i = 0; i < stems.size(); ++i)
        rolesByStem[stems[i]].insert(plan.nodes[i].roles.toInt());
    QStringList names;
    for (qsizetype i = 0; i < stems.size(); ++i) {
        if (plan.nodes[i].roles == node.roles || rolesByStem[stems[i]].size() > 1)
            names.append(plan.nodes[i].id);
    }
    return names;
}

QList<Deviation> unusualNodeNames(const ClusterPlan &plan)
{
    QStringList stems;
    for (const NodePlan &node : plan.nodes)
        stems.append(splitAtLastNumber(node.id).prefix);
    QList<Deviation> deviations;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodePlan &node = plan.nodes[i];
        const Roles suggested = rolesInName(node.id);
        const std::optional<Role> role = mainRole(plan, node);
        // A misleading name leads to the roles, which are wrong more often than the name.
        if (role && suggested && !node.roles.testAnyFlags(suggested))
            deviations.append(
                {pathOfNodeSetting(i, "roles"_L1), misleadingNameSummary(*role).arg(node.id),
                 Text::tr("Its name suggests another role."), DeviationSubject::NodeName});
        if (suggested || stems.count(stems[i]) > 1)
            continue;
        const QString similar =
            role && isMisspellingOf(node.id, roleName(*role))
                ? roleName(*role)
                : NameSeries(namesToCompareWith(node, plan, stems)).findCorrectSpelling(node.id);
        if (!similar.isEmpty())
            deviations.append(misspelledName(pathOfNodeSetting(i, "id"_L1),
                                             DeviationSubject::NodeName, node.id, similar));
    }
    return deviations;
}

QList<Deviation> unusualRoles(const ClusterPlan &plan)
{
    QList<Peer> peers;
    for (const NodePlan &node : plan.nodes)
        peers.append({.value = QString::number(rolesAsList(node.roles).size()),
                      .role = peerRoleOfNode(plan, node)});
    const QList<std::optional<PeerExpectation>> expectations = findOutliers(peers);
    QList<Deviation> deviations;
    for (qsizetype i = 0; i < peers.size(); ++i) {
        const std::optional<PeerExpectation> &expected = expectations[i];
        // A node that serves a purpose of its own, such as an added analyzer, has only that role.
        const bool isSpecialized =
            peers[i].value == u'1' && std::ranges::count(peers, peers[i].role, &Peer::role) == 1;
        if (!expected || isSpecialized)
            continue;
        const int expectedCount = expected->form.toInt();
        const QString summary = peers[i].value.toInt() > expectedCount
                                    ? Text::tr("%1 has an additional role")
                                    : Text::tr("%1 has fewer roles");
        deviations.append({pathOfNodeSetting(i, "roles"_L1), summary.arg(plan.nodes[i].id),
                           Text::tr("Other nodes have %n roles.", nullptr, expectedCount)});
    }
    return deviations;
}

/// Returns the address that is missing from a run of evenly spaced `addresses` at `index`, or an
/// empty string. The run must continue on both sides, and for two addresses on one of them.
QString addressMissingFromRun(const QStringList &addresses, qsizetype index)
{
    const QString network = networkOfAddress(addresses[index]);
    const auto numberAt = [&](qsizetype offset) -> std::optional<int> {
        const QString address = addresses.value(index + offset);
        if (network.isEmpty() || networkOfAddress(address) != network)
            return std::nullopt;
        return address.section(u'.', -1).toInt();
    };
    const std::optional<int> previous = numberAt(-1);
    const std::optional<int> next = numberAt(1);
    if (!previous || !next || *next <= *previous || (*next - *previous) % 2 != 0)
        return {};
    const int step = (*next - *previous) / 2;
    const QString expected =
        addresses[index].section(u'.', 0, 2) + u'.' + QString::number(*previous + step);
    const bool isRun = numberAt(-2) == *previous - step || numberAt(2) == *next + step;
    return isRun && !addresses.contains(expected) ? expected : QString();
}

/// Returns the deviation of the address at `index`, which belongs to `owner`, if it breaks a run.
std::optional<Deviation> findBrokenRun(const QStringList &addresses, qsizetype index,
                                       const QString &where, const QString &owner)
{
    const QString expected = addressMissingFromRun(addresses, index);
    if (expected.isEmpty())
        return std::nullopt;
    return Deviation{where,
                     unusualSettingSummary(Text::tr("Address"), owner),
                     Text::tr("The addresses before and after it suggest %1.").arg(expected),
                     DeviationSubject::Value,
                     addresses[index],
                     expected};
}

QList<Deviation> unusualNodeAddresses(const ClusterPlan &plan)
{
    const QList<Peer> peers = nodeAddressPeers(plan);
    const QList<std::optional<PeerExpectation>> expectations = findUnusualAddresses(peers);
    QStringList addresses;
    for (const Peer &peer : peers)
        addresses.append(peer.value);
    QList<Deviation> deviations;
    for (qsizetype i = 0; i < peers.size(); ++i) {
        const QString where = pathOfNodeSetting(i, "ip"_L1);
        const QString &id = plan.nodes[i].id;
        const std::optional<PeerExpectation> &expected = expectations[i];
        if (expected && expected->form.endsWith(".x"_L1))
            deviations.append(
                {where, Text::tr("%1 is in another network").arg(id),
                 Text::tr("%n other nodes are in %1.", nullptr, int(expected->peerCount))
                     .arg(expected->form),
                 DeviationSubject::Value, addresses[i], expected->form});
        else if (expected)
            deviations.append({where, unusualSettingSummary(Text::tr("Address"), id),
                               valueOfOtherNodes(*expected), DeviationSubject::Value,
                               addresses[i]});
        else if (const std::optional<Deviation> broken = findBrokenRun(addresses, i, where, id))
            deviations.append(*broken);
    }
    return deviations;
}

QList<Deviation> unusualNodeSettings(const ClusterPlan &plan,
                                     const QList<ComparedSetting> &settings)
{
    QList<Deviation> deviations;
    for (const ComparedSetting &setting : settings) {
        for (qsizetype i = 0; i < setting.values.size(); ++i) {
            if (const ComparedValue &value = setting.values[i]; value.expectation)
                deviations.append({value.where,
                                   unusualSettingSummary(setting.title, plan.nodes[i].id),
                                   valueOfOtherNodes(*value.expectation)});
        }
    }
    return deviations;
}

/// A host outside the cluster, with the first setting that names it.
struct NamedHost {
    QString where;
    QString name;    ///< The name, or the IP address if the plan has no name.
    QString address; ///< It is empty if the plan does not know it.
    bool isOfHadoop = false;
};

/// Returns the hosts of the plan's table, followed by the other hosts of ZooKeeper, HBase and HDFS.
QList<NamedHost> namedHosts(const ClusterPlan &plan)
{
    QList<NamedHost> hosts;
    for (const HostEntry &entry : plan.hosts)
        hosts.append({u"hosts/"_s + entry.name, entry.name, entry.address});
    const auto addHadoopHost = [&hosts](const QString &key, const QString &name) {
        if (const auto known = std::ranges::find(hosts, HostName(name), &NamedHost::name);
            known != hosts.end())
            known->isOfHadoop = true;
        else if (!name.isEmpty())
            hosts.append({u"eventStore/"_s + key, name,
                          networkOfAddress(name).isEmpty() ? QString() : name, true});
    };
    const EventStorePlan &store = plan.eventStore;
    if (store.kind != EventStoreKind::HBase)
        return hosts;
    for (const HostAndPort &server : zooKeeperServers(store))
        addHadoopHost(u"zookeeperQuorum"_s, server.name);
    addHadoopHost(u"hbaseMaster"_s, readHost(store.hbaseMaster).name);
    for (const QUrl &url : nameNodeUrls(store))
        addHadoopHost(store.nameNodes.isEmpty() ? u"hdfs"_s : u"nameNodes"_s, url.host());
    return hosts;
}

QList<Deviation> unusualHostAddresses(const ClusterPlan &plan, QList<NamedHost> hosts)
{
    hosts.removeIf([](const NamedHost &host) { return networkOfAddress(host.address).isEmpty(); });
    QStringList addresses;
    QList<Peer> peers;
    for (const NamedHost &host : std::as_const(hosts)) {
        peers.append({.value = host.address,
                      .role = host.isOfHadoop ? 1 : 0,
                      .isComparable = !addresses.contains(host.address)});
        addresses.append(host.address);
    }
    const QList<std::optional<PeerExpectation>> expectations = findUnusualAddresses(peers);
    const auto stemOf = [](const NamedHost &host) {
        return splitAtLastNumber(host.name.section(u'.', 0, 0)).prefix;
    };
    QList<Deviation> deviations;
    for (qsizetype i = 0; i < hosts.size(); ++i) {
        const NamedHost &host = hosts.at(i);
        const std::optional<PeerExpectation> &expected = expectations[i];
        const bool hasNodeInNetwork =
            expected &&
            std::ranges::count(plan.nodes, networkOfAddress(host.address),
                               [](const NodePlan &node) { return networkOfAddress(node.ip); }) > 0;
        // A host of its own kind, such as that of Subversion, need not be near the others.
        if (expected && !hasNodeInNetwork &&
            (host.isOfHadoop || std::ranges::count(hosts, stemOf(host), stemOf) > 1))
            deviations.append({host.where, Text::tr("%1 is in another network").arg(host.name),
                               Text::tr("The other hosts are in %1.").arg(expected->form),
                               DeviationSubject::Value, host.address, expected->form});
        else if (const auto broken = findBrokenRun(addresses, i, host.where, host.name))
            deviations.append(*broken);
    }
    return deviations;
}

QList<Deviation> unusualHostNames(const ClusterPlan &plan, QList<NamedHost> hosts)
{
    hosts.removeIf([](const NamedHost &host) { return host.name == host.address; });
    QStringList names;
    QList<Peer> domains;
    for (const NamedHost &host : std::as_const(hosts)) {
        names.append(host.name);
        // A short name is usual beside a full one.
        const QString domain = host.name.section(u'.', 1).toLower();
        domains.append({.value = u"*."_s + domain, .isComparable = !domain.isEmpty()});
    }
    const QList<std::optional<PeerExpectation>> expectations = findOutliers(domains);
    const NameSeries series(names);
    QList<Deviation> deviations;
    for (qsizetype i = 0; i < hosts.size(); ++i) {
        const NamedHost &host = hosts.at(i);
        const auto isMisspelled = [&host](const HostEntry &entry) {
            return isMisspellingOf(host.name, entry.name);
        };
        const auto listed = host.where.startsWith("hosts/"_L1)
                                ? plan.hosts.end()
                                : std::ranges::find_if(plan.hosts, isMisspelled);
        const QString similar =
            listed == plan.hosts.end() ? series.findCorrectSpelling(host.name) : listed->name;
        const std::optional<PeerExpectation> &expected = expectations[i];
        if (expected && (host.isOfHadoop || isMisspellingOf(domains[i].value, expected->form)))
            deviations.append({host.where, Text::tr("%1 is in another domain").arg(host.name),
                               Text::tr("The other hosts are in %1.").arg(expected->form.mid(2)),
                               DeviationSubject::HostName, host.name});
        else if (!similar.isEmpty())
            deviations.append(
                misspelledName(host.where, DeviationSubject::HostName, host.name, similar));
    }
    return deviations;
}

QList<Deviation> unusualDatabases(const ComparedDatabases &databases)
{
    QList<Deviation> deviations;
    const QList<ComparedSetting> settings = QList{databases.names} + databases.settings;
    for (const ComparedSetting &setting : settings) {
        for (qsizetype i = 0; i < setting.values.size(); ++i) {
            const ComparedValue &value = setting.values[i];
            if (!value.expectation)
                continue;
            const QString &form = value.expectation->form;
            deviations.append(
                {value.where,
                 unusualSettingSummary(setting.title, databaseTitle(databases.keys[i])),
                 form.isEmpty() ? Text::tr("The other databases have the default.")
                                : Text::tr("The other databases have %1.").arg(form)});
        }
    }
    return deviations;
}

} // namespace

QString Deviation::question() const
{
    //: %1 is like "indexer2 is in another network", and %2 is a sentence about the other nodes.
    return Text::tr("%1. %2 Is this intended?").arg(summary, explanation);
}

const Deviation *PlanComparison::find(const QString &where, Deviation::Subject subject) const
{
    const auto found = std::ranges::find_if(deviations, [&](const Deviation &deviation) {
        return deviation.where == where && deviation.subject == subject;
    });
    return found == deviations.end() ? nullptr : &*found;
}

PlanComparison comparePeersOfPlan(const ClusterPlan &plan)
{
    PlanComparison comparison{compareNodeSettings(plan), compareDatabases(plan), {}};
    const QList<NamedHost> hosts = namedHosts(plan);
    comparison.deviations =
        unusualNodeNames(plan) + unusualRoles(plan) + unusualNodeAddresses(plan) +
        unusualNodeSettings(plan, comparison.nodeSettings) + unusualHostNames(plan, hosts) +
        unusualHostAddresses(plan, hosts) + unusualDatabases(comparison.databases);
    return comparison;
}

QList<Deviation> findDeviations(const ClusterPlan &plan)
{
    return comparePeersOfPlan(plan).deviations;
}

} // namespace das
