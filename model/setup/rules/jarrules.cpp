#include "base/pack/drivers.h"
#include "base/pack/jardownloads.h"
#include "base/plan/databases.h"
#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the preferred jar of `kind` among the jars found on this computer, or nullptr if there
/// is none. SVNKit jars that are not OSGi bundles are skipped.
const JarInfo *findJarOnThisComputer(const RuleInput &input, JarKind kind)
{
    const QList<JarInfo> &jars = input.packs.jars.discoveredJars;
    const auto matchingJar = std::ranges::find_if(jars, [kind](const JarInfo &jar) {
        return jar.kind == kind && (jar.isOsgiBundle || kind != JarKind::SvnKit);
    });
    return matchingJar == jars.end() ? nullptr : &*matchingJar;
}

const JarInfo *findDriverOnThisComputer(const RuleInput &input,
                                        const DatabaseConnection &connection)
{
    const QString name = driverToDownload(connection).name;
    if (isMySql(*connection.type) && name != kConnectorJ8Jar.name)
        return findJarOnThisComputer(input, JarKind::ConnectorJ);
    const QList<JarInfo> &jars = input.packs.jars.discoveredJars;
    const auto matchingJar = std::ranges::find(jars, name, &JarInfo::name);
    return matchingJar == jars.end() ? nullptr : &*matchingJar;
}

/// Returns the fix for an unusable jar that the plan names. This is `fixForMissingJar` if that
/// selects another file. A download is never advised, because it does not replace a named jar.
Fix unusableJarFix(const Fix &fixForMissingJar)
{
    return fixForMissingJar.apply
               ? fixForMissingJar
               : manualFix(Text::tr("Choose another file, or remove this one from the plan"));
}

void checkJarIsMySqlDriver(const RuleInput &input, Issues &issues)
{
    for (const DatabaseConnection &connection : input.plan.connections) {
        const JarInfo jar = input.jar(connection.driverJar);
        if (isMySql(*connection.type) && jar.wasManifestRead && jar.kind != JarKind::ConnectorJ &&
            jar.kind != JarKind::MariaDbDriver)
            issues.add(connectionPlanKey(connection, "driverJar"_L1),
                       Text::tr("%1 is not a MySQL driver").arg(jar.name()),
                       Text::tr("It contains another library."),
                       unusableJarFix(missingDriverFix(input, connection)));
    }
}

/// Reports a connection that names another jar than the one which is chosen for its type.
void checkOneDriverForEachType(const RuleInput &input, Issues &issues)
{
    for (const DatabaseConnection &connection : input.plan.connections) {
        const QString name = input.jar(connection.driverJar).name();
        const DatabaseType *type = databaseTypeOfJar(name);
        const QString chosen = type == nullptr ? QString() : chosenDriver(input.plan, *type);
        if (!chosen.isEmpty() && !isSpareDriver(connection.driverJar) &&
            input.jar(chosen).name() != name)
            issues.add(connectionPlanKey(connection, "driverJar"_L1),
                       Text::tr("The plan has two %1 drivers: %2 and %3")
                           .arg(type->title, input.jar(chosen).name(), name),
                       Text::tr("A server loads only one of them, for all its connections."),
                       manualFix(Text::tr("Choose the same jar for both connections")));
    }
}

/// Reports files with several drivers for one type of database, of which the plan chooses none.
void checkSeveralInstalledDrivers(const RuleInput &input, Issues &issues)
{
    QList<const PackInspectionResult *> checkedFiles{nullptr};
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const PackInspectionResult *files =
            jarSourceOf(input.plan, input.plan.nodes[i], input.packs);
        if (checkedFiles.contains(files))
            continue;
        checkedFiles.append(files);
        const bool isPack = input.packs.source && files == &*input.packs.source;
        for (const DatabaseType &type : databaseTypes()) {
            const QStringList drivers = loadedDrivers(input.plan, type, files->driverPaths);
            if (drivers.size() > 1)
                issues.add(
                    isPack ? u"source"_s : nodePlanKey(i, "home"_L1),
                    Text::tr("%1 has several %2 drivers: %3")
                        .arg(isPack ? Text::tr("The product pack") : nodeLabel(input.plan, i),
                             type.title, drivers.join(u", "_s)),
                    Text::tr("The server may load the oldest one."),
                    manualFix(
                        Text::tr("Choose one jar in the plan. The deployment removes the others")));
        }
    }
}

