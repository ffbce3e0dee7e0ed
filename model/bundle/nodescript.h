#pragma once

/// \file
/// Generates das-setup/node.sh, the only script that runs on a node. Administrators, the exported
/// playbook and DAS Setup itself all run it. Its parts are in resources/node/.

#include "bundle/connections.h"
#include "change/changeset.h"
#include "plan/clusterplan.h"
#include "profile/ports.h"
#include "support/inputstream.h"

#include <QByteArray>

namespace das {

/// The path of the script in a bundle, and of its copy in an installation folder.
inline const QString kNodeScriptPath = u"das-setup/node.sh"_s;

/// Selects whether the files that node.sh installs contain their passwords.
enum class BundlePasswords : quint8 {
    Included,
    Placeholders, ///< The script reads the passwords from its standard input, and inserts them.
};

/// Generates node.sh for the nodes of one plan. What the nodes have in common is computed once. The
/// object refers to the profile and the plan, which must outlive it.
class NodeScripts {
public:
    NodeScripts(const ProductProfile &profile, const ClusterPlan &plan,
                BundlePasswords passwords = BundlePasswords::Included);

    /// Returns the script for a bundle, which installs `changes` on `node`. An administrator should
    /// be able to review it, so it has only the commands of the bundle's README and the playbook.
    QByteArray bundleScript(const NodePlan &node, const ChangeSet &changes) const;
    /// Returns the script with which a deployment installs `changes`. It is the bundle's script
    /// with the lock and the history, and stays in the installation folder.
    QByteArray installationScript(const NodePlan &node, const ChangeSet &changes) const;
    /// Returns the script for all steps of DAS Setup that install no files. `changes` is used only
    /// to determine the server's start command.
    QByteArray controlScript(const NodePlan &node, const ChangeSet &changes) const;
    /// Returns controlScript() with only the functions that `command`, such as "start", needs.
    QByteArray commandScript(const NodePlan &node, const ChangeSet &changes,
                             const QString &command) const;

private:
    QByteArray script(const NodePlan &node, const ChangeSet &changes,
                      const QString &ownParts) const;
    QString preamble(const NodePlan &node, const ChangeSet &changes) const;
    QString controlVariables() const;
    QString installationParts(const ChangeSet &changes) const;
    QString nodeShellVariables(const NodePlan &node, const ChangeSet &changes) const;
    QStringList eventPorts(const NodePlan &node) const;
    QString eventPortVariables(const NodePlan &node) const;
    QString portGuardShellFunction(const NodePlan &node) const;
    QString portListShellFunctions(const NodePlan &node) const;

    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    BundlePasswords m_passwords;
    PortAllocator m_ports;
    QList<NetworkEndpoint> m_serviceEndpoints;
    QList<NodePlan> m_firstNodesInStartOrder; ///< The first few nodes in the start order.
    QString m_clusterShellVariables;
    QString m_storedPlan; ///< The JSON of planToStore().
};

/// Returns the files of `changes` in the form that node.sh reads from its standard input with the
/// option --files. Each file is a line with its size, followed by its contents. They come in the
/// order in which the script for the same `changes` lists them.
InputStream filesForNodeScript(const ChangeSet &changes);

/// Returns a script that finds servers of the given products and prints a copy of their
/// configuration, which is called a snapshot. `usualHome` is the installation folder to try if no
/// server runs, and may be empty.
QByteArray snapshotScript(const QList<ProductProfile> &profiles, const QString &usualHome = {});

} // namespace das
