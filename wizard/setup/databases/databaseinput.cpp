#include "setup/databases/databaseinput.h"

#include "base/plan/senturls.h"
#include "base/support/text.h"
#include "frame/session/plansession.h"
#include "setup/databases/databaseedits.h"

namespace das {

namespace {

/// Returns the names of what `url` has given to a connection that was `before` and is `after` now.
QStringList takenPartsOfServer(const DatabaseConnection &before, const DatabaseConnection &after,
                               const QString &url)
{
    QStringList parts;
    if (after.type != before.type)
        parts.append(after.type->title);
    if (!after.url.isEmpty())
        return parts << Text::tr("complete URL");
    for (const HostAndPort &host : hostsInFailoverOrder(after))
        parts.append(after.instance.isEmpty() ? host.text() : host.name + u'\\' + after.instance);
    if (const QString service = after.service + after.sid; !service.isEmpty())
        parts.append(service);
    if (url.contains(u'=') && after.urlOptions != after.type->defaultUrlOptions)
        parts.append(Text::tr("parameters"));
    return parts;
}

/// The field URL keeps what the user has written there, except for the credentials.
bool takeCredentials(PlanSession &session, InputBar &bar, const SentInput &input,
                     const QString &connectionName)
{
    const UrlWithCredentials url = separateCredentials(input.text.trimmed());
    if (url.url == input.text.trimmed())
        return false;
    bar.take(input, [&] {
        session.update({}, [&](ClusterPlan &plan) {
            DatabaseConnection &connection = connectionNamed(plan, connectionName);
            setUrl(connection, url.url);
            clearRedundantCustomUrl(connection);
            if (!url.user.isEmpty())
                connection.user = url.user;
        });
        const ClusterPlan &plan = session.plan();
        return takenFromUrl({Text::tr("server")}, url,
                            passwordName(plan, connectionNamed(plan, connectionName)));
    });
    return true;
}

TakenInput enterJdbcUrl(PlanSession &session, UrlWithCredentials url, const QString &database,
                        const JdbcUrlTarget &target)
{
    const DatabaseConnection before = connectionNamed(session.plan(), target.connectionName);
    session.update({}, [&](ClusterPlan &plan) {
        if (const DatabaseType *type = databaseTypeOfUrl(url.url); type != before.type)
            changeConnectionType(plan, before.name, *type);
        std::ignore =
            useJdbcUrl(connectionNamed(plan, before.name), url); // The caller has tried it.
    });
    const DatabaseConnection after = connectionNamed(session.plan(), before.name);
    QStringList parts = takenPartsOfServer(before, after, url.url);
    QStringList notes;
    if (!database.isEmpty() && target.setDatabaseName) {
        target.setDatabaseName(database);
        parts.append(database);
    } else if (!database.isEmpty()) {
        notes.append(Text::tr("The database %1 was not taken, because the cluster needs several.")
                         .arg(database));
    }
    if (after.type->usesUserSchemasAsDatabases && !url.user.isEmpty())
        notes.append(Text::tr("The user %1 was not taken, because the cluster needs several.")
                         .arg(std::exchange(url.user, {})));
    TakenInput taken = takenFromUrl(parts, url, passwordName(session.plan(), after));
    taken.notes += notes;
    return taken;
}

} // namespace

bool takeJdbcUrl(PlanSession &session, InputBar &bar, const SentInput &input,
                 const JdbcUrlTarget &target)
{
    using enum JdbcUrlTarget::Field;
    DatabaseConnection trial = connectionNamed(session.plan(), target.connectionName);
    const QList<UrlWithCredentials> urls = target.field == Host
                                               ? findJdbcUrlsInHost(input.text, *trial.type)
                                               : findJdbcUrls(input.text);
    if (urls.isEmpty() && input.isForTextField())
        return false;
    const Result<QString> database = onlyUrl(urls).and_then(
        [&trial](const UrlWithCredentials &url) { return useJdbcUrl(trial, url); });
    if (target.field == Url && urls.size() == 1 && (input.isTyped || !database))
        return takeCredentials(session, bar, input, trial.name);
    if (database) {
        bar.take(input, [&] { return enterJdbcUrl(session, urls.first(), *database, target); });
        return true;
    }
    bar.showFailure(database.error());
    return !input.isTyped;
}

} // namespace das
