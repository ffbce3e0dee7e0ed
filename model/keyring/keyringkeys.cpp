#include "keyring/keyringkeys.h"

#include "plan/databases.h"

#include <QUrl>

#include <algorithm>

namespace das {

namespace {

/// Percent-encodes a user name for a keyring key such as "mysql://USER@HOST:3306", so that an "@"
/// in the name cannot be mistaken for the start of the host.
QString percentEncoded(const QString &user)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(user));
}

QString databaseUserKey(DatabaseConnection connection, const QString &url, const QString &user)
{
    if (const std::optional<DatabaseUrl> parts = readJdbcUrl(url)) {
        connection.host = parts->host;
        connection.port = parts->port.toInt();
    }
    // Oracle has one user (schema) per database. If the plan names no user, one keyring entry with
    // the user "*" holds the password of all those users.
    const bool isForAllUsers = user.isEmpty() && connection.type->usesUserAsDatabase;
    if (connection.host.isEmpty() || (user.isEmpty() && !isForAllUsers))
        return {};
    const QString host =
        connection.host.contains(u':') ? u"[%1]"_s.arg(connection.host) : connection.host;
    return u"%1://%2@%3:%4"_s.arg(connection.type->name,
                                  isForAllUsers ? u"*"_s : percentEncoded(user), host.toLower(),
                                  QString::number(connection.port));
}

QString svnKey(const DeploymentSyncPlan &sync)
{
    const QUrl url(sync.url, QUrl::StrictMode);
    if (sync.kind != SyncKind::Svn || sync.user.isEmpty() || !url.isValid() || url.host().isEmpty())
        return {};
    const QUrl normalizedUrl =
        url.adjusted(QUrl::RemoveUserInfo | QUrl::NormalizePathSegments | QUrl::StripTrailingSlash);
    return u"svn %1 %2"_s.arg(percentEncoded(sync.user),
                              normalizedUrl.toString(QUrl::FullyEncoded));
}

} // namespace

QString keyringKey(const ClusterPlan &plan, const QString &name)
{
    if (name == kSvnPasswordName)
        return svnKey(plan.deploymentSync);
    for (const DatabaseConnection &connection : plan.connections) {
        if (passwordName(plan, connection) == name)
            return databaseUserKey(connection, connection.url, connection.user);
    }
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        if (databasePasswordName(shared.key) != name)
            continue;
        const DatabaseConnection &connection = plan.connectionOf(database);
        return databaseUserKey(connection, database.url.isEmpty() ? connection.url : database.url,
                               userOf(plan, database));
    }
    return {};
}

QStringList keyringPasswordNames(const ClusterPlan &plan)
{
    QStringList names;
    for (const DatabaseConnection &connection : plan.connections)
        names.append(passwordName(plan, connection));
    return names + extraUserPasswordNames(plan) + QStringList{kSvnPasswordName};
}

} // namespace das
