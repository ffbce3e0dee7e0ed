#include "plan/clusterplan.h"
#include "plan/databases.h"
#include "plan/databaseservers.h"
#include "probe/probe.h"
#include "probe/probecatalog.h"

#include "probe/hostaddress.h"
#include "probe/hosts/localports.h"
#include "support/process.h"
#include "support/text.h"

#include <QHostAddress>
#include <QJsonArray>
#include <QNetworkInterface>
#include <QUrl>

#include <algorithm>
#include <atomic>
#include <memory>
#include <optional>

namespace das {

namespace {

/// A host name of the plan.
struct PlanName {
    QString name;
    QString where;   ///< key of the plan file that names it first
    QString planned; ///< the address that the plan gives it; empty if none

    bool operator==(const PlanName &) const = default;
};

/// What this machine's resolver says about a name.
struct ResolvedName {
    QStringList addresses; ///< empty: it does not resolve
    QString problem = {};  ///< why
    bool isAnswered = true;
    /// Of its first address; empty: that has none.
    QString reverse;
};

bool isLoopback(const QString &address)
{
    return QHostAddress(address).isLoopback();
}

/// Whether every address of the name is of the loopback.
bool isLoopbackOnly(const ResolvedName &resolved)
{
    return !resolved.addresses.isEmpty() && std::ranges::all_of(resolved.addresses, isLoopback);
}

bool agrees(const PlanName &name, const ResolvedName &resolved)
{
    return std::ranges::any_of(resolved.addresses, [&name](const QString &address) {
        return QHostAddress(address) == QHostAddress(name.planned);
    });
}

/// A name that is loopback here and something else in the plan is a matter of its own check.
bool isLoopbackClash(const PlanName &name, const ResolvedName &resolved)
{
    return !name.planned.isEmpty() && !isLoopback(name.planned) && isLoopbackOnly(resolved);
}

CheckResult unresolved(const PlanName &name, const ResolvedName &resolved)
{
    const QString said = resolved.isAnswered
                             ? resolved.problem
                             : Text::tr("The name server does not respond for %1").arg(name.name);
    if (!name.planned.isEmpty())
        return {ProbeStatus::Warned, said,
                Text::tr("Each node gets the line “%1 %2” in its hosts file")
                    .arg(name.planned, name.name)};
    // Only services have names whose address the plan does not know, and their own tests fail.
    return {ProbeStatus::Warned, said,
            Text::tr("Check the spelling, or add its address to the hosts table of the plan")};
}

/// Every host name of the plan, each once; addresses are no names.
QList<PlanName> namesOfPlan(const ClusterPlan &plan)
{
    const QMap<QString, QString> known = hostsOfPlan(plan);
    QList<PlanName> names;
    QStringList seen;
    const auto add = [&](const QString &text, const QString &where) {
        const QString name = text.trimmed();
        if (name.isEmpty() || !QHostAddress(name).isNull() || seen.contains(name.toLower()))
            return;
        seen.append(name.toLower());
        names.append({name, where, known.value(name)});
    };
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const QString key = u"nodes/%1/"_s.arg(i);
        add(plan.nodes[i].hostName, key + u"hostName"_s);
        add(plan.nodes[i].managementHostName, key + u"managementHostName"_s);
    }
    for (qsizetype i = 0; i < plan.hosts.size(); ++i)
        add(plan.hosts[i].name, u"hosts/%1/name"_s.arg(i));
    const ClusterPlan all = withServersOfUrls(plan);
    for (const DatabaseConnection &connection : all.connections) {
        for (const DatabaseHost &host : hostsOf(connection))
            add(host.name, connectionKey(connection, "host"_L1));
    }
    if (plan.eventStore.kind == EventStoreKind::HBase) {
        add(plan.eventStore.hbaseMaster.section(u':', 0, 0), u"eventStore/hbaseMaster"_s);
        for (const QString &member : plan.eventStore.zookeeperQuorum)
            add(member.section(u':', 0, 0), u"eventStore/zookeeperQuorum"_s);
        add(QUrl(plan.eventStore.hdfs).host(), u"eventStore/hdfs"_s);
    }
    if (plan.deploymentSync.kind == SyncKind::Svn)
        add(QUrl(plan.deploymentSync.url.trimmed()).host(), u"deploymentSync/url"_s);
    return names;
}

/// Whether the name leads where the plan says.
CheckResult judgeForward(const PlanName &name, const ResolvedName &resolved)
{
    if (resolved.addresses.isEmpty())
        return unresolved(name, resolved);
    const QString found = resolved.addresses.join(", "_L1);
    if (isLoopbackClash(name, resolved))
        return {ProbeStatus::Skipped, Text::tr("It is this computer itself")};
    if (!name.planned.isEmpty() && !agrees(name, resolved))
        return {ProbeStatus::Failed,
                Text::tr("%1 is %2 in the plan, but resolves to %3 on this computer")
                    .arg(name.name, name.planned, found),
                Text::tr("Correct the plan, or the hosts file or name server of this computer")};
    return {ProbeStatus::Passed, Text::tr("%1 resolves to %2").arg(name.name, found)};
}

/// Whether its address leads back to it.
CheckResult judgeReverse(const PlanName &name, const ResolvedName &resolved)
{
    if (resolved.addresses.isEmpty())
        return {ProbeStatus::Skipped, Text::tr("Not tested: it does not resolve here")};
    const QString address = resolved.addresses.first();
    const QString shortName = name.name.section(u'.', 0, 0);
    if (resolved.reverse.isEmpty())
        return {ProbeStatus::Warned, Text::tr("%1 has no reverse DNS entry").arg(address),
                Text::tr("HBase and HDFS need it. Add it to the name server, or add the line “%1 "
                         "%2” to the hosts file of each host")
                    .arg(address, name.name)};
    if (resolved.reverse.compare(name.name, Qt::CaseInsensitive) != 0 &&
        resolved.reverse.section(u'.', 0, 0).compare(shortName, Qt::CaseInsensitive) != 0)
        return {
            ProbeStatus::Warned,
            Text::tr("The reverse DNS entry of %1 is %2, not %3")
                .arg(address, resolved.reverse, name.name),
            Text::tr(
                "Put the name from the plan first in the hosts file, or in the reverse DNS entry")};
    return {ProbeStatus::Passed,
            Text::tr("The reverse DNS entry of %1 is %2").arg(address, resolved.reverse)};
}

/// Whether the name means this machine only, as Debian's line "127.0.1.1 NAME" in /etc/hosts does.
CheckResult judgeLoopback(const PlanName &name, const ResolvedName &resolved)
{
    if (!name.planned.isEmpty() && isLoopback(name.planned))
        return {
            ProbeStatus::Warned,
            Text::tr("In the plan, %1 has the loopback address %2").arg(name.name, name.planned),
            Text::tr("This is correct only if everything runs on one host")};
    if (resolved.addresses.isEmpty())
        return {ProbeStatus::Skipped, Text::tr("Not tested: it does not resolve here")};
    if (isLoopbackClash(name, resolved))
        return {
            ProbeStatus::Failed,
            Text::tr(
                "%1 resolves to the loopback address %2 on this computer, but is %3 in the plan")
                .arg(name.name, resolved.addresses.join(", "_L1), name.planned),
            Text::tr("Replace the line of %1 in /etc/hosts with “%2 %1”. Otherwise other hosts "
                     "cannot reach its server")
                .arg(name.name, name.planned)};
    if (isLoopbackOnly(resolved))
        return {ProbeStatus::Warned,
                Text::tr("%1 resolves to the loopback address %2")
                    .arg(name.name, resolved.addresses.join(", "_L1)),
                Text::tr("On each node, this is the node itself. Use a name or address that the "
                         "others can reach")};
    return {ProbeStatus::Passed, Text::tr("It is not a loopback address")};
}

const QString kProbe = u"hosts"_s;
const QString kForward = u"forward"_s;
const QString kReverse = u"reverse"_s;
const QString kLoopback = u"loopback"_s;
const QString kPorts = u"ports"_s;

/// Resolves host names for all tasks of one plan, which run in parallel.
///
/// If the name server of this computer does not respond, every lookup waits for the full timeout.
/// After several timeouts in a row, the remaining names are reported as unanswered at once.
class SharedResolver {
public:
    ResolvedName resolve(const QString &name, const ProbeRun &run);

private:
    static constexpr int kMaxTimeoutsInARow = 16;

