#include "setup/drawing/deviations.h"

#include "base/support/text.h"
#include "setup/drawing/numberedtext.h"

#include <QHash>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

constexpr std::array kRolesInDrawingOrder{Role::Receiver, Role::Analyzer, Role::Indexer,
                                          Role::Dashboard};

/// Returns the roles that occur in the name of a node.
Roles rolesInName(const QString &name)
{
    const QString americanName = name.toLower().replace("analyser"_L1, "analyzer"_L1);
    Roles roles;
    for (const Role role : allRoles())
        roles.setFlag(role, americanName.contains(roleName(role)));
    return roles;
}

/// Returns the /24 network of an IPv4 address, or the domain of a host name.
QString networkOf(const QString &address)
{
    static const QRegularExpression ipv4Pattern(uR"(^\d+(\.\d+){3}$)"_s);
    if (!ipv4Pattern.match(address).hasMatch())
        return address.section(u'.', 1).toLower();
    return address.startsWith("127."_L1) ? u"127.x.x.x"_s : address.section(u'.', 0, 2) + u".x"_s;
}

/// Returns the node's folder as it is, and with a placeholder for the node's name or number.
QStringList folderForms(const NodePlan &node)
{
    QStringList forms{node.home};
    if (!node.id.isEmpty())
        forms.append(QString(node.home).replace(node.id, "<node>"_L1));
    if (const QString number = splitAtLastNumber(node.id).number; !number.isEmpty()) {
        // The digits of a product version, such as "-3.1.0", are not the number of a node.
        const QRegularExpression pattern(uR"((?<![\d.])%1(?![\d.]))"_s.arg(number));
        forms.append(QString(node.home).replace(pattern, u"<number>"_s));
    }
    forms.removeDuplicates();
    return forms;
}

/// Returns, for each node, the form of its folder that most nodes share.
QStringList comparableFolders(const ClusterPlan &plan)
{
    QList<QStringList> formsByNode;
    QHash<QString, int> counts;
    for (const NodePlan &node : plan.nodes) {
        formsByNode.append(folderForms(node));
        for (const QString &form : std::as_const(formsByNode.last()))
            ++counts[form];
    }
    QStringList folders;
    for (const QStringList &forms : std::as_const(formsByNode))
        folders.append(*std::ranges::max_element(
            forms, {}, [&counts](const QString &form) { return counts.value(form); }));
    return folders;
}

QString plainValue(const NodePlan &node, NodeProperty property)
{
    switch (property) {
    case NodeProperty::Name:
        return node.id;
    case NodeProperty::RoleCount:
        return QString::number(rolesAsList(node.roles).size());
    case NodeProperty::Network:
        return networkOf(node.ip.trimmed());
    case NodeProperty::Folder:
        return node.home;
    case NodeProperty::ClusterPort:
        return QString::number(node.port);
    case NodeProperty::PortOffset:
        return QString::number(node.portOffset);
    case NodeProperty::Heap:
        break;
    }
    const int megabytes = heapSizeInMegabytes(node.heapSize);
    if (megabytes == 0)
        return node.heapSize;
    return megabytes % 1024 == 0 ? u"%1g"_s.arg(megabytes / 1024) : u"%1m"_s.arg(megabytes);
}

/// A node that takes part in the comparison of one property.
struct ComparedNode {
    qsizetype index;
    std::optional<Role> role;
    QString value;
};

QList<ComparedNode> comparedNodes(const ClusterPlan &plan, NodeProperty property)
{
    QStringList hosts;
    for (const NodePlan &node : plan.nodes)
        hosts.append(node.ip.startsWith("127."_L1) ? u"localhost"_s : node.ip);
    const bool isOwnOnSharedHost = property == NodeProperty::Folder ||
                                   property == NodeProperty::ClusterPort ||
                                   property == NodeProperty::PortOffset;
    const QStringList values = comparableValues(plan, property);
    QList<ComparedNode> nodes;
    for (qsizetype i = 0; i < values.size(); ++i) {
        // A missing address or folder is an error of the plan. A missing heap is the default.
        const bool isMissing = values[i].isEmpty() && property != NodeProperty::Heap;
        if (!isMissing && !(isOwnOnSharedHost && !hosts[i].isEmpty() && hosts.count(hosts[i]) > 1))
            nodes.append({i, mainRole(plan, plan.nodes[i]), values[i]});
    }
    return nodes;
}

