#pragma once

/// \file
/// Lets the repetition of an interrupted operation, such as an undo, finish it and do nothing
/// more. Each node records the operation when it is locked, and its end when it is unlocked. A
/// deployment needs no such record, because it compares the nodes with the plan.

#include "setup/script/nodeinstallation.h"

namespace das {

/// The records of one operation, by node ID.
using OperationRecords = QHash<QString, OperationRecord>;

/// The name under which the nodes record an undo.
inline constexpr QLatin1StringView kUndoOperationName{"undo"};

/// Returns the records of the operation `name` that was interrupted, or none.
///
/// An operation is interrupted if a node has not recorded its end, or if DAS Setup was killed on
/// this computer before reporting the result. The operation is ignored if a deployed node has not
/// recorded its beginning, because nothing was changed then, or if a node has newer files.
OperationRecords findInterruptedOperation(const Installations &state, const QString &name);

} // namespace das
