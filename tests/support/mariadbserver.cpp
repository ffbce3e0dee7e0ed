#include "support/mariadbserver.h"

#include "sandbox/mariadb.h"
#include "setup/services/mysql/mysqlsession.h"
#include "support/faultserver.h"

namespace das::test {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace {

/// Connects to the database as root and calls `sessionAction`. Logs a warning and returns false if
/// the connection or the action fails.
bool runInRootSession(int port, const QString &password,
                      const std::function<bool(MySqlSession &)> &sessionAction)
{
    const ProbeRun run({}, 30s, [](const ProbeReport &) {});
    MySqlSession session(run);
    if (session.open({u"127.0.0.1"_s, port, u"root"_s, password}) && sessionAction(session))
        return true;
    qWarning("%s", qPrintable(session.errorText()));
    return false;
}

} // namespace

bool MariaDbServer::start(const QStringList &options)
{
    const QString dataFolder = m_process.path(u"data"_s);
    const bool isFirstStart = !QFile::exists(dataFolder);
    if (m_port == 0)
        m_port = findFreePort();
    if (const Result<> created =
            createMariaDbData(dataFolder, {u"--auth-root-authentication-method=normal"_s});
        !created) {
        qWarning("%s", qPrintable(created.error().text()));
        return false;
    }
    const LocalServerCommand command = mariaDbCommand(dataFolder, m_port, {});
    if (!m_process.start(command.program, command.arguments + options, m_port))
        return false;
    return !isFirstStart || runInRootSession(m_port, {}, [](MySqlSession &session) {
        return session
            .query(u"SET PASSWORD = PASSWORD(%1)"_s.arg(
                session.quoteString(QString::fromLatin1(kRootPassword))))
            .has_value();
    });
}

QStringList MariaDbServer::tlsOptions()
{
    const QString key = m_process.path(u"key.pem"_s);
    const QString certificate = m_process.path(u"certificate.pem"_s);
    if (!QFile::exists(certificate))
        m_authority.emplace().issue(key, certificate);
    return {u"--ssl-key="_s + key, u"--ssl-cert="_s + certificate};
}

bool MariaDbServer::execute(const QStringList &statements)
{
    return runInRootSession(m_port, QString::fromLatin1(kRootPassword), [&](MySqlSession &session) {
        return std::ranges::all_of(statements, [&session](const QString &statement) {
            return session.query(statement).has_value();
        });
    });
}

QList<QStringList> MariaDbServer::rows(const QString &statement)
{
    QList<QStringList> rows;
    runInRootSession(m_port, QString::fromLatin1(kRootPassword), [&](MySqlSession &session) {
        const auto queryResult = session.query(statement);
        rows = queryResult.value_or(QList<QStringList>());
        return queryResult.has_value();
    });
    return rows;
}

void MariaDbServer::configurePlan(ClusterPlan &plan, const QString &user) const
{
    plan.connection().host = u"127.0.0.1"_s;
    plan.connection().port = m_port;
    plan.connection().user = user;
}

} // namespace das::test
