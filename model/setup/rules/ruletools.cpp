#include "setup/rules/ruletools.h"

#include "base/plan/productfamily.h"
#include "base/plan/sparklinks.h"
#include "base/support/oneline.h"
#include "base/support/text.h"

#include <QDir>
#include <QRegularExpression>
#include <QSet>

namespace das {

QString nodePlanKey(qsizetype index, QLatin1StringView key)
{
    return u"nodes/"_s + QString::number(index) + u'/' + key;
}

QString nodeLabel(const ClusterPlan &plan, qsizetype index)
{
    const QString id = plan.nodes.value(index).id.trimmed();
    return id.isEmpty() ? Text::tr("node %1").arg(index + 1) : id;
}

QString joinFirstFewNames(const QStringList &names)
{
    // Show three names and "and N more". A list of exactly four is shown in full, because "and 1
    // more" would save no space.
    return joinNamesUpTo(names, names.size() == 4 ? 4 : 3);
}

Fix makeNodeFix(QString label, qsizetype index, std::function<void(NodePlan &)> apply)
{
    return {std::move(label), [index, apply = std::move(apply)](ClusterPlan &plan) {
                if (index < plan.nodes.size())
                    apply(plan.nodes[index]);
            }};
}

Fix manualFix(QString label)
{
    return {std::move(label), {}};
}

Fix absolutePathFix(const QString &path,
                    const std::function<void(ClusterPlan &, const QString &)> &storeAbsolutePath)
{
    static const QRegularExpression windowsPathPattern(uR"(\A[A-Za-z]:|\\)"_s);
    if (path.contains(windowsPathPattern))
        return manualFix(
            Text::tr("Enter a path that begins with a slash. Windows hosts are not supported"));
    static const QRegularExpression quotedPathPattern(uR"(\A(["'])/(.*)\1\z)"_s);
    static const QRegularExpression shellSyntaxPattern(uR"(\A[~"']|\$)"_s);
    const QString relativePath = QString(path).replace(quotedPathPattern, uR"(\2)"_s);
    if (relativePath.contains(shellSyntaxPattern))
        return manualFix(Text::tr("Enter the full path"));
    const QString absolutePath = u'/' + relativePath;
    return {Text::tr("Use %1").arg(absolutePath),
            [absolutePath, storeAbsolutePath](ClusterPlan &plan) {
                storeAbsolutePath(plan, absolutePath);
            }};
}

bool isIpv4(QStringView text)
{
    static const QRegularExpression pattern(
        u"\\A(?:(?:25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)(?:\\.(?!\\z)|\\z)){4}\\z"_s);
    return text.contains(pattern);
}

bool isLoopback(QStringView host)
{
    return (isIpv4(host) && host.startsWith("127."_L1)) || host == "::1"_L1 ||
           host.compare("localhost"_L1, Qt::CaseInsensitive) == 0;
}

bool isLoopbackCluster(const ClusterPlan &plan)
{
    const QString address = plan.nodes.value(0).ip;
    return isIpv4(address) && isLoopback(address) && address != "127.0.0.1"_L1 &&
           std::ranges::count(plan.nodes, address, &NodePlan::ip) == plan.nodes.size();
}

bool isHostName(QStringView text)
{
    static const QRegularExpression pattern(
        u"\\A[A-Za-z0-9](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9])?"
        "(?:\\.[A-Za-z0-9](?:[A-Za-z0-9_-]{0,61}[A-Za-z0-9])?)*\\z"_s);
    // The last part of a host name is never a number, so text that ends in ".123" is valid only as
    // an IPv4 address.
    static const QRegularExpression numericLastLabelPattern(u"(?:\\A|\\.)[0-9]+\\z"_s);
    return text.size() <= 253 && text.contains(pattern) &&
           (isIpv4(text) || !text.contains(numericLastLabelPattern));
}

bool isEndpoint(QStringView text)
{
    const std::optional<HostAndPort> endpoint = readHostAndPort(text);
    return endpoint && isHostName(endpoint->name);
}

bool isValidDatabaseName(QStringView name)
{
    static const QRegularExpression pattern(u"\\A[A-Za-z0-9_$-]+\\z"_s);
    return name.contains(pattern);
}

bool haveDifferentHomePaths(const QList<NodePlan> &nodes)
{
    QSet<QString> homes;
    for (const NodePlan &node : nodes) {
        if (!node.home.isEmpty())
            homes.insert(QDir::cleanPath(node.home));
    }
    return homes.size() > 1;
}

bool needsSparkLink(const ClusterPlan &plan)
{
    return haveDifferentHomePaths(plan.nodesWith(Role::Analyzer)) && !doAnalyzersShareHost(plan);
}

bool hasWideEventTables(const ProductProfile &profile)
{
    return productFamily(profile.id) != ProductFamily::Das;
}

bool isUnsupportedMariaDbDriver(const QVersionNumber &version)
{
    const auto isVersionInRange = [&version](const QVersionNumber &from,
                                             const QVersionNumber &exclusiveEnd) {
        return version >= from && version < exclusiveEnd;
    };
    return isVersionInRange({1, 8}, {2, 0}) || isVersionInRange({2, 4, 0}, {2, 4, 4}) ||
           version.majorVersion() >= 4;
}

// Newer versions of MariaDB's JDBC driver work with the WSO2 products only with extra URL
// parameters. Since version 2.4, the driver reports the database type as "MariaDB", which the
// products do not recognize. Since version 3, it also rejects jdbc:mysql URLs by default.
QStringList missingMariaDbOptions(const QVersionNumber &version, const QString &urlOptions)
{
    if (isUnsupportedMariaDbDriver(version))
        return {};
    QStringList requiredOptions;
    if (version.isNull() || version >= QVersionNumber(3, 0))
        requiredOptions.append(u"permitMysqlScheme=true"_s);
    if (version.isNull() || version >= QVersionNumber(2, 4))
        requiredOptions.append(u"useMysqlMetadata=true"_s);
    const QStringList existingOptions = urlOptions.split(u'&');
    requiredOptions.removeIf([&existingOptions](const QString &option) {
        return existingOptions.contains(option, Qt::CaseInsensitive);
    });
    return requiredOptions;
}

} // namespace das
