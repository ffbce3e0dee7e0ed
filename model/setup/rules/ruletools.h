#pragma once

#include "base/plan/clusterplan.h"
#include "base/plan/urloptions.h"
#include "base/profile/ports.h"
#include "setup/rules/validate.h"

#include <QCoreApplication>
#include <QString>
#include <QVersionNumber>

#include <functional>

namespace das {

/// Returns the JSON path of a node's setting in the plan file, such as "nodes/1/port".
QString nodePlanKey(qsizetype index, QLatin1StringView key);
/// Returns the node's ID for use in a message, or a label such as "node 2" if the ID is empty.
QString nodeLabel(const ClusterPlan &plan, qsizetype index);
/// Joins `names` for a message and shortens a long list, as in "a, b, c and 4 more".
QString joinFirstFewNames(const QStringList &names);
/// Returns an automatic correction that modifies the node at `index` by calling `apply`. The
/// correction does nothing if that node no longer exists.
Fix makeNodeFix(QString label, qsizetype index, std::function<void(NodePlan &)> apply);
/// Returns a fix that only instructs the user and cannot be applied automatically.
Fix manualFix(QString label);
/// Returns a fix for an issue about a relative `path`. Applying the fix prepends "/" and passes the
/// result to `storeAbsolutePath`. An absolute path in quotes loses them. For a path with "~" or a
/// variable, and for a Windows path, the fix only asks the user to correct it.
Fix absolutePathFix(const QString &path,
                    const std::function<void(ClusterPlan &, const QString &)> &storeAbsolutePath);

/// Returns true if `text` is an IPv4 address in dotted decimal notation.
bool isIpv4(QStringView text);
/// Returns true if `host` is "localhost", "::1" or an address in 127.0.0.0/8.
bool isLoopback(QStringView host);
/// Returns true if all nodes have the same IPv4 loopback address, and that address is not
/// 127.0.0.1. The sandbox, a trial cluster on this computer, uses such an address
/// (facts: clustering, addresses).
bool isLoopbackCluster(const ClusterPlan &plan);
/// Returns true if `text` is an RFC 1123 host name or an IPv4 address. Underscores are also
/// accepted, because container names often contain them.
bool isHostName(QStringView text);
/// Returns true if `text` has the form "host:port" with a valid host name and port.
bool isEndpoint(QStringView text);
/// Returns true if `name` is a database name that is safe in JDBC URLs and configuration files: it
/// has only letters, digits, underscores, hyphens and dollar signs.
bool isValidDatabaseName(QStringView name);
/// Returns true if the product's event tables have ten VARCHAR(4000) columns, which exceed MySQL's
/// row size limit in a multi-byte character set. This is the case for the analytics add-ons, such
/// as API Manager Analytics, but not for WSO2 DAS.
bool hasWideEventTables(const ProductProfile &profile);
/// Returns true if this version of MariaDB Connector/J does not work with the products, regardless
/// of URL parameters. The version ranges come from tests with versions 1.5.9 to 4.0.0.
bool isUnsupportedMariaDbDriver(const QVersionNumber &version);
/// Returns the URL parameters ("key=value") that this version of MariaDB Connector/J requires and
/// `urlOptions` lacks. Returns an empty list for an unsupported version.
QStringList missingMariaDbOptions(const QVersionNumber &version, const QString &urlOptions);
/// The path that WSO2's guides use for Spark's symbolic link to the installation folder.
inline constexpr QLatin1StringView kDefaultSparkLinkPath{"/home/das_symlink"};
/// Returns true if the installation folders of `nodes` have different paths. Ignores empty paths.
bool haveDifferentHomePaths(const QList<NodePlan> &nodes);
/// Returns true if the analyzers have different installation folders, each on a host of its own.
bool needsSparkLink(const ClusterPlan &plan);

} // namespace das
