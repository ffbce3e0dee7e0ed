#pragma once

#include "base/pack/applications.h"
#include "base/pack/home.h"
#include "base/pack/homeinmemory.h"
#include "base/pack/packinspection.h"
#include "operate/import/importhomes.h"
#include "setup/records/nodehistory.h"

namespace das {

/// An XML element that occurs twice in a configuration file. The product uses only one of them.
struct DuplicateXmlElement {
    ConfigValue
        ignoredOccurrence; ///< The name and position of the occurrence that the product ignores.
    qint64 effectiveLineNumber = 0; ///< The line of the occurrence that the product uses.
};

/// Everything that the import has read from one installation folder.
struct ImportedInstallation : Home {
    qsizetype nodeIndex = 0; ///< The index of the corresponding node in ClusterPlan::nodes.
    QString id = {};
    QString path = {};
    QString endpoint = {}; ///< The "host:port" under which other members should list the node.
    const PackSource *pack = nullptr;
    const HomeInMemory *sentFiles = nullptr; ///< Equals `pack` if the node was read over SSH.
    /// The values in the configuration files, keyed by setting ID, such as "clustering.port".
    QHash<QString, ConfigValue> values = {};
    /// The keys in Spark's configuration that lack the space between key and value.
    QList<ConfigValue> sparkKeysWithoutSeparator = {};
    QList<DuplicateXmlElement> duplicateElements = {};
    std::optional<Roles> declaredRoles = {};
    /// The plan that the node's last deployment has stored, if that plan contains the node.
    std::optional<ClusterPlan> storedPlan = {};
    NodeHistory history = {};
    qsizetype storedNodeIndex = 0; ///< The index of the node in `storedPlan`.
    /// The roles for which the node's files are checked. They are based on `declaredRoles` if that
    /// is set.
    Roles roles = {};
    bool rolesAreKnown = true; ///< False if `roles` was guessed from the configuration.
    PackInspectionResult inspection = {};
    /// The node's deployed artifacts, or nullopt if they could not be listed.
    std::optional<ArtifactHashes> artifactHashes = {};

    /// Returns the value of NodePlan::importedFrom. It differs from `path` for a node on another
    /// host, whether that was read over SSH or from a copy.
    QString origin() const;
    /// Returns the roles that the node gets in the plan. A guess never takes one away, because the
    /// start command would then turn a part of the server off (facts: launcher, role options).
    Roles plannedRoles() const;
    /// Returns the node's value for the setting with the ID `settingId`, such as "clustering.port".
    ConfigValue settingValue(const QString &settingId) const { return values.value(settingId); }
    QString nodePlanKey() const { return u"nodes/%1"_s.arg(nodeIndex); }
    /// Returns true if neither clustering nor the HA mode is turned on.
    bool runsAlone() const { return !isClustered && !isHaWorker; }
    bool hasInMemberList(const QString &member) const { return names.members.contains(member); }
    /// Detects a configuration mistake: the node defines a datasource for the shared user database,
    /// but user-mgt.xml still points to the node's local registry database. Returns the unused
    /// datasource. Returns nullptr if there is no such datasource, or more than one.
    const InstalledDatasource *unusedUserDatasource() const;
    /// Returns true if the node ignores this setting because its feature is disabled or missing.
    bool isSettingUnused(const EditRule &rule) const;
};

/// The value that one installation folder has for a setting.
struct NodeValue {
    const ImportedInstallation *home = nullptr;
    ConfigValue value;
};
using NodeValues = QList<NodeValue>;

/// The texts and severity of an issue, before it is assigned to a node and a file position.
struct IssueDraft {
    QString id;
    QString message;
    QString detail;
    QString fix;
    Severity severity = Severity::Error;
    IssueFlags flags = {};
};

/// The working state that all steps of the import read and extend.
struct ImportState : ImportedCluster {
    const ProductProfile &profile;
    /// The installation folders being imported. Unconfigured folders (freshly unpacked product
    /// packs) are removed from this list after the node roles have been assigned.
    QList<ImportedInstallation> homes = {};
    /// The file and line from which each value was imported. The key is the value's path in the
    /// plan, such as "databases/users/name".
    QMap<QString, FileLocation> fileLocationByPlanKey = {};
    /// Maps each reported mismatch between nodes to its index in `issues`, so that it is reported
    /// only once. The key is {issue ID, the node's value, the majority value, node ID}.
    QHash<QStringList, qsizetype> issueIndexByMismatch{};
    /// The file positions that an issue mentions in addition to its main position, as in
    /// "Also in carbon.xml, line 12".
    QList<FileLocation> additionalIssueLocations = {};
    /// The "host:port" of an extra server that joins the cluster only to provide a majority
    /// (quorum), and is therefore left out of the plan. Empty if there is none.
    QString tieBreakerServerEndpoint = {};

