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

/// A host name that occurs in the plan.
struct PlannedHostName {
    QString name;
    /// The path of the first plan setting that contains the host name, such as "eventStore/hdfs".
    QString settingKey;
    /// The IP address that the plan assigns to the name. Empty if it assigns none.
    QString plannedAddress;

    bool operator==(const PlannedHostName &) const = default;
};

/// The result of looking up a host name with this computer's resolver.
struct HostLookupResult {
    /// The IPv4 addresses of the name. Empty if the name does not resolve.
    QStringList addresses;
    /// The reason why the name does not resolve.
    QString errorText = {};
    /// False if the name server did not respond in time.
    bool hasResolverResponded = true;
    /// The reverse DNS name of the first address. Empty if there is none.
    QString reverseDnsName;
};

bool isLoopback(const QString &address)
{
    return QHostAddress(address).isLoopback();
}

/// Returns whether the name resolves, and only to loopback addresses.
bool isLoopbackOnly(const HostLookupResult &lookupResult)
{
    return !lookupResult.addresses.isEmpty() &&
           std::ranges::all_of(lookupResult.addresses, isLoopback);
}

bool resolvesToPlannedAddress(const PlannedHostName &name, const HostLookupResult &lookupResult)
{
    return std::ranges::any_of(lookupResult.addresses, [&name](const QString &address) {
        return QHostAddress(address) == QHostAddress(name.plannedAddress);
    });
}

/// Returns true if the name resolves only to loopback addresses such as 127.0.1.1, although the
/// plan gives it a non-loopback address.
bool isUnexpectedLoopback(const PlannedHostName &name, const HostLookupResult &lookupResult)
{
    return !name.plannedAddress.isEmpty() && !isLoopback(name.plannedAddress) &&
           isLoopbackOnly(lookupResult);
}

CheckResult unresolvedNameResult(const PlannedHostName &name, const HostLookupResult &lookupResult)
{
    const QString summary =
        lookupResult.hasResolverResponded
            ? lookupResult.errorText
            : Text::tr("The name server does not respond for %1").arg(name.name);
    if (!name.plannedAddress.isEmpty())
        return {ProbeStatus::Warned, summary,
                Text::tr("Each node gets the line “%1 %2” in its hosts file")
                    .arg(name.plannedAddress, name.name)};
    // This is only a warning, because the name usually belongs to an external service such as a
    // database. That service has its own connection test, which reports the failure as an error.
    return {ProbeStatus::Warned, summary,
            Text::tr("Check the spelling, or add its address to the hosts table of the plan")};
}

/// Returns each host name of the plan once. Omits IP addresses.
QList<PlannedHostName> plannedHostNames(const ClusterPlan &plan)
{
    const QMap<QString, QString> plannedAddresses = plannedHostAddresses(plan);
    QList<PlannedHostName> names;
    QStringList seenHostNames;
    const auto addHostName = [&](const QString &text, const QString &settingKey) {
        const QString name = text.trimmed();
        if (name.isEmpty() || !QHostAddress(name).isNull() ||
            seenHostNames.contains(name.toLower()))
            return;
        seenHostNames.append(name.toLower());
        names.append({name, settingKey, plannedAddresses.value(name)});
    };
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const QString key = u"nodes/%1/"_s.arg(i);
        addHostName(plan.nodes[i].hostName, key + u"hostName"_s);
        addHostName(plan.nodes[i].managementHostName, key + u"managementHostName"_s);
    }
    for (qsizetype i = 0; i < plan.hosts.size(); ++i)
        addHostName(plan.hosts[i].name, u"hosts/%1/name"_s.arg(i));
    const ClusterPlan planWithUrlConnections = withConnectionsForUrls(plan);
    for (const DatabaseConnection &connection : planWithUrlConnections.connections) {
        for (const DatabaseHost &host : hostsOf(connection))
            addHostName(host.name, connectionPlanKey(connection, "host"_L1));
    }
    if (plan.eventStore.kind == EventStoreKind::HBase) {
        addHostName(plan.eventStore.hbaseMaster.section(u':', 0, 0), u"eventStore/hbaseMaster"_s);
        for (const QString &member : plan.eventStore.zookeeperQuorum)
            addHostName(member.section(u':', 0, 0), u"eventStore/zookeeperQuorum"_s);
        addHostName(QUrl(plan.eventStore.hdfs).host(), u"eventStore/hdfs"_s);
    }
    if (plan.deploymentSync.kind == SyncKind::Svn)
        addHostName(QUrl(plan.deploymentSync.url.trimmed()).host(), u"deploymentSync/url"_s);
    return names;
}

