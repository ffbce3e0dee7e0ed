#pragma once

#include <QStringList>

namespace das {

enum class StepSection : quint8 { Plan, Review, Deliver };

/// Returns the IDs of all steps, in their order.
QStringList stepIds();

/// "Nodes and roles" of "nodes", in the language that the program speaks now.
QString stepTitle(const QString &id);

/// The keys of the plan that the page of a step shows: "eventStore", "hosts".
QStringList stepKeys(const QString &id);
/// The step whose page has the field of "cluster/domain"; empty if there is none.
QString stepOfKey(const QString &where);

/// A text for all front ends as the window says it: "das-setup diff" is "page Changes" here. `step`
/// becomes the page that it names, if it names one.
QString namingPages(QString text, QString *step = nullptr);

/// "Plan", "Review" or "Deliver".
QString sectionTitle(StepSection section);

} // namespace das