/// A node with an unusual value, and the value that it would be expected to have.
struct Outlier {
    QList<qsizetype> nodeIndexes;
    QString expectedValue;
    qsizetype agreeingNodeCount; ///< The number of nodes that have the expected value.
};

QList<Outlier> findOutliers(const QList<ComparedNode> &nodes)
{
    if (nodes.size() == 2 && nodes[0].value != nodes[1].value)
        return {{{nodes[1].index, nodes[0].index}, nodes[0].value, 1}};
    QStringList values;
    QMap<std::optional<Role>, QStringList> valuesByRole;
    for (const ComparedNode &node : nodes) {
        values.append(node.value);
        valuesByRole[node.role].append(node.value);
    }
    const std::optional<QString> usual = usualValue(values);
    if (!usual)
        return {};
    QMap<std::optional<Role>, QString> majorityByRole;
    for (const auto &[role, ofRole] : valuesByRole.asKeyValueRange()) {
        const std::optional<QString> value = usualValue(ofRole);
        if (value && ofRole.size() > 1 && 2 * ofRole.count(*value) > ofRole.size())
            majorityByRole.insert(role, *value);
    }
    const QStringList majorityValues = majorityByRole.values();
    const qsizetype usualCount = values.count(*usual);
    const auto isRare = [&](const QString &value) {
        return 2 * values.count(value) <= usualCount && !majorityValues.contains(value);
    };
    if (2 * std::ranges::count_if(values, isRare) > values.size())
        return {}; // Most nodes have values of their own, so nothing is expected.

    QList<Outlier> outliers;
    for (const ComparedNode &node : nodes) {
        const QString expected = majorityByRole.value(node.role, *usual);
        if (node.value == expected)
            continue;
        // An analyzer with the default heap stands out if only the other analyzers have more.
        const qsizetype agreeingNodeCount = values.count(expected);
        const bool lacksValueOfRole = majorityByRole.contains(node.role) &&
                                      valuesByRole[node.role].count(expected) == agreeingNodeCount;
        if (lacksValueOfRole || isRare(node.value))
            outliers.append({{node.index}, expected, agreeingNodeCount});
    }
    return outliers;
}

QString misleadingNameSummary(Role role)
{
    switch (role) {
    case Role::Receiver:
        return Text::tr("%1 is a receiver");
    case Role::Indexer:
        return Text::tr("%1 is an indexer");
    case Role::Analyzer:
        return Text::tr("%1 is an analyzer");
    case Role::Dashboard:
        break;
    }
    return Text::tr("%1 is a dashboard");
}

QList<Deviation> misleadingNames(const ClusterPlan &plan)
{
    QList<Deviation> deviations;
    for (qsizetype i = 0; i < plan.nodes.size(); ++i) {
        const NodePlan &node = plan.nodes[i];
        const Roles suggested = rolesInName(node.id);
        const std::optional<Role> role = mainRole(plan, node);
        if (role && suggested && !node.roles.testAnyFlags(suggested))
            deviations.append({NodeProperty::Name,
                               {i},
                               settingPath(i, NodeProperty::Name),
                               misleadingNameSummary(*role).arg(node.id),
                               Text::tr("Its name suggests another role.")});
    }
    return deviations;
}

/// Returns true if `outlier` has fewer roles than other nodes only because it serves another
/// purpose, as an analyzer does that was added to a pair with all roles.
bool isSpecialized(const ClusterPlan &plan, const QList<ComparedNode> &nodes,
                   const Outlier &outlier)
{
    const NodePlan &node = plan.nodes[outlier.nodeIndexes.first()];
    const bool hasLargerPeer =
        std::ranges::any_of(nodes, [&, role = mainRole(plan, node)](const ComparedNode &other) {
            return other.role == role && other.value == outlier.expectedValue;
        });
    return rolesAsList(node.roles).size() == 1 && !hasLargerPeer;
}

