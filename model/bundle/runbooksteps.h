#pragma once

/// \file
/// Describes the steps that set up a cluster by hand, with their shell commands. The runbook and
/// the README of a bundle format them as Markdown.

#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QList>
#include <QString>

namespace das {

/// The subject of a runbook step. It determines the section of the runbook that shows the step.
enum class RunbookTopic : quint8 {
    Databases,
    EventStore,
    Files,
    Names,
    Link,
    Passwords,
    Start,
    Service,
    Clients
};

/// A shell command, and the node on which it must be run.
struct NodeCommand {
    QString node; ///< The node's ID, or empty if the command runs once for the whole cluster.
    QString command;

    bool operator==(const NodeCommand &) const = default;
};

/// One step of the runbook, with its explanation and its commands.
struct RunbookStep {
    RunbookTopic topic;
    QString title;
    QString note;
    QList<NodeCommand> commands = {};
    /// Text to copy, such as XML or lines of a hosts file. Only a step without commands has it.
    QString text = {};

    bool operator==(const RunbookStep &) const = default;
};

/// Returns the steps that set up and start the cluster, in order, without those that the plan does
/// not need.
QList<RunbookStep> runbookSteps(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the commands that stop each server and undo the installation of its bundle.
QList<NodeCommand> restoreCommands(const ClusterPlan &plan);

/// Returns a space and "$DAS_HOME", to be appended to a node.sh command line. Returns an empty
/// string if the plan specifies the node's installation folder, because node.sh then uses that
/// folder by default.
QString homeFolderArgument(const NodePlan &node);

/// Returns the shell commands that register the server as a systemd service. They extract a fresh
/// node.sh for root to run, because an unprivileged user could have modified an existing copy.
QString systemdSetupCommands(const NodePlan &node);

/// Returns the `ln` commands for an analyzer node, or an empty list for other nodes. Spark expects
/// the same paths on all analyzers, so symbolic links make the node's installation available at the
/// common path (`plan.spark.symbolicLink`) and at the paths of the other analyzers.
QStringList sparkSymlinkCommands(const ProductProfile &profile, const ClusterPlan &plan,
                                 const NodePlan &node);

} // namespace das
