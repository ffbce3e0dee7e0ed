#include "change/nodepasswords.h"

#include "change/adminpassword.h"
#include "pack/backups.h"
#include "pack/deployedfiles.h"
#include "pack/home.h"
#include "plan/databases.h"

#include <QFileInfo>
#include <QSet>

#include <algorithm>

namespace das {

namespace {

const QString kMissingPasswordPlaceholder = kPasswordPlaceholderPrefix + u"not-given-yet"_s;

/// The values that installation folders have for each password name. An empty value stands for a
/// password that cannot be read, such as one in Secure Vault.
using PasswordValuesByName = QMap<QString, QSet<QString>>;

/// Adds to `foundPasswords` the passwords that an installation folder has for the plan's database
/// and Subversion users.
void collectInstalledPasswords(PasswordValuesByName &foundPasswords, const NodePlan &node,
                               const PackSource &folder, const DeploymentInput &input)
{
    const ClusterPlan &plan = input.plan;
    PackFiles files(folder, *input.profile);
    const Home home = readHome(files, *input.profile);
    const auto addDatabasePassword = [&](const QString &key, const Database &database) {
        const InstalledDatasource *source = home.datasourceForDatabase(key);
        if (source == nullptr || !database.isPlanned() ||
            source->user != effectiveDatabaseUser(plan, database))
            return;
        const DatabaseConnection &connection = plan.connectionForDatabase(database);
        const bool isPasswordInUrl =
            readJdbcUrl(source->url).value_or(DatabaseUrl()).urlContainedPassword;
        foundPasswords[source->user == connection.user ? passwordName(plan, connection)
                                                       : databasePasswordName(key)]
            .insert(isPasswordInUrl || !source->variable.isEmpty() ? QString()
                                                                   : source->password.text);
    };
    addDatabasePassword(kLocalRegistryJsonKey, localRegistryDatabase(plan, node));
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        if (sharedDatabase.isNeededBy(plan))
            addDatabasePassword(sharedDatabase.key, plan.databases.*sharedDatabase.member);
    }
    if (plan.deploymentSync.kind == DeploymentSyncKind::Svn &&
        files.value(u"sync.user"_s).text == plan.deploymentSync.user)
        foundPasswords[kSvnPasswordName].insert(files.value(u"sync.password"_s).text);
}

/// Returns the passwords that are readable and identical in all installation folders on this
/// computer.
Secrets readInstalledPasswords(const DeploymentInput &input)
{
    PasswordValuesByName foundPasswords;
    for (const auto &[node, path] : currentNodeSources(input)) {
        if (path.isEmpty() || path != node.folderOnThisComputer())
            continue;
        if (const Result<std::unique_ptr<PackSource>> folder = openPack(path))
            collectInstalledPasswords(foundPasswords, node, **folder, input);
    }
    Secrets secrets;
    for (const auto &[name, values] : foundPasswords.asKeyValueRange()) {
        if (values.size() == 1 && !values.contains(QString()))
            secrets.insert(name, *values.begin());
    }
    return secrets;
}

/// Tests whether the nodes' configuration files can be computed without some of the passwords.
class RequiredPasswordCheck {
public:
    /// `input` must contain all passwords, because it serves as the reference for comparisons.
    RequiredPasswordCheck(DeploymentInput input, const QList<NodeSource> &sources)
        : m_input(std::move(input)),
          m_sources(sources)
    {
        m_input.isPreview = true;
    }

