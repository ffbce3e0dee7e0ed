#include "base/pack/drivers.h"

#include "base/pack/jars.h"
#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

constexpr QLatin1StringView kGeneratedBundleSuffix{"_1.0.0.jar"};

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

bool couldBeDriverOfUnknownDatabase(const QString &path)
{
    const QString jarName = path.section(u'/', -1);
    const JarKind kind = identifyJarByFileName(jarName).kind;
    const bool isSvnLibrary =
        kind == JarKind::SvnKit || kind == JarKind::Trilead ||
        std::ranges::contains(kSvnKitMavenJars, jarName, &JarDownloadInfo::name);
    return !isSvnLibrary && databaseTypeOfJar(jarName) == nullptr;
}

/// Returns the numbers in the file name of a driver, such as 8, 19, 3 for ojdbc8-19.3.jar.
QList<int> numbersInDriverName(const QString &path)
{
    static const QRegularExpression number(u"[0-9]+"_s);
    QString name = path.section(u'/', -1).toLower().remove(kGeneratedBundleSuffix);
    // Microsoft's driver was called sqljdbc before version 6.1, and has no version in that name.
    name.replace("sqljdbc"_L1, "0-"_L1);
    QList<int> numbers;
    for (const QRegularExpressionMatch &match : number.globalMatch(name))
        numbers.append(match.captured().toInt());
    return numbers;
}

bool isOlderDriver(const QString &path, const QString &otherPath)
{
    return std::ranges::lexicographical_compare(numbersInDriverName(path),
                                                numbersInDriverName(otherPath));
}

bool isMariaDbDriverJar(const QString &path)
{
    return identifyJarByFileName(path).kind == JarKind::MariaDbDriver;
}

/// Returns the plan's chosen or downloaded drivers for `type`. A jar with an unknown name counts
/// for the type of its connection.
QStringList plannedDrivers(const ClusterPlan &plan, const DatabaseType &type)
{
    QStringList paths;
    for (const DatabaseConnection &connection : plan.connections) {
        if (connection.driverJar.isEmpty())
            continue;
        const DatabaseType *jarType = databaseTypeOfJar(connection.driverJar.section(u'/', -1));
        if ((jarType != nullptr ? jarType : requiredJdbcDriverType(plan, connection)) == &type)
            paths.append(connection.driverJar);
    }
    return paths;
}

/// Returns the inspection of the folder or the copy of `node`, or nullptr if it has none.
const PackInspectionResult *ownFilesOf(const NodePlan &node, const PackInspectionResults &packs)
{
    const auto home = packs.homes.constFind(node.currentConfigurationPath());
    return home != packs.homes.cend() && home->isUsable() ? &*home : nullptr;
}

/// Returns the files that `node` has before it copies a peer, or nullptr if they are unknown.
const PackInspectionResult *startingFilesOf(const NodePlan &node,
                                            const PackInspectionResults &packs)
{
    static const PackInspectionResult packWithoutJars;
    if (const PackInspectionResult *own = ownFilesOf(node, packs))
        return own;
    if (node.wasImportedFromElsewhere())
        return nullptr;
    if (packs.source)
        return &*packs.source;
    return std::ranges::none_of(packs.homes, &PackInspectionResult::isUsable) ? &packWithoutJars
                                                                              : nullptr;
}

} // namespace

QString generatedBundleName(const QString &path)
{
    return path.section(u'/', -1).section(u'.', 0, -2).replace(u'-', u'_') + kGeneratedBundleSuffix;
}

bool isGeneratedBundle(const QString &path)
{
    return path.endsWith(kGeneratedBundleSuffix);
}

QStringList jarPathsIn(const PackSource &files, const ProductProfile &profile)
{
    QStringList paths;
    for (const QString &folder : {profile.driverFolder, profile.osgiBundleFolder}) {
        for (const QString &name : files.fileNames(folder)) {
            if (name.endsWith(".jar"_L1))
                paths.append(folder + u'/' + name);
        }
    }
    return paths;
}

QStringList driversAmong(QStringList jars, const DatabaseType &type)
{
    jars.removeIf([&type](const QString &path) {
        return databaseTypeOfJar(path.section(u'/', -1)) != &type;
    });
    return jars;
}

bool isSpareDriver(const QString &path)
{
    return isDownloadedJar(path) && path.section(u'/', -1) != kConnectorJ8Jar.name;
}

QString chosenDriver(const ClusterPlan &plan, const DatabaseType &type)
{
    QStringList paths = plannedDrivers(plan, type);
    paths.removeIf(isSpareDriver);
    return paths.value(0);
}

