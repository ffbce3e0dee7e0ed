#pragma once

/// \file
/// Computes the "facts" of a node: the named values that a profile uses in its ${name} placeholders
/// and `when` conditions. change/ expands a profile's edits with them, and import/ compares them
/// with existing files. They are unrelated to the documented product facts in productfacts.h.
#include "plan/secrets.h"
#include "profile/homenames.h"

namespace das {

/// The text that replaces a password in a configuration file when the password is stored in Secure
/// Vault. ciphertool.sh writes the same text (facts: vault, aliases).
inline const QString kVaultPasswordPlaceholder = u"password"_s;

using TextMap = QMap<QString, QString>;

/// The named values that a profile can use for one node.
struct Facts {
    /// The values of the ${name} placeholders, keyed by name.
    TextMap texts = {};
    /// The boolean values that `when` conditions test, keyed by name.
    QMap<QString, bool> flags = {};
    /// The lists that `for-each` iterates over.
    /// The placeholder names of an item start with "item.".
    QMap<QString, QList<TextMap>> lists = {};

    /// Returns true if every term of `condition` is true. The terms are space-separated flag names,
    /// negated by a leading "!". An unknown flag is false, and an empty condition is true.
    bool satisfies(const QString &condition) const;
};

/// Builds the Facts of any number of nodes whose installation folders have the same HomeNames. The
/// facts that all nodes share are computed only once. The constructor's arguments must outlive it.
class NodeFactsBuilder {
public:
    NodeFactsBuilder(const ProductProfile &profile, const ClusterPlan &plan, const Secrets &secrets,
                     const HomeNames &names);

    /// Returns all facts for `node`.
    Facts forNode(const NodePlan &node) const;

private:
    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    const Secrets &m_secrets;
    const HomeNames &m_names;
    Facts m_sharedFacts;
    QList<TextMap> m_members; ///< The address and cluster port of each node, in plan order.
};

/// Returns the facts of a node that starts from the original files. They contain no passwords.
Facts factsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node);

/// Returns only the flags that depend on the product, the plan's modes and the node's roles. This
/// is much cheaper than factsFor() for a plan with many nodes.
Facts flagFactsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node);

/// Returns example facts that contain every name, with at least one item in each list. The profile
/// reader uses them to reject unknown names.
const Facts &factsWithAllNames();

/// Returns the names of all ${name} placeholders in `text`.
QStringList placeholdersIn(const QString &text);

/// Returns `text` with each ${name} placeholder replaced by its value. Unknown names become empty.
QString fillPlaceholders(const QString &text, const Facts &facts);

/// Returns the edits of `file` whose conditions `facts` satisfy, with their placeholders replaced.
///
/// Values inside XML fragments are escaped here. All other values remain plain text, because the
/// editor for the file's format escapes them.
QList<EditOp> expandEdits(const FileTemplate &file, const Facts &facts);

/// Adds the facts about each datasource, prefixed with its purpose ("users.url",
/// "users.isPlanned"), and about the registry mounts.
/// `facts` must already contain the "vault.*" flags.
void addDatabaseFacts(Facts &facts, const ClusterPlan &plan, const NodePlan &node,
                      const Secrets &secrets, const HomeNames &names);

/// Returns the names of the datasource files whose passwords remain plain text on analyzers
/// although the plan uses Secure Vault. Spark's executors cannot decrypt them
/// (facts: vault, spark).
QStringList filesWithoutVault(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
