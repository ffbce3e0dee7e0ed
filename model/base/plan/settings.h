#pragma once

/// \file
/// Describes every setting of a plan: its key, label, help text and accessors. These descriptions
/// drive the plan file reader and writer, the wizard's forms and node table, and the import. They
/// also supply the template variables of product profiles.
#include "base/plan/clusterplan.h"
#include "base/plan/databases.h"
#include "base/plan/serviceid.h"
#include "base/plan/settingform.h"

#include <QVariant>

#include <span>

namespace das {

/// Reads and writes one data member of a plan struct, such as NodePlan::port. The value is a
/// QString, an int, a bool, a QStringList, or a QVariantMap for the pool settings. An enumeration
/// is represented by its keyword in the plan file.
struct SettingAccessor {
    QVariant (*read)(const void *section);
    void (*write)(void *section, const QVariant &value);
    void (*reset)(void *section); ///< Gives the member its initial value.
    /// Returns the keywords that the setting accepts. Null if the setting accepts any value.
    QStringList (*allowedValues)() = nullptr;
};

/// Says where the value of a setting has its effect.
enum class SettingScope : quint8 {
    Cluster, ///< In the product's files, from which an import reads it, or in the way to reach
             ///< them.
    /// In the product's files, but only while it is set. If the user removes the key, a deployment
    /// takes the edit back.
    FilesIfSet,
    /// On the nodes' hosts. No file of the product shows it, so an import takes it from the plans
    /// that the nodes have stored.
    Hosts,
    ThisComputer, ///< Only where the plan file is. The nodes do not store it.
    LocalPath,    ///< As ThisComputer, for paths that may be relative to the plan file.
};

/// Says what "New cluster like this one" does with a setting; see setup/rules/plancopy.h.
enum class InCopy : quint8 {
    Kept,
    Renamed, ///< The copy gets a value that is derived from its name.
    Reset,   ///< The copy gets the value of a new plan.
};

/// Describes one setting of the plan: how it is stored, labeled and accessed.
struct Setting {
    /// The JSON key within the enclosing object, such as "masterCount".
    QLatin1StringView key;
    SettingAccessor accessor;
    KeyPresence presence = KeyPresence::Required;
    /// Returns the value that a new plan has, and that a missing key stands for. It can depend on
    /// the earlier settings of `section`. If this is null, it is the member's initial value.
    QVariant (*defaultValue)(const void *section) = nullptr;
    SettingScope scope;
    InCopy inCopy;
    /// The connection tests whose results a change of the setting outdates.
    ServiceIds testedBy = {};
    /// The key's text in resources/guide/plan-file.md, in Markdown. tst_documents records the
    /// table.
    const char *meaning;
    /// The untranslated label of the input field. An ampersand marks the keyboard mnemonic.
    const char *label = nullptr;
    /// The untranslated help text, which explains what the setting configures.
    const char *help = nullptr;
    SettingForm form = {};
    /// The untranslated name of the setting outside its form, such as "Database host". It is null
    /// if `label` is clear on its own.
    const char *title = nullptr;
    /// The untranslated text that shows a value of the whole cluster below the drawing, such as
    /// "Time zone %1". The drawing compares the values of nodes and databases by itself.
    const char *legend = nullptr;
};

/// Returns the descriptions of all settings of a plan struct, in the order of the plan file. The
/// argument only selects the overload; its value is ignored.
std::span<const Setting> settingDescriptions(const ClusterPlan &);
std::span<const Setting> settingDescriptions(const DatabaseConnection &);
std::span<const Setting> settingDescriptions(const Database &);
std::span<const Setting> settingDescriptions(const RegistryMountPlan &);
std::span<const Setting> settingDescriptions(const EventStorePlan &);
std::span<const Setting> settingDescriptions(const DeploymentSyncPlan &);
std::span<const Setting> settingDescriptions(const ClusterSettings &);
std::span<const Setting> settingDescriptions(const SparkPlan &);
std::span<const Setting> settingDescriptions(const EventProcessorPlan &);
std::span<const Setting> settingDescriptions(const SecurityPlan &);
std::span<const Setting> settingDescriptions(const SshPlan &);
std::span<const Setting> settingDescriptions(const NodePlan &);
/// Returns the description of the address in an entry of the hosts table.
const Setting &hostAddressSetting();

/// An overload for a caller that has no object of the plan struct `Section`.
template <typename Section>
std::span<const Setting> settingDescriptions()
{
    return settingDescriptions(Section());
}

/// Passes the members of `section`, which is the plan or one of its nested structs, to `visitor` in
/// the order of the plan file.
///
/// The visitor needs these functions:
/// - visitSettings() for the plain values of a struct
/// - visitObject() for a nested struct
/// - visitNamedObjects() for structs keyed by name
/// - visitList() for an array of structs
/// - visitHostEntries() for the hosts table
template <typename Section>
void visitPlanSection(auto &visitor, Section &section)
{
    using NonConstSection = std::remove_const_t<Section>;
    if constexpr (std::is_same_v<NonConstSection, Databases>) {
        for (const SharedDatabase &sharedDatabase : sharedDatabases())
            visitor.visitObject(sharedDatabase.key, section.*sharedDatabase.member,
                                sharedDatabase.presence);
        visitor.visitObject("local"_L1, section.local, KeyPresence::Optional);
    } else {
        visitor.visitSettings(section);
    }
    if constexpr (std::is_same_v<NonConstSection, ClusterPlan>) {
        visitor.visitNamedObjects("connections"_L1, section.connections);
        visitor.visitObject("databases"_L1, section.databases);
        visitor.visitObject("registry"_L1, section.registry, KeyPresence::OmittedIfDefault);
        visitor.visitObject("eventStore"_L1, section.eventStore);
        visitor.visitHostEntries("hosts"_L1, section.hosts);
        visitor.visitObject("deploymentSync"_L1, section.deploymentSync);
        visitor.visitObject("cluster"_L1, section.cluster);
        visitor.visitObject("spark"_L1, section.spark);
        visitor.visitObject("eventProcessor"_L1, section.eventProcessor, KeyPresence::Optional);
        visitor.visitObject("security"_L1, section.security, KeyPresence::Optional);
        visitor.visitObject("ssh"_L1, section.ssh, KeyPresence::OmittedIfDefault);
        visitor.visitList("nodes"_L1, section.nodes);
    }
}

} // namespace das
