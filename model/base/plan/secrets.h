#pragma once

#include <QMap>
#include <QString>

namespace das {

/// The key under which the secrets file stores the password of the plan's first database
/// connection. Error messages use the same name.
inline constexpr QLatin1StringView kDatabasePasswordName{"mysql.password"};
/// The name of the Subversion password in the secrets file and in error messages.
inline constexpr QLatin1StringView kSvnPasswordName{"svn.password"};
/// The name of the SSH user's password in the secrets file. This password is only for signing in to
/// the hosts, and must never be passed to the code that generates configuration files.
inline constexpr QLatin1StringView kSshPasswordName{"ssh.password"};
/// The key under which the secrets file stores the password of the WSO2 server's administrator.
inline constexpr QLatin1StringView kAdminPasswordName{"admin.password"};
/// The key under which the secrets file stores the keystore password. The private key in the
/// keystore has the same password.
inline constexpr QLatin1StringView kKeystorePasswordName{"keystore.password"};
/// The name of the secret from which the passwords of Hazelcast and Spark are derived.
inline constexpr QLatin1StringView kClusterPasswordName{"cluster.password"};

/// Maps password names to passwords. Passwords never appear in a ClusterPlan, an issue, a log or a
/// diff.
///
/// The password of the plan's first database connection is named kDatabasePasswordName. Other names
/// look like "connections.reports.password" or "databases.users.password".
using Secrets = QMap<QString, QString>;

/// The environment variable that can supply the password of the plan's first database connection.
constexpr const char *kDatabasePasswordVariable = "DAS_SETUP_MYSQL_PASSWORD";
/// The environment variable that can supply the Subversion password.
constexpr const char *kSvnPasswordVariable = "DAS_SETUP_SVN_PASSWORD";
/// The environment variable that can supply the administrator's password.
constexpr const char *kAdminPasswordVariable = "DAS_SETUP_ADMIN_PASSWORD";
/// The environment variable that can supply the keystore's password.
constexpr const char *kKeystorePasswordVariable = "DAS_SETUP_KEYSTORE_PASSWORD";
/// The environment variable that can supply the cluster password.
constexpr const char *kClusterPasswordVariable = "DAS_SETUP_CLUSTER_PASSWORD";

/// Returns the environment variable that can supply the password `name`, or nullptr if there is
/// none.
const char *environmentVariableForPassword(const QString &name);

/// Reads passwords from environment variables such as DAS_SETUP_MYSQL_PASSWORD. Ignores empty
/// variables.
Secrets secretsFromEnvironment();

/// Removes the password variables from the environment, so that child processes cannot read them.
void clearPasswordVariables();

} // namespace das
