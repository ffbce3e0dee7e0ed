#pragma once

/// \file
/// Works out which JDBC driver each node will load (facts: databases, one driver). The changes of a
/// node, the rules, the connection tests and the host check all get that answer here.
///
/// A list of a node's jars has their paths relative to the installation folder.

#include "base/pack/packinspection.h"
#include "base/plan/clusterplan.h"

namespace das {

/// Returns the file name of the OSGi bundle that a starting server makes from the jar at `path`.
QString generatedBundleName(const QString &path);
/// Returns true if `path` has the name of such a bundle.
bool isGeneratedBundle(const QString &path);

/// Returns the jars in the folders of `files` from which a server loads drivers.
QStringList jarPathsIn(const PackSource &files, const ProductProfile &profile);
/// Returns those of `jars` that are drivers for `type`, including the generated bundles.
QStringList driversAmong(QStringList jars, const DatabaseType &type);

/// Returns true if the driver at `path` is a default download, which only a node without a driver
/// gets. Any other driver is a choice of the user.
bool isSpareDriver(const QString &path);
/// Returns the path of the driver for `type` that the user has chosen in `plan`, or an empty
/// string. Only such a jar replaces the driver of a node.
QString chosenDriver(const ClusterPlan &plan, const DatabaseType &type);

/// Returns true if the file names show that the driver `path` is no older than `formerPath`.
/// is_no_downgrade in resources/node/lib/changes.sh applies the same rule.
bool isNoDowngrade(const QString &formerPath, const QString &path);

/// Returns the drivers for `type` that a node with `installedJars` will load after a deployment,
/// the oldest first. That is the plan's chosen driver, or else those of `installedJars`, or else
/// the plan's downloaded one. If there are several, it is undefined which one the server uses.
QStringList loadedDrivers(const ClusterPlan &plan, const DatabaseType &type,
                          const QStringList &installedJars);

/// Returns the files from which `node` gets the jars that the plan lacks: those of the peer that it
/// copies, of its folder or its copy, or of the product pack. Returns nullptr if they are unknown.
const PackInspectionResult *jarSourceOf(const ClusterPlan &plan, const NodePlan &node,
                                        const PackInspectionResults &packs);

/// A driver that a node will load.
struct NodeDriver {
    QString path; ///< Empty if the node has no driver, or if its jars are unknown.
    /// The folder or the product pack to which `path` is relative. Empty for a jar of the plan.
    QString folder = {};

    QString name() const { return path.section(u'/', -1); }
};

/// Returns the results of loadedDrivers() for all nodes, the oldest first and each name once.
QList<NodeDriver> driversOfNodes(const ClusterPlan &plan, const DatabaseType &type,
                                 const PackInspectionResults &packs);

/// Returns the names of the JDBC drivers, such as "MySQL Connector/J", that the plan's databases
/// need but a node does not have. `jars` lists all jars that the node will have in its
/// driver folder and its "dropins" folder.
///
/// A driver is not reported if the plan supplies its jar. For an unknown kind of database, such as
/// jdbc:db2, any unidentified jar could be the driver. Such a driver is therefore reported only if
/// all jars are identified.
QStringList missingDriverNames(const ClusterPlan &plan, const QStringList &jars);

} // namespace das