/// Reports an SVNKit jar that is not an OSGi bundle. The WSO2 server ignores such a jar, so it
/// cannot synchronize artifacts through Subversion.
void checkSvnKitIsOsgiBundle(const RuleInput &input, Issues &issues)
{
    if (input.plan.deploymentSync.kind != DeploymentSyncKind::Svn)
        return;
    for (const QString &path : input.plan.deploymentSync.clientJars) {
        const JarInfo jar = input.jar(path);
        if (isSvnKitBundle(path) && jar.wasManifestRead && !jar.isOsgiBundle)
            issues.add(
                u"deploymentSync/clientJars"_s,
                Text::tr("%1 is not an OSGi bundle, so the servers ignore it").arg(jar.name()), {},
                unusableJarFix(missingSvnClientFix(input)));
    }
}

/// A jar that the plan names, and that has no manifest on this computer.
struct UnidentifiedJar {
    QString planKey;
    QString path;
    bool isDamaged = false;
    Fix fix;
};

QList<UnidentifiedJar> findUnidentifiedJars(const RuleInput &input)
{
    QList<UnidentifiedJar> jars;
    const auto addIfUnidentified = [&](const QString &planKey, const QString &path,
                                       const Fix &fix) {
        const auto jar = input.packs.jars.jarInfoByPathInPlan.constFind(path);
        if (!path.isEmpty() && jar != input.packs.jars.jarInfoByPathInPlan.constEnd() &&
            !jar->wasManifestRead && !awaitsDownload(path, input.packs.jars))
            jars.append({.planKey = planKey,
                         .path = path,
                         .isDamaged = jar->isDamaged,
                         .fix = unusableJarFix(fix)});
    };
    for (const DatabaseConnection &connection : input.plan.connections) {
        addIfUnidentified(connectionPlanKey(connection, "driverJar"_L1), connection.driverJar,
                          missingDriverFix(input, connection));
    }
    if (input.plan.deploymentSync.kind == DeploymentSyncKind::Svn) {
        for (const QString &path : input.plan.deploymentSync.clientJars)
            addIfUnidentified(u"deploymentSync/clientJars"_s, path, missingSvnClientFix(input));
    }
    return jars;
}

/// A missing jar is no error, because deployed nodes may have it already.
void checkUnreadableJars(const RuleInput &input, Issues &issues)
{
    for (const UnidentifiedJar &jar : findUnidentifiedJars(input)) {
        if (!jar.isDamaged)
            issues.add(jar.planKey, Text::tr("%1 cannot be read").arg(jar.path),
                       Text::tr("The file is missing, or not a jar file."), jar.fix);
    }
}

/// Reports a file such as an interrupted download, which would replace a jar that works.
void checkDamagedJars(const RuleInput &input, Issues &issues)
{
    for (const UnidentifiedJar &jar : findUnidentifiedJars(input)) {
        if (jar.isDamaged)
            issues.add(
                jar.planKey, Text::tr("%1 is not a complete jar file").arg(jar.path),
                Text::tr("The servers could not load it. Its download may have been interrupted."),
                jar.fix);
    }
}

void checkJarsAreDownloaded(const RuleInput &input, Issues &issues)
{
    if (std::ranges::none_of(jarPathsInPlan(input.plan), downloadNamed))
        return;
    QStringList missingNames = jarFileNames(missingJars(input.plan, input.packs));
    const auto report = [&](const QString &planKey, const QString &name, const auto &createFix) {
        if (awaitsDownload(name, input.packs.jars) &&
            !input.packs.jars.downloadedNames.contains(name) && missingNames.removeOne(name))
            issues.add(planKey, Text::tr("%1 is not on this computer yet").arg(name), {},
                       createFix());
    };
    for (const DatabaseConnection &connection : input.plan.connections)
        report(connectionPlanKey(connection, "driverJar"_L1), connection.driverJar,
               [&] { return missingDriverFix(input, connection); });
    for (const QString &name : input.plan.deploymentSync.clientJars)
        report(u"deploymentSync/clientJars"_s, name,
               [&input] { return missingSvnClientFix(input); });
}

/// If encryption `isOptional`, a driver must either not encrypt, or know all default parameters.
bool failsWithSslMode(const JarInfo &jar, bool isOptional)
{
    if (!isOptional)
        return jar.ignoresSslMode();
    return jar.isConnectorJ8OrLater() && !jar.ignoresSslMode() &&
           jar.version < QVersionNumber(8, 0, 22);
}

