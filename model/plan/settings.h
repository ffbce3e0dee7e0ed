#pragma once

/// \file
/// Describes every setting of a plan: its key, label, help text and accessors. The plan file reader
/// and writer, the wizard's forms and node table, the placeholders of profiles and the import are
/// all driven by these descriptions.
#include "plan/clusterplan.h"
#include "plan/databases.h"

#include <QVariant>

#include <span>

namespace das {

/// Reads and writes one data member of a plan struct, such as NodePlan::port. The value is a
/// QString, an int, a bool or a QStringList. An enumeration is represented by its keyword in the
/// plan file.
struct SettingAccessor {
    QVariant (*read)(const void *section);
    void (*write)(void *section, const QVariant &value);
    /// Returns the keywords that the setting accepts. Null if the setting accepts any value.
    QStringList (*allowedValues)() = nullptr;
};

/// Describes one setting of the plan: how it is stored, labeled and accessed.
struct Setting {
    /// The JSON key within the enclosing object, such as "masterCount".
    QLatin1StringView key;
    SettingAccessor accessor;
    Presence presence = Presence::Required;
    /// The untranslated label of the input field. An ampersand marks the keyboard mnemonic.
    const char *label = nullptr;
    /// The untranslated help text, which explains what the setting configures.
    const char *help = nullptr;
    /// The range of the input field for a number. Reading a plan file does not enforce it.
    int minimum = 0;
    int maximum = 65535;
};

/// Returns the descriptions of all settings of a plan struct, in the order of the plan file. The
/// argument only selects the overload; its value is ignored.
std::span<const Setting> settingsOf(const ClusterPlan &);
std::span<const Setting> settingsOf(const DatabaseConnection &);
std::span<const Setting> settingsOf(const Database &);
std::span<const Setting> settingsOf(const RegistryPlan &);
std::span<const Setting> settingsOf(const EventStorePlan &);
std::span<const Setting> settingsOf(const DeploymentSyncPlan &);
std::span<const Setting> settingsOf(const ClusterSettings &);
std::span<const Setting> settingsOf(const SparkPlan &);
std::span<const Setting> settingsOf(const EventProcessorPlan &);
std::span<const Setting> settingsOf(const NodePlan &);

/// Visits the sections that follow the databases in a plan file. It is a separate function because
/// these sections are the same in format versions 1 and 2.
void visitSectionsAfterDatabases(auto &visitor, auto &plan)
{
    visitor.object("eventStore"_L1, plan.eventStore);
    visitor.hostTable("hosts"_L1, plan.hosts);
    visitor.object("deploymentSync"_L1, plan.deploymentSync);
    visitor.object("cluster"_L1, plan.cluster);
    visitor.object("spark"_L1, plan.spark);
    visitor.object("eventProcessor"_L1, plan.eventProcessor, Presence::Optional);
    visitor.list("nodes"_L1, plan.nodes);
}

/// Passes the members of `section`, which is the plan or one of its nested structs, to `visitor` in
/// the order of the plan file.
///
/// The visitor needs these functions: settings() for plain values, object() for a nested struct,
/// namedObjects() for structs keyed by name, list() for an array, and hostTable() for the hosts.
template <typename Section>
void visitPlanSection(auto &visitor, Section &section)
{
    using Type = std::remove_const_t<Section>;
    if constexpr (std::is_same_v<Type, Databases>) {
        for (const SharedDatabase &shared : sharedDatabases())
            visitor.object(shared.key, section.*shared.member, shared.presence);
        visitor.object("local"_L1, section.local, Presence::Optional);
    } else {
        visitor.settings(section);
    }
    if constexpr (std::is_same_v<Type, ClusterPlan>) {
        visitor.namedObjects("connections"_L1, section.connections);
        visitor.object("databases"_L1, section.databases);
        visitor.object("registry"_L1, section.registry, Presence::IfSet);
        visitSectionsAfterDatabases(visitor, section);
    }
}

} // namespace das