    /// Returns true if the passwords in `secrets` suffice to compute the configuration files of all
    /// nodes. A node can also be refused for a reason that has nothing to do with passwords. To
    /// recognize and ignore such a refusal, the computation is repeated with all passwords.
    bool hasAllRequiredPasswords(const Secrets &secrets) const
    {
        DeploymentInput inputWithFewerPasswords = m_input;
        inputWithFewerPasswords.secrets = secrets;
        DeploymentChangeCalculator calculatorWithFewerPasswords(inputWithFewerPasswords);
        DeploymentChangeCalculator calculatorWithAllPasswords(m_input);
        return std::ranges::all_of(m_sources, [&](const NodeSource &source) {
            const Result<NodeChanges> changes = calculatorWithFewerPasswords.changesFor(source);
            if (changes && changes->refusalReason.isEmpty())
                return true;
            if (!changes)
                return false;
            const Result<NodeChanges> changesWithAllPasswords =
                calculatorWithAllPasswords.changesFor(source);
            return changesWithAllPasswords &&
                   changesWithAllPasswords->refusalReason == changes->refusalReason;
        });
    }

private:
    DeploymentInput m_input;
    QList<NodeSource> m_sources;
};

/// Returns true if DAS Setup has already deployed to one of the installation folders. No password
/// may be omitted in that case: a repeated deployment regenerates the files from their originals,
/// so an omitted password would be reset.
bool wasAnyNodeDeployedBefore(const QList<NodeSource> &sources)
{
    return std::ranges::any_of(sources, [](const NodeSource &source) {
        return !source.path.isEmpty() && source.path == source.node.folderOnThisComputer() &&
               !readDeployedFiles(source.path).value_or(QList<DeployedFile>()).isEmpty();
    });
}

/// Returns the names of the database passwords in `secrets`.
QStringList databasePasswordNamesIn(const Secrets &secrets)
{
    QStringList names = secrets.keys();
    for (const QLatin1StringView name :
         {kSvnPasswordName, kAdminPasswordName, kKeystorePasswordName})
        names.removeAll(name);
    return names;
}

} // namespace

std::optional<QString> deployedAdminPassword(const DeploymentInput &input)
{
    const QString path = input.profile->configuration + u"/user-mgt.xml"_s;
    for (const NodePlan &node : input.plan.nodes) {
        const QString &home = node.folderOnThisComputer();
        if (home.isEmpty() || !QFileInfo::exists(backupFolder(home)))
            continue;
        const Result<std::unique_ptr<PackSource>> folder = openPack(home);
        if (!folder)
            continue;
        PackFiles files(**folder, *input.profile);
        const QString password = customAdminPassword(files).value_or(QString());
        if (password.isEmpty())
            continue;
        const QList<DeployedFile> deployedFiles =
            readDeployedFiles(home).value_or(QList<DeployedFile>());
        if (std::ranges::find(deployedFiles, path, &DeployedFile::path) != deployedFiles.end())
            return password;
    }
    return std::nullopt;
}

DeploymentPasswords selectDeploymentPasswords(const DeploymentInput &input,
                                              const QList<NodeSource> &sources,
                                              const QStringList &replacedNames)
{
    Secrets installedPasswords = readInstalledPasswords(input);
    for (const QString &name : replacedNames)
        installedPasswords.remove(name);
    // If the user has entered no administrator's password, reuse the one that an earlier deployment
    // wrote. If the user has entered one, it replaces the old password.
    if (!input.secrets.contains(kAdminPasswordName)) {
        if (const std::optional<QString> password = deployedAdminPassword(input))
            installedPasswords.insert(kAdminPasswordName, *password);
    }
    DeploymentInput inputWithAllPasswords = input;
    inputWithAllPasswords.secrets.insert(installedPasswords);
    DeploymentPasswords chosenPasswords;
    chosenPasswords.missing = addPasswordPlaceholders(inputWithAllPasswords.secrets, input.plan);
    chosenPasswords.secrets = inputWithAllPasswords.secrets;
    // Find the passwords that the user need not enter, by testing whether the nodes' files can be
    // generated without them. The database passwords are tested as one group, because one of them
    // can serve as the default for another.
    const QStringList databaseSecretNames = databasePasswordNamesIn(inputWithAllPasswords.secrets);
    const auto isPasswordInstalledOrReplaced = [&](const QString &name) {
        return installedPasswords.contains(name) || replacedNames.contains(name);
    };
    const RequiredPasswordCheck requiredPasswordCheck(inputWithAllPasswords, sources);
    const bool mayOmitPasswords = !wasAnyNodeDeployedBefore(sources);
    for (const QStringList &passwordGroup : {databaseSecretNames, QStringList(kSvnPasswordName)}) {
        Secrets remainingPasswords = chosenPasswords.secrets;
        for (const QString &name : passwordGroup)
            remainingPasswords.remove(name);
        if (mayOmitPasswords && remainingPasswords != chosenPasswords.secrets &&
            std::ranges::none_of(passwordGroup, isPasswordInstalledOrReplaced) &&
            requiredPasswordCheck.hasAllRequiredPasswords(remainingPasswords))
            chosenPasswords.secrets = remainingPasswords;
    }
    for (const QString &name : inputWithAllPasswords.secrets.keys()) {
        if (installedPasswords.contains(name) || !chosenPasswords.secrets.contains(name)) {
            chosenPasswords.missing.removeAll(name);
            chosenPasswords.unchangedPasswordNames.append(name);
        }
        if (installedPasswords.contains(name) &&
            input.secrets.value(name, installedPasswords[name]) != installedPasswords[name])
            chosenPasswords.ignoredPasswordNames.append(name);
    }
    return chosenPasswords;
}

