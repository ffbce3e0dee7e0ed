#pragma once

/// \file
/// Signs in to a database from a node's host, with that node's Java, driver and stores. The host
/// check runs resources/node/operate/signin.sh for that.

#include "setup/services/probe.h"

namespace das {

/// Returns the standard input with which `node.sh signin` signs in to one database server. That
/// server is a result of splitInputByServer(). `driver` is the path of a jar on this computer, or
/// with `isOnNode` in the node's installation folder. A node without a truststore uses that of the
/// product pack at `packPath`. The returned text contains passwords, but no private key.
///
/// Returns an empty array if the password, the jar or DasSetupJdbc.class is not at hand, or if the
/// driver would send the password without the verification that a URL demands.
QByteArray nodeSignInInput(const ProbeInput &server, const QString &driver, bool isOnNode,
                           const QString &packPath);

/// Returns true if the connection test of this computer would not send the password to a host of
/// `server`, for example because its certificate is rejected. No node may then try it either. The
/// function contacts the hosts without signing in, and blocks for some seconds if they are silent.
bool wouldTestWithholdPassword(const ProbeInput &server);

/// Returns the result of `node.sh signin` with this `output`. Its status is Skipped if the node
/// could not run the driver, and Warned if a failure may have a cause that a deployment removes.
CheckResult nodeSignInResult(const ProbeInput &server, const QByteArray &output);

} // namespace das
