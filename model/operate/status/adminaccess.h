#pragma once

/// \file
/// Declares how DAS Setup reaches a running server as its administrator. EventClient and RestClient
/// open their connections through it.

#include "base/profile/ports.h"
#include "operate/status/serverconnection.h"
#include "setup/change/deploymentinput.h"

namespace das {

/// The administrator's password in every product pack (facts: clients, web pages).
inline constexpr QLatin1StringView kDefaultAdminPassword{"admin"};

/// The address, the certificate and the ports of one server, with the administrator's credentials.
struct AdminAccess {
    ServerIdentity server;
    QList<EffectivePort> ports;
    QString user;
    QString password;
    CancelCheck isCancelled;

    /// Returns the number of the port with the EffectivePort::id `portId`, or 0 if there is none.
    int port(QLatin1StringView portId) const;
    /// Returns a connection to that port, which is not open yet.
    ServerConnection
    connectionTo(QLatin1StringView portId,
                 std::chrono::seconds timeLimit = ServerConnection::kDefaultTimeLimit) const;
    /// Returns a text from the server as one short line. The password is masked, unless it is the
    /// product's default password.
    QString redacted(QString text) const;
    /// Returns the failure for a server that refuses the credentials.
    NodeFailure accessDeniedFailure() const;
};

/// Returns the access to the server of `node`, which must be an observed node of `input.plan`.
AdminAccess adminAccessTo(const NodeState &node, const DeploymentInput &input,
                          const QString &password, const CancelCheck &isCancelled);

/// Returns the access to a running server of `state` that listens on its HTTPS port, with the
/// administrator's password of `input`. Fails if there is no such server, or no password.
NodeResult<AdminAccess> findAdminAccess(const ClusterState &state, const DeploymentInput &input,
                                        const CancelCheck &isCancelled);

} // namespace das