    /// Adds an issue for a node at the given file position.
    void addIssue(const ImportedInstallation &home, const FileLocation &place,
                  const IssueDraft &draft);
    /// Returns true if an issue already mentions this file position.
    bool hasIssueAt(const FileLocation &place) const;
    /// Returns the value of a setting on each node that uses it, with URL passwords removed.
    NodeValues collectNodeValues(const QString &settingId) const;
    /// Returns the value that most nodes have, and adds an issue for each node that differs.
    /// `settingName` is a display name such as "the cluster domain". `planKey` is the setting's
    /// path in the plan, such as "spark/masterCount", or empty if the plan does not store it.
    ConfigValue resolveByMajority(const NodeValues &nodeValues, const QString &issueId,
                                  const QString &settingName, const QString &planKey = {});
    /// Adds one row to the import summary for each distinct value in `nodeValues`. Skips empty
    /// values and `defaultValue`.
    void addImportSummaryRows(const QString &settingName, const NodeValues &nodeValues,
                              bool isPlanned, const QString &defaultValue = {});
};

/// Returns the most frequent value, preferring the first on a tie, or an empty value for no input.
ConfigValue mostCommonValue(const NodeValues &nodeValues);
/// Returns true if the list is not empty and all nodes in it have the same value.
bool haveAllNodesSameValue(const NodeValues &nodeValues);
/// Returns the issue for a datasource that uses an embedded H2 database. The issue is an error if
/// other nodes must be able to read that database, and a warning otherwise.
IssueDraft embeddedDatabaseIssue(const ImportedInstallation &home, const QString &datasourceName,
                                 bool mustDatabaseBeShared);

// The following functions are the steps of the import, in the order in which they run.

/// Reads one installation folder, without assigning its node ID, index or roles. Fails if a file
/// cannot be read or parsed.
Result<ImportedInstallation> readHomeForImport(const OpenedInstallation &opened,
                                               const ProductProfile &profile);
/// Assigns a unique node ID to each installation folder. Uses the folder names if they are unique.
/// Otherwise tries the host names, then the parent folder names, and finally "node1", "node2", ...
void assignNodeIds(QList<ImportedInstallation> &homes);
/// Assigns roles to each node and returns the resulting deployment pattern.
///
/// Roles are set by the start command, which is not stored in the installation folder. They are
/// therefore inferred from Java options, node IDs and role-specific settings.
Pattern assignRoles(QList<ImportedInstallation> &homes, const ProductProfile &profile);
/// Fills the plan's settings, such as the cluster domain, from the nodes' configuration files.
void importSettings(ImportState &state);
/// If the nodes are behind a load balancer, stores its host name in the plan as the cluster's
/// public name. Also reports settings that do not work behind a load balancer.
void importLoadBalancerHostName(ImportState &state);
/// Sets EventStorePlan::eventRetentionDays if the nodes' purging settings match those that a
/// deployment would write. Reports nodes that disagree, and purging that deletes nothing or too
/// much.
void importEventPurgingSettings(ImportState &state);
/// Fills the plan's connections and databases from the datasources that most nodes use.
void importDatabases(ImportState &state);
/// Sets the plan's membership settings and reports errors in the nodes' member lists.
void importClusterMembers(ImportState &state);
/// Records in NodePlan::importedSettings which ports and addresses of the HA mode the nodes keep.
/// An address is not kept if it is a wildcard, a loopback address or that of another host.
void importHaSettings(ImportState &state);
/// Reports configuration errors of individual nodes, such as broken mounts or missing datasources.
void checkNodeConfigurations(ImportState &state);
/// Reports deployed artifacts that are missing or different on some nodes. Reports nothing if
/// Subversion synchronizes the artifacts.
void compareDeployedArtifacts(ImportState &state);
/// Reports each configuration value that deploying the imported plan would change. Skips values
/// that already have an issue.
///
/// A change is normally a hint. It is an error if the product profile marks the current value as a
/// misconfiguration.
void reportPlannedChanges(ImportState &state);
/// Reports settings that differ between nodes with the same role. Skips settings that are specific
/// to a node, such as its host name, and those that already have an issue. The messages never
/// contain values that could be secret.
void reportDifferingSettings(ImportState &state);
/// Previews a deployment of the imported plan, and adds a hint for each file that would change in a
/// way that no issue mentions yet. This import step must run last, because it needs the final plan.
void reportRemainingFileChanges(ImportState &state);

/// Converts a folder or host name into a valid node ID of at most 60 characters.
QString toNodeId(const QString &name);
/// Reads the plan that each node has stored, and takes the node's roles from it.
void readStoredPlans(QList<ImportedInstallation> &homes);
/// Gives the nodes the IDs and the order of their stored plans, if each has a different ID there.
void applyStoredNodeIds(QList<ImportedInstallation> &homes);
/// Replaces the plan that was read from the files by the newest stored one, unless another node or
/// the files contradict it. Only the name of the cluster is taken then. The nodes that were not
/// read, or have missed a deployment, are reported.
///
/// A stored jump host is only offered, because it decides where this computer connects to. So is an
/// SSH user that only one node names. Returns true if the plan was adopted.
bool adoptStoredPlan(ImportState &state);

} // namespace das
