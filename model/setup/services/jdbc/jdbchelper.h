#pragma once

/// \file
/// Writes the input and reads the output of DasSetupJdbc.java, which opens datasources with a
/// node's JDBC driver. jdbcclient.h runs it on this computer, and nodesignin.h on a node.

#include "base/pack/packsource.h"
#include "setup/services/databases/databasehosts.h"

namespace das {

/// Returns the path of DasSetupJdbc.class. The file is missing after a build without a JDK.
QString jdbcHelperPath();

/// The keystore and the truststore that a server names for its whole process, and that its JDBC
/// drivers therefore use too (facts: databases, client certificate). An unknown store is empty.
struct NodeStores {
    QByteArray keystore;
    QString keystorePassword;
    QByteArray truststore;

    bool operator==(const NodeStores &) const = default;
};

/// Returns the stores of a node that starts from the folder or the product pack at `path`, which
/// may be empty. The plan's own key replaces the one there. The function blocks on file access.
NodeStores readNodeStores(const ProbeInput &server, const QString &path);

/// Returns a datasource of the connection's user in `database`, for a server that lacks those of
/// the plan. `server` is a result of splitInputByServer().
PlannedDatasource datasourceIn(const ProbeInput &server, const QString &database);

/// Returns `url` with the IP addresses that the plan gives to its host names. Neither this computer
/// nor a new node may be able to resolve those names.
QString withPlannedAddresses(QString url, const ClusterPlan &plan);

/// Returns the files of keys or certificates that the parameters of `url` name.
QStringList storesNamedIn(const QString &url);

/// Returns the standard input of the helper, which contains the passwords. `tlsQuery` may be empty.
/// With an empty `timeZone`, the driver has that of the host on which the helper runs.
QByteArray jdbcHelperInput(const DatabaseConnection &server, const QString &keystorePassword,
                           const QString &tlsQuery, const QString &timeZone,
                           const QList<PlannedDatasource> &datasources);

/// The outcome of the JDBC driver's attempt to open one datasource.
struct JdbcReply {
    enum class Kind : quint8 {
        Connected,
        DatabaseMissing, ///< The server has accepted the password, but lacks the database.
        PasswordRefused,
        PasswordExpired,
        UnknownService, ///< The listener of Oracle does not know the service name or the SID.
        Unreachable,
        UntrustedCertificate,
        NeedsNewerJava,
        OtherFailure,
    };

    Kind kind = Kind::OtherFailure;
    // A connected driver reports these.
    QString product = {};
    QString productVersion = {};
    QString driverVersion = {};
    QString tlsVersion = {};
    // A failure has these. The message may contain a password.
    QString sqlState = {};
    QString message = {};

    bool hasFailed() const { return kind > Kind::DatabaseMissing; }
};

/// Returns the advice for a failure whose cause the server has named, such as an expired password.
std::optional<QString> remedyForReply(const JdbcReply &reply);

/// Returns the replies in the helper's `output`, in the order of the datasources.
QList<JdbcReply> parseJdbcReplies(const QByteArray &output);

} // namespace das
