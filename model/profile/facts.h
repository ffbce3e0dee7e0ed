#pragma once

#include "plan/secrets.h"
#include "profile/homenames.h"

namespace das {

/// What stands in place of a password that an alias of Secure Vault leads to, as ciphertool.sh
/// writes it (facts: vault, aliases).
inline const QString kInVault = u"password"_s;

using Texts = QMap<QString, QString>;

/// The named values that a profile may use, for one node.
struct Facts {
    Texts texts = {};
    QMap<QString, bool> flags = {};
    QMap<QString, QList<Texts>> lists = {}; ///< the names in an item begin with "item."

    /// Whether all flags of a `when` hold; true for an empty one. Unknown flags count as not set.
    bool hold(const QString &when) const;
};

/// The facts of one node after the other, in homes that call things by the names given. It refers
/// to what it is made from; what the nodes share is made once.
class FactsOfNodes {
public:
    FactsOfNodes(const ProductProfile &profile, const ClusterPlan &plan, const Secrets &secrets,
                 const HomeNames &names);

    Facts of(const NodePlan &node) const;

private:
    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    const Secrets &m_secrets;
    const HomeNames &m_names;
    Facts m_shared;
    QList<Texts> m_members; ///< an item for each node
};

/// Those of a node that starts from a stock pack, without passwords.
Facts factsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node);

/// Only the flags that follow from these three, which cost little however many nodes there are.
Facts flagFactsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node);

/// An example with all names, and an item in each list, for checking profiles.
const Facts &everyFact();

/// The names in the ${name} placeholders of `text`.
QStringList placeholdersIn(const QString &text);

/// `text` with the facts in place of their names.
QString filledIn(const QString &text, const Facts &facts);

/// The edits of `file` that apply under `facts`, placeholders filled in. In XML fragments the
/// values are escaped for XML; elsewhere they stay plain, since the editor of the file's kind
/// escapes them.
QList<EditOp> expand(const FileTemplate &file, const Facts &facts);

/// Adds what profiles may say of each datasource, by purpose ("users.url", "users.isPlanned"), and
/// of the registries that are mounted. The other flags are there already.
void addDatabaseFacts(Facts &facts, const ClusterPlan &plan, const NodePlan &node,
                      const Secrets &secrets, const HomeNames &names);

/// In a plan with Secure Vault, the files whose passwords stay plain text on analyzers: Spark's
/// executors read them without the vault (facts: vault, spark).
QStringList filesWithoutVault(const ProductProfile &profile, const ClusterPlan &plan);

} // namespace das
