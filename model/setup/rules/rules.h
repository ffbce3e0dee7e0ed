#pragma once

/// \file
/// The internal interface between validate() and the rule tables. Each *rules.cpp file contains the
/// rules of one topic.
#include "base/pack/jars.h"
#include "base/plan/planvalues.h"
#include "base/profile/ports.h"
#include "setup/rules/validate.h"
#include "setup/rules/writtenurls.h"
#include "setup/topology/servers.h"

#include <span>

namespace das {

struct Rule;

/// Collects the issues of one validation rule. Each gets the values of the rule's row.
class Issues {
public:
    Issues(const Rule &rule, QList<Issue> &issues) : m_rule(rule), m_issues(issues) {}

    /// Adds an issue about the plan's value at `planKey`, such as "cluster/domain". Every issue
    /// must suggest a correction, so `fix.label` must not be empty. `flags` adds to those of the
    /// rule.
    void add(const QString &planKey, const QString &message, const QString &detail, Fix fix,
             IssueFlags flags = {});
    QLatin1StringView ruleId() const;

private:
    const Rule &m_rule;
    QList<Issue> &m_issues;
};

/// The input of every validation rule: the plan and what is known about its product and files.
/// `profile` is null if the product is not supported; rules that need it then report nothing.
struct RuleInput {
    const ClusterPlan &plan;
    const ProductProfile *profile = nullptr;
    /// One list of ports for each node, in plan order. The lists are empty if the product is not
    /// supported.
    QList<QList<EffectivePort>> ports;
    const PackInspectionResults &packs;
    QList<PlanValue> values;
    QList<PlanValue> invalidValues; ///< The numbers and paths that their Setting::form refuses.
    QList<WrittenUrl> urls;         ///< The JDBC URLs that the nodes get.
    QList<PlanHost> hosts;

    /// Returns what was found in the installation folder of `node`, or nullptr if it was not
    /// inspected.
    const PackInspectionResult *home(const NodePlan &node) const;
    /// Returns the same as home(), but also nullptr if the folder contains another product.
    const PackInspectionResult *homeWithProduct(const NodePlan &node) const;
    /// Returns true if the contents of the product pack, or of all installation folders, are known.
    /// Only then can a rule determine which jars are missing. A node that was imported from another
    /// host does not count, because a deployment looks for its jars there.
    bool areInstalledJarsKnown() const;
    /// Returns the properties of the jar at `path`. If the jar has not been inspected, the
    /// properties are inferred from its file name.
    JarInfo jar(const QString &path) const;
    /// Returns the clean path of a node's `folder`, without symbolic links if it was inspected.
    QString realPath(const QString &folder) const;
};

/// Reports each invalid value whose Setting::form names the running rule. The fix restores the
/// default of a number, or completes a path.
void checkForms(const RuleInput &input, Issues &issues);
/// Does the same as checkForms(), but takes the fixes from `makeFix`.
void checkFormsWithFix(const RuleInput &input, Issues &issues,
                       const std::function<Fix(const PlanValue &)> &makeFix);

/// Returns a fix that selects a suitable JDBC driver found on this computer. If there is none, the
/// fix is an instruction to download one.
Fix missingDriverFix(const RuleInput &input, const DatabaseConnection &connection);
/// Returns a fix that selects the SVN client libraries found on this computer. If any are missing,
/// the fix is an instruction to download them.
Fix missingSvnClientFix(const RuleInput &input);

/// The values of Rule::blockedUses. A new error never blocks PlanUse::Operation, because a plan
/// that has deployed a cluster must always be able to stop it.
inline constexpr PlanUses kBlocksNothing;
/// For an error in files on this computer that a deployment over SSH reads from the nodes instead.
inline constexpr PlanUses kBlocksOffline = PlanUse::Bundles | PlanUse::Folders;
inline constexpr PlanUses kBlocksWriting = kBlocksOffline | PlanUse::Hosts;
inline constexpr PlanUses kBlocksAll = kBlocksWriting | PlanUse::Operation;

/// Describes one validation rule. To add a rule, write a check function and add it to the table in
/// the matching file, such as portrules.cpp.
struct Rule {
    const char *id;
    Severity severity;
    void (*check)(const RuleInput &input, Issues &issues);
    /// The documentation section in resources/facts/ that justifies the rule, such as "clustering,
    /// members".
    const char *documentationSection;
    PlanUses blockedUses = kBlocksNothing; ///< Every error blocks something, and nothing else does.
    IssueFlags flags = {};
};

/// Returns the row of the rule `id`, or nullptr if there is no such rule.
const Rule *findRule(const QString &id);

/// Returns the rule for the settings whose form names no rule of its own.
std::span<const Rule> formRules();
/// Returns the rules about the product, the deployment pattern, the roles and the cluster domain.
std::span<const Rule> clusterRules();
/// Returns the rules about each node's ID, address, host names, installation folder and database.
std::span<const Rule> nodeRules();
/// Returns the rules about ports, port offsets, and nodes that share a host.
std::span<const Rule> portRules();
/// Returns the rules about database servers, JDBC URLs and driver classes.
std::span<const Rule> connectionRules();
/// Returns the rules about addresses that work on this computer, but not on the nodes.
std::span<const Rule> addressRules();
/// Returns the rules about databases that are one and the same, and about the lengths of names.
std::span<const Rule> databaseNameRules();
/// Returns the rules about values that are valid alone, but not together, such as two nodes of one
/// role on one host.
std::span<const Rule> relationRules();
/// Returns the rules about what a plan shares with the plans of other clusters.
std::span<const Rule> otherClusterRules();
std::span<const Rule> unusedKeyRules();
/// Returns the validation rules about the names and locations of the databases that all nodes use.
std::span<const Rule> databaseRules();
/// Returns the validation rules for the event store: HBase, HDFS, the retention period, and the
/// host names that the plan adds to /etc/hosts.
std::span<const Rule> eventStoreRules();
/// Returns the rules about the contents of the JDBC driver jars and the SVN client libraries.
std::span<const Rule> jarRules();
/// Returns the rules about the deployment synchronizer.
std::span<const Rule> deploymentSyncRules();
/// Returns the validation rules for the number of Spark masters, and for the symbolic link that
/// gives Spark the same installation path on every node.
std::span<const Rule> sparkRules();
/// Returns the rules about the SSH settings.
std::span<const Rule> sshRules();
/// Returns the rules about the contents of the product pack and the installation folders.
std::span<const Rule> packRules();
/// Returns the rules about the administrator's default password.
std::span<const Rule> insecureDefaultsRules();
/// Returns the validation rules for the keystore file that the plan names, and for the keystores
/// that the nodes already have.
std::span<const Rule> keystoreRules();
/// Returns the rules about characters and patterns that are not allowed in any text value.
std::span<const Rule> textRules();

} // namespace das
