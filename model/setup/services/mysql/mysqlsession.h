#pragma once

#include "setup/services/blocking.h"

#include <QList>
#include <QString>
#include <QStringList>

#include <atomic>
#include <optional>

struct st_mysql;

namespace das {

/// The server address and the credentials for a MySQL sign-in.
struct MySqlCredentials {
    /// The IP address of the server. The caller must already have resolved the host name.
    QString address;
    int port = 0;
    QString user;
    QString password;
    /// If true, the sign-in fails unless TLS is used.
    bool useTls = false;
    /// If not empty, the sign-in fails before it sends the password unless the server presents this
    /// certificate. It is in DER encoding.
    QByteArray requiredCertificate = {};
};

/// A connection to a MySQL server. All calls give up when the connection test times out.
///
/// The session never sends local files or a clear-text password, even if the server requests them.
/// Use it from one thread only.
class MySqlSession {
public:
    /// The error code of the client library for a failure to establish a TLS connection.
    static constexpr unsigned kTlsError = 2026;

    explicit MySqlSession(const ProbeRun &run);
    ~MySqlSession();
    Q_DISABLE_COPY_MOVE(MySqlSession)

    /// Connects and signs in. Returns false on failure; see errorCode() and isTimeUp().
    bool open(const MySqlCredentials &credentials);
    /// Runs one SQL statement and returns its rows. Returns std::nullopt if the statement fails,
    /// the time budget expires or the result exceeds 8 MiB.
    std::optional<QList<QStringList>> query(const QString &sql);
    /// Returns `text` as an escaped SQL string literal, including the quotes.
    QString quoteString(const QString &text) const;

    /// Returns whether a call was interrupted because the time budget expired or the run was
    /// cancelled.
    bool isTimeUp() const;
    /// Returns the MySQL error code of the last call, or 0 if the call succeeded.
    unsigned errorCode() const;
    /// Returns the error message of the last call as one line, with passwords masked.
    QString errorText() const;
    /// Returns the TLS version, such as "TLSv1.3", or an empty string if TLS is not used.
    QString tlsVersion() const;
    QString tlsCipher() const;

private:
    int waitForSocket(int awaitedSocketEvents);
    void interruptBlockedCall(int socketDescriptor);
    bool detectTlsDowngrade();

    const ProbeRun &m_run;
    st_mysql *m_mysql = nullptr;
    std::atomic<bool> m_hasTimedOutOrBeenCancelled = false;
    /// True if the server offered TLS on an earlier connection, but not on this one.
    bool m_isTlsDowngradeDetected = false;
    /// The socket descriptor that the watchdog shuts down to interrupt a blocked call. It is a
    /// copy, because the client library may close its own descriptor at any time.
    int m_duplicateSocketDescriptor = -1;
    std::optional<Watchdog> m_watchdog;
};

} // namespace das
