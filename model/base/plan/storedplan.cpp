#include "base/plan/storedplan.h"

#include "base/plan/planjson.h"
#include "base/plan/planvalues.h"
#include "base/support/text.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// Returns the keys of the settings that write nothing while they are not set. A key without a
/// slash belongs to a node.
const QStringList &optionalSettingKeys()
{
    static const QStringList keys = [] {
        ClusterPlan plan;
        plan.nodes.emplace_back();
        QStringList found;
        for (PlanValue &value : allPlanValues(plan)) {
            if (value.setting->scope == SettingScope::FilesIfSet)
                found.append(value.key.remove("nodes/0/"_L1));
        }
        return found;
    }();
    return keys;
}

QString planKeyOfOptionalSetting(const QString &key, qsizetype nodeIndex)
{
    return key.contains(u'/') ? key : u"nodes/%1/%2"_s.arg(nodeIndex).arg(key);
}

/// One value of a plan, as the user reads it.
struct DisplayedValue {
    QString key;
    QString title;
    QString text;
    QString node = {}; ///< The ID of the node that has the setting, if any.
};

QString displayedText(const PlanValue &value)
{
    if (value.value.typeId() == QMetaType::Bool)
        return value.value.toBool() ? Text::tr("on") : Text::tr("off");
    if (value.value.typeId() == QMetaType::Int && value.value.toInt() == 0 &&
        value.setting->presence == KeyPresence::OmittedIfDefault)
        return {};
    return value.value.typeId() == QMetaType::QStringList ? value.value.toStringList().join(u", "_s)
                                                          : valueToText(value.value);
}

/// Returns the name of the database or the connection that has the setting `key`. Returns an empty
/// string if the title of the setting needs no such addition.
QString ownerOfSetting(const ClusterPlan &plan, const QString &key)
{
    const QString name = key.section(u'/', 1, 1);
    if (key.startsWith("connections/"_L1))
        return name == plan.connection().name ? QString() : name;
    return key.startsWith("databases/"_L1) ? databaseTitle(name) : QString();
}

DisplayedValue displayedValue(const ClusterPlan &plan, const PlanValue &value)
{
    DisplayedValue displayed{value.key, settingTitle(*value.setting), displayedText(value)};
    QString owner = ownerOfSetting(plan, value.key);
    if (value.key.startsWith("hosts/"_L1)) {
        displayed.title = Text::tr("Address");
        owner = value.key.section(u'/', 1);
    } else if (value.key.startsWith("nodes/"_L1)) {
        owner = displayed.node = plan.nodes[value.key.section(u'/', 1, 1).toInt()].id;
        displayed.key = u"nodes/%1/%2"_s.arg(owner, value.setting->key);
    }
    if (!owner.isEmpty() && !displayed.title.isEmpty())
        displayed.title = Text::tr("%1 (%2)").arg(displayed.title, owner);
    return displayed;
}

/// Returns the values of `plan` that can be compared with `other`. A node that `other` lacks is
/// represented by its address alone. The SSH user and the like have no title, and are left out.
QList<DisplayedValue> comparableValues(const ClusterPlan &plan, const ClusterPlan &other)
{
    QSet<QString> otherNodes;
    for (const NodePlan &node : other.nodes)
        otherNodes.insert(node.id);
    QList<DisplayedValue> values;
    for (const PlanValue &value : allPlanValues(planToStore(plan))) {
        const DisplayedValue displayed = displayedValue(plan, value);
        if (!displayed.node.isEmpty() && !otherNodes.contains(displayed.node)) {
            if (value.setting->key == "ip"_L1)
                values.append({u"nodes/"_s + displayed.node,
                               Text::tr("Node %1").arg(displayed.node), displayed.text});
        } else if (!displayed.title.isEmpty()) {
            values.append(displayed);
        }
    }
    return values;
}

template <typename Entry>
qsizetype indexOfEntry(const QList<Entry> &entries, QString Entry::*nameMember, const QString &name)
{
    const auto entry = std::ranges::find(entries, name, nameMember);
    return entry == entries.end() ? -1 : entry - entries.begin();
}