QStringList addPasswordPlaceholders(Secrets &secrets, const ClusterPlan &plan)
{
    QStringList names = databasePasswordNames(plan) + missingRequiredPasswordNames(plan, {});
    names.removeDuplicates();
    names.removeIf([&secrets](const QString &name) { return secrets.contains(name); });
    for (const QString &name : std::as_const(names))
        secrets.insert(name, kMissingPasswordPlaceholder);
    return names;
}

DeploymentPasswords selectPasswordsForSnapshots(const DeploymentInput &input)
{
    DeploymentInput complete = input;
    DeploymentPasswords chosen;
    chosen.missing = addPasswordPlaceholders(complete.secrets, input.plan);
    chosen.secrets = complete.secrets;
    if (std::ranges::all_of(input.plan.nodes, &QString::isEmpty, &NodePlan::snapshot))
        return chosen;
    const RequiredPasswordCheck check(complete, nodeSourcesForBundles(complete));
    const auto isNew = [&input](const QString &name) {
        return input.newPasswordNames.contains(name);
    };
    // The database passwords are one group, because one can serve as the default for another.
    for (const QStringList &group :
         {databasePasswordNamesIn(complete.secrets), QStringList(kSvnPasswordName),
          QStringList(kKeystorePasswordName), QStringList(kAdminPasswordName)}) {
        Secrets remaining = chosen.secrets;
        remaining.removeIf(
            [&group](Secrets::iterator entry) { return group.contains(entry.key()); });
        if (remaining == chosen.secrets || std::ranges::any_of(group, isNew))
            continue;
        if (group.contains(kAdminPasswordName) ? canNodesKeepAdminPassword(input)
                                               : check.hasAllRequiredPasswords(remaining)) {
            chosen.secrets = remaining;
            chosen.unchangedPasswordNames += group;
        }
    }
    chosen.missing.removeIf(
        [&chosen](const QString &name) { return !chosen.secrets.contains(name); });
    return chosen;
}

bool canNodesKeepAdminPassword(const DeploymentInput &input)
{
    const auto hasOwnPassword = [&input](const NodePlan &node) {
        return hasOwnAdminPassword(node.snapshot, *input.profile);
    };
    const auto startsFromPack = [](const NodePlan &node) {
        return node.snapshot.isEmpty() && node.templateNodeId.isEmpty();
    };
    return std::ranges::any_of(input.plan.nodes, hasOwnPassword) &&
           std::ranges::none_of(input.plan.nodes, startsFromPack);
}

bool hasOwnAdminPassword(const QString &path, const ProductProfile &profile)
{
    if (path.isEmpty())
        return false;
    const Result<std::unique_ptr<PackSource>> pack = openPack(path);
    if (!pack)
        return false;
    PackFiles files(**pack, profile);
    return customAdminPassword(files).has_value();
}

} // namespace das
