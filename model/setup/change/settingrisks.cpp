#include "setup/change/settingrisks.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

using RiskTrigger = RiskRule::Trigger;
using RiskScope = RiskRule::Scope;

constexpr QLatin1StringView kSplitClusterText{
    "The node can join only nodes with the same password. All must get it, and stop together."};

// The facts behind these texts are in (facts: vault, new key; registry, administrator; registry,
// shared registry; event store, purging; subversion, working copy; time zones, daily sums).
constexpr RiskRule kRiskRules[]{
    {kKeyRisk, RiskTrigger::FromOwn, RiskScope::Always,
     "The node gets another key or signer. With another key, it cannot read what it has encrypted. "
     "Publishers must "
     "trust the new certificate before any node restarts."_L1},
    {kKeyRisk, RiskTrigger::AnyChange, RiskScope::HasRun,
     "Passwords that were encrypted with WSO2's default key must be entered again. Publishers must "
     "trust the new certificate before any node restarts."_L1},
    {kAdminPasswordRisk, RiskTrigger::FromOwn, RiskScope::Always,
     "The user database keeps its own password. Make sure that the new one is valid there."_L1},
    {kServicePasswordRisk, RiskTrigger::OwnToOwn, RiskScope::HasRun,
     "The server fails after its restart if the new password is outdated. On its own server, it must change while all nodes are stopped."_L1},
    {kClusterPasswordRisk, RiskTrigger::FromOwn, RiskScope::Always, kSplitClusterText},
    {kClusterPasswordRisk, RiskTrigger::AnyChange, RiskScope::HasRun, kSplitClusterText},
    {kPurgingRisk, RiskTrigger::Lower, RiskScope::HasRun,
     "Older events will be deleted, and on DAS also the older results of Spark scripts."_L1},
    {kDataLeftBehindRisk, RiskTrigger::Moved, RiskScope::HasRun,
     "This command copies no data from the old database. The sender must have that done before the start."_L1},
    {kRegistryLossRisk, RiskTrigger::ToReplace, RiskScope::HasRun,
     "The server deletes the dashboards and settings in its local registry."_L1},
    {kRepositoryRisk, RiskTrigger::OwnToOwn, RiskScope::HasWorkingCopy,
     "The server would keep the old URL. Stop it, and run \"svn relocate\" in its folder "
     "repository/deployment/server."_L1},
    {kTimeZoneRisk, RiskTrigger::AnyChange, RiskScope::HasRun,
     "Spark can overwrite the latest daily and monthly sums with wrong ones."_L1},
    {kJarRisk, RiskTrigger::OwnToOwn, RiskScope::HasRun,
     "The server may be unable to connect with the other jar. With another JDBC driver, Spark's "
     "tasks can fail until all analyzers have restarted."_L1},
};

bool isOwnSettingValue(const QString &value)
{
    return value != kNoSettingValue && value != kDefaultSettingValue;
}

bool isLowerNumber(const QString &value, const QString &other)
{
    static const QRegularExpression number(uR"(\A-?[0-9]+\z)"_s);
    return value.contains(number) &&
           (!other.contains(number) || value.toDouble() < other.toDouble());
}

/// Returns "HOST:PORT/NAME" for each server of a `place` such as "hbase:zk1,zk2:2181/hbase".
QStringList placesOnServers(QString place)
{
    static const QRegularExpression prefix(uR"(\Ahbase:(?=[^/]*:))"_s);
    place.remove(prefix);
    const QString name = place.section(u'/', 1);
    QStringList servers = place.section(u'/', 0, 0).split(u',');
    const QString port = servers.last().section(u':', -1);
    for (QString &server : servers)
        server = u"%1/%2"_s.arg(server.contains(u':') ? server : server + u':' + port, name);
    return servers;
}

bool keepsServer(const QString &before, const QString &after)
{
    return std::ranges::any_of(
        placesOnServers(before),
        [kept = placesOnServers(after)](const QString &place) { return kept.contains(place); });
}

/// The awk function is_triggered in resources/node/lib/changes.sh applies the same rules.
bool isTriggered(RiskTrigger trigger, const RecordedSetting &setting)
{
    switch (trigger) {
    case RiskTrigger::FromOwn:
        return isOwnSettingValue(setting.before);
    case RiskTrigger::OwnToOwn:
        return isOwnSettingValue(setting.before) && isOwnSettingValue(setting.after);
    case RiskTrigger::Lower:
        return isLowerNumber(setting.after, setting.before);
    case RiskTrigger::ToReplace:
        return setting.after == kReplacingMountValue;
    case RiskTrigger::Moved:
        return isOwnSettingValue(setting.before) && !keepsServer(setting.before, setting.after);
    case RiskTrigger::AnyChange:
        break;
    }
    return true;
}

bool hasJarOfSetting(const QStringList &paths, const RecordedSetting &setting)
{
    return !paths.isEmpty() &&
           paths.indexOf(QRegularExpression(u".*/"_s + setting.file,
                                            QRegularExpression::CaseInsensitiveOption)) >= 0;
}

} // namespace

QString RiskRule::toRecordLine() const
{
    static const QStringList triggers{
        u"any"_s,  u"from-own"_s, u"own-to-own"_s, u"lower"_s, u"to="_s + kReplacingMountValue,
        u"moved"_s};
    static const QStringList scopes{u"always"_s, u"has-run"_s, u"has-working-copy"_s};
    return QStringList{name, triggers[qsizetype(trigger)], scopes[qsizetype(scope)], text}.join(
        u'\t');
}

std::span<const RiskRule> riskRules()
{
    return kRiskRules;
}

QStringList allSettingRisks()
{
    QStringList names;
    for (const RiskRule &rule : kRiskRules)
        names.append(rule.name);
    names.removeDuplicates();
    return names;
}

QStringList findSettingRisks(const QList<RecordedSetting> &settings,
                             const QStringList &replacedPaths, bool hasRun)
{
    QStringList names;
    for (const RiskRule &rule : kRiskRules) {
        const auto hasRisk = [&](const RecordedSetting &setting) {
            if (setting.risk != rule.name)
                return false;
            return setting.kind == RecordedSetting::Kind::Jar
                       ? hasJarOfSetting(replacedPaths, setting)
                       : setting.before != setting.after && isTriggered(rule.trigger, setting);
        };
        if ((hasRun || rule.scope != RiskScope::HasRun) && std::ranges::any_of(settings, hasRisk))
            names.append(rule.name);
    }
    names.removeDuplicates();
    return names;
}

} // namespace das
