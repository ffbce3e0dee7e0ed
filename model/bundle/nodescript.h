#pragma once

/// \file
/// Generates das-setup/node.sh, the only script that runs on a node. Administrators and DAS Setup
/// itself run it. Its parts are in resources/node/.

#include "bundle/connections.h"
#include "bundle/readscript.h"
#include "change/changeset.h"
#include "plan/clusterplan.h"
#include "profile/ports.h"

#include <QByteArray>

namespace das {

/// The name of the file in a bundle's folder das-setup/ without which node.sh installs no files.
inline const QString kStoredPlanName = QStringLiteral("stored-plan.json");

/// Lists the special cases that a command may meet in a node's installation folder. Each case needs
/// further files of node.sh, which are not sent if an inspection has ruled the case out.
struct FolderOutlook {
    bool mayLackProduct = true;
    bool mayHaveOldBackups = true; ///< True if a deployment may leave backups to merge.
};

/// A command that DAS Setup runs on a node. It decides which files of node.sh are sent.
struct ScriptTask {
    QString command;            ///< The name of the command, such as "restart".
    bool installsFiles = false; ///< True if the command gets a change, as `restart --install` does.
    bool isFilesOnly = false;   ///< True if nothing outside the installation folder is touched.
    FolderOutlook folder = {};
};

/// Generates node.sh for the nodes of one plan. What the nodes have in common is computed once. The
/// object refers to the profile and the plan, which must outlive it.
class NodeScripts {
public:
    NodeScripts(const ProductProfile &profile, const ClusterPlan &plan);

    /// Returns the files of the script that installs `changes` on `node` from a bundle, by their
    /// names in its folder das-setup/. They are node.sh, the plan to store, and those files of
    /// resources/node/ that the node needs for the commands of an administrator.
    QMap<QString, QByteArray> bundleFiles(const NodePlan &node, const ChangeSet &changes) const;
    /// Returns node.sh and the files that `task` needs as one text, for HostCommand::script. Unless
    /// the task installs files, `changes` is used only to determine the server's start command.
    QByteArray taskScript(const NodePlan &node, const ChangeSet &changes,
                          const ScriptTask &task) const;
    /// Returns `changes` in the form that the script reads from its standard input with the option
    /// --files. It includes a copy of the script, which stays in the installation folder.
    /// `documents` are left there too, by their paths. resources/node/change.sh describes the
    /// format.
    QByteArray changeToSend(const NodePlan &node, const ChangeSet &changes,
                            const QMap<QString, QByteArray> &documents = {}) const;
    /// Returns the records of the backup that node.sh would create for `changes` in a folder with
    /// the original files, by their names. resources/node/backups.sh describes them.
    QMap<QString, QByteArray> firstBackupRecords(const NodePlan &node,
                                                 const ChangeSet &changes) const;
    /// Returns the script with which the systemd unit of `node` closes the event ports while the
    /// server starts. It is empty unless the plan asks for that and the node receives events.
    QByteArray portGuardScript(const NodePlan &node) const;

    const ProductProfile &profile() const { return m_profile; }
    const ClusterPlan &plan() const { return m_plan; }
    /// Returns the result of hostsFileLines(), without its last line break.
    const QString &hostsLines() const { return m_hostsLines; }

private:
    QStringList partsOfNode(const NodePlan &node, const QString &names) const;
    QByteArray entryPoint(const NodePlan &node, const ChangeSet &changes,
                          const QStringList &parts) const;
    QString nodeSettings(const NodePlan &node, const ChangeSet &changes) const;
    QString hostSettings(const QString &part, const NodePlan &node) const;
    QString changeSettings(const QString &part, const NodePlan &node,
                           const ChangeSet &changes) const;
    QStringList earlierMembers(const NodePlan &node) const;
    QStringList eventPorts(const NodePlan &node) const;
    QString portGuardSettings(const NodePlan &node) const;
    QString eventPortVariables(const NodePlan &node) const;
    QString portListShellFunctions(const NodePlan &node) const;

    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    PortAllocator m_ports;
    QList<NetworkEndpoint> m_serviceEndpoints;
    QList<NodePlan> m_firstNodesInStartOrder; ///< The first few nodes in the start order.
    QString m_nodeList;                       ///< The shell variable that lists the nodes.
    QString m_hostsLines;
    QByteArray m_storedPlan; ///< The JSON of planToStore().
};

/// Returns a script that prints the files of a node with one of the given products, for
/// parseSentHomes(). Its argument is the installation folder. Without one, it reads the folder of
/// each running server.
QByteArray readScript(const QList<ProductProfile> &profiles, const FileSelection &selection = {});

} // namespace das
