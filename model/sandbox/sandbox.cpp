#include "sandbox/sandbox.h"

#include "base/pack/jardownloads.h"
#include "base/pack/packproduct.h"
#include "base/pack/unpack.h"
#include "base/plan/planjson.h"
#include "base/plan/secretsfile.h"
#include "base/profile/profilecatalog.h"
#include "base/profile/startline.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "sandbox/sandboxplan.h"
#include "sandbox/sandboxservers.h"
#include "setup/change/baseline.h"
#include "setup/output/nodebundles.h"
#include "setup/output/samplepackzip.h"
#include "setup/rules/validate.h"
#include "setup/services/databases/preparation.h"
#include "setup/services/preparedatabases.h"

#include <QDir>
#include <QJsonDocument>

#include <algorithm>

namespace das {

namespace {

Result<const ProductProfile *> profileOfSandboxPack(const QString &path)
{
    if (QFileInfo(path).isDir())
        return fail(Text::tr("is a folder; choose the zip from WSO2"), path);
    return openPack(path)
        .and_then([](const auto &pack) { return recognisePack(*pack); })
        .and_then([&path](const RecognisedPack &pack) -> Result<const ProductProfile *> {
            if (pack.profile == nullptr)
                return fail(pack.errorMessage, path);
            return pack.profile;
        });
}

/// Validates the sandbox's cluster plan and returns its first error, such as a space in the path of
/// the sandbox folder.
Result<> checkSandboxPlan(const DeploymentInput &input)
{
    for (const Issue &issue : validate(input.plan, input.profile)) {
        if (issue.severity == Severity::Error)
            return fail(issue.text(), input.planFile);
    }
    return {};
}

/// Returns true if the product pack's bin/ folder has the jars that are needed to start the server.
bool hasServerStartupJars(const PackSource &pack)
{
    return std::ranges::any_of(pack.fileNames(u"bin"_s),
                               [](const QString &name) { return name.endsWith(".jar"_L1); });
}

} // namespace

Sandbox::Sandbox(SandboxOptions options) : m_options(std::move(options))
{
    m_options.folder = QDir::cleanPath(QFileInfo(m_options.folder).absoluteFilePath());
    m_input.planFile = m_options.folder + u"/sandbox.dasplan"_s;
}

Result<> Sandbox::start()
{
    return checkSandboxPrograms()
        .and_then([this] { return lockFolder(); })
        .and_then([this] { return QFile::exists(m_input.planFile) ? readPlan() : createPlan(); })
        .and_then([this] { return checkSandboxPlan(m_input); })
        .and_then([this] { return addMissingJarsToPlan(); })
        .and_then([this] { return writePlanAndSecrets(); })
        .and_then([this] { return startDatabaseAndSvn(); })
        .and_then([this] { return createDatabases(); })
        .and_then([this] { return unpackInstallationFolders(); })
        .and_then([this] {
            return m_packContainsServer ? m_nodes.startWatchdog(m_input, serverDataFolder())
                                        : Result<>();
        });
}

Result<> Sandbox::startNodes()
{
    for (const QList<NodePlan> &group : startOrder(m_input.plan)) {
        for (const NodePlan &node : group) {
            m_options.reportStep(Text::tr("Starting %1...").arg(node.id));
            if (const Result<> started = m_nodes.start(node, m_options.isCancelled); !started)
                return fail(describeFailedStart(node, started.error().message));
        }
    }
    return {};
}

QString Sandbox::describeFailedStart(const NodePlan &node, const QString &reason)
{
    QStringList sentences{Text::tr("%1 did not start: %2").arg(node.id, reason)};
    if (const QString log = node.home + u'/' + logFile(*m_input.profile); QFile::exists(log))
        sentences.append(Text::tr("Its log is %1").arg(log));
    if (!m_databaseServer.checkIsRunning())
        sentences.append(
            Text::tr("MariaDB has ended; its log is %1").arg(m_databaseServer.logFile()));
    if (!m_subversionServer.checkIsRunning())
        sentences.append(Text::tr("The Subversion server has ended; its log is %1")
                             .arg(m_subversionServer.logFile()));
    return sentences.join(u". "_s);
}

Result<> Sandbox::checkDatabaseAndSvnRunning()
{
    return m_databaseServer.checkIsRunning().and_then(
        [this] { return m_subversionServer.checkIsRunning(); });
}

Result<> Sandbox::lockFolder()
{
    const QDir folder(m_options.folder);
    const QString marker = serverDataFolder() + u"/das-setup-sandbox"_s;
    const auto allEntriesFilter = QDir::AllEntries | QDir::Hidden | QDir::NoDotAndDotDot;
    if (!folder.isEmpty(allEntriesFilter) && !QFile::exists(marker))
        return fail(Text::tr("is not empty; choose a new folder for the sandbox"), folder.path());
    if (!QDir().mkpath(marker) ||
        !QFile::setPermissions(serverDataFolder(), kPrivateFileMode | QFileDevice::ExeOwner))
        return fail(Text::tr("cannot be created"), serverDataFolder());
    m_lock.emplace(marker + u"/lock"_s);
    m_lock->setStaleLockTime(0); // The lock is stale only if its process has ended.
    if (m_lock->tryLock())
        return {};
    return fail(m_lock->error() == QLockFile::LockFailedError
                    ? Text::tr("this sandbox is already running; stop it, or choose another folder")
                    : Text::tr("cannot be created"),
                folder.path());
}

Result<> Sandbox::createPlan()
{
    const Result<QString> pack = m_options.pack.isEmpty()
                                     ? writeSamplePack(m_options.folder, kSamplePackFileName)
                                     : QFileInfo(m_options.pack).absoluteFilePath();
    return pack.and_then(profileOfSandboxPack).transform([&](const ProductProfile *profile) {
        m_input.profile = profile;
        m_input.plan = sandboxPlan(*profile, *pack, m_options.folder);
        m_input.source = *pack;
    });
}

Result<> Sandbox::readPlan()
{
    const Result<ClusterPlan> plan =
        readFile(m_input.planFile).and_then([this](const QByteArray &json) {
            return planFromJson(json, m_input.planFile);
        });
    if (!plan)
        return std::unexpected(plan.error());
    m_input.plan = *plan;
    m_input.source = QDir(m_options.folder).absoluteFilePath(plan->source);
    m_input.profile = profileById(plan->product);
    if (m_input.profile == nullptr ||
        (!m_options.pack.isEmpty() && QFileInfo(m_options.pack) != QFileInfo(m_input.source)))
        return fail(Text::tr("this sandbox was created for another pack; choose a new folder"),
                    m_options.folder);
    if (!isSandboxPlan(*plan, m_options.folder))
        return fail(Text::tr("this plan uses servers or folders outside the sandbox; move it to "
                             "another folder"),
                    m_input.planFile);
    useFreePorts(m_input.plan, *m_input.profile);
    return {};
}

Result<> Sandbox::addMissingJarsToPlan()
{
    const Result<std::unique_ptr<PackSource>> pack =
        openPackOfProduct(*m_input.profile, m_input.source);
    if (!pack)
        return std::unexpected(pack.error());
    m_packContainsServer = hasServerStartupJars(**pack);
    if (!m_packContainsServer)
        return {};
    const QList<JarDownloadInfo> jars =
        missingJars(m_input.plan, {inspectPackFiles(**pack, *m_input.profile), {}});
    if (!std::ranges::all_of(jars, isJarDownloaded))
        m_options.reportStep(
            Text::tr("Downloading the JDBC driver and the SVN client libraries..."));
    const auto shouldContinue = [this](int /*count*/) { return !m_options.isCancelled(); };
    for (const Result<QString> &path : downloadJars(jars, shouldContinue)) {
        if (!path)
            return std::unexpected(path.error());
        addJarToPlan(m_input.plan, *path);
    }
    return {};
}

Result<> Sandbox::writePlanAndSecrets()
{
    // Reuse the passwords from the sandbox's previous start, because the nodes' configuration files
    // already contain them.
    QJsonObject secrets =
        QJsonDocument::fromJson(readFile(secretsFile()).value_or(QByteArray())).object();
    QStringList names{kDatabasePasswordName, kSvnPasswordName};
    if (m_input.plan.security.hasCustomAdminPassword)
        names.append(kAdminPasswordName);
    // The user may have changed the administrator's password, which is saved beside the plan.
    if (const Secrets saved = readSecretsFileOfPlan(m_input.planFile).value_or(Secrets());
        saved.contains(kAdminPasswordName))
        secrets.insert(kAdminPasswordName, saved.value(kAdminPasswordName));
    for (const QString &name : std::as_const(names)) {
        if (secrets.value(name).toString().isEmpty())
            secrets.insert(name, generatePassword());
        m_input.secrets.insert(name, secrets.value(name).toString());
    }
    return writeFile(secretsFile(), QJsonDocument(secrets).toJson(), kPrivateFileMode)
        .and_then([this] {
            return writeFile(m_input.planFile, planToJson(m_input.plan), kPublicFileMode);
        })
        .and_then([this]() -> Result<> {
            // Also save the administrator's password next to the plan file. The wizard looks for it
            // there, and so does the command line if the option --secrets is not given.
            const auto password = m_input.secrets.constFind(kAdminPasswordName);
            if (password == m_input.secrets.cend())
                return {};
            return saveSecretForPlan(m_input.planFile, kAdminPasswordName, *password);
        });
}

Result<> Sandbox::startDatabaseAndSvn()
{
    m_options.reportStep(Text::tr("Starting MariaDB and Subversion..."));
    return startSandboxSubversion(m_subversionServer, serverDataFolder(), m_input,
                                  m_options.isCancelled)
        .and_then([this] {
            return startSandboxDatabase(m_databaseServer, serverDataFolder(), m_input,
                                        m_options.isCancelled);
        });
}

Result<> Sandbox::createDatabases()
{
    m_options.reportStep(Text::tr("Creating the databases..."));
    if (m_packContainsServer)
        return prepareDatabases(m_input, m_options.isCancelled)
            .transform([](const PreparedDatabases &) {});
    // This product pack contains no real server (DAS Setup's built-in demo pack is an example). It
    // has no SQL scripts for the tables either, so create only empty databases.
    return createMissingDatabases({m_input.plan, m_input.profile, m_input.secrets},
                                  std::chrono::minutes(1), m_options.isCancelled)
        .transform([](const QStringList &) {});
}

Result<> Sandbox::unpackInstallationFolders()
{
    for (const NodePlan &node : std::as_const(m_input.plan.nodes)) {
        if (QFile::exists(node.home))
            continue;
        m_options.reportStep(Text::tr("Unpacking the product pack for %1...").arg(node.id));
        if (const Result<> unpacked = unpackPack(m_input.source, node.home, m_options.isCancelled);
            !unpacked)
            return unpacked;
    }
    return {};
}

} // namespace das
