#pragma once

#include "plan/clusterplan.h"
#include "plan/secrets.h"
#include "profile/homenames.h"
#include "profile/productprofile.h"

#include <QList>
#include <QMap>
#include <QString>

namespace das {

/// What stands in place of a password that an alias of Secure Vault leads to, as ciphertool.sh
/// writes it (facts: vault, aliases).
inline const QString kInVault = u"password"_s;

/// The named values that a profile may use, for one node.
struct Facts {
    QMap<QString, QString> texts;
    QMap<QString, bool> flags;
    QMap<QString, QList<QMap<QString, QString>>> lists;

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
    Facts m_cluster;
    QList<QMap<QString, QString>> m_members; ///< an item for each node
};

/// Those of a node that starts from a stock pack.
Facts factsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
               const Secrets &secrets);

/// Only the computed flags, which cost little however many nodes there are.
Facts flagFactsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node);

/// The event processor of the first two receivers, never more, runs in HA mode (facts: event
/// processing, two receivers).
bool isHaWorker(const ClusterPlan &plan, const NodePlan &node);

/// Whether a jar of that path or name is SVNKit as one OSGi bundle, not a plain jar of the public
/// one.
bool isSvnKitBundle(const QString &path);

/// The names of all facts, for checking profiles: texts, flags, and lists with the keys of their
/// items.
struct FactNames {
    QStringList texts;
    QStringList flags;
    QMap<QString, QStringList> lists;
};
const FactNames &factNames();

} // namespace das