Deviation describeOutlier(const ClusterPlan &plan, NodeProperty property, const Outlier &outlier)
{
    const NodePlan &node = plan.nodes[outlier.nodeIndexes.first()];
    const QString &expected = outlier.expectedValue;
    const auto count = int(outlier.agreeingNodeCount);
    QString summary;
    QString explanation = Text::tr("%n other nodes have %1.", nullptr, count).arg(expected);
    switch (property) {
    case NodeProperty::Name:
    case NodeProperty::RoleCount:
        summary = rolesAsList(node.roles).size() > expected.toInt()
                      ? Text::tr("%1 has an additional role")
                      : Text::tr("%1 has fewer roles");
        explanation = Text::tr("Other nodes have %n roles.", nullptr, expected.toInt());
        break;
    case NodeProperty::Network:
        summary = Text::tr("%1 is in another network");
        explanation = Text::tr("%n other nodes are in %1.", nullptr, count).arg(expected);
        break;
    case NodeProperty::Folder:
        summary = Text::tr("%1 has another folder");
        break;
    case NodeProperty::ClusterPort:
        summary = Text::tr("%1 has another cluster port");
        break;
    case NodeProperty::PortOffset:
        summary = Text::tr("%1 has another port offset");
        break;
    case NodeProperty::Heap:
        summary = Text::tr("%1 has another heap size");
        if (expected.isEmpty())
            explanation = Text::tr("%n other nodes have the default.", nullptr, count);
        break;
    }
    return {property, outlier.nodeIndexes, settingPath(outlier.nodeIndexes.first(), property),
            summary.arg(node.id), explanation};
}

} // namespace

QList<Deviation> findDeviations(const ClusterPlan &plan)
{
    using enum NodeProperty;
    QList<Deviation> deviations = misleadingNames(plan);
    for (const NodeProperty property :
         {RoleCount, Network, ClusterPort, PortOffset, Folder, Heap}) {
        const QList<ComparedNode> nodes = comparedNodes(plan, property);
        for (const Outlier &outlier : findOutliers(nodes)) {
            if (property != RoleCount || !isSpecialized(plan, nodes, outlier))
                deviations.append(describeOutlier(plan, property, outlier));
        }
    }
    return deviations;
}

QStringList comparableValues(const ClusterPlan &plan, NodeProperty property)
{
    if (property == NodeProperty::Folder)
        return comparableFolders(plan);
    QStringList values;
    for (const NodePlan &node : plan.nodes)
        values.append(plainValue(node, property));
    return values;
}

std::optional<QString> usualValue(const QStringList &values)
{
    QHash<QString, int> counts;
    for (const QString &value : values)
        ++counts[value];
    if (values.isEmpty() || (values.size() > 1 && counts.size() == values.size()))
        return std::nullopt;
    return *std::ranges::max_element(
        values, {}, [&counts](const QString &value) { return counts.value(value); });
}

QString settingPath(qsizetype nodeIndex, NodeProperty property)
{
    // A misleading name leads to the roles, which are wrong more often than the name.
    static const QMap<NodeProperty, QString> keys{
        {NodeProperty::Name, u"roles"_s},       {NodeProperty::RoleCount, u"roles"_s},
        {NodeProperty::Network, u"ip"_s},       {NodeProperty::Folder, u"home"_s},
        {NodeProperty::ClusterPort, u"port"_s}, {NodeProperty::PortOffset, u"portOffset"_s},
        {NodeProperty::Heap, u"heapSize"_s}};
    return u"nodes/%1/%2"_s.arg(QString::number(nodeIndex), keys.value(property));
}

std::optional<Role> mainRole(const ClusterPlan &plan, const NodePlan &node)
{
    const auto firstOf = [](Roles roles) -> std::optional<Role> {
        const auto *found = std::ranges::find_if(
            kRolesInDrawingOrder, [roles](Role role) { return roles.testFlag(role); });
        return found == kRolesInDrawingOrder.end() ? std::nullopt : std::optional(*found);
    };
    const std::optional<Role> first = firstOf(node.roles);
    if (!first || node.roles == *first)
        return first;
    // The name decides only if another node remains to stand for the first role.
    const std::optional<Role> named = firstOf(node.roles & rolesInName(node.id));
    return named && std::ranges::count(plan.nodes, Roles(*first), &NodePlan::roles) > 0 ? named
                                                                                        : first;
}

} // namespace das
