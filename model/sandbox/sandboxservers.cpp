#include "sandbox/sandboxservers.h"

#include "base/plan/pooloptions.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "sandbox/mariadb.h"
#include "setup/prerequisites/databasesql.h"

#include <QDir>
#include <QUrl>

#include <array>

namespace das {

namespace {

struct RequiredProgram {
    QLatin1StringView name;
    QLatin1StringView debianPackage;
};

/// The programs that the sandbox needs, and the Debian packages that contain them. The list
/// recommends mariadb-server-core instead of mariadb-server, which would also install a system
/// service.
constexpr std::array kSandboxPrograms{
    RequiredProgram{"mariadbd"_L1, "mariadb-server-core"_L1},
    RequiredProgram{"mariadb-install-db"_L1, "mariadb-server-core"_L1},
    RequiredProgram{"my_print_defaults"_L1, "mariadb-client-core"_L1},
    RequiredProgram{"svnserve"_L1, "subversion"_L1},
    RequiredProgram{"svnadmin"_L1, "subversion"_L1}};

QString toMariaDbStringLiteral(QString text)
{
    return u'\'' + text.replace(u'\\', u"\\\\"_s).replace(u'\'', u"''"_s) + u'\'';
}

/// Returns the SQL that creates the plan's database user in the sandbox's MariaDB server, and
/// grants that user all privileges on every database.
QByteArray createDatabaseUserSql(const DeploymentInput &input)
{
    return u"CREATE OR REPLACE USER %1 IDENTIFIED BY %2;\nGRANT ALL ON `%`.* TO %1;\n"_s
        .arg(toMariaDbStringLiteral(input.plan.connection().user),
             toMariaDbStringLiteral(input.secrets.value(kDatabasePasswordName)))
        .toUtf8();
}

Result<> createSandboxRepository(const QString &path, const CancelCheck &isCancelled)
{
    if (QFile::exists(path + u"/format"_s)) // svnadmin writes this file last.
        return {};
    QDir(path).removeRecursively();
    return runToCompletion(u"svnadmin"_s, {u"create"_s, path}, isCancelled);
}

} // namespace

Result<> checkSandboxPrograms()
{
    QStringList missingPrograms;
    QStringList packagesToInstall;
    for (const auto &[name, debianPackage] : kSandboxPrograms) {
        if (findProgram(name).isEmpty()) {
            missingPrograms.append(name);
            packagesToInstall.append(debianPackage);
        }
    }
    if (missingPrograms.isEmpty())
        return {};
    packagesToInstall.removeDuplicates();
    return fail(Text::tr("The sandbox needs these programs: %1. On Debian, install them with: %2")
                    .arg(missingPrograms.join(u", "_s),
                         u"sudo apt install --no-remove "_s + packagesToInstall.join(u' ')));
}

Result<> startSandboxDatabase(LocalServer &server, const QString &folder,
                              const DeploymentInput &input, const CancelCheck &isCancelled)
{
    const QString dataFolder = folder + u"/mariadb"_s;
    const QString createUserSqlFile = folder + u"/user.sql"_s;
    LocalServerCommand command =
        mariaDbCommand(dataFolder, input.plan.connection().port, folder + u"/mariadb.log"_s);
    constexpr int kSpareConnections = 100;
    const qsizetype poolCount =
        input.plan.nodes.size() * connectionPoolCount(input.profile, input.plan);
    command.arguments +=
        {u"--init-file="_s + createUserSqlFile,
         u"--max-connections=%1"_s.arg(poolCount * connectionsPerPool(input.plan.connection()) +
                                       kSpareConnections)};
    const Result<> started =
        createMariaDbData(dataFolder, {}, isCancelled)
            .and_then([&] {
                return writeFile(createUserSqlFile, createDatabaseUserSql(input), kPrivateFileMode);
            })
            .and_then([&] { return server.start(command, isCancelled); });
    QFile::remove(createUserSqlFile);
    return started;
}

Result<> startSandboxSubversion(LocalServer &server, const QString &folder,
                                const DeploymentInput &input, const CancelCheck &isCancelled)
{
    const QString root = folder + u"/svn"_s;
    const QString repository = root + u"/artifacts"_s;
    const QByteArray settings = "[general]\nanon-access = none\npassword-db = passwd\n";
    const QString users = u"[users]\n%1 = %2\n"_s.arg(input.plan.deploymentSync.user,
                                                      input.secrets.value(kSvnPasswordName));
    const int port = QUrl(input.plan.deploymentSync.url).port();
    const QStringList arguments{u"--daemon"_s,
                                u"--foreground"_s,
                                u"--threads"_s,
                                u"--listen-host=127.0.0.1"_s,
                                u"--root"_s,
                                root,
                                u"--listen-port=%1"_s.arg(port)};
    QDir().mkpath(root);
    return createSandboxRepository(repository, isCancelled)
        .and_then([&] {
            return writeFile(repository + u"/conf/svnserve.conf"_s, settings, kPrivateFileMode);
        })
        .and_then([&] {
            return writeFile(repository + u"/conf/passwd"_s, users.toUtf8(), kPrivateFileMode);
        })
        .and_then([&] {
            return server.start({u"svnserve"_s, arguments, port, folder + u"/svnserve.log"_s, true},
                                isCancelled);
        });
}

} // namespace das