/// Checks that the host name resolves. If the plan gives an IP address for the name, the result
/// must match that address.
CheckResult checkForwardLookup(const PlannedHostName &name, const HostLookupResult &lookupResult)
{
    if (lookupResult.addresses.isEmpty())
        return unresolvedNameResult(name, lookupResult);
    const QString joinedAddresses = lookupResult.addresses.join(", "_L1);
    if (isUnexpectedLoopback(name, lookupResult))
        return {ProbeStatus::Skipped, Text::tr("It is this computer itself")};
    if (!name.plannedAddress.isEmpty() && !resolvesToPlannedAddress(name, lookupResult))
        return {ProbeStatus::Failed,
                Text::tr("%1 is %2 in the plan, but resolves to %3 on this computer")
                    .arg(name.name, name.plannedAddress, joinedAddresses),
                Text::tr("Correct the plan, or the hosts file or name server of this computer")};
    return {ProbeStatus::Passed, Text::tr("%1 resolves to %2").arg(name.name, joinedAddresses)};
}

/// Checks that the reverse DNS entry of the name's first address matches the name.
CheckResult checkReverseLookup(const PlannedHostName &name, const HostLookupResult &lookupResult)
{
    if (lookupResult.addresses.isEmpty())
        return {ProbeStatus::Skipped, Text::tr("Not tested: it does not resolve here")};
    const QString address = lookupResult.addresses.first();
    const QString unqualifiedHostName = name.name.section(u'.', 0, 0);
    if (lookupResult.reverseDnsName.isEmpty())
        return {ProbeStatus::Warned, Text::tr("%1 has no reverse DNS entry").arg(address),
                Text::tr("HBase and HDFS need it. Add it to the name server, or add the line “%1 "
                         "%2” to the hosts file of each host")
                    .arg(address, name.name)};
    if (lookupResult.reverseDnsName.compare(name.name, Qt::CaseInsensitive) != 0 &&
        lookupResult.reverseDnsName.section(u'.', 0, 0)
                .compare(unqualifiedHostName, Qt::CaseInsensitive) != 0)
        return {
            ProbeStatus::Warned,
            Text::tr("The reverse DNS entry of %1 is %2, not %3")
                .arg(address, lookupResult.reverseDnsName, name.name),
            Text::tr(
                "Put the name from the plan first in the hosts file, or in the reverse DNS entry")};
    return {
        ProbeStatus::Passed,
        Text::tr("The reverse DNS entry of %1 is %2").arg(address, lookupResult.reverseDnsName)};
}

/// Checks that the host name does not resolve to a loopback address. Debian's default line
/// "127.0.1.1 NAME" in /etc/hosts is a common cause.
CheckResult checkLoopback(const PlannedHostName &name, const HostLookupResult &lookupResult)
{
    if (!name.plannedAddress.isEmpty() && isLoopback(name.plannedAddress))
        return {ProbeStatus::Warned,
                Text::tr("In the plan, %1 has the loopback address %2")
                    .arg(name.name, name.plannedAddress),
                Text::tr("This is correct only if everything runs on one host")};
    if (lookupResult.addresses.isEmpty())
        return {ProbeStatus::Skipped, Text::tr("Not tested: it does not resolve here")};
    if (isUnexpectedLoopback(name, lookupResult))
        return {
            ProbeStatus::Failed,
            Text::tr(
                "%1 resolves to the loopback address %2 on this computer, but is %3 in the plan")
                .arg(name.name, lookupResult.addresses.join(", "_L1), name.plannedAddress),
            Text::tr("Replace the line of %1 in /etc/hosts with “%2 %1”. Otherwise other hosts "
                     "cannot reach its server")
                .arg(name.name, name.plannedAddress)};
    if (isLoopbackOnly(lookupResult))
        return {ProbeStatus::Warned,
                Text::tr("%1 resolves to the loopback address %2")
                    .arg(name.name, lookupResult.addresses.join(", "_L1)),
                Text::tr("On each node, this is the node itself. Use a name or address that the "
                         "others can reach")};
    return {ProbeStatus::Passed, Text::tr("It is not a loopback address")};
}