/// Adds the entry `name` of `stored` to `entries` if they lack it, or removes it if `stored` does.
template <typename Entry>
void matchPresenceOfEntry(QList<Entry> &entries, const QList<Entry> &stored,
                          QString Entry::*nameMember, const QString &name)
{
    const qsizetype index = indexOfEntry(entries, nameMember, name);
    const qsizetype storedIndex = indexOfEntry(stored, nameMember, name);
    if (index < 0 && storedIndex >= 0)
        entries.insert(std::min(storedIndex, entries.size()), stored[storedIndex]);
    else if (index >= 0 && storedIndex < 0)
        entries.removeAt(index);
}

/// Gives the nodes of `renamed` the names that they have in `model`, and returns those changes.
QList<SettingChange> renameNodesAsIn(ClusterPlan &renamed, const ClusterPlan &model)
{
    QList<SettingChange> changes;
    for (qsizetype i = 0; i < renamed.nodes.size(); ++i) {
        const NodePlan *same = findSameNode(model, renamed.nodes.at(i));
        if (same != nullptr && same->id != renamed.nodes.at(i).id && !same->ip.isEmpty() &&
            renamed.node(same->id) == nullptr)
            changes.append({.key = u"nodes/%1/id"_s.arg(same->endpoint()),
                            .title = Text::tr("Node name"),
                            .before = std::exchange(renamed.nodes[i].id, same->id),
                            .after = same->id});
    }
    return changes;
}

QString textOfUnsetValue(const QString &key)
{
    return key == "eventStore/keepDays"_L1 ? Text::tr("forever") : Text::tr("not set");
}

/// Converts the key of a SettingChange to a key of `plan`, in which a node has its index.
QString planKeyOfChange(const ClusterPlan &plan, const QString &key)
{
    QStringList parts = key.split(u'/');
    if (parts.first() == "nodes"_L1)
        parts[1] = QString::number(indexOfEntry(plan.nodes, &NodePlan::id, parts[1]));
    return parts.join(u'/');
}

} // namespace

ClusterPlan planToStore(ClusterPlan plan)
{
    // A node that stores such a plan also has the passwords.
    plan.security.adminPasswordExists = plan.security.hasCustomAdminPassword;
    plan.security.clusterPasswordExists = plan.security.hasClusterPassword;
    return withOnlySettings(std::move(plan), [](const Setting &setting) {
        return setting.scope != SettingScope::ThisComputer &&
               setting.scope != SettingScope::LocalPath;
    });
}

std::optional<ClusterPlan> readStoredPlan(const QByteArray &json)
{
    const Result<ClusterPlan> plan = planFromJson(json, {}, PlanOrigin::StoredCopy);
    return plan ? std::optional(planToStore(*plan)) : std::nullopt;
}

QStringList optionalSettingsOfNode(const ClusterPlan &plan, qsizetype nodeIndex)
{
    QStringList settings;
    for (const QString &key : optionalSettingKeys()) {
        const QVariant value =
            valueAt(plan, planKeyOfOptionalSetting(key, nodeIndex)).value().value;
        if (value != QVariant(value.metaType()))
            settings.append(key + u'=' + valueToText(value));
    }
    return settings;
}

QString importedValue(const NodePlan &node, const QString &key)
{
    for (const QString &setting : node.importedSettings) {
        if (setting.section(u'=', 0, 0) == key)
            return setting.section(u'=', 1);
    }
    return {};
}

bool mayListenOnOtherAddress(const NodePlan &node)
{
    return !node.ip.isEmpty() && importedValue(node, kAnnouncedAddressKey) == node.ip;
}

QString secondAddress(const NodePlan &node)
{
    return mayListenOnOtherAddress(node) ? importedValue(node, kSecondAddressKey) : QString();
}

QString presenterSetting(const NodePlan &node)
{
    return u"ha.presenter="_s + roleNames(node.roles).join(u'+');
}

bool isImportedPresenter(const NodePlan &node)
{
    return !node.importedSettings.isEmpty() &&
           node.importedSettings.contains(presenterSetting(node));
}

QStringList withoutSettingsOfNode(QStringList settings)
{
    settings.removeIf(
        [](const QString &setting) { return !setting.section(u'=', 0, 0).contains(u'/'); });
    return settings;
}

ClusterPlan withImportedSettings(ClusterPlan plan, qsizetype nodeIndex, const QStringList &settings)
{
    for (const QString &setting : settings) {
        const QString key = setting.section(u'=', 0, 0);
        if (!optionalSettingKeys().contains(key))
            continue;
        const QString planKey = planKeyOfOptionalSetting(key, nodeIndex);
        if (const QVariant value =
                valueFromText(setting.section(u'=', 1), valueAt(plan, planKey).value());
            value.isValid())
            setValueAt(plan, planKey, value);
    }
    return plan;
}

