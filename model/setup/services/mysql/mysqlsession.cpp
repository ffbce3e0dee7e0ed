#include "setup/services/mysql/mysqlsession.h"

#include "base/support/text.h"
#include "setup/services/logging.h"
#include "setup/services/mysql/mysqlgreeting.h"

#include <QCryptographicHash>

#include <fcntl.h>
#include <mysql.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <mutex>

namespace das {

namespace {

/// The size limit of a query result, which protects against a server that sends endless rows.
constexpr qsizetype kMaxResultBytes = qsizetype(8) * 1024 * 1024;
constexpr unsigned long kMaxPacketLength = 1024UL * 1024;
/// The authentication plugins that never send a readable password over an unencrypted connection.
constexpr const char *kAllowedAuthPlugins =
    "mysql_native_password,caching_sha2_password,sha256_password,client_ed25519";
/// The client library accepts SHA-256 fingerprints of certificates only from version 3.4 on.
constexpr QCryptographicHash::Algorithm kFingerprintAlgorithm =
    MARIADB_PACKAGE_VERSION_ID >= 30400 ? QCryptographicHash::Sha256 : QCryptographicHash::Sha1;

void initializeMySqlLibrary()
{
    static std::once_flag libraryInitializationFlag;
    std::call_once(libraryInitializationFlag, [] { mysql_server_init(0, nullptr, nullptr); });
}

} // namespace

MySqlSession::MySqlSession(const ProbeRun &run) : m_run(run)
{
    initializeMySqlLibrary();
    m_mysql = mysql_init(nullptr);
    Q_CHECK_PTR(m_mysql);
    const unsigned allowLocalInfile = 0;
    mysql_options(m_mysql, MYSQL_OPT_NONBLOCK, nullptr);
    mysql_options(m_mysql, MYSQL_OPT_LOCAL_INFILE, &allowLocalInfile);
    mysql_options(m_mysql, MYSQL_OPT_MAX_ALLOWED_PACKET, &kMaxPacketLength);
    mysql_options(m_mysql, MYSQL_SET_CHARSET_NAME, "utf8mb4");
    mysql_options(m_mysql, MARIADB_OPT_RESTRICTED_AUTH, kAllowedAuthPlugins);
}

MySqlSession::~MySqlSession()
{
    mysql_close(m_mysql);
    m_watchdog.reset();
    if (m_duplicateSocketDescriptor >= 0)
        ::close(m_duplicateSocketDescriptor);
}

int MySqlSession::waitForSocket(int awaitedSocketEvents)
{
    const int socketDescriptor = int(mysql_get_socket(m_mysql));
    const bool wantsRead = (awaitedSocketEvents & MYSQL_WAIT_READ) != 0;
    const bool wantsWrite = (awaitedSocketEvents & MYSQL_WAIT_WRITE) != 0;
    pollfd pollRequest{socketDescriptor,
                       short((wantsRead ? POLLIN : 0) | (wantsWrite ? POLLOUT : 0)), 0};
    if (m_run.waitUntil(
            [&pollRequest](int timeoutMs) { return ::poll(&pollRequest, 1, timeoutMs) > 0; }))
        return awaitedSocketEvents & ~MYSQL_WAIT_TIMEOUT;
    interruptBlockedCall(socketDescriptor);
    return MYSQL_WAIT_TIMEOUT;
}

/// Shuts the socket down, which makes a pending call of the client library return at once.
void MySqlSession::interruptBlockedCall(int socketDescriptor)
{
    m_hasTimedOutOrBeenCancelled = true;
    ::shutdown(socketDescriptor, SHUT_RDWR);
}

/// Returns true if the server's greeting packet does not offer TLS or cannot be parsed. It is
/// called when the sign-in requires TLS, because the MySQL client library might otherwise sign in
/// unencrypted. The greeting is only peeked at, so that the library can still read it.
bool MySqlSession::detectTlsDowngrade()
{
    waitForSocket(MYSQL_WAIT_READ);
    QByteArray bytes(1024, '\0');
    const ssize_t size = ::recv(int(mysql_get_socket(m_mysql)), bytes.data(), size_t(bytes.size()),
                                MSG_PEEK | MSG_DONTWAIT);
    if (size <= 0)
        return false;
    const Result<MySqlGreeting> greeting = parseGreeting(bytes.first(size).mid(kMySqlHeaderBytes));
    return !greeting || (!greeting->offersTls && greeting->serverErrorCode == 0);
}

bool MySqlSession::open(const MySqlCredentials &credentials)
{
    const my_bool useTls = credentials.useTls ? 1 : 0;
    const my_bool verifiesCertificate = 0;
    if (credentials.useTls)
        mysql_options(m_mysql, MYSQL_OPT_SSL_ENFORCE, &useTls);
    mysql_options(m_mysql, MYSQL_OPT_SSL_VERIFY_SERVER_CERT, &verifiesCertificate);
    // The library's own verification would compare the certificate with the IP address, and cannot
    // leave out the host name. The caller therefore verifies it, and the library only recognizes
    // it.
    if (!credentials.requiredCertificate.isEmpty()) {
        const QByteArray fingerprint =
            QCryptographicHash::hash(credentials.requiredCertificate, kFingerprintAlgorithm)
                .toHex();
        mysql_options(m_mysql, MARIADB_OPT_TLS_PEER_FP, fingerprint.constData());
    }
    const QByteArray address = credentials.address.toUtf8();
    const QByteArray user = credentials.user.toUtf8();
    const QByteArray password = credentials.password.toUtf8();
    const LoggedTask task(lcServices(), u"sign in to MySQL at %1, port %2, as \"%3\""_s.arg(
                                            credentials.address, QString::number(credentials.port),
                                            credentials.user));
    MYSQL *establishedConnection = nullptr;
    int awaitedSocketEvents = mysql_real_connect_start(
        &establishedConnection, m_mysql, address.constData(), user.constData(),
        password.constData(), nullptr, unsigned(credentials.port), nullptr, 0);
    // The MySQL client library's non-blocking calls can still block when TLS is used. Start a
    // watchdog that shuts the socket down when the connection test runs out of time.
    if (awaitedSocketEvents != 0 && credentials.useTls) {
        m_duplicateSocketDescriptor = ::fcntl(int(mysql_get_socket(m_mysql)), F_DUPFD_CLOEXEC, 0);
        m_watchdog.emplace(m_run, [this] { interruptBlockedCall(m_duplicateSocketDescriptor); });
    }
    bool hasCheckedForTlsDowngrade = !credentials.useTls;
    while (awaitedSocketEvents != 0) {
        const int readyEvents = waitForSocket(awaitedSocketEvents);
        if (!hasCheckedForTlsDowngrade && mysql_get_server_info(m_mysql) == nullptr)
            m_isTlsDowngradeDetected = detectTlsDowngrade();
        hasCheckedForTlsDowngrade = true;
        if (m_isTlsDowngradeDetected)
            ::shutdown(int(mysql_get_socket(m_mysql)), SHUT_RDWR);
        awaitedSocketEvents = mysql_real_connect_cont(&establishedConnection, m_mysql, readyEvents);
    }
    task.logResult(establishedConnection != nullptr ? u"signed in"_s
                                                    : u"error %1"_s.arg(errorCode()));
    return establishedConnection != nullptr;
}

std::optional<QList<QStringList>> MySqlSession::query(const QString &sql)
{
    const QByteArray bytes = sql.toUtf8();
    int queryStatus = 0;
    int awaitedSocketEvents =
        mysql_real_query_start(&queryStatus, m_mysql, bytes.constData(), ulong(bytes.size()));
    while (awaitedSocketEvents != 0)
        awaitedSocketEvents =
            mysql_real_query_cont(&queryStatus, m_mysql, waitForSocket(awaitedSocketEvents));
    if (queryStatus != 0)
        return {};
    QList<QStringList> rows;
    MYSQL_RES *result = mysql_use_result(m_mysql);
    if (result == nullptr)
        return mysql_errno(m_mysql) == 0 ? std::optional(rows) : std::nullopt;
    qsizetype size = 0;
    MYSQL_ROW row = nullptr;
    do {
        awaitedSocketEvents = mysql_fetch_row_start(&row, result);
        while (awaitedSocketEvents != 0)
            awaitedSocketEvents =
                mysql_fetch_row_cont(&row, result, waitForSocket(awaitedSocketEvents));
        QStringList cells;
        for (unsigned i = 0; row != nullptr && i < mysql_num_fields(result); ++i) {
            const auto length = qsizetype(mysql_fetch_lengths(result)[i]);
            cells.append(QString::fromUtf8(row[i], length));
            size += length;
        }
        if (row != nullptr)
            rows.append(cells);
    } while (row != nullptr && size < kMaxResultBytes);
    const bool wereAllRowsRead = row == nullptr && mysql_errno(m_mysql) == 0;
    if (row != nullptr)
        // If the result exceeds the size limit, the socket is shut down, so that
        // mysql_free_result() does not download the remaining rows.
        ::shutdown(int(mysql_get_socket(m_mysql)), SHUT_RDWR);
    mysql_free_result(result);
    return wereAllRowsRead ? std::optional(rows) : std::nullopt;
}

QString MySqlSession::quoteString(const QString &text) const
{
    const QByteArray bytes = text.toUtf8();
    QByteArray escapedText(bytes.size() * 2 + 1, '\0');
    escapedText.truncate(qsizetype(mysql_real_escape_string(
        m_mysql, escapedText.data(), bytes.constData(), ulong(bytes.size()))));
    return u'\'' + QString::fromUtf8(escapedText) + u'\'';
}

bool MySqlSession::isTimeUp() const
{
    return m_hasTimedOutOrBeenCancelled;
}

unsigned MySqlSession::errorCode() const
{
    return m_isTlsDowngradeDetected ? kTlsError : mysql_errno(m_mysql);
}

QString MySqlSession::errorText() const
{
    if (m_isTlsDowngradeDetected)
        return Text::tr("the server no longer offers it");
    return m_run.redacted(QString::fromUtf8(mysql_error(m_mysql)));
}

QString MySqlSession::tlsVersion() const
{
    const char *version = nullptr;
    mariadb_get_infov(m_mysql, MARIADB_CONNECTION_TLS_VERSION, static_cast<void *>(&version));
    return QString::fromUtf8(version);
}

QString MySqlSession::tlsCipher() const
{
    return QString::fromUtf8(mysql_get_ssl_cipher(m_mysql));
}

} // namespace das