    std::atomic<int> m_timeoutsInARow = 0;
};

ResolvedName SharedResolver::resolve(const QString &name, const ProbeRun &run)
{
    ResolvedName resolved;
    if (m_timeoutsInARow >= kMaxTimeoutsInARow) {
        resolved.isAnswered = false;
        return resolved;
    }
    if (const Result<QStringList> addresses = resolveName(name, run))
        resolved.addresses = *addresses;
    else
        resolved.problem = addresses.error().message;
    resolved.isAnswered = run.remainingMs() > 0;
    if (resolved.isAnswered)
        m_timeoutsInARow = 0;
    else if (!run.isCancelled())
        ++m_timeoutsInARow;
    if (!resolved.addresses.isEmpty())
        resolved.reverse = resolveAddress(resolved.addresses.first(), run).value_or(QString());
    return resolved;
}

void testName(const PlanName &name, SharedResolver &resolver, ProbeRun &run)
{
    const ResolvedName resolved = resolver.resolve(name.name, run);
    if (run.isCancelled())
        return run.skipRest(Text::tr("Stopped"));
    QJsonObject facts{{u"addresses"_s, QJsonArray::fromStringList(resolved.addresses)}};
    if (!name.planned.isEmpty())
        facts.insert(u"planned"_s, name.planned);
    const CheckResult forward = judgeForward(name, resolved);
    run.report(kForward, forward.status, forward.summary, forward.hint, facts);
    const CheckResult reverse = judgeReverse(name, resolved);
    run.report(kReverse, reverse.status, reverse.summary, reverse.hint,
               resolved.reverse.isEmpty() ? QJsonObject()
                                          : QJsonObject{{u"name"_s, run.quoted(resolved.reverse)}});
    const CheckResult loopback = judgeLoopback(name, resolved);
    run.report(kLoopback, loopback.status, loopback.summary, loopback.hint);
}

/// "9443 (Web console and services (HTTPS))" for each.
QString portsText(const QList<EffectivePort> &ports)
{
    QStringList texts;
    for (const EffectivePort &port : ports)
        texts.append(u"%1 (%2)"_s.arg(port.number).arg(port.what));
    return texts.join(", "_L1);
}

QJsonArray numbersOf(const QList<EffectivePort> &ports)
{
    QJsonArray numbers;
    for (const EffectivePort &port : ports)
        numbers.append(port.number);
    return numbers;
}

/// The folders in which a server of that home may have left its process id.
qint64 runningServerOf(const NodePlan &node, const QString &launcher)
{
    if (const qint64 process = serverOf(node.home + u"/wso2carbon.pid"_s))
        return process;
    const QString own = launcher.section(u"/bin/"_s, 0, 0);
    return own == launcher || own.isEmpty()
               ? 0
               : serverOf(u"%1/%2/wso2carbon.pid"_s.arg(node.home, own));
}

void testPorts(const NodePlan &node, const QList<EffectivePort> &ports, const QString &launcher,
               ProbeRun &run)
{
    const QList<EffectivePort> taken = takenPorts(ports, node);
    if (taken.isEmpty())
        return run.report(kPorts, ProbeStatus::Passed,
                          Text::tr("All %1 ports of %2 are free").arg(ports.size()).arg(node.id));
    const QJsonObject facts{{u"taken"_s, numbersOf(taken)}};
    if (const qint64 process = runningServerOf(node, launcher))
        return run.report(kPorts, ProbeStatus::Warned,
                          Text::tr("%1 is already running (process %2) and uses %3")
                              .arg(node.id, QString::number(process), portsText(taken)),
                          Text::tr("Stop it before its files are replaced"), facts);
    const bool isNeeded = std::ranges::any_of(
        taken, [](const EffectivePort &port) { return port.users != "none"_L1; });
    run.report(
        kPorts, isNeeded ? ProbeStatus::Failed : ProbeStatus::Warned,
        Text::tr("Another program on this computer uses ports of %1: %2")
            .arg(node.id, portsText(taken)),
        Text::tr("Find it with “ss -ltnp” and stop it, or use another port or port offset for %1")
            .arg(node.id),
        facts);
}

ProbeTask nameTask(const PlanName &name, const std::shared_ptr<SharedResolver> &resolver)
{
    return {kProbe,
            name.name,
            name.where,
            {{kForward, Text::tr("Name to address")},
             {kReverse, Text::tr("Address to name")},
             {kLoopback, Text::tr("Loopback")}},
            {},
            {},
            [name, resolver](ProbeRun &run) { testName(name, *resolver, run); }};
}

QList<ProbeTask> hostsTasks(const ProbeInput &input)
{
    QList<ProbeTask> tasks;
    const auto resolver = std::make_shared<SharedResolver>();
    for (const PlanName &name : namesOfPlan(input.plan))
        tasks.append(nameTask(name, resolver));
    if (input.profile == nullptr)
        return tasks;
    const QList<QHostAddress> own = QNetworkInterface::allAddresses();
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        if (!isLocalAddress(node.ip, own))
            continue;
        const auto run = [node, launcher = input.profile->launcher,
                          ports = effectivePorts(*input.profile, input.plan, node)](ProbeRun &now) {
            testPorts(node, ports, launcher, now);
        };
        tasks.append({kProbe,
                      node.ip,
                      u"nodes/%1/ip"_s.arg(i),
                      {{kPorts, Text::tr("Free ports")}},
                      {},
                      {},
                      run});
    }
    return tasks;
}

} // namespace

Probe hostsProbe()
{
    return {kProbe, Text::tr("Hosts"), hostsTasks};
}

} // namespace das