bool isNoDowngrade(const QString &formerPath, const QString &path)
{
    const QList<int> former = numbersInDriverName(formerPath);
    // Many releases have a name such as ojdbc8.jar, whose only number is the version of Java.
    const bool isComparable = !former.isEmpty() && former != numbersInDriverName(path).mid(0, 1);
    return isComparable && isMariaDbDriverJar(formerPath) == isMariaDbDriverJar(path) &&
           !isOlderDriver(path, formerPath);
}

QStringList loadedDrivers(const ClusterPlan &plan, const DatabaseType &type,
                          const QStringList &installedJars)
{
    if (const QString chosen = chosenDriver(plan, type); !chosen.isEmpty())
        return {chosen};
    QStringList drivers = driversAmong(installedJars, type);
    if (drivers.isEmpty())
        return plannedDrivers(plan, type).mid(0, 1);
    for (const QString &driver : QStringList(drivers)) {
        drivers.removeIf([bundle = generatedBundleName(driver)](const QString &other) {
            return other.section(u'/', -1) == bundle;
        });
    }
    // MariaDB's driver and Connector/J have different classes, so the plan's class decides.
    const bool usesMariaDbClass =
        std::ranges::any_of(plan.connections, [](const DatabaseConnection &connection) {
            return connection.driverClass.contains("mariadb"_L1);
        });
    const auto lacksClass = [usesMariaDbClass](const QString &path) {
        return isMariaDbDriverJar(path) != usesMariaDbClass;
    };
    if (!std::ranges::all_of(drivers, lacksClass))
        drivers.removeIf(lacksClass);
    std::ranges::sort(drivers, isOlderDriver);
    return drivers;
}

const PackInspectionResult *jarSourceOf(const ClusterPlan &plan, const NodePlan &node,
                                        const PackInspectionResults &packs)
{
    if (const auto peer = packs.peers.constFind(node.id); peer != packs.peers.cend())
        return &peer->files;
    const PackInspectionResult *own = ownFilesOf(node, packs);
    const bool copiesNamedPeer =
        !node.templateNodeId.isEmpty() && (own == nullptr || own->editedFiles.isEmpty());
    const NodePlan *namedPeer = copiesNamedPeer ? plan.node(node.templateNodeId) : nullptr;
    return startingFilesOf(namedPeer != nullptr ? *namedPeer : node, packs);
}

QList<NodeDriver> driversOfNodes(const ClusterPlan &plan, const DatabaseType &type,
                                 const PackInspectionResults &packs)
{
    QList<NodeDriver> drivers;
    const auto add = [&drivers](const NodeDriver &driver) {
        if (std::ranges::count(drivers, driver.name(), &NodeDriver::name) == 0)
            drivers.append(driver);
    };
    for (const NodePlan &node : plan.nodes) {
        // A peer's driver is not copied beside the one that a node has already.
        const PackInspectionResult *files = startingFilesOf(node, packs);
        if (files == nullptr || driversAmong(files->driverPaths, type).isEmpty())
            files = jarSourceOf(plan, node, packs);
        if (files == nullptr) {
            add({chosenDriver(plan, type)});
            continue;
        }
        const QStringList paths = loadedDrivers(plan, type, files->driverPaths);
        for (const QString &path : paths.isEmpty() ? QStringList(QString()) : paths)
            add({path, files->driverPaths.contains(path) ? files->path : QString()});
    }
    std::ranges::sort(drivers, isOlderDriver, &NodeDriver::path);
    return drivers;
}

QStringList missingDriverNames(const ClusterPlan &plan, const QStringList &jars)
{
    QStringList driverNames;
    for (const QString &url : urlsWithoutDriverJar(plan)) {
        const DatabaseType *type = databaseTypeOfUrl(url);
        if (type == nullptr) {
            // DAS Setup does not know the driver for this URL, so it guesses from the jar names
            // whether the driver is installed. The H2 driver is never reported as missing, because
            // every WSO2 product includes it.
            const QString scheme = url.section(u':', 1, 1).toUpper();
            if (scheme != "H2"_L1 && jars.filter(scheme, Qt::CaseInsensitive).isEmpty() &&
                std::ranges::none_of(jars, couldBeDriverOfUnknownDatabase))
                driverNames.append(scheme + " JDBC"_L1);
            continue;
        }
        if (loadedDrivers(plan, *type, jars).isEmpty())
            driverNames.append(type->driverDisplayName);
    }
    driverNames.removeDuplicates();
    return driverNames;
}

} // namespace das
