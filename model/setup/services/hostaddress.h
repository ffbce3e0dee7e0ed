#pragma once

/// \file
/// Resolves host names for the connection tests, within their time budget. Only IPv4 is supported,
/// because the product's start scripts restrict Java to IPv4.

#include "base/support/result.h"
#include "setup/services/probe.h"

namespace das {

/// Returns all IPv4 addresses of `name` from this computer's resolver. Fails if there are none or
/// the time budget expires.
Result<QStringList> resolveName(const QString &name, const ProbeRun &run);

/// Returns the IPv4 address that the nodes will use for `host`. An address given in the plan takes
/// precedence over a DNS lookup. Fails on a timeout or if the host has no IPv4 address.
Result<QString> plannedOrResolvedAddress(const QString &host, const ProbeRun &run);

/// Returns HostAndPort::text() for `host` and `port`.
QString formatHostAndPort(const QString &host, int port);

} // namespace das
