#pragma once

#include "plan/clusterplan.h"
#include "profile/ports.h"
#include "validate/validate.h"

#include <QCoreApplication>
#include <QString>
#include <QVersionNumber>

#include <functional>

namespace das {

/// "nodes/1/port"
QString nodeKey(qsizetype index, QLatin1StringView key);
/// The node's id, or "node 2" where it has none.
QString nodeLabel(const ClusterPlan &plan, qsizetype index);
/// "a, b, c and 4 more"
QString someOf(const QStringList &names);
/// A correction of one node, which does nothing once the node is gone.
Fix nodeFix(QString label, qsizetype index, std::function<void(NodePlan &)> apply);
/// A fix that only a person can make.
Fix byHand(QString label);
/// "Use /opt/das" for a path that lacks its slash. What ~ is differs by account: that is for a
/// person.
Fix absolutePath(const QString &path,
                 const std::function<void(ClusterPlan &, const QString &)> &set);

bool isIpv4(QStringView text);     ///< dotted quad
bool isLoopback(QStringView host); ///< 127.0.0.0/8, ::1 or localhost
bool isHostName(
    QStringView text); ///< by RFC 1123, or with underscores as containers have it; or an address
bool isAbsolutePath(QStringView path);
/// "host:port" or "host".
QString hostOf(QStringView endpoint);
/// "host:port" with a name and a port that may be.
bool isEndpoint(QStringView text);
/// What a database server takes without quotes and every file of the pack can carry.
bool isDatabaseName(QStringView name);
/// Whether the product's record tables have ten VARCHAR(4000) (stock rdbms-config.xml): those of
/// DAS itself have none.
bool hasWideRecords(const ProductProfile &profile);
/// The value of an option of "key=value&key=value"; empty if it is not there. Names count without
/// case.
QString urlOption(const QString &urlOptions, const QString &name);
/// The options without that one.
QString withoutUrlOption(const QString &urlOptions, const QString &name);
/// Whether no option makes this version of MariaDB Connector/J serve the products, as seen
/// with 1.5.9 to 4.0.0.
bool isUnsupportedMariaDbDriver(const QVersionNumber &version);
/// The options that it needs and the URLs lack, as "key=value"; none where none helps.
QStringList missingMariaDbOptions(const QVersionNumber &version, const QString &urlOptions);
/// As the guides call Spark's link to the installation folder.
inline constexpr QLatin1StringView kUsualLink{"/home/das_symlink"};
/// Whether these nodes, as far as they have one, have more than one path of an installation folder.
bool haveDifferentHomes(const QList<NodePlan> &nodes);

} // namespace das
