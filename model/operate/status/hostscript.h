#pragma once

#include "setup/output/nodeneeds.h"

namespace das {

/// Returns the script for the host of `node`, for ScriptCall::script. It adds the files of
/// resources/node/operate/ and their settings to the parts of folderScript(). `startCommand` starts
/// a server whose folder has no record.
QByteArray hostScript(const NodeNeeds &needs, const NodePlan &node, const QString &startCommand);

} // namespace das
