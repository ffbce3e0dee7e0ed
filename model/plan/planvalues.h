#pragma once

#include "plan/settings.h"

namespace das {

// The values of a plan by their keys: "spark/masterCount", "nodes/1/port", "hosts/hadoop1".
// "connections/*/host" is of the first connection.

struct PlanValue {
    QString where;
    const Setting *setting = nullptr; ///< never nullptr
    QVariant value;

    /// Whether it is a text or a list of texts that people enter, not one of a few words.
    bool isText() const;
};

/// All values, in the order of the plan file.
QList<PlanValue> valuesOf(const ClusterPlan &plan);

/// nullopt if the plan has no such key.
std::optional<PlanValue> valueAt(const ClusterPlan &plan, const QString &where);

/// `value` has the type of the one that is there. Nothing changes if the plan has no such key.
void setValueAt(ClusterPlan &plan, const QString &where, const QVariant &value);

/// The setting of a key, whatever node or connection that names; nullptr if there is none.
const Setting *settingAt(const QString &where);

/// A value as configuration files have it: a number in digits, "true" or "false", a list with
/// commas.
QString textOf(const QVariant &value);

/// The way back, for a value of the type of `like`. Invalid if `text` is not such a value.
QVariant valueOfText(const QString &text, const PlanValue &like);

} // namespace das
