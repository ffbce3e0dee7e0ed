#pragma once

/// \file
/// Determines which settings each connection test depends on, so that the wizard can mark a test
/// result as outdated when the user changes one of those settings.

#include "setup/services/probe.h"

namespace das {

/// A copy of only those plan settings and passwords that one connection test depends on. The test's
/// results stay valid as long as this copy is unchanged.
struct ProbeScope {
    ClusterPlan plan;
    Secrets secrets;
    /// The planned IP addresses of the hosts that the test connects to, keyed by host name.
    HostAddresses addresses;

    bool operator==(const ProbeScope &) const = default;
};

/// Returns the plan settings and passwords on which the connection test of `id` depends.
ProbeScope probeScope(ServiceId id, const ProbeInput &input);

/// Returns the names of the passwords that the connection tests of `services` need.
QStringList requiredPasswordNames(ServiceIds services, const ClusterPlan &plan);

/// Returns the name of the first password that the given connection test needs but that has not
/// been provided. Returns an empty string if no password is missing.
QString firstMissingPasswordName(ServiceId id, const ProbeInput &input);

/// A password that a connection test sends, and its destination.
struct PlannedSignIn {
    /// The database server as in ProbeTask::target. It is empty for Subversion.
    QString target;
    /// All values that decide where the password goes, and how: the host with its planned IP
    /// address, the port and the URL. The text is only for comparisons.
    QString address;
    QString user;
    QString password; ///< Empty if the password is missing.

    bool operator==(const PlannedSignIn &) const = default;
};

/// Returns the distinct sign-ins of the connection test of `id`. The list is empty for a test
/// that needs no password.
QList<PlannedSignIn> plannedSignIns(ServiceId id, const ProbeInput &input);

} // namespace das
