#include "work/nodepasswords.h"

#include "apply/backupset.h"
#include "apply/writtenfiles.h"
#include "change/adminpassword.h"
#include "home/home.h"
#include "plan/databases.h"

#include <QFileInfo>
#include <QSet>

#include <algorithm>

namespace das {

namespace {

const QString kMissingPasswordPlaceholder = kPasswordPlaceholderStart + u"not-given-yet"_s;

/// The values that installation folders have for each password name. An empty value stands for a
/// password that cannot be read, such as one in Secure Vault.
using FoundPasswords = QMap<QString, QSet<QString>>;

/// Adds the passwords that the folder has for the users that the plan names.
void addPasswordsOfFolder(FoundPasswords &found, const NodePlan &node, const PackSource &folder,
                          const ClusterWork &work)
{
    const ClusterPlan &plan = work.plan;
    PackFiles files(folder, *work.profile);
    const Home home = readHome(files, *work.profile);
    const auto addDatabase = [&](const QString &key, const Database &database) {
        const DataSource *source = home.datasourceForDatabase(key);
        if (source == nullptr || !database.isPlanned() ||
            source->user != databaseUserOf(plan, database))
            return;
        const DatabaseConnection &connection = plan.connectionOf(database);
        const bool isInUrl = readJdbcUrl(source->url).value_or(DatabaseUrl()).urlContainedPassword;
        found[source->user == connection.user ? passwordName(plan, connection)
                                              : databasePasswordName(key)]
            .insert(isInUrl || !source->variable.isEmpty() ? QString() : source->password.text);
    };
    addDatabase(kLocalRegistryJsonKey, localRegistryDatabase(plan, node));
    for (const SharedDatabase &shared : sharedDatabases()) {
        if (shared.isNeededBy(plan))
            addDatabase(shared.key, plan.databases.*shared.member);
    }
    if (plan.deploymentSync.kind == SyncKind::Svn &&
        files.value(u"sync.user"_s).text == plan.deploymentSync.user)
        found[kSvnPasswordName].insert(files.value(u"sync.password"_s).text);
}

/// Returns the passwords on which all installation folders on this computer agree.
Secrets passwordsOfFolders(const ClusterWork &work)
{
    FoundPasswords found;
    for (const auto &[node, path] : startsAsTheyAre(work)) {
        if (path.isEmpty() || path != node.folderOnThisComputer())
            continue;
        if (const Result<std::unique_ptr<PackSource>> folder = openPack(path))
            addPasswordsOfFolder(found, node, **folder, work);
    }
    Secrets secrets;
    for (const auto &[name, values] : found.asKeyValueRange()) {
        if (values.size() == 1 && !values.contains(QString()))
            secrets.insert(name, *values.begin());
    }
    return secrets;
}

/// Finds out whether the files of the nodes can be computed with fewer passwords.
class PasswordTrial {
public:
    /// `work` has all passwords.
    PasswordTrial(ClusterWork work, const QList<NodeStart> &sources)
        : m_work(std::move(work)),
          m_sources(sources)
    {
        m_work.isPreview = true;
    }

