#pragma once

#include <QStringList>

namespace das {

/// The purpose of a step: to enter the plan, to review it, or to run the cluster.
enum class StepSection : quint8 { Plan, Review, Deliver };

/// Returns the IDs of all steps, in their order.
QStringList stepIds();

/// Returns the translated title of a step, such as "Event store" for "event-store".
QString stepTitle(const QString &id);

/// Returns the top-level keys of the plan that the step's page edits, such as "eventStore".
QStringList stepKeys(const QString &id);
/// Returns the ID of the wizard step that edits the setting at the path `where`, such as
/// "cluster/domain". Returns an empty string if there is none.
QString stepForPlanKey(const QString &where);

/// Replaces command names in a message from the model, such as "das-setup diff", with the names of
/// the equivalent pages. If `step` is not null, it receives the ID of the page that the text then
/// names.
QString replaceCommandsWithPageNames(QString text, QString *step = nullptr);

} // namespace das
