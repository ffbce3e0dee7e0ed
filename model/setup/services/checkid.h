#pragma once

#include <QString>

#include <optional>

namespace das {

/// Identifies one step of a connection test, such as the sign-in.
enum class CheckId : quint8 {
    // Several services
    Server,
    Tls,
    SignIn,
    Version,
    // Database servers
    Databases,
    DatabasePrivileges,
    CharacterSets,
    Settings,
    Connections,
    Driver,
    // ZooKeeper
    Session,
    Role,
    // HBase
    Znodes,
    HBasePrivileges,
    Names,
    Master,
    RegionServers,
    // HDFS
    State,
    SafeMode,
    Capacity,
    Writing,
    DataNodes,
    // Subversion
    Certificate,
    Repository,
    Reading,
    Committing,
    Clock,
    // This computer
    Ports,
};

/// Returns the untranslated name that a check has in JSON, such as "sign-in".
QString checkName(CheckId check);
/// Returns the check whose checkName() is `name`, or nothing if there is none.
std::optional<CheckId> checkWithName(const QString &name);
/// Returns the translated title of a check, such as "Sign-in".
QString checkTitle(CheckId check);

} // namespace das