    /// Returns true if the files of all nodes can be computed from `secrets`, and no node is
    /// refused for the lack of a password.
    bool isSufficient(const Secrets &secrets) const
    {
        ClusterWork reducedWork = m_work;
        reducedWork.secrets = secrets;
        WorkChanges reduced(reducedWork);
        WorkChanges complete(m_work);
        return std::ranges::all_of(m_sources, [&](const NodeStart &source) {
            const Result<NodeChanges> changes = reduced.of(source);
            if (changes && changes->refusalReason.isEmpty())
                return true;
            if (!changes)
                return false;
            const Result<NodeChanges> reference = complete.of(source);
            return reference && reference->refusalReason == changes->refusalReason;
        });
    }

private:
    ClusterWork m_work;
    QList<NodeStart> m_sources;
};

/// Returns true if a deployment has changed one of the folders. Its next deployment starts from the
/// original files, so a password that is left out would change back to the original one.
bool hasDeployedFolder(const QList<NodeStart> &sources)
{
    return std::ranges::any_of(sources, [](const NodeStart &source) {
        return !source.path.isEmpty() && source.path == source.node.folderOnThisComputer() &&
               !readDeployedFiles(source.path).value_or(QList<DeployedFile>()).isEmpty();
    });
}

/// Adds a placeholder for each password that the plan needs and `secrets` lacks. Returns their
/// names.
QStringList addPlaceholders(Secrets &secrets, const ClusterPlan &plan)
{
    QStringList names = databasePasswordNames(plan) + missingSecrets(plan, {});
    names.removeDuplicates();
    names.removeIf([&secrets](const QString &name) { return secrets.contains(name); });
    for (const QString &name : std::as_const(names))
        secrets.insert(name, kMissingPasswordPlaceholder);
    return names;
}

} // namespace

std::optional<QString> deployedAdminPassword(const ClusterWork &work)
{
    const QString path = work.profile->configuration + u"/user-mgt.xml"_s;
    for (const NodePlan &node : work.plan.nodes) {
        const QString &home = node.folderOnThisComputer();
        if (home.isEmpty() || !QFileInfo::exists(backupFolder(home)))
            continue;
        const Result<std::unique_ptr<PackSource>> folder = openPack(home);
        if (!folder)
            continue;
        PackFiles files(**folder, *work.profile);
        const QString password = customAdminPassword(files).value_or(QString());
        if (password.isEmpty())
            continue;
        const QList<DeployedFile> deployed =
            readDeployedFiles(home).value_or(QList<DeployedFile>());
        if (std::ranges::find(deployed, path, &DeployedFile::path) != deployed.end())
            return password;
    }
    return std::nullopt;
}

DeploymentPasswords choosePasswords(const ClusterWork &work, const QList<NodeStart> &sources,
                                    const QStringList &replacedNames)
{
    Secrets installed = passwordsOfFolders(work);
    for (const QString &name : replacedNames)
        installed.remove(name);
    // The administrator's password is entered only in order to set it, so an entered one is used.
    if (!work.secrets.contains(kAdminPasswordName)) {
        if (const std::optional<QString> password = deployedAdminPassword(work))
            installed.insert(kAdminPasswordName, *password);
    }
    ClusterWork complete = work;
    complete.secrets.insert(installed);
    DeploymentPasswords chosen;
    chosen.missing = addPlaceholders(complete.secrets, work.plan);
    chosen.secrets = complete.secrets;
    // Database passwords stand in for each other, so they can only be left out together.
    QStringList databaseNames = complete.secrets.keys();
    for (const QLatin1StringView name :
         {kSvnPasswordName, kAdminPasswordName, kKeystorePasswordName})
        databaseNames.removeAll(name);
    const auto isSettled = [&](const QString &name) {
        return installed.contains(name) || replacedNames.contains(name);
    };
    const PasswordTrial trial(complete, sources);
    const bool mayLeaveOut = !hasDeployedFolder(sources);
    for (const QStringList &group : {databaseNames, QStringList(kSvnPasswordName)}) {
        Secrets reduced = chosen.secrets;
        for (const QString &name : group)
            reduced.remove(name);
        if (mayLeaveOut && reduced != chosen.secrets && std::ranges::none_of(group, isSettled) &&
            trial.isSufficient(reduced))
            chosen.secrets = reduced;
    }
    for (const QString &name : complete.secrets.keys()) {
        if (installed.contains(name) || !chosen.secrets.contains(name)) {
            chosen.missing.removeAll(name);
            chosen.kept.append(name);
        }
        if (installed.contains(name) &&
            work.secrets.value(name, installed[name]) != installed[name])
            chosen.differing.append(name);
    }
    return chosen;
}

} // namespace das
