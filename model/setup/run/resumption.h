#pragma once

/// \file
/// Lets the repetition of an interrupted undo or restart finish that operation, and do nothing
/// more. Each node records the operation when it is locked, and its end when it is unlocked. A
/// deployment needs no such record, because it compares the nodes with the plan.

#include "setup/review/deploymentkind.h"
#include "setup/script/nodeinstallation.h"

namespace das {

/// The records of one operation, by node ID.
using OperationRecords = QHash<QString, OperationRecord>;

/// Returns the name under which the nodes record a run of `kind`, or an empty string if they do
/// not.
QString operationName(DeploymentKind kind);

/// Returns the records of the operation of `kind` that was interrupted, or none.
///
/// An operation is interrupted if a node has not recorded its end, or if DAS Setup was killed on
/// this computer before reporting the result. The operation is ignored if a deployed node has not
/// recorded its beginning, because nothing was changed then, or if a node has newer files.
OperationRecords findInterruptedOperation(const Installations &state, DeploymentKind kind);

} // namespace das
