#pragma once

#include "plan/clusterplan.h"
#include "support/result.h"

#include <QStringList>

namespace das {

/// Describes how this computer signs in to the hosts. OpenSSH and Ansible both get their settings
/// from this value. An empty member leaves the choice to the user's SSH configuration.
struct SshAccess {
    QString user = {};
    int port = 0;
    QString keyFile = {};  ///< The absolute path of a private key.
    QString jumpHost = {}; ///< The jump host in the syntax of `ssh -J`.
    /// The user who owns the installation folders and runs the WSO2 servers. If an owner is set,
    /// the SSH user must be root or be allowed to use sudo.
    QString owner = {};
    QString password = {};           ///< The password of the SSH user.
    QString sudoPassword = {};       ///< The password for sudo. If it is empty, `password` is used.
    QStringList extraArguments = {}; ///< Additional command-line arguments for ssh.

    bool operator==(const SshAccess &) const = default;
};

/// Returns `access` with the connection settings from `settingsFile`, a YAML file of Ansible
/// variables such as ansible_port. The file takes precedence. An empty path changes nothing.
///
/// Fails if the file cannot be read or is not a YAML mapping, or if a connection setting contains a
/// template, which only Ansible could evaluate.
Result<SshAccess> withAnsibleSettings(SshAccess access, const QString &settingsFile);

} // namespace das
