#pragma once

#include "base/plan/clusterplan.h"
#include "support/serverprocess.h"
#include "support/testauthority.h"

#include <optional>

namespace das::test {

/// A PostgreSQL server with TLS on a free port of 127.0.0.1, with a temporary data folder. The
/// administrator is "postgres", with the password kRootPassword.
class PostgresProcess {
public:
    static constexpr const char *kRootPassword = "r00t";

    static bool isInstalled();
    /// Starts the server with additional "name=value" settings. Returns false if it does not start.
    bool start(const QStringList &options);
    /// Returns the certificate file of the issuer of the server's certificate. Call start() first.
    QString authorityFile() const { return m_authority ? m_authority->certificate() : QString(); }
    int port() const { return m_port; }
    QByteArray output() const { return m_process.output(); }

    /// Runs `statements` as the administrator and returns psql's output, with "|" between fields.
    /// Logs a warning and returns an empty array if a statement fails.
    QByteArray run(const QStringList &statements,
                   const QString &database = QStringLiteral("postgres"));

    /// Configures the first database connection of `plan` to use this server and the user `user`.
    void configurePlan(ClusterPlan &plan, const QString &user) const;

private:
    ServerProcess m_process;
    std::optional<TestAuthority> m_authority;
    int m_port = 0;
};

} // namespace das::test
