#include "export/databasescript.h"

#include "export/databasesql.h"
#include "plan/databaseservers.h"
#include "support/shellquote.h"

#include <QRegularExpression>

namespace das {

namespace {

/// Without the option that lets a client ask; the same with a number is psql's port.
QString unasked(QString commands)
{
    static const QRegularExpression ask(u" -p (?!\\d+ )"_s);
    return commands.replace(ask, u" "_s).trimmed();
}

QString tablesOf(const ProductProfile &profile, const ClusterPlan &plan)
{
    const QString newer = unasked(tableCommands(profile, plan, true));
    const QString older = unasked(tableCommands(profile, plan, false));
    if (newer == older)
        return newer + u'\n';
    const DatabaseConnection &connection = plan.connection();
    const DatabaseHost host = hostsOf(connection).first();
    return QString(connection.type->strictModeWorkaround->versionCaseStatementTemplate)
        .arg(shellQuoted(host.name), QString::number(host.port), shellQuoted(connection.user),
             older, newer);
}

/// For a server that the plan names no host of: a client that is given none asks its own machine.
QString toFillIn(const QString &title, const QString &commands)
{
    static const QRegularExpression begin(u"^(?=.)"_s, QRegularExpression::MultilineOption);
    return u"\n"
           "# %1: replace HOST with the address of the database server, and uncomment the "
           "commands.\n"
           "echo 'Enter the host of %1 in this script' >&2\n"_s.arg(title) +
           QString(commands).replace(begin, u"# "_s);
}

QString onServer(const ProductProfile &profile, ClusterPlan plan, const QString &sqlFile)
{
    if (plannedDatabases(plan).isEmpty())
        return {};
    DatabaseConnection &connection = plan.connection();
    const bool hasHost = !connection.host.isEmpty() || connection.type->usesUserAsDatabase;
    if (!hasHost)
        connection.host = u"HOST"_s;
    const QString variable = connection.type->passwordEnvironmentVariable;
    const QString ask =
        variable.isEmpty()
            ? QString()
            : u"ask %1\n%2=$password\nexport %2\n"_s.arg(
                  shellQuoted(u"%1, %2"_s.arg(connection.host, connection.user)), variable);
    const QString commands = ask +
                             unasked(createDatabasesCommand(plan, u"\"$here\"/"_s + sqlFile)) +
                             u'\n' + tablesOf(profile, plan);
    return hasHost ? u"\n# %1\n"_s.arg(connection.type->title) + commands
                   : toFillIn(connection.type->title, commands);
}

} // namespace

QString databasesScript(const ProductProfile &profile, const ClusterPlan &plan)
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
    const ClusterPlan all = withConnectionsForUrls(plan);
    for (const DatabaseConnection &connection : all.connections) {
        if (unsupportedJdbcScheme(all, connection).isEmpty())
            script += onServer(profile, planReducedToConnection(all, connection),
                               databasesFile(all, connection));
    }
    return script;
}

} // namespace das
