#pragma once

#include "frame/widgets/checklist.h"

namespace das {

class NodeCheck;
class PlanPage;

/// Returns the host check as rows for a list on `page`, errors first. Nodes that have the same
/// issue share a row. A row's button resolves the issue and checks again, or leads to the field
/// that resolves it. The row that sums up the check has the ID "hosts".
QList<CheckRow> hostCheckRows(NodeCheck &check, PlanPage &page);

} // namespace das
