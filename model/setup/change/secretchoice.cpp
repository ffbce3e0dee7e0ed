#include "setup/change/secretchoice.h"

#include "base/pack/home.h"
#include "base/plan/databases.h"
#include "base/support/text.h"
#include "setup/change/adminpassword.h"
#include "setup/change/leftbehind.h"
#include "setup/change/planapplier.h"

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

Passwords choosePasswords(const DeploymentInput &input, const NodePlan &node,
                          const QStringList &neededNames, const NodeFiles *configured,
                          bool keepsPasswords)
{
    const Secrets &atHand = input.secrets;
    const Secrets installed =
        configured == nullptr ? Secrets() : installedPasswords(input, node, configured->current());
    Secrets available = atHand;
    available.insert(installed);
    QStringList needed;
    for (const QString &name : neededNames)
        needed.append(effectivePasswordName(input.plan, node, name, available));
    // A cluster keeps its password whatever the plan says, and each node needs it to take part.
    if (installed.contains(kClusterPasswordName))
        needed.append(kClusterPasswordName);

    const auto choose = [&](const QString &name) -> Password {
        using enum Password::State;
        const bool isLacking = needed.contains(name) && !installed.contains(name);
        if (atHand.contains(name) &&
            (isLacking || !keepsPasswords || input.newPasswordNames.contains(name)))
            return {name, Supplied, atHand[name]};
        if (isLacking)
            return {name, Missing};
        if (!keepsPasswords)
            return {name, Borrowed, installed[name]};
        const bool differs =
            atHand.contains(name) && installed.contains(name) && atHand[name] != installed[name];
        return {name, differs ? Differing : Kept,
                needed.contains(name) ? std::optional(installed[name]) : std::nullopt};
    };
    QStringList names = atHand.keys() + needed;
    if (keepsPasswords)
        names += missingRequiredPasswordNames(input.plan, atHand);
    names.removeDuplicates();
    Passwords passwords;
    for (const QString &name : std::as_const(names))
        passwords.append(choose(name));
    return passwords;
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
    if (hasOwnAdminPassword(files))
        add(kAdminPasswordName, files.value(u"admin.password"_s));
    if (hasClusterPassword(files))
        add(kClusterPasswordName, files.value(u"members.password"_s));
    for (const QString &name : std::as_const(uncertainNames))
        passwords.remove(name);
    return passwords;
}

QString missingPasswordMessage(const QString &name)
{
    return Text::tr("%1 is missing. Enter this password in the window, or use --secrets FILE")
        .arg(name);
}

bool hasClusterPassword(PackFiles &files)
{
    return !files.value(u"members.password"_s).text.isEmpty();
}

QString missingKeyPairMessage()
{
    return Text::tr("The cluster's key pair is not created yet. Open the Review page, or run "
                    "`das-setup keys`. If some nodes have it already, add --from-nodes");
}

QString differingPasswordsAdvice()
{
    return Text::tr("To give all nodes the same password, enter the current one and deploy. Enter "
                    "the administrator's on the Security page, and any other under \"Change "
                    "password\" on the Review page. On the command line, use --secrets FILE.");
}

} // namespace das
