#include "setup/output/databasescript.h"

#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "base/support/shellquote.h"
#include "setup/prerequisites/databasesql.h"

#include <QRegularExpression>

namespace das {

namespace {

/// Removes the option -p, with which a database client prompts for the password. A -p that is
/// followed by a number stays, because that is the port option of psql.
QString withoutPasswordPrompt(QString commands)
{
    static const QRegularExpression passwordPromptOptionRegex(u" -p (?!\\d+ )"_s);
    return commands.replace(passwordPromptOptionRegex, u" "_s).trimmed();
}

QString tableCreationCommands(const ProductProfile &profile, const ClusterPlan &plan)
{
    const QString strictModeCommands =
        withoutPasswordPrompt(createTablesCommands(profile, plan, true));
    const QString nonStrictModeCommands =
        withoutPasswordPrompt(createTablesCommands(profile, plan, false));
    if (strictModeCommands == nonStrictModeCommands)
        return strictModeCommands + u'\n';
    const DatabaseConnection &connection = plan.connection();
    const DatabaseHost host = hostsInFailoverOrder(connection).first();
    return QString(connection.type->strictModeWorkaround->serverVersionSwitchTemplate)
        .arg(shellQuoted(host.name), QString::number(host.port), shellQuoted(connection.user),
             nonStrictModeCommands, strictModeCommands);
}

/// Returns the shell `commands` commented out, below a note that asks the user to fill in the
/// database server's address. It is used if the plan lacks that address. Without an address, the
/// commands would connect to the local computer.
QString commentedOutCommands(const QString &title, const QString &commands)
{
    static const QRegularExpression nonEmptyLineStartRegex(u"^(?=.)"_s,
                                                           QRegularExpression::MultilineOption);
    return u"\n"
           "# %1: replace HOST with the address of the database server, and uncomment the "
           "commands.\n"
           "echo 'Enter the host of %1 in this script' >&2\n"_s.arg(title) +
           QString(commands).replace(nonEmptyLineStartRegex, u"# "_s);
}

/// Returns a command that prints a warning if a JDBC URL of the plan turns on TLS, or else an empty
/// string. The script cannot demand TLS itself, because the clients of MySQL and MariaDB have the
/// same name but different options, and no client reads Java's truststores.
QString unenforcedTlsWarning(const ClusterPlan &plan)
{
    static const QRegularExpression tlsParameterRegex(
        u"[?&;](sslMode=(require|verify)|(useSSL|requireSSL|ssl|encrypt)=(true|yes|strict))"_s,
        QRegularExpression::CaseInsensitiveOption);
    QStringList urls;
    for (const NodePlan &node : plan.nodes) {
        if (!node.database.isEmpty())
            urls.append(jdbcUrl(plan, node));
    }
    for (const SharedDatabase &shared : sharedDatabases()) {
        const Database &database = plan.databases.*shared.member;
        if (shared.isNeededBy(plan) && database.isPlanned())
            urls.append(jdbcUrl(plan, database));
    }
    if (urls.filter(tlsParameterRegex).isEmpty())
        return {};
    return u"echo 'Warning: Before you enter the password, set up your database client to require "
           "TLS, for example in ~/.my.cnf or with PGSSLMODE. The plan asks for TLS, but this "
           "script does not enforce it.' >&2\n"_s;
}

QString commandsForDatabaseServer(const ProductProfile &profile, ClusterPlan plan,
                                  const QString &sqlFile)
{
    if (plannedDatabases(plan).isEmpty())
        return {};
    DatabaseConnection &connection = plan.connection();
    const bool hasHost = !connection.host.isEmpty() || connection.type->usesUserSchemasAsDatabases;
    if (!hasHost)
        connection.host = u"HOST"_s;
    const QString environmentVariable = connection.type->passwordEnvironmentVariable;
    const QString passwordPrompt =
        environmentVariable.isEmpty()
            ? QString()
            : u"ask %1\n%2=$password\nexport %2\n"_s.arg(
                  shellQuoted(u"%1, %2"_s.arg(connection.host, connection.user)),
                  environmentVariable);
    const QString commands =
        unenforcedTlsWarning(plan) + passwordPrompt +
        withoutPasswordPrompt(createDatabasesCommand(plan, u"\"$here\"/"_s + sqlFile)) + u'\n' +
        tableCreationCommands(profile, plan);
    return hasHost ? u"\n# %1\n"_s.arg(connection.type->title) + commands
                   : commentedOutCommands(connection.type->title, commands);
}

} // namespace

QString databaseCreationScript(const ProductProfile &profile, const ClusterPlan &plan)
{
    const QString folder = profile.analyticsFolder();
    QString script = u"#!/bin/sh\n"
                     "# Creates the databases and tables of the cluster. Run it once, before the "
                     "first start.\n"
                     "# Usage: sh databases.sh HOME\n"
                     "# HOME is an installation folder or an unpacked product pack. Its SQL "
                     "scripts create the tables.\n"
                     "set -e\n"
                     "here=$(CDPATH='' cd -- \"$(dirname -- \"$0\")\" && pwd -P)\n"
                     "cd -- \"${1:?enter an installation folder or unpacked pack}%1\"\n"
                     "trap 'stty echo 2>/dev/null || :' EXIT\n\n"
                     "ask() { # SERVER, USER\n"
                     "    printf 'Password for %s: ' \"$1\" >&2\n"
                     "    stty -echo 2>/dev/null || :\n"
                     "    IFS= read -r password\n"
                     "    stty echo 2>/dev/null || :\n"
                     "    echo >&2\n"
                     "}\n"_s.arg(folder.isEmpty() ? QString() : u'/' + folder);
    const ClusterPlan planWithUrlConnections = withConnectionsAddedFromJdbcUrls(plan);
    for (const DatabaseConnection &connection : planWithUrlConnections.connections) {
        if (unsupportedJdbcScheme(planWithUrlConnections, connection).isEmpty())
            script += commandsForDatabaseServer(
                profile, planForSingleDatabaseServer(planWithUrlConnections, connection),
                creationSqlFileName(planWithUrlConnections, connection));
    }
    return script;
}

} // namespace das
