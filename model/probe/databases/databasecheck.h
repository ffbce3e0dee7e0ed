#pragma once

#include "probe/probe.h"
#include "probe/probesocket.h"
#include "support/result.h"

#include <functional>

namespace das {

/// Checks of every kind of database server.
inline const QString kServer = QStringLiteral("server");
inline const QString kTls = QStringLiteral("tls");
inline const QString kSignIn = QStringLiteral("sign-in");

/// Who signed in where, for the words of a failure.
struct DatabaseCaller {
    QString user;
    QString target;          ///< "10.100.7.53:3306"
    bool hasPassword = true; ///< one was given
};

/// Translates `words`, with %1 for the user, %2 for the server and %3 for what it said.
QString faultText(const char *words, const QString &said, const DatabaseCaller &caller);
/// A row of a table of a server's errors, with words for faultText().
template <typename Mark>
struct FaultWords {
    QList<Mark> marks; ///< codes or SQL states, and parts of messages
    const char *summary;
    const char *hint;

    ProbeFault fault(const QString &said, const DatabaseCaller &caller) const
    {
        return {faultText(summary, said, caller), faultText(hint, said, caller)};
    }
};

/// The budget of the run was not enough for the server at `target`.
ProbeFault slowServerFault(const QString &target, const ProbeRun &run);
/// A fault for people who asked for no report.
tl::unexpected<Error> failAs(const ProbeFault &fault);

/// What the URL options ask the driver to do.
struct TlsMode {
    enum class Use : quint8 {
        Never,
        IfOffered, ///< also where nothing is said
        Always,
    };
    Use use = Use::IfOffered;
    bool isSaid = false;            ///< there is an option about it
    bool checksCertificate = false; ///< against Java's truststore
};

/// "10.100.7.53:3306"
QString databaseTarget(const DatabaseConnection &server);

/// The facts are the server's own words.
void report(ProbeRun &run, const QString &check, const CheckResult &verdict);

/// Reports a connection that is encrypted; `remedy`: what makes a driver that checks the
/// certificate accept it.
void reportEncrypted(ProbeRun &run, const TlsMode &tlsMode, const QString &version,
                     const QString &remedy, const QJsonObject &facts);

QString localNumber(qsizetype value);
/// "a, b, c and 4 more"
QString listed(const QStringList &names);

/// What is there of the plan's databases.
struct FoundDatabases {
    QStringList names;       ///< on the server; those that differ by case count for a hint
    QJsonObject tableCounts; ///< by name
    QString account;         ///< that would create the missing ones; empty: that is left to people
    std::function<bool(const QString &database)> mayCreate = {}; ///< empty: it may create none
    QString remedy = {};                                         ///< where it may not
    bool hidesOthers = false; ///< from accounts without any right on them
};
/// Each database of the plan is there, or the account may create it.
CheckResult databasesVerdict(const ProbeInput &input, const FoundDatabases &found);

/// A limit on connections that counts for some pools of each node: of an account, or a database.
struct ConnectionShare {
    QString name;
    qsizetype limit = 0; ///< 0: none
    int pools = 0;
    std::function<QString(qsizetype)> remedy; ///< how to set it to a number
};
/// How many connections a server takes.
struct ConnectionLimits {
    qsizetype allowed = 0;
    qsizetype others = 0; ///< that somebody else holds now
    int pools = 0;        ///< of each node
    QList<ConnectionShare> shares = {};
    QString remedy; ///< where max_connections is set, with %1 for the number
};

/// The server is ready for what the nodes' pools may open (facts: databases, connections).
CheckResult connectionsVerdict(const ProbeInput &input, const ConnectionLimits &limits);

} // namespace das
