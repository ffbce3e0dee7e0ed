#include "setup/change/secretchoice.h"

#include "base/pack/home.h"
#include "base/plan/databases.h"
#include "setup/change/adminpassword.h"
#include "setup/change/computechanges.h"
#include "setup/change/leftbehind.h"

namespace das {

namespace {

/// Returns the databases of `node`, by their keys in the plan.
QMap<QString, Database> plannedDatabasesOfNode(const ClusterPlan &plan, const NodePlan &node)
{
    QMap<QString, Database> databases{{kLocalRegistryJsonKey, localRegistryDatabase(plan, node)}};
    for (const SharedDatabase &database : sharedDatabases()) {
        if (database.isNeededBy(plan))
            databases.insert(database.key, plan.databases.*database.member);
    }
    return databases;
}

/// Returns the name of the password that the connection of `database` signs in with.
QString connectionPasswordName(const ClusterPlan &plan, const Database &database)
{
    const QString name = passwordName(plan, plan.connectionForDatabase(database));
    return databasePasswordNames(plan).contains(name) ? name : QString(kDatabasePasswordName);
}

/// Returns the name under which `available` has the password `name`, or under which it is asked
/// for. A database without a password of its own uses that of its connection.
QString effectivePasswordName(const ClusterPlan &plan, const NodePlan &node, const QString &name,
                              const Secrets &available)
{
    const QMap<QString, Database> databases = plannedDatabasesOfNode(plan, node);
    for (const auto &[key, database] : databases.asKeyValueRange()) {
        if (name != databasePasswordName(key) || available.contains(name))
            continue;
        const QString ownName = passwordName(plan, plan.connectionForDatabase(database));
        return available.contains(ownName) ? ownName : connectionPasswordName(plan, database);
    }
    return name;
}

} // namespace

void SecretChoice::unite(const SecretChoice &other)
{
    for (QStringList SecretChoice::*names :
         {&SecretChoice::writtenNames, &SecretChoice::missingNames, &SecretChoice::keptNames,
          &SecretChoice::differingNames}) {
        this->*names += other.*names;
        (this->*names).removeDuplicates();
    }
}

ChosenSecrets chooseSecrets(const DeploymentInput &input, const NodePlan &node,
                            const QStringList &neededNames, const NodeFiles *configured,
                            bool keepsPasswords)
{
    const Secrets own =
        configured == nullptr ? Secrets() : installedPasswords(input, node, configured->current());
    Secrets available = keepsPasswords ? input.secrets : own;
    available.insert(keepsPasswords ? own : input.secrets);

    ChosenSecrets chosen{input.secrets, {}};
    chosen.values.removeIf([&](Secrets::iterator secret) {
        return keepsPasswords && !input.newPasswordNames.contains(secret.key());
    });
    QStringList borrowedNames;
    for (const QString &neededName : neededNames) {
        const QString name = effectivePasswordName(input.plan, node, neededName, available);
        if (chosen.values.contains(name))
            continue;
        chosen.values.insert(name, available.value(name, kMissingPassword));
        if (!available.contains(name))
            chosen.choice.missingNames.append(name);
        else if (own.contains(name))
            borrowedNames.append(name);
    }
    chosen.choice.writtenNames = chosen.values.keys();
    chosen.choice.writtenNames.removeIf(
        [&](const QString &name) { return borrowedNames.contains(name); });
    if (!keepsPasswords)
        return chosen;

    const auto isWritten = [&chosen](const QString &name) {
        return chosen.choice.writtenNames.contains(name);
    };
    chosen.choice.keptNames = missingRequiredPasswordNames(input.plan, {});
    chosen.choice.keptNames.removeIf(isWritten);
    chosen.choice.differingNames = own.keys();
    chosen.choice.differingNames.removeIf([&](const QString &name) {
        return isWritten(name) || input.secrets.value(name, own[name]) == own[name];
    });
    return chosen;
}

Secrets installedPasswords(const DeploymentInput &input, const NodePlan &node,
                           const PackSource &pack)
{
    const ClusterPlan &plan = input.plan;
    PackFiles files(pack, *input.profile);
    const Home home = readHome(files, *input.profile);
    Secrets passwords;
    QStringList uncertainNames;
    const auto add = [&](const QString &name, const ConfigValue &value) {
        if (!value.alias.isEmpty())
            return;
        const QString password = value.exists ? value.text : QString();
        if (password.isEmpty() || passwords.value(name, password) != password)
            uncertainNames.append(name);
        passwords.insert(name, password);
    };
    const QMap<QString, Database> databases = plannedDatabasesOfNode(plan, node);
    for (const auto &[key, database] : databases.asKeyValueRange()) {
        const InstalledDatasource *source = home.datasourceForDatabase(key);
        if (source != nullptr && database.isPlanned() && source->variable.isEmpty() &&
            source->user == effectiveDatabaseUser(plan, database) &&
            isSameServer(source->url, jdbcUrl(plan, database)) &&
            !readJdbcUrl(source->url).value_or(DatabaseUrl()).urlContainedPassword)
            add(source->user == plan.connectionForDatabase(database).user
                    ? connectionPasswordName(plan, database)
                    : databasePasswordName(key),
                source->password);
    }
    if (readSubversionAccount(files) == Account{plan.deploymentSync.url, plan.deploymentSync.user})
        add(kSvnPasswordName, files.value(u"sync.password"_s));
    if (customAdminPassword(files))
        add(kAdminPasswordName, files.value(u"admin.password"_s));
    for (const QString &name : std::as_const(uncertainNames))
        passwords.remove(name);
    return passwords;
}

bool hasOwnAdminPassword(const PackSource &files, const ProductProfile &profile)
{
    PackFiles settings(files, profile);
    return customAdminPassword(settings).has_value();
}

} // namespace das
