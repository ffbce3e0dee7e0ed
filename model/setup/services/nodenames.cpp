#include "setup/services/nodenames.h"

#include "base/support/text.h"
#include "setup/rules/ruletools.h"
#include "setup/services/blocking.h"
#include "setup/services/hostaddress.h"

#include <QMutex>
#include <QSysInfo>

#include <netdb.h>

namespace das {

namespace {

/// Returns the names that this computer resolves without DNS: its own, and those of its hosts file.
QStringList namesOfHostsFile()
{
    static QMutex mutex; // The C library has one position in that file for all threads.
    const QMutexLocker locker(&mutex);
    QStringList names{QSysInfo::machineHostName()};
    ::sethostent(0);
    while (const hostent *entry = ::gethostent()) {
        names.append(QString::fromLocal8Bit(entry->h_name));
        for (char *const *alias = entry->h_aliases; *alias != nullptr; ++alias)
            names.append(QString::fromLocal8Bit(*alias));
    }
    ::endhostent();
    return names;
}

} // namespace

std::optional<CheckResult> NameLookUps::warning() const
{
    if (!loopbackNames.isEmpty())
        return CheckResult{
            .status = State::Warning,
            .summary = Text::tr("These names lead to a loopback address on this computer: %1")
                           .arg(joinFirstFewNames(loopbackNames)),
            .hint = Text::tr(
                "A node on another host cannot reach a server that listens only there. Give that "
                "host its real address in its own /etc/hosts, and under Host names")};
    if (localAddresses.isEmpty())
        return std::nullopt;
    QVariantMap found;
    for (const auto &[name, address] : localAddresses.asKeyValueRange())
        found.insert(u"hosts/"_s + name, address);
    return CheckResult{
        .status = State::Warning,
        .summary = Text::tr("These names come from the hosts file of this computer: %1")
                       .arg(joinFirstFewNames(localAddresses.keys())),
        .hint = Text::tr("The nodes do not have that file, so the plan needs the addresses"),
        .facts = {.foundValues = found}};
}

NameLookUps lookUpForNodes(const QStringList &names, const ProbeRun &run)
{
    QStringList unlisted = names;
    unlisted.removeIf(
        [&run](const QString &name) { return isIpv4(name) || run.task().hosts.contains(name); });
    if (unlisted.isEmpty())
        return {};
    QList<QStringList> addresses(unlisted.size());
    runInParallel(unlisted.size(), [&](qsizetype i) {
        addresses[i] = resolveName(unlisted.at(i), run).value_or(QStringList());
    });
    const QStringList localNames = namesOfHostsFile();
    NameLookUps lookUps;
    for (qsizetype i = 0; i < unlisted.size(); ++i) {
        const QString &name = unlisted.at(i);
        if (addresses[i].isEmpty())
            lookUps.unresolved.append(name);
        else if (run.task().areNodesElsewhere && isLoopback(addresses[i].first()))
            lookUps.loopbackNames.append(name);
        else if (run.task().areNodesElsewhere && localNames.contains(name, Qt::CaseInsensitive))
            lookUps.localAddresses.insert(name, addresses[i].first());
    }
    return lookUps;
}

} // namespace das
