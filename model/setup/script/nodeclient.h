#pragma once

/// \file
/// Runs the commands of a run on the nodes, and reads what is installed there.
/// resources/node/run/README.md describes the script and its commands.

#include "base/pack/homeinmemory.h"
#include "setup/change/deploymentinput.h"
#include "setup/script/nodeinstallation.h"
#include "setup/script/readscript.h"
#include "setup/script/scriptcall.h"

namespace das {

/// The exit code with which a command with the option --check reports that it would change files.
inline constexpr int kExitCodeHasChanges = 1;
/// The exit code with which the script says that it has changed nothing.
inline constexpr int kExitCodeRefused = 2;

/// The exit code and output of one invocation of the script on a node.
struct NodeOutput {
    /// Set if the script could not be run or has exited with an error.
    std::optional<NodeFailure> failure = {};
    int exitCode = -1; ///< The exit code, or -1 if the script did not finish.
    QByteArray output = {};
    bool wasConnectionLost = false; ///< True if the connection ended after the command had begun.
};

/// One invocation of the script: the node to run it on, and its
/// arguments.
struct NodeCommandLine {
    QString node;
    QStringList arguments;                  ///< The name of the command, followed by its options.
    std::optional<InputStream> bundle = {}; ///< The bundle to install, as a tar archive.
    std::optional<InputStream> pack = {};   ///< The product pack to unpack first, as a tar archive.
    QByteArray input = {}; ///< The standard input of a command that gets neither files nor a pack.
};

/// The files that a node has sent, or the reason why it has not.
using SentFiles = std::expected<HomeInMemory, NodeFailure>;

/// Runs the script in the nodes' folders on this computer. A derived class can reach the nodes
/// in another way. `input` must outlive the object.
class NodeClient {
public:
    /// Any thread may call `isCancelled`, which ends the commands if it returns true.
    explicit NodeClient(const DeploymentInput &input, CancelCheck isCancelled = {});
    virtual ~NodeClient() = default;
    Q_DISABLE_COPY_MOVE(NodeClient)

    /// Returns the node with that ID or display name, which must exist.
    NodePlan node(const QString &name) const { return m_nodes.value(name); }

    /// Returns what is installed on each of `nodes`.
    QList<NodeInstallation> readInstallations(const QStringList &nodes);
    /// Reads the real files of each of `nodes` into memory, in parallel, and returns them in the
    /// same order.
    QList<SentFiles> readFiles(const QStringList &nodes, const FileSelection &selection = {});
    /// Runs each command on its node, in parallel, and returns the results in the same order.
    QList<NodeOutput> run(const QList<NodeCommandLine> &commands);
    /// Runs the commands like run(), but ignores a request to cancel.
    QList<NodeOutput> runUncancellable(const QList<NodeCommandLine> &commands);

protected:
    /// Returns the script for the node `name`, and the arguments that each of its commands needs.
    /// The last argument is the installation folder.
    virtual ScriptCall scriptOf(const QString &name) const;
    /// Runs `calls` in parallel, and returns their results in the same order.
    virtual QList<NodeOutput> execute(const QList<ScriptCall> &calls,
                                      const CancelCheck &isCancelled);
    /// Returns the output of a script that ran to its end. If the script has failed without
    /// printing a reason, the last line of its error output is the reason.
    static NodeOutput toNodeOutput(const ScriptOutput &scriptOutput);
    /// Returns the installation that the command "inspect" has described in `lines`, unless it has
    /// ended with `failure`.
    NodeInstallation installationOf(const QString &name, const std::optional<NodeFailure> &failure,
                                    const QList<KeyValueLine> &lines) const;

    const DeploymentInput &m_input;
    QHash<QString, NodePlan> m_nodes;

private:
    /// `names` has the name of each command, such as "install", for the log.
    QList<NodeOutput> runScripts(QList<ScriptCall> commands, const QStringList &names);

    CancelCheck m_isCancelled;
};

} // namespace das
