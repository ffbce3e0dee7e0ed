#pragma once

#include "setup/output/nodeneeds.h"

namespace das {

/// Returns the script for the host of `node`, for ScriptCall::script. It adds the files of
/// resources/node/operate/ and their settings to the parts of folderScript(). `startCommand` starts
/// a server whose folder has no record. `otherEventPorts` are closed together with those of `node`.
QByteArray hostScript(const NodeNeeds &needs, const NodePlan &node, const QString &startCommand,
                      const QStringList &otherEventPorts = {});

} // namespace das
