#pragma once

#include <QString>

namespace das {

/// Describes how this computer signs in to the hosts. An empty member leaves the choice to the
/// user's SSH configuration.
struct SshAccess {
    QString user = {};
    int port = 0;
    QString keyFile = {};  ///< The absolute path of a private key.
    QString jumpHost = {}; ///< The jump host in the syntax of `ssh -J`.
    /// The user who owns the installation folders and runs the WSO2 servers. If an owner is set,
    /// the SSH user must be root or be allowed to use sudo.
    QString owner = {};
    QString password = {};     ///< The password of the SSH user.
    QString sudoPassword = {}; ///< The password for sudo. If it is empty, `password` is used.

    bool operator==(const SshAccess &) const = default;
};

} // namespace das
