#pragma once

/// \file
/// Words the results of the connection tests as the rows of a ConnectionPanel.

#include "frame/session/connectionproblems.h"
#include "frame/session/connectiontests.h"
#include "frame/widgets/checklist.h"

namespace das {

/// Returns the row for a report of mergedProblems(), without an ID and without buttons.
CheckRow problemRow(const ProbeReport &problem);

/// Returns the rows that say what has passed, what is still running and what was not tested. A
/// service with several servers has one row for each of these states. A hint follows for each
/// connection that is not encrypted.
QList<CheckRow> progressRows(const QList<ConnectionTest> &tests);

} // namespace das
