#include "setup/output/clusterchange.h"

#include "base/document/secretvalues.h"
#include "base/plan/planjson.h"
#include "base/plan/secrets.h"
#include "base/plan/storedplan.h"
#include "base/support/oneline.h"
#include "base/support/text.h"

#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <array>

namespace das {

namespace {

/// A member of ClusterChange that is saved as a JSON array.
struct SavedList {
    QLatin1StringView key;
    QStringList ClusterChange::*member;
};

constexpr std::array kSavedLists{
    SavedList{"newNodes"_L1, &ClusterChange::newNodes},
    SavedList{"installedNodes"_L1, &ClusterChange::installedNodes},
    SavedList{"changedNodes"_L1, &ClusterChange::changedNodes},
    SavedList{"writtenFiles"_L1, &ClusterChange::writtenFiles},
    SavedList{"removedFiles"_L1, &ClusterChange::removedFiles},
    SavedList{"changedPasswords"_L1, &ClusterChange::changedPasswordNames},
    SavedList{"confirmedRisks"_L1, &ClusterChange::confirmedRisks},
    SavedList{"risksOnNodes"_L1, &ClusterChange::risksOnNodes}};

QStringList describeJars(const QStringList &fileNames, const QString &text)
{
    QStringList lines;
    for (const QString &name : fileNames) {
        if (name.endsWith(".jar"_L1))
            lines.append(text.arg(name));
    }
    return lines;
}

} // namespace

QList<NodePlan> ClusterChange::removedNodes() const
{
    QList<NodePlan> nodes = earlierPlan ? earlierPlan->nodes : QList<NodePlan>();
    nodes.removeIf([this](const NodePlan &node) { return findSameNode(plan, node) != nullptr; });
    return nodes;
}

QStringList ClusterChange::describe() const
{
    if (unreadableEntry)
        return {Text::tr("This entry cannot be read, so its change and its steps are unknown.")};
    if (isFirstInstallation())
        return {};
    if (isUnknown)
        return {Text::tr("The last set of bundles was not known, so any setting may change.")};
    QStringList lines;
    for (SettingChange setting :
         earlierPlan ? changedSettings(*earlierPlan, plan) : QList<SettingChange>()) {
        setting.before = withPasswordsMasked(setting.before); // A URL can contain a password.
        setting.after = withPasswordsMasked(setting.after);
        lines.append(setting.text());
    }
    for (const QString &name : changedPasswordNames)
        lines.append(describePasswordChange(name));
    if (changesKey)
        lines.append(Text::tr("The key of the nodes changes, so passwords that they have encrypted "
                              "must be entered again."));
    if (changesCertificate())
        lines.append(Text::tr("The certificate of the nodes changes."));
    lines += describeJars(writtenFiles, Text::tr("New jar: %1")) +
             describeJars(removedFiles, Text::tr("Removed jar: %1"));
    // Without the earlier plan, only the files show which settings change.
    if (const QStringList files = writtenFiles + removedFiles;
        !files.isEmpty() && (lines.isEmpty() || !earlierPlan))
        lines.append(Text::tr("Changed files: %1").arg(files.join(u", "_s)));
    for (QString &line : lines)
        line = oneLine(line);
    return lines;
}

ClusterChange changeOfPlanAlone(const ClusterPlan &plan)
{
    ClusterChange change{.plan = planToStore(plan)};
    for (const NodePlan &node : plan.nodes)
        (node.wasImported() ? change.installedNodes : change.newNodes).append(node.id);
    change.changedNodes = change.installedNodes;
    return change;
}

QString describePasswordChange(const QString &name)
{
    if (name == kAdminPasswordName)
        return Text::tr("The administrator's password changes.");
    if (name == kKeystorePasswordName)
        return Text::tr("The keystore password changes.");
    if (name == kClusterPasswordName)
        return Text::tr("The cluster password changes.");
    return name == kSvnPasswordName ? Text::tr("The Subversion password changes.")
                                    : Text::tr("The database password changes.");
}

QJsonObject changesToJson(const QList<ClusterChange> &changes)
{
    QJsonArray entries;
    for (const ClusterChange &change : changes) {
        if (change.unreadableEntry) {
            entries.append(*change.unreadableEntry);
            continue;
        }
        QJsonObject entry{{u"id"_s, change.id},
                          {u"plan"_s, QString::fromUtf8(planToJson(change.plan))},
                          {u"earlierTime"_s, change.earlierTime.toString(Qt::ISODate)},
                          {u"keepDays"_s, change.newRetentionDays},
                          {u"needsRestart"_s, change.needsRestart},
                          {u"changesTimeZone"_s, change.changesTimeZone},
                          {u"changesKey"_s, change.changesKey},
                          {u"keepsCertificate"_s, change.keepsCertificate},
                          {u"keepsSigningKey"_s, change.keepsSigningKey}};
        if (!change.reason.isEmpty())
            entry.insert(u"reason"_s, change.reason);
        if (change.isUnknown)
            entry.insert(u"isUnknown"_s, true);
        if (change.earlierPlan)
            entry.insert(u"earlierPlan"_s, QString::fromUtf8(planToJson(*change.earlierPlan)));
        for (const auto &[key, member] : kSavedLists)
            entry.insert(key, QJsonArray::fromStringList(change.*member));
        entries.append(entry);
    }
    return {{u"changes"_s, entries}};
}

QList<ClusterChange> changesFromJson(const QByteArray &json)
{
    const QJsonValue list = QJsonDocument::fromJson(json).object().value(u"changes"_s);
    if (!list.isArray() && !json.isEmpty())
        return {{.unreadableEntry = QString::fromUtf8(json)}};
    QList<ClusterChange> changes;
    const QJsonArray entries = list.toArray();
    for (const QJsonValue entry : entries) {
        const QString id = oneLine(entry[u"id"_s].toString());
        const std::optional<ClusterPlan> plan =
            readStoredPlan(entry[u"plan"_s].toString().toUtf8());
        const std::optional<ClusterPlan> earlierPlan =
            readStoredPlan(entry[u"earlierPlan"_s].toString().toUtf8());
        if (!plan || (!earlierPlan && !entry[u"earlierPlan"_s].isUndefined())) {
            changes.append({.id = id, .unreadableEntry = entry});
            continue;
        }
        ClusterChange change{
            .id = id,
            .plan = *plan,
            .earlierPlan = earlierPlan,
            .earlierTime = QDateTime::fromString(entry[u"earlierTime"_s].toString(), Qt::ISODate),
            .newRetentionDays = entry[u"keepDays"_s].toInt(),
            .needsRestart = entry[u"needsRestart"_s].toBool(true),
            .changesTimeZone = entry[u"changesTimeZone"_s].toBool(),
            .changesKey = entry[u"changesKey"_s].toBool(),
            .keepsCertificate = entry[u"keepsCertificate"_s].toBool(),
            .keepsSigningKey = entry[u"keepsSigningKey"_s].toBool(),
            .reason = oneLine(entry[u"reason"_s].toString()),
            .isUnknown = entry[u"isUnknown"_s].toBool()};
        for (const auto &[key, member] : kSavedLists)
            change.*member = entry[key].toVariant().toStringList();
        changes.append(change);
    }
    return changes;
}

} // namespace das
