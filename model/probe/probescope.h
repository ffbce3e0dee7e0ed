#pragma once

/// \file
/// Determines which parts of a plan each connection test depends on. The wizard uses this to mark
/// test results as outdated after an edit.

#include "probe/probe.h"

namespace das {

/// The parts of a ProbeInput that one connection test depends on; all other plan settings have
/// their default values. The test's results stay valid as long as its scope is unchanged.
struct ProbeScope {
    ClusterPlan plan;
    Secrets secrets;
    /// The planned IP addresses of the hosts that the test connects to, keyed by host name.
    QMap<QString, QString> addresses;

    bool operator==(const ProbeScope &) const = default;
};

/// Returns the scope of the connection test named `probe`. For an unknown name, the scope is the
/// whole input.
ProbeScope probeScope(const QString &probe, const ProbeInput &input);

/// Returns the name of the first password that the connection test needs and `input` lacks, such as
/// kDatabasePasswordName. Returns an empty string if no password is missing.
QString missingPassword(const QString &probe, const ProbeInput &input);

} // namespace das
