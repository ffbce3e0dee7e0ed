#pragma once

#include "plan/clusterplan.h"
#include "profile/productprofile.h"

#include <QList>
#include <QString>

namespace das {

/// What a step from stock packs to a running cluster is about, in their order. Settings remember
/// the numbers.
enum class RunbookTopic : quint8 {
    Nodes = 100,
    Databases = 0,
    EventStore,
    Files,
    Names,
    Link,
    Passwords,
    Start,
    Service,
    Clients
};

/// A command, and the node on which it runs.
struct NodeCommand {
    QString node; ///< empty: it runs once
    QString command;

    bool operator==(const NodeCommand &) const = default;
};

/// One step from stock packs to a running cluster.
struct RunbookStep {
    RunbookTopic about;
    QString title;
    QString note;
    QList<NodeCommand> commands = {};
    QString text = {}; ///< lines to copy as a whole: SQL, hosts, XML; where there are no commands

    bool operator==(const RunbookStep &) const = default;
};

/// Returns the steps that set up and start the cluster, in order, without those that the plan does
/// not need. The runbook and the wizard show them.
QList<RunbookStep> runbookSteps(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the commands that stop each server and undo the installation of its bundle.
QList<NodeCommand> restoreCommands(const ClusterPlan &plan);

/// Returns the last argument of node.sh with a leading space. It is empty if the plan contains the
/// installation folder, which is then the script's default.
QString homeArgument(const NodePlan &node);

/// Returns the shell lines that make the server a systemd service. Root unzips its own copy of
/// node.sh, because the server's user could have changed any other copy.
QString serviceCommands(const NodePlan &node);

/// Returns the shell commands that create the symbolic links that Spark needs on `node`: the link
/// of the plan, and the installation folders of the other analyzers. Other nodes need none.
QStringList linkCommands(const ProductProfile &profile, const ClusterPlan &plan,
                         const NodePlan &node);

} // namespace das
