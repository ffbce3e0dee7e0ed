#pragma once

/// \file
/// Defines the form in which a deployment stores its plan on the nodes, and compares two such
/// plans. The review of a deployment, the history and the import use it.

#include "base/plan/clusterplan.h"

namespace das {

struct Setting;

/// Returns `plan` without unknown keys, and without the settings that refer to files on this
/// computer, such as the product pack, the jars and the keystore.
ClusterPlan planToStore(ClusterPlan plan);

/// Parses a plan that was read from a node, and applies planToStore() to it. Returns std::nullopt
/// if `json` is empty or invalid. The result is untrusted, and has not been validated.
std::optional<ClusterPlan> readStoredPlan(const QByteArray &json);

/// Returns the value of NodePlan::importedSettings for the node at `nodeIndex` of a plan that an
/// import has just created.
QStringList optionalSettingsOfNode(const ClusterPlan &plan, qsizetype nodeIndex);

/// Returns the value of `key` in NodePlan::importedSettings, or an empty string if it is absent.
QString importedValue(const NodePlan &node, const QString &key);

/// The key in NodePlan::importedSettings that says that the cluster's hosts have second addresses.
/// The value of the key is the address that the node announced when it was imported.
inline const QString kAnnouncedAddressKey = u"ha.announcedAddress"_s;
/// The key of the other address on which the HA mode listened when the node was imported.
inline const QString kSecondAddressKey = u"ha.secondAddress"_s;

/// Returns true if the node still has the address of its import, and may listen on another one. Its
/// host then need not have `node.ip` at all (facts: event processing, addresses).
bool mayListenOnOtherAddress(const NodePlan &node);
/// Returns the address on which the HA mode of such a node listens, or an empty string if it has
/// no other one than `node.ip`.
QString secondAddress(const NodePlan &node);

/// Returns the entry of NodePlan::importedSettings that marks `node` as a presenter, which is in
/// the HA mode but never processes events (facts: event processing, modes).
QString presenterSetting(const NodePlan &node);
/// Returns true if `node` was a presenter when it was imported, and still has the same roles.
bool isImportedPresenter(const NodePlan &node);

/// Returns those of these `settings` that belong to the whole cluster.
QStringList withoutSettingsOfNode(QStringList settings);

/// Returns `plan` with the values of `settings`, which has the form of NodePlan::importedSettings.
/// Settings that belong to a node are set on the node at `nodeIndex`. Unknown keys are ignored.
ClusterPlan withImportedSettings(ClusterPlan plan, qsizetype nodeIndex,
                                 const QStringList &settings);

/// Returns the translated name of `setting` outside its form, such as "Database host". It is empty
/// for a setting that no review shows.
QString settingTitle(const Setting &setting);

/// A setting whose value differs between two plans.
struct SettingChange {
    /// The plan key, with the ID of a node in place of its index, such as "nodes/node1/heapSize".
    /// The key of an added or removed node is "nodes/ID", and that of a node's new name is
    /// "nodes/ADDRESS:PORT/id".
    QString key;
    QString title;  ///< The translated name, such as "Database host".
    QString before; ///< The previous value for display, or an empty string if it was not set.
    QString after;  ///< The new value for display, or an empty string if it is not set.

    /// Returns a line such as "Database host: 192.0.2.53 → 192.0.2.54".
    QString text() const;
    bool operator==(const SettingChange &) const = default;
};

/// Returns the settings of the cluster and of `node` that are set, each as a change from nothing.
/// SettingChange::after is the text with which SettingChange::text() shows the value.
QList<SettingChange> settingsOfNode(ClusterPlan plan, const NodePlan &node);

/// Returns `node` as `plan` has it, even under another name, or else nullptr.
const NodePlan *findSameNode(const ClusterPlan &plan, const NodePlan &node);

/// Returns the settings that differ, in the order of the plan file. Settings that planToStore()
/// removes do not count, and neither does the way in which an administrator signs in.
QList<SettingChange> changedSettings(const ClusterPlan &earlier, const ClusterPlan &after);

/// Returns `plan` with the values that `stored` has for `keys`, which are keys of SettingChange.
/// Nodes, connections and host names are added or removed as necessary. All other values stay.
ClusterPlan withSettingsOf(ClusterPlan plan, ClusterPlan stored, const QStringList &keys);

} // namespace das
