#pragma once

/// \file
/// Assembles the script that changes and inspects an installation folder, from the settings of its
/// node and the files of resources/node/run/. Other scripts are made of the same parts.

#include "setup/output/nodeneeds.h"
#include "setup/output/nodescript.h"

namespace das {

/// The files that define the commands for a folder, for shellFiles(). None of them runs a command.
/// A script that has them must also contain the functions of sharedServerCode().
inline const QStringList kRunFiles =
    u"run/output.sh run/owner.sh run/common.sh run/options.sh run/home.sh run/job.sh "
    "run/records.sh run/identity.sh run/deployment.sh run/pack.sh run/subversion.sh run/install.sh "
    "run/undo.sh run/databases.sh run/otherhome.sh run/inspect.sh"_s.split(u' ');

/// Returns the beginning of a script, with the settings that kRunFiles need.
QString folderSettings(const ProductProfile &profile, const ClusterPlan &plan,
                       const NodePlan &node);
/// Returns the settings that run/java.sh needs.
QString javaSettings(const NodeNeeds &needs, const NodePlan &node);

/// Returns the script for the folder of `node`, for ScriptCall::script.
QByteArray folderScript(const ProductProfile &profile, const ClusterPlan &plan,
                        const NodePlan &node);

} // namespace das