const QString kHostsProbeName = u"hosts"_s;
const QString kForwardLookupCheckId = u"forward"_s;
const QString kReverseLookupCheckId = u"reverse"_s;
const QString kLoopbackCheckId = u"loopback"_s;
const QString kPortsCheckId = u"ports"_s;

/// A thread-safe host name resolver that gives up after several timeouts in a row.
///
/// Later lookups then fail immediately. Otherwise, a dead DNS server would make every lookup wait
/// for the full timeout.
class FailFastResolver {
public:
    HostLookupResult resolve(const QString &name, const ProbeRun &run);

private:
    static constexpr int kMaxConsecutiveTimeouts = 16;

    std::atomic<int> m_consecutiveTimeoutCount = 0;
};

HostLookupResult FailFastResolver::resolve(const QString &name, const ProbeRun &run)
{
    HostLookupResult lookupResult;
    if (m_consecutiveTimeoutCount >= kMaxConsecutiveTimeouts) {
        lookupResult.hasResolverResponded = false;
        return lookupResult;
    }
    if (const Result<QStringList> addresses = resolveName(name, run))
        lookupResult.addresses = *addresses;
    else
        lookupResult.errorText = addresses.error().message;
    lookupResult.hasResolverResponded = run.remainingMs() > 0;
    if (lookupResult.hasResolverResponded)
        m_consecutiveTimeoutCount = 0;
    else if (!run.isCancelled())
        ++m_consecutiveTimeoutCount;
    if (!lookupResult.addresses.isEmpty())
        lookupResult.reverseDnsName =
            lookUpReverseDnsName(lookupResult.addresses.first(), run).value_or(QString());
    return lookupResult;
}

void testHostName(const PlannedHostName &name, FailFastResolver &resolver, ProbeRun &run)
{
    const HostLookupResult lookupResult = resolver.resolve(name.name, run);
    if (run.isCancelled())
        return run.skipRemainingChecks(Text::tr("Stopped"));
    QJsonObject facts{{u"addresses"_s, QJsonArray::fromStringList(lookupResult.addresses)}};
    if (!name.plannedAddress.isEmpty())
        facts.insert(u"planned"_s, name.plannedAddress);
    const CheckResult forwardResult = checkForwardLookup(name, lookupResult);
    run.report(kForwardLookupCheckId, forwardResult.status, forwardResult.summary,
               forwardResult.hint, facts);
    const CheckResult reverseResult = checkReverseLookup(name, lookupResult);
    run.report(kReverseLookupCheckId, reverseResult.status, reverseResult.summary,
               reverseResult.hint,
               lookupResult.reverseDnsName.isEmpty()
                   ? QJsonObject()
                   : QJsonObject{{u"name"_s, run.redacted(lookupResult.reverseDnsName)}});
    const CheckResult loopbackResult = checkLoopback(name, lookupResult);
    run.report(kLoopbackCheckId, loopbackResult.status, loopbackResult.summary,
               loopbackResult.hint);
}

/// Formats ports as a comma-separated list, such as "9443 (Web console and services (HTTPS))".
QString formatPortList(const QList<EffectivePort> &ports)
{
    QStringList portDescriptions;
    for (const EffectivePort &port : ports)
        portDescriptions.append(u"%1 (%2)"_s.arg(port.number).arg(port.description));
    return portDescriptions.join(", "_L1);
}

