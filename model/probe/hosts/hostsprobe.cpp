#include "probe/probecatalog.h"

#include "probe/hostaddress.h"
#include "probe/hosts/hostnames.h"
#include "probe/hosts/localports.h"
#include "support/process.h"
#include "support/text.h"

#include <QJsonArray>
#include <QNetworkInterface>

#include <atomic>
#include <memory>

namespace das {

namespace {

const QString kProbe = u"hosts"_s;
const QString kForward = u"forward"_s;
const QString kReverse = u"reverse"_s;
const QString kLoopback = u"loopback"_s;
const QString kPorts = u"ports"_s;

/// `unanswered`: how many names in a row got no answer, among all tasks of one plan. Where this
/// machine's resolver answers nobody, a thousand names would each wait for it in vain.
ResolvedName resolve(const QString &name, const ProbeRun &run, std::atomic<int> &unanswered)
{
    constexpr int kEnough = 16; // then no name gets one
    ResolvedName resolved;
    if (unanswered >= kEnough) {
        resolved.isAnswered = false;
        return resolved;
    }
    if (const Result<QStringList> addresses = resolveName(name, run))
        resolved.addresses = *addresses;
    else
        resolved.problem = addresses.error().message;
    resolved.isAnswered = run.remainingMs() > 0;
    if (resolved.isAnswered)
        unanswered = 0;
    else if (!run.isCancelled())
        ++unanswered;
    if (!resolved.addresses.isEmpty())
        resolved.reverse = resolveAddress(resolved.addresses.first(), run).value_or(QString());
    return resolved;
}

void testName(const PlanName &name, std::atomic<int> &unanswered, ProbeRun &run)
{
    const ResolvedName resolved = resolve(name.name, run, unanswered);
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

ProbeTask nameTask(const PlanName &name, const std::shared_ptr<std::atomic<int>> &unanswered)
{
    return {kProbe,
            name.name,
            name.where,
            {{kForward, Text::tr("Name to address")},
             {kReverse, Text::tr("Address to name")},
             {kLoopback, Text::tr("Loopback")}},
            {},
            {},
            [name, unanswered](ProbeRun &run) { testName(name, *unanswered, run); }};
}

QList<ProbeTask> hostsTasks(const ProbeInput &input)
{
    QList<ProbeTask> tasks;
    const auto unanswered = std::make_shared<std::atomic<int>>(0);
    for (const PlanName &name : namesOfPlan(input.plan))
        tasks.append(nameTask(name, unanswered));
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
