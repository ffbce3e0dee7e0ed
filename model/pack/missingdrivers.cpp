#include "pack/missingdrivers.h"

#include "pack/jars.h"
#include "plan/databases.h"

#include <algorithm>

#include <QRegularExpression>

namespace das {

namespace {

/// Returns the JDBC URLs of the planned databases whose connections have no driver jar.
QStringList urlsWithoutDriverJar(const ClusterPlan &plan)
{
    QStringList jdbcUrls;
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &database = plan.databases.*sharedDatabase.member;
        if (sharedDatabase.isNeededBy(plan) && database.isPlanned() &&
            plan.connectionForDatabase(database).driverJar.isEmpty())
            jdbcUrls.append(jdbcUrl(plan, database));
    }
    for (const NodePlan &node : plan.nodes) {
        const Database database = localRegistryDatabase(plan, node);
        if (database.isPlanned() && plan.connectionForDatabase(database).driverJar.isEmpty())
            jdbcUrls.append(jdbcUrl(plan, database));
    }
    return jdbcUrls;
}

/// Returns true if `jarName` looks like the file name of a JDBC driver for `type`. Hyphens and
/// underscores count as equal, because the WSO2 server changes hyphens to underscores when it
/// copies a jar into its "dropins" folder.
bool looksLikeDriverFor(const DatabaseType &type, const QString &jarName)
{
    return jarName.toLower()
        .replace(u'_', u'-')
        .contains(QRegularExpression(driverJarPattern(type)));
}

bool couldBeDriverOfUnknownDatabase(const QString &jarName)
{
    const JarKind kind = identifyJarByFileName(jarName).kind;
    const bool isSvnLibrary = kind == JarKind::SvnKit || kind == JarKind::Trilead ||
                              std::ranges::find(kSvnKitMavenJars, jarName,
                                                &JarDownloadInfo::name) != kSvnKitMavenJars.end();
    return !isSvnLibrary && databaseTypeOfJar(jarName) == nullptr;
}

} // namespace

QString driverJarPattern(const DatabaseType &type)
{
    QString pattern = u'^' + type.driverJarPrefix + u'|' + type.name;
    if (isMySql(type))
        pattern += u"|mariadb"_s;
    else if (databaseTypeOfJar(u"sqljdbc.jar"_s)->name == type.name)
        pattern += u"|^sqljdbc"_s;
    return pattern;
}

QStringList missingDriverNames(const ClusterPlan &plan, const QStringList &jarFileNames)
{
    QStringList driverNames;
    for (const QString &url : urlsWithoutDriverJar(plan)) {
        const DatabaseType *type = databaseTypeOfUrl(url);
        if (type == nullptr) {
            // DAS Setup does not know the driver for this URL, so it guesses from the jar names
            // whether the driver is installed. The H2 driver is never reported as missing, because
            // every WSO2 product includes it.
            const QString scheme = url.section(u':', 1, 1).toUpper();
            if (scheme != "H2"_L1 && jarFileNames.filter(scheme, Qt::CaseInsensitive).isEmpty() &&
                std::ranges::none_of(jarFileNames, couldBeDriverOfUnknownDatabase))
                driverNames.append(scheme + " JDBC"_L1);
            continue;
        }
        const auto connectionHasDriverJar = [type](const DatabaseConnection &connection) {
            return connection.type->name == type->name && !connection.driverJar.isEmpty();
        };
        const auto isDriverForType = [type](const QString &name) {
            return looksLikeDriverFor(*type, name);
        };
        if (std::ranges::none_of(plan.connections, connectionHasDriverJar) &&
            std::ranges::none_of(jarFileNames, isDriverForType))
            driverNames.append(type->driverDisplayName);
    }
    driverNames.removeDuplicates();
    return driverNames;
}

} // namespace das
