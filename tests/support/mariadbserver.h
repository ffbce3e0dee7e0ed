#pragma once

#include "base/plan/clusterplan.h"
#include "base/plan/secrets.h"
#include "support/serverprocess.h"
#include "support/testauthority.h"

#include <optional>

namespace das::test {

/// A MariaDB server on 127.0.0.1 with a temporary data folder. The administrator is "root", with
/// the password kRootPassword.
class MariaDbServer {
public:
    static constexpr const char *kRootPassword = "r00t \"of' all\\";

    /// If `port` is 0, start() chooses a free port.
    explicit MariaDbServer(int port = 0) : m_port(port) {}

    /// Sets the time zone of the server's host for the next start, as a value of the variable TZ.
    void setTimeZone(const QString &zone) { m_process.setEnvironment(QStringLiteral("TZ"), zone); }
    /// Starts or restarts the server with additional `options`. Returns false if it does not start.
    bool start(const QStringList &options = {});
    void stop() { m_process.stop(); }
    /// Creates a certificate and returns the server options that enable TLS with it.
    QStringList tlsOptions();
    /// Returns the certificate file of the issuer of the server's certificate. Call tlsOptions()
    /// first.
    QString authorityFile() const { return m_authority ? m_authority->certificate() : QString(); }
    qint64 processId() const { return m_process.processId(); }
    int port() const { return m_port; }
    QByteArray output() const { return m_process.output(); }

    /// Runs `statements` as root. Logs a warning and returns false if a statement fails.
    bool execute(const QStringList &statements);
    /// Runs `statement` as root and returns its rows, or an empty list if it fails.
    QList<QStringList> rows(const QString &statement);

    /// Configures the first database connection of `plan` to use this server and the user `user`.
    void configurePlan(ClusterPlan &plan, const QString &user) const;

private:
    ServerProcess m_process;
    std::optional<TestAuthority> m_authority;
    int m_port = 0;
};

} // namespace das::test
