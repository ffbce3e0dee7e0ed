#pragma once

#include "support/literals.h"

#include <QChar>
#include <QLatin1StringView>
#include <QList>
#include <QString>

#include <array>
#include <optional>
#include <span>

namespace das {

struct DatabaseConnection;
struct DatabaseType;

/// The parts of a JDBC URL, without the account and the passwords that its options may hold.
struct DatabaseUrl {
    const DatabaseType *type = nullptr; ///< never nullptr where a URL was read
    QString host;                       ///< as in DatabaseConnection
    QString port;
    QString database;
    QString options;
    QString service; ///< as in DatabaseConnection, and the next two
    QString sid;
    QString instance;
    QString schema; ///< as in Database
    QString account;
    bool heldPassword = false; ///< of the account

    bool operator==(const DatabaseUrl &) const = default;
};

/// A host of a connection.
struct DatabaseHost {
    QString name;
    int port = 0;
};
/// Makes it one to another kind of server, with what is usual there.
void changeType(DatabaseConnection &connection, const DatabaseType &type);
/// What the connection or its URL says of the host; empty where a file of the driver names it.
QString hostIn(const DatabaseConnection &connection);
/// The hosts of a connection, the one that is asked first in front.
QList<DatabaseHost> hostsOf(const DatabaseConnection &connection);

/// How servers that refuse dates that are none get tables all the same: older scripts write such
/// dates (facts: databases, mysql scripts).
struct StrictModeWorkaround {
    QLatin1StringView script;         ///< theirs, in the packs that have one
    const char *newer;                ///< the versions that refuse them, to be translated
    const char *older;                ///< the others
    QLatin1StringView scripts;        ///< says which script, {newer} or {older}, is for which
    QLatin1StringView relaxedSession; ///< says that the only one needs a session without the check
    QLatin1StringView
        choice; ///< a shell's, by version; %1 host, %2 port, %3 user, %4 older, %5 newer
};

/// A jar that the packs lack, and where to get it.
struct JarSource {
    QLatin1StringView name;     ///< of the file
    QLatin1StringView artifact; ///< "group:name:version"; empty where Maven does not have it
    QLatin1StringView sha256;   ///< of the artifact
    QLatin1StringView page;     ///< its maker's; empty: without Maven, people download another jar
};

/// What a kind of database server has of its own (from the makers' manuals, and what the
/// products ask of each). A new kind is a row of databaseTypes(), a probe and its tests.
struct DatabaseType {
    QLatin1StringView name;                         ///< in the plan file
    QLatin1StringView title;                        ///< as people call it
    int port;                                       ///< where a URL names none
    QLatin1StringView scheme;                       ///< how its JDBC URLs begin
    QLatin1StringView script;                       ///< what the packs call its scripts
    QLatin1StringView limit;                        ///< its setting for the most connections
    QLatin1StringView driver;                       ///< as its makers call it
    QLatin1StringView jar;                          ///< the file name of its driver begins so
    JarSource download;                             ///< a version that serves all products
    QLatin1StringView advice;                       ///< on which version of it to take
    std::array<QLatin1StringView, 2> driverClasses; ///< up to some version of the driver, and after
    QLatin1StringView usualOptions;                 ///< of URLs in new plans
    QLatin1StringView validationQuery;              ///< what a pool asks to see if it is there
    std::array<QChar, 2> quotes;                    ///< round a name in a statement
    bool isByAccount;                               ///< a database is an account there
    const StrictModeWorkaround *strict;             ///< nullptr: all take the same scripts
    /// Where its client takes the password from, so that it does not ask; empty: it has to.
    QLatin1StringView passwordVariable;
    QLatin1StringView note; ///< on the SQL that creates databases; {user} signs in later
    QString (*url)(const DatabaseConnection &connection, const QString &database);
    std::optional<DatabaseUrl> (*readUrl)(const QString &url);
    /// The command line of its client that runs a script; on no database in particular where
    /// `database` is empty. `isRelaxed`: takes dates that are none.
    QString (*client)(const DatabaseConnection &connection, const QString &database,
                      const QString &script, bool isRelaxed);
    /// The statements that create a database. `isLatin1`: only Latin letters need to be kept.
    QString (*create)(const DatabaseConnection &connection, const QString &database, bool isLatin1);
    /// Its driver signs in as the URL says, whatever the datasource says (facts: databases,
    /// sign-in).
    bool obeysUrlAccount = false;
    /// What names further hosts in its URLs; empty: they are a list.
    QLatin1StringView failover = {};
};

std::span<const DatabaseType> databaseTypes();
/// That of new plans: MySQL.
const DatabaseType &defaultDatabaseType();
/// MySQL and MariaDB have rules, scripts and a test that no other kind has.
bool isMySql(const DatabaseType &type);

/// The JDBC URL of a database.
QString jdbcUrl(const DatabaseConnection &connection, const QString &database);
/// The kind of server that a JDBC URL is for; nullptr for one that is not known.
const DatabaseType *databaseTypeOf(const QString &url);
/// The kind of server whose driver has that file name; nullptr for other files.
const DatabaseType *databaseTypeOfJar(const QString &name);
/// The parts of a JDBC URL of any known kind, where it has no more than these.
std::optional<DatabaseUrl> readJdbcUrl(const QString &url);
/// Whether it names a file of H2 that one server opens alone.
bool isEmbeddedUrl(const QString &url);
/// Whether both URLs lead to one database in the same way, whoever signs in.
bool isSameUrl(const QString &url, const QString &other);
/// Who signs in where a datasource has that URL and that user.
QString accountOf(const QString &url, const QString &user);
/// The class of the driver that opens a URL of the connection.
QString driverClassOf(const DatabaseConnection &connection, const QString &url);

/// A URL that has more than readJdbcUrl() takes apart, but for the database in it.
struct WholeUrl {
    QString url; ///< as in DatabaseConnection
    QString database;
};
/// Nothing where the kind of server or the place of the database is not known.
std::optional<WholeUrl> readWholeUrl(const QString &url);

/// `url` without the password of its user part, and without options that give one.
QString withoutUrlPassword(const QString &url);
/// `url` with the passwords of keystores that an earlier one of its kind has, which no plan holds.
/// One without parameters names no keystore.
QString withKeystorePasswords(QString url, const QString &earlier);
/// Whether "key=value" of a URL gives a password.
bool isPasswordOption(const QString &option);
/// `name` as a statement takes it, whatever it holds.
QString quotedIdentifier(const DatabaseType &type, const QString &name);

} // namespace das