/// Reports a driver that would silently ignore the encryption that a URL asks for. Running the
/// driver cannot find this, because it would send the password to an unverified server.
void checkDriverKnowsSslMode(const RuleInput &input, Issues &issues)
{
    for (const DatabaseConnection &connection : input.plan.connections) {
        const QString sslMode = urlOption(connection.urlOptions, u"sslMode"_s);
        if (!isMySql(*connection.type) || sslMode.isEmpty())
            continue;
        const QList<NodeDriver> drivers = driversOfNodes(input.plan, *connection.type, input.packs);
        const bool isOptional = leavesTlsToDriver(connection.urlOptions);
        const auto oldDriver = std::ranges::find_if(drivers, [&](const NodeDriver &driver) {
            return failsWithSslMode(input.jar(driver.path), isOptional);
        });
        if (oldDriver == drivers.end() || sslMode.compare("DISABLED"_L1, Qt::CaseInsensitive) == 0)
            continue;
        const auto replaceDriver = [name = connection.name](ClusterPlan &plan) {
            chooseConnectorJ8(plan);
            for (DatabaseConnection &changed : plan.connections) {
                if (changed.name == name)
                    changed.urlOptions = withUrlOption(changed.urlOptions, kNoClientCertificate);
            }
        };
        issues.add(
            connectionPlanKey(connection, "urlOptions"_L1),
            isOptional ? Text::tr("%1 cannot encrypt on the nodes").arg(oldDriver->name())
                       : Text::tr("%1 ignores the URL parameter sslMode").arg(oldDriver->name()),
            isOptional
                ? Text::tr("It offers the node's key, which the server refuses. To keep this "
                           "driver, remove sslMode from the URL parameters.")
                : Text::tr("The nodes would not encrypt or verify as the parameter demands."),
            {Text::tr("Use %1 with %2").arg(kConnectorJ8Jar.name, kNoClientCertificate),
             replaceDriver});
    }
}

constexpr Rule kJarRules[] = {
    {"jar.not-downloaded", Severity::Warning, checkJarsAreDownloaded, "databases, drivers",
     kBlocksNothing, IssueFlag::MissingJar},
    {"mysql.url-options.ssl-mode", Severity::Error, checkDriverKnowsSslMode,
     "databases, server certificate", kBlocksWriting},
    {"jar.unreadable", Severity::Warning, checkUnreadableJars, "databases, drivers", kBlocksNothing,
     IssueFlag::UnreadableJar},
    {"jar.damaged", Severity::Error, checkDamagedJars, "databases, drivers", kBlocksWriting,
     IssueFlag::UnreadableJar},
    {"jar.several-drivers", Severity::Error, checkOneDriverForEachType, "databases, one driver",
     kBlocksWriting},
    {"pack.several-drivers", Severity::Warning, checkSeveralInstalledDrivers,
     "databases, one driver", kBlocksNothing, IssueFlag::AboutFiles},
    {"mysql.driver-jar.not-a-driver", Severity::Error, checkJarIsMySqlDriver, "databases, drivers",
     kBlocksWriting},
    {"sync.client-jars.no-bundle", Severity::Error, checkSvnKitIsOsgiBundle,
     "subversion, client libraries", kBlocksWriting},
};

} // namespace

Fix missingDriverFix(const RuleInput &input, const DatabaseConnection &connection)
{
    const JarInfo *jar = findDriverOnThisComputer(input, connection);
    if (jar == nullptr)
        return manualFix(downloadAdvice(driverToDownload(connection)));
    return {Text::tr("Use %1").arg(jar->path),
            [name = connection.name, path = jar->path,
             isConnectorJ8OrLater = jar->isConnectorJ8OrLater()](ClusterPlan &plan) {
                const auto connectionToFix =
                    std::ranges::find(plan.connections, name, &DatabaseConnection::name);
                if (connectionToFix == plan.connections.end())
                    return;
                connectionToFix->driverJar = path;
                connectionToFix->driverClass =
                    connectionToFix->type->driverClassNames[isConnectorJ8OrLater ? 1 : 0];
            }};
}

Fix missingSvnClientFix(const RuleInput &input)
{
    QStringList jars;
    for (const JarKind kind : {JarKind::SvnKit, JarKind::Trilead}) {
        if (const JarInfo *jar = findJarOnThisComputer(input, kind))
            jars.append(jar->path);
    }
    const QList<JarInfo> &jarsOnThisComputer = input.packs.jars.discoveredJars;
    for (const JarDownloadInfo &missingJar : missingSvnJars(jars)) {
        const auto matchingJar =
            std::ranges::find(jarsOnThisComputer, QString(missingJar.name), &JarInfo::name);
        if (matchingJar == jarsOnThisComputer.end())
            return manualFix(Text::tr("To download them, click Download on the Review page, or add "
                                      "--fetch-jars when you deploy or create bundles"));
        jars.append(matchingJar->path);
    }
    return {Text::tr("Use the SVN client libraries in %1").arg(jars.first().section(u'/', 0, -2)),
            [jars](ClusterPlan &plan) { plan.deploymentSync.clientJars = jars; }};
}

std::span<const Rule> jarRules()
{
    return kJarRules;
}

} // namespace das
