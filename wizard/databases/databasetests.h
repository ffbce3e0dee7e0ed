#pragma once

#include "connections/connectionrows.h"
#include "steps/stepstatus.h"

namespace das {

/// What the tests found of these databases of a connection: one, or those of all nodes.
StateText databaseState(const QList<ConnectionTest> &tests, const DatabaseConnection &connection,
                        const QStringList &names);

/// The databases that are missing and may be created with the account of their connection.
QStringList databasesToCreate(const QList<ConnectionTest> &tests);

/// What the tests say beside that: of one server a row for each question that somebody would ask
/// or has to, of several a row for each.
QList<ConnectionRow> databaseRows(const QList<ConnectionTest> &tests, const ClusterPlan &plan);

} // namespace das
