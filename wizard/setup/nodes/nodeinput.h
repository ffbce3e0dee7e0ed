#pragma once

/// \file
/// Enters a table that the user has pasted or dropped on the Nodes page.

#include "frame/widgets/inputbar.h"

namespace das {

class NodeTable;

/// Enters the nodes or the column in `input`, from the current cell of `table` downwards, and
/// reports that in `bar`. Returns false if `input` is an ordinary text for its field or cell.
bool takeNodeTable(PlanSession &session, InputBar &bar, const SentInput &input, NodeTable &table);

} // namespace das
