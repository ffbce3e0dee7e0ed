#pragma once

#include "plan/clusterplan.h"
#include "plan/databases.h"

#include <QVariant>

#include <span>

namespace das {

/// Reads and writes one member of a part of the plan, such as a NodePlan. Its value is a QString,
/// an int, a bool or a QStringList; an enumeration is its word.
struct SettingMember {
    QVariant (*read)(const void *part);
    void (*write)(void *part, const QVariant &value);
    QStringList (*words)() = nullptr; ///< that it takes; nullptr: it takes any value
};

/// One value of the plan. The plan file, forms, the table of nodes, the placeholders of profiles
/// and the import take it from here.
struct Setting {
    QLatin1StringView key; ///< in its part: "masterCount"
    SettingMember of;
    Presence presence = Presence::Required;
    const char *label = nullptr; ///< to be translated; & marks its Alt letter
    const char *help = nullptr;  ///< to be translated: where it goes, what breaks if it is wrong
    int minimum = 0;             ///< of a field for a number
    int maximum = 65535;
};

/// The settings of a part, in the order of the plan file.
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

/// Tells `at` of the parts behind the databases, in the order of the plan file.
void visitLaterParts(auto &at, auto &plan)
{
    at.object("eventStore"_L1, plan.eventStore);
    at.table("hosts"_L1, plan.hosts);
    at.object("deploymentSync"_L1, plan.deploymentSync);
    at.object("cluster"_L1, plan.cluster);
    at.object("spark"_L1, plan.spark);
    at.object("eventProcessor"_L1, plan.eventProcessor, Presence::Optional);
    at.list("nodes"_L1, plan.nodes);
}

/// Tells `at` of what a part consists of, in the order of the plan file: its settings(), and the
/// parts in it by object(), named(), list() and table().
template <typename Part>
void visitPart(auto &at, Part &part)
{
    using Type = std::remove_const_t<Part>;
    if constexpr (std::is_same_v<Type, Databases>) {
        for (const SharedDatabase &shared : sharedDatabases())
            at.object(shared.key, part.*shared.member, shared.presence);
        at.object("local"_L1, part.local, Presence::Optional);
    } else {
        at.settings(part);
    }
    if constexpr (std::is_same_v<Type, ClusterPlan>) {
        at.named("connections"_L1, part.connections);
        at.object("databases"_L1, part.databases);
        at.object("registry"_L1, part.registry, Presence::IfSet);
        visitLaterParts(at, part);
    }
}

} // namespace das
