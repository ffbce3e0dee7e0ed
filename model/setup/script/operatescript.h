#pragma once

/// \file
/// Provides the script from resources/node/operate/, which DAS Setup sends to a node for each of
/// its own commands.

#include "setup/output/nodeneeds.h"
#include "setup/script/readscript.h"

#include <QByteArray>

namespace das {

/// Returns the settings of `node`, followed by the files of resources/node/operate/, for
/// HostCommand::script. `startCommand` starts a server whose folder has no record.
QByteArray operateScript(const NodeNeeds &needs, const NodePlan &node, const QString &startCommand);

/// Returns a script that prints the files of a node with one of the given products, for
/// parseSentHomes(). Its argument is the installation folder. Without one, it reads the folder of
/// each running server.
QByteArray readScript(const QList<ProductProfile> &profiles, const FileSelection &selection = {});

} // namespace das