QString settingTitle(const Setting &setting)
{
    // A translation can add the mnemonic in parentheses.
    static const QRegularExpression mnemonic(uR"(\(&.\)|&)"_s);
    const char *title = setting.title != nullptr ? setting.title : setting.label;
    return title == nullptr ? QString() : Text::tr(title).remove(mnemonic);
}

QString SettingChange::text() const
{
    if (key.startsWith("nodes/"_L1) && key.count(u'/') == 1)
        return before.isEmpty()
                   ? Text::tr("New node: %1 (%2)").arg(key.section(u'/', 1), after)
                   : Text::tr("Removed node: %1 (%2)").arg(key.section(u'/', 1), before);
    const QString unset = textOfUnsetValue(key);
    const auto shown = [&unset](const QString &value) { return value.isEmpty() ? unset : value; };
    return Text::tr("%1: %2 → %3").arg(title, shown(before), shown(after));
}

QList<SettingChange> settingsOfNode(ClusterPlan plan, const NodePlan &node)
{
    plan.nodes = {node};
    QList<SettingChange> settings;
    for (const DisplayedValue &value : comparableValues(plan, plan)) {
        // A node keeps its settings when it gets another name.
        const QString key =
            value.node.isEmpty() ? value.key : u"node/"_s + value.key.section(u'/', -1);
        const QString text = value.text.isEmpty() ? textOfUnsetValue(key) : value.text;
        if (text != textOfUnsetValue({}))
            settings.append({.key = key,
                             .title = key == "node/id"_L1 ? Text::tr("Node name") : value.title,
                             .before = {},
                             .after = text});
    }
    return settings;
}

const NodePlan *findSameNode(const ClusterPlan &plan, const NodePlan &node)
{
    if (const NodePlan *named = plan.node(node.id))
        return named;
    const auto renamed = std::ranges::find(plan.nodes, node.endpoint(), &NodePlan::endpoint);
    return renamed == plan.nodes.end() ? nullptr : &*renamed;
}

QList<SettingChange> changedSettings(const ClusterPlan &earlier, const ClusterPlan &after)
{
    ClusterPlan before = earlier;
    QList<SettingChange> changes = renameNodesAsIn(before, after);
    const QList<DisplayedValue> previousValues = comparableValues(before, after);
    QHash<QString, QString> unmatchedTextByKey;
    for (const DisplayedValue &value : previousValues)
        unmatchedTextByKey.insert(value.key, value.text);
    for (const DisplayedValue &value : comparableValues(after, before))
        changes.append({value.key, value.title, unmatchedTextByKey.take(value.key), value.text});
    for (const DisplayedValue &value : previousValues) {
        if (unmatchedTextByKey.contains(value.key))
            changes.append({value.key, value.title, value.text, {}});
    }
    changes.removeIf([](const SettingChange &change) { return change.before == change.after; });
    return changes;
}

ClusterPlan withSettingsOf(ClusterPlan plan, ClusterPlan stored, const QStringList &keys)
{
    const QList<SettingChange> newNames = renameNodesAsIn(stored, plan);
    for (const QString &key : keys) {
        const QString name = key.section(u'/', 1, 1);
        if (key.startsWith("nodes/"_L1))
            matchPresenceOfEntry(plan.nodes, stored.nodes, &NodePlan::id, name);
        else if (key.startsWith("hosts/"_L1))
            matchPresenceOfEntry(plan.hosts, stored.hosts, &HostEntry::name, name);
        else if (key.startsWith("connections/"_L1))
            matchPresenceOfEntry(plan.connections, stored.connections, &DatabaseConnection::name,
                                 name);
        if (const std::optional<PlanValue> value = valueAt(stored, planKeyOfChange(stored, key)))
            setValueAt(plan, planKeyOfChange(plan, key), value->value);
    }
    for (const SettingChange &name : newNames) {
        if (keys.contains(name.key))
            plan.nodes[indexOfEntry(plan.nodes, &NodePlan::id, name.after)].id = name.before;
    }
    if (plan.connections.isEmpty()) // A plan must have a connection.
        plan.connections = stored.connections;
    return plan;
}

} // namespace das
