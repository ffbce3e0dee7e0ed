#include "support/postgresprocess.h"

#include "support/faultserver.h"

#include <QProcess>
#include <QTest>

#include <pwd.h>
#include <unistd.h>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

/// Returns the path of a PostgreSQL program. Debian installs the programs below
/// /usr/lib/postgresql, which is not in PATH.
QString postgresProgramPath(const QString &name)
{
    const QDir postgresVersionsFolder(u"/usr/lib/postgresql"_s);
    const QStringList versionNames = postgresVersionsFolder.entryList(
        QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name | QDir::Reversed);
    return versionNames.isEmpty()
               ? findProgram(name)
               : postgresVersionsFolder.filePath(versionNames.first() + u"/bin/"_s + name);
}

/// Returns the command line that starts a PostgreSQL program. If the test runs as root, the command
/// switches to the user "nobody", because PostgreSQL refuses to run as root.
QStringList serverCommandLine(const QString &program, const QStringList &arguments)
{
    const QStringList commandLine = QStringList(postgresProgramPath(program)) + arguments;
    return ::geteuid() != 0 ? commandLine
                            : QStringList{u"setpriv"_s, u"--reuid=nobody"_s, u"--regid=nogroup"_s,
                                          u"--clear-groups"_s, u"--pdeathsig=KILL"_s} +
                                  commandLine;
}

void chownToNobody(const QString &path)
{
    const passwd *user = ::geteuid() == 0 ? ::getpwnam("nobody") : nullptr;
    if (user != nullptr && ::chown(path.toLocal8Bit().constData(), user->pw_uid, user->pw_gid) != 0)
        qFatal("cannot give %s away", qPrintable(path));
}

} // namespace

bool PostgresProcess::isInstalled()
{
    return QFile::exists(postgresProgramPath(u"initdb"_s)) &&
           QFile::exists(postgresProgramPath(u"psql"_s));
}

bool PostgresProcess::start(const QStringList &options)
{
    m_port = findFreePort();
    const QString key = m_process.path(u"key.pem"_s);
    const QString certificate = m_process.path(u"certificate.pem"_s);
    const QString password = m_process.path(u"password"_s);
    const QString dataFolder = m_process.path(u"data"_s);
    m_authority.emplace().issue(key, certificate);
    m_process.writeFile(u"password"_s, kRootPassword);
    for (const QString &path : {m_process.folder(), key, certificate, password})
        chownToNobody(path);
    const QStringList initCommand =
        serverCommandLine(u"initdb"_s, {u"--pgdata="_s + dataFolder, u"--username=postgres"_s,
                                        u"--pwfile="_s + password, u"--auth=md5"_s,
                                        u"--encoding=UTF8"_s, u"--locale=C"_s, u"--no-sync"_s});
    if (runProgram(initCommand.first(), initCommand.mid(1)).isEmpty())
        return false;
    QStringList settings{u"listen_addresses=127.0.0.1"_s,
                         u"unix_socket_directories="_s,
                         u"fsync=off"_s,
                         u"password_encryption=scram-sha-256"_s,
                         u"ssl=on"_s,
                         u"ssl_key_file="_s + key,
                         u"ssl_cert_file="_s + certificate};
    QStringList arguments{u"-D"_s, dataFolder, u"-p"_s, QString::number(m_port)};
    for (const QString &setting : settings + options)
        arguments += {u"-c"_s, setting};
    const QStringList serverCommand = serverCommandLine(u"postgres"_s, arguments);
    // The server opens its port before it accepts sessions.
    const auto isReady = [this] {
        return QProcess::execute(postgresProgramPath(u"pg_isready"_s),
                                 {u"-qh127.0.0.1"_s, u"-p"_s, QString::number(m_port)}) == 0;
    };
    constexpr int kStartTimeoutMilliseconds = 60'000;
    return m_process.start(serverCommand.first(), serverCommand.mid(1), m_port) &&
           QTest::qWaitFor(isReady, kStartTimeoutMilliseconds);
}

QByteArray PostgresProcess::run(const QStringList &statements, const QString &database)
{
    const QString url = u"postgresql://postgres:%1@127.0.0.1:%2/%3"_s.arg(
        QString::fromLatin1(kRootPassword), QString::number(m_port), database);
    return runProgram(postgresProgramPath(u"psql"_s),
                      {u"-XqAt"_s, u"-v"_s, u"ON_ERROR_STOP=1"_s, url},
                      (u"SELECT 'done';\n"_s + statements.join(u";\n"_s) + u";\n"_s).toUtf8());
}

void PostgresProcess::configurePlan(ClusterPlan &plan, const QString &user) const
{
    changeDatabaseType(plan.connection(), *databaseTypeOfUrl(u"jdbc:postgresql:"_s));
    plan.connection().host = u"127.0.0.1"_s;
    plan.connection().port = m_port;
    plan.connection().user = user;
    plan.connection().driverJar = u"postgresql-42.2.29.jar"_s;
}

} // namespace das::test
