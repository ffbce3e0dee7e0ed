#pragma once

/// \file
/// Computes the template variables of a node. The rules for editing configuration files use these
/// variables in ${name} placeholders and when="..." conditions.
#include "base/plan/secrets.h"
#include "base/profile/installedsettings.h"

namespace das {

using TextMap = QMap<QString, QString>;

/// The template variables that a product profile can use for one node.
struct TemplateVariables {
    /// The values of the ${name} placeholders, keyed by name.
    TextMap texts = {};
    /// The boolean values that a profile's when="..." conditions test, keyed by name.
    QMap<QString, bool> flags = {};
    /// The lists that a profile's `for-each` attribute can iterate over, keyed by name. Each item
    /// supplies placeholders such as ${item.path}.
    QMap<QString, QList<TextMap>> lists = {};

    /// Returns true if every term of `condition` is true. The terms are space-separated flag names,
    /// negated by a leading "!". An unknown flag is false, and an empty condition is true.
    bool satisfies(const QString &condition) const;
};

/// Builds the template variables for several nodes, and computes the cluster-wide variables only
/// once. Nodes with different existing configurations need separate builders. The constructor's
/// arguments must outlive the builder, except for `secrets`.
class TemplateVariableBuilder {
public:
    TemplateVariableBuilder(const ProductProfile &profile, const ClusterPlan &plan,
                            const Secrets &secrets, const InstalledSettings &installedSettings);

    /// Returns all template variables for `node`.
    TemplateVariables forNode(const NodePlan &node) const;

private:
    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    Secrets m_secrets;
    const InstalledSettings &m_installedSettings;
    int m_taskServerCount;
    TemplateVariables m_clusterWideVariables;
    QList<TextMap>
        m_memberAddresses; ///< The address and Hazelcast port of each node, in plan order.
};

/// Returns the template variables for a new node, whose files are still the original files of the
/// product pack. The variables contain no passwords.
TemplateVariables templateVariablesFor(const ProductProfile &profile, const ClusterPlan &plan,
                                       const NodePlan &node);

/// Returns only the boolean template variables that depend on the product, the cluster-wide
/// settings and the node's roles. This is much cheaper than templateVariablesFor() for a plan with
/// many nodes.
TemplateVariables conditionFlagsFor(const ProductProfile &profile, const ClusterPlan &plan,
                                    const NodePlan &node);

/// Returns every template variable with an example value, and at least one item in each list. The
/// profile reader uses the result to reject unknown variable names.
const TemplateVariables &exampleTemplateVariables();

/// Returns the names of all ${name} placeholders in `text`.
QStringList placeholdersIn(const QString &text);

/// Returns `text` with each ${name} placeholder replaced by its value. Unknown names become empty.
QString fillPlaceholders(const QString &text, const TemplateVariables &variables);

/// Returns the changes to make to one configuration file: the edit rules of `file` whose conditions
/// are true, with their ${name} placeholders replaced by the values in `variables`.
///
/// Values inside XML fragments are escaped here. All other values remain plain text, because the
/// editor for the file's format escapes them.
QList<EditOp> expandEditRules(const FileEditRules &file, const TemplateVariables &variables);

/// Adds the template variables for all datasources and registry mounts, such as "users.url".
void addDatabaseVariables(TemplateVariables &variables, const ClusterPlan &plan,
                          const NodePlan &node, const Secrets &secrets,
                          const InstalledSettings &installedSettings);

} // namespace das
