#pragma once

#include "pack/jars.h"
#include "plan/planvalues.h"
#include "profile/ports.h"
#include "validate/validate.h"

#include <span>

namespace das {

/// Takes what the rules find; knows which rule is speaking.
class Issues {
public:
    /// `fix.label` must be filled.
    void add(const QString &where, const QString &message, const QString &detail, Fix fix);

private:
    friend QList<Issue> validate(const ClusterPlan &plan, const ProductProfile *profile,
                                 const PackSurveys &packs);

    /// Leaves out what else is wrong where an IPv6 address stands: other rules take it for a
    /// mistyped name.
    void keepOnlyIpv6();

    QString m_ruleId;
    Severity m_severity = Severity::Error;
    QList<Issue> m_list;
};

/// What the rules look at. `profile` is nullptr for a product nobody knows; a rule that needs one
/// then says nothing.
struct RuleInput {
    const ClusterPlan &plan;
    const ProductProfile *profile = nullptr;
    QList<QList<EffectivePort>> ports; ///< of each node; empty lists without a profile
    const PackSurveys &packs;
    QList<PlanValue> values;

    /// Whether the packs themselves tell which jars are missing.
    bool knowsJars() const;
    /// What is known of a jar that the plan names.
    JarSurvey jar(const QString &path) const;
};

/// Names a driver that lies on this machine, or else says which one to get and where.
Fix driverFix(const RuleInput &input, const DatabaseConnection &connection);
/// The same for the jars of the Subversion client.
Fix svnClientFix(const RuleInput &input);

/// One row of a rule table. A new rule is a function and a row in the file of its topic.
struct Rule {
    const char *id;
    Severity severity;
    void (*check)(const RuleInput &input, Issues &issues);
    const char *fact; ///< why, as in profile/productfacts.h: "clustering, members"
};

std::span<const Rule> clusterRules();    ///< product, pattern, roles, domain
std::span<const Rule> nodeRules();       ///< ids, addresses, names, homes, databases of nodes
std::span<const Rule> portRules();       ///< ports and offsets
std::span<const Rule> connectionRules(); ///< the server of the databases, the URL, the driver
std::span<const Rule> databaseRules();   ///< the names of the databases
std::span<const Rule> storeRules();      ///< HBase, HDFS and the hosts table
std::span<const Rule> jarRules();        ///< what the driver and the Subversion client are
std::span<const Rule> syncRules();       ///< the deployment synchronizer
std::span<const Rule> sparkRules();
std::span<const Rule> packRules();  ///< what lies in the stock pack and in the homes
std::span<const Rule> stockRules(); ///< what must not stay as the pack brought it
std::span<const Rule> textRules();  ///< what no value may hold

} // namespace das
