#include "keyring/keyringkeys.h"

#include "base/plan/databases.h"

#include <QFileInfo>
#include <QUrl>

namespace das {

namespace {

/// Percent-encodes a user name for a keyring key such as "mysql://USER@HOST:3306", so that an "@"
/// in the name cannot be mistaken for the start of the host.
QString percentEncodedUser(const QString &user)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(user));
}

QString databaseKeyringKey(DatabaseConnection connection, const QString &url, const QString &user)
{
    if (const std::optional<DatabaseUrl> parsedUrl = readJdbcUrl(url)) {
        connection.host = parsedUrl->host;
        connection.port = parsedUrl->port.toInt();
    }
    // On Oracle, each database has its own database user. If the plan specifies no user name, one
    // password applies to all those users. The keyring key then contains "*" as the user name.
    const bool usersShareOnePassword =
        user.isEmpty() && connection.type->usesUserSchemasAsDatabases;
    if (connection.host.isEmpty() || (user.isEmpty() && !usersShareOnePassword))
        return {};
    const QString host =
        connection.host.contains(u':') ? u"[%1]"_s.arg(connection.host) : connection.host;
    return u"%1://%2@%3:%4"_s.arg(connection.type->name,
                                  usersShareOnePassword ? u"*"_s : percentEncodedUser(user),
                                  host.toLower(), QString::number(connection.port));
}

QString svnKeyringKey(const DeploymentSyncPlan &sync)
{
    const QUrl url(sync.url, QUrl::StrictMode);
    if (sync.kind != DeploymentSyncKind::Svn || sync.user.isEmpty() || !url.isValid() ||
        url.host().isEmpty())
        return {};
    const QUrl normalizedUrl =
        url.adjusted(QUrl::RemoveUserInfo | QUrl::NormalizePathSegments | QUrl::StripTrailingSlash);
    return u"svn %1 %2"_s.arg(percentEncodedUser(sync.user),
                              normalizedUrl.toString(QUrl::FullyEncoded));
}

/// Returns the nodes' addresses, sorted and separated by commas. The SSH password is stored under a
/// key that contains this list, so that it is not reused when the hosts change.
QString joinedNodeAddresses(const ClusterPlan &plan)
{
    QStringList hosts;
    for (const NodePlan &node : plan.nodes)
        hosts.append(node.ip.toLower());
    hosts.sort();
    hosts.removeDuplicates();
    return hosts.join(u',');
}

QString sshKeyringKey(const ClusterPlan &plan)
{
    if (plan.ssh.user.isEmpty() || plan.nodes.isEmpty())
        return {};
    const QString key =
        u"ssh %1 %2 %3 %4"_s.arg(percentEncodedUser(plan.ssh.user), joinedNodeAddresses(plan),
                                 QString::number(plan.ssh.port), plan.ssh.jumpHost);
    return key.trimmed();
}

} // namespace

QString keyringKey(const ClusterPlan &plan, const QString &name)
{
    if (name == kSshPasswordName)
        return sshKeyringKey(plan);
    if (name == kSvnPasswordName)
        return svnKeyringKey(plan.deploymentSync);
    for (const DatabaseConnection &connection : plan.connections) {
        if (passwordName(plan, connection) == name)
            return databaseKeyringKey(connection, connection.url, connection.user);
    }
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const Database &database = plan.databases.*sharedDatabase.member;
        if (databasePasswordName(sharedDatabase.key) != name)
            continue;
        const DatabaseConnection &connection = plan.connectionForDatabase(database);
        return databaseKeyringKey(connection,
                                  database.url.isEmpty() ? connection.url : database.url,
                                  effectiveDatabaseUser(plan, database));
    }
    return {};
}

QString generatedPasswordKey(const QString &planFile, const QString &name)
{
    const QString path = QFileInfo(planFile).canonicalFilePath();
    return path.isEmpty() ? QString() : u"%1 %2"_s.arg(name, path);
}

QStringList passwordNamesToLookUp(const ClusterPlan &plan)
{
    QStringList names;
    for (const DatabaseConnection &connection : plan.connections)
        names.append(passwordName(plan, connection));
    return names + perDatabasePasswordNames(plan) + QStringList{kSvnPasswordName};
}

} // namespace das
