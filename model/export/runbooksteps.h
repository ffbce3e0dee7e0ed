#pragma once

#include "change/nodechanges.h"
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

/// How the cluster is brought up, in order; a step that this plan does not need is left out. The
/// runbook and the wizard show it, and the playbooks of the deployment do it. Of `changes` only
/// matters which launchers carry the start flags.
QList<RunbookStep> runbookSteps(const ProductProfile &profile, const ClusterPlan &plan,
                                const QList<NodeChanges> &changes);

/// The commands that stop each server and take its bundle back.
QList<NodeCommand> restoreCommands(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns the shell commands that create the symbolic links that Spark needs on `node`: the link
/// of the plan, and the installation folders of the other analyzers. Other nodes need none.
QStringList linkCommands(const ProductProfile &profile, const ClusterPlan &plan,
                         const NodePlan &node);

} // namespace das
