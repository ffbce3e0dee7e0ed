#pragma once

#include <QHash>
#include <QString>

namespace das {

enum class PasswordKind : quint8 { Ssh, Sudo, JumpHost };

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
    /// The passwords that the user has entered for jump hosts, by "[USER@]HOST[:PORT]". A jump host
    /// without one gets `password`.
    QHash<QString, QString> jumpHostPasswords = {};

    /// Stores the password that the user has entered when asked about `host`.
    void setPassword(PasswordKind kind, const QString &host, const QString &value)
    {
        if (kind == PasswordKind::JumpHost)
            jumpHostPasswords.insert(host, value);
        else
            (kind == PasswordKind::Ssh ? password : sudoPassword) = value;
    }

    bool operator==(const SshAccess &) const = default;
};

} // namespace das
