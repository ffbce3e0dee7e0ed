#pragma once

/// \file
/// Reads, writes and compares the values of a plan by plan key, for forms, validation rules and the
/// import. A plan key is a path such as "spark/masterCount", "nodes/1/port" or "hosts/hadoop1". The
/// wildcard in "connections/*/host" selects the first connection.
#include "base/plan/settings.h"

#include <functional>

namespace das {

/// One value of a plan, with its path (such as "nodes/1/port") and the description of its setting.
struct PlanValue {
    QString key;
    const Setting *setting = nullptr; ///< The label, help text and accessor of the value.
    QVariant value;

    /// Returns true if the value is free text or a list of free texts, rather than a number, a
    /// boolean or a keyword from a fixed set.
    bool isText() const;
};

/// Returns all values of the plan, in the order of the plan file.
QList<PlanValue> allPlanValues(const ClusterPlan &plan);

/// Returns the plan's value at a path such as "nodes/1/port", or std::nullopt if there is none.
std::optional<PlanValue> valueAt(const ClusterPlan &plan, const QString &planKey);

/// Sets the plan's value at a path such as "nodes/1/port". `value` must have the same type as the
/// current value. Does nothing if the plan has no such path.
void setValueAt(ClusterPlan &plan, const QString &planKey, const QVariant &value);

/// Gives each setting that has a Setting::defaultValue that value, as in a new plan.
void useDefaultSettings(ClusterPlan &plan);

/// Returns `plan` without unknown keys, and with the value of a new plan for each setting that a
/// copy resets. So has a setting that `plan` leaves to the nodes, because new nodes have no value.
ClusterPlan withSettingsOfCopy(ClusterPlan plan);

/// Returns `plan` without unknown keys, and with the default value for each setting that `isKept`
/// refuses. If it refuses all settings of a list, such as the nodes, the list has its default too.
ClusterPlan withOnlySettings(ClusterPlan plan, const std::function<bool(const Setting &)> &isKept);

/// Passes the value of each setting with `scope` to `replacement`, and stores its result. The
/// entries of the hosts table stay as they are.
void replaceValues(ClusterPlan &plan, SettingScope scope,
                   const std::function<QVariant(const QVariant &)> &replacement);

/// Returns the description of the setting at a path such as "nodes/1/port", ignoring the node index
/// or connection name. Returns nullptr if there is no such setting.
const Setting *settingForPlanKey(const QString &planKey);

/// Formats a plan value for a configuration file: a decimal number, "true" or "false", plain text,
/// or a comma-separated list. The items of a map have the form NAME=VALUE.
QString valueToText(const QVariant &value);

/// Converts `text` to a value for a plan setting. This is the inverse of valueToText(). The result
/// has the same type as the value in `currentValueOfSetting`.
///
/// Returns an invalid QVariant if the setting needs a number or one of a set of keywords, and
/// `text` is something else.
QVariant valueFromText(const QString &text, const PlanValue &currentValueOfSetting);

} // namespace das