QJsonArray portNumbers(const QList<EffectivePort> &ports)
{
    QJsonArray portNumberArray;
    for (const EffectivePort &port : ports)
        portNumberArray.append(port.number);
    return portNumberArray;
}

/// Returns the process ID of the node's running DAS server, or 0 if the server is not running.
/// Reads wso2carbon.pid from the installation folder, or else from the subfolder that contains the
/// start script's bin folder.
qint64 runningServerPid(const NodePlan &node, const QString &startScriptPath)
{
    if (const qint64 pid = readServerPid(node.home + u"/wso2carbon.pid"_s))
        return pid;
    const QString serverSubfolder = startScriptPath.section(u"/bin/"_s, 0, 0);
    return serverSubfolder == startScriptPath || serverSubfolder.isEmpty()
               ? 0
               : readServerPid(u"%1/%2/wso2carbon.pid"_s.arg(node.home, serverSubfolder));
}

void testPorts(const NodePlan &node, const QList<EffectivePort> &ports,
               const QString &startScriptPath, ProbeRun &run)
{
    const QList<EffectivePort> occupiedPorts = takenPorts(ports, node);
    if (occupiedPorts.isEmpty())
        return run.report(kPortsCheckId, ProbeStatus::Passed,
                          Text::tr("All %1 ports of %2 are free").arg(ports.size()).arg(node.id));
    const QJsonObject facts{{u"taken"_s, portNumbers(occupiedPorts)}};
    if (const qint64 pid = runningServerPid(node, startScriptPath))
        return run.report(kPortsCheckId, ProbeStatus::Warned,
                          Text::tr("%1 is already running (process %2) and uses %3")
                              .arg(node.id, QString::number(pid), formatPortList(occupiedPorts)),
                          Text::tr("Stop it before its files are replaced"), facts);
    const bool isRequiredPortTaken = std::ranges::any_of(
        occupiedPorts, [](const EffectivePort &port) { return port.peerKind != "none"_L1; });
    run.report(
        kPortsCheckId, isRequiredPortTaken ? ProbeStatus::Failed : ProbeStatus::Warned,
        Text::tr("Another program on this computer uses ports of %1: %2")
            .arg(node.id, formatPortList(occupiedPorts)),
        Text::tr("Find it with “ss -ltnp” and stop it, or use another port or port offset for %1")
            .arg(node.id),
        facts);
}

ProbeTask createDnsLookupTask(const PlannedHostName &name,
                              const std::shared_ptr<FailFastResolver> &resolver)
{
    return {kHostsProbeName,
            name.name,
            name.settingKey,
            {{kForwardLookupCheckId, Text::tr("Name to address")},
             {kReverseLookupCheckId, Text::tr("Address to name")},
             {kLoopbackCheckId, Text::tr("Loopback")}},
            {},
            {},
            [name, resolver](ProbeRun &run) { testHostName(name, *resolver, run); }};
}

QList<ProbeTask> hostsTasks(const ProbeInput &input)
{
    QList<ProbeTask> tasks;
    const auto resolver = std::make_shared<FailFastResolver>();
    for (const PlannedHostName &name : plannedHostNames(input.plan))
        tasks.append(createDnsLookupTask(name, resolver));
    if (input.profile == nullptr)
        return tasks;
    const QList<QHostAddress> localAddresses = QNetworkInterface::allAddresses();
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        if (!isLocalAddress(node.ip, localAddresses))
            continue;
        const auto testNodePorts =
            [node, startScriptPath = input.profile->launcher,
             ports = effectivePorts(*input.profile, input.plan, node)](ProbeRun &probeRun) {
                testPorts(node, ports, startScriptPath, probeRun);
            };
        tasks.append({kHostsProbeName,
                      node.ip,
                      u"nodes/%1/ip"_s.arg(i),
                      {{kPortsCheckId, Text::tr("Free ports")}},
                      {},
                      {},
                      testNodePorts});
    }
    return tasks;
}

} // namespace

Probe hostsProbe()
{
    return {kHostsProbeName, Text::tr("Hosts"), hostsTasks};
}

} // namespace das
