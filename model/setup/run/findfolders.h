#pragma once

#include "setup/change/deploymentinput.h"

#include <QHash>

namespace das {

/// Returns an installation folder in `parent` for each node of `input`, by node ID.
///
/// The function looks for unpacked packs up to three levels below `parent`. A node gets the pack
/// that already has its configuration, or else one that is named after it. The unused packs of the
/// plan's product go to the remaining nodes in the order of their names. A node that is still left
/// gets the path of a new folder with its name. Nothing is written.
QHash<QString, QString> findNodeFolders(const DeploymentInput &input, const QString &parent);

} // namespace das
