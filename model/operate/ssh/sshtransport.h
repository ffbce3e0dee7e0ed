#pragma once

/// \file
/// Runs shell scripts on hosts with OpenSSH. Only this place builds commands of ssh.

#include "operate/ssh/hostcommand.h"
#include "operate/ssh/hostshell.h"
#include "operate/ssh/runfolder.h"

#include <QHash>
#include <QProcessEnvironment>

#include <optional>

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

/// The key of a host or of a jump host that is not yet in the user's known_hosts file.
struct HostKey {
    QString host;        ///< A HostCommand::host, or the "[USER@]HOST[:PORT]" of a jump host.
    QString fingerprint; ///< The fingerprint as ssh prints it, starting with "SHA256:".
    bool isJumpHost = false;

    bool operator==(const HostKey &) const = default;
};

/// Returns the translated question for a password of `host`, such as "Password for SSH on node1".
QString passwordQuestion(PasswordKind kind, const QString &host);

/// The callbacks through which an SSH session asks the user to trust host keys or to enter
/// passwords. A callback that is not set counts as the answer no.
struct SignInCallbacks {
    /// Asks the user whether ssh may add `keys` to the known_hosts file. The callback is never
    /// called for a known host whose key has changed.
    std::function<bool(const QList<HostKey> &keys)> trustHostKeys = {};
    /// Asks the user for the password that `host` requires. A session asks at most once for the SSH
    /// password, for that of sudo, and for that of each jump host. The callback returns an empty
    /// string if the user declines.
    std::function<QString(PasswordKind kind, const QString &host)> askForPassword = {};
};

/// Runs commands on hosts over SSH. It keeps one connection to each host open for reuse, and
/// remembers the host keys and passwords that the user has confirmed or entered. Use it from one
/// thread only.
///
/// A jump host, whether from the plan or from the user's SSH configuration, is signed in to first
/// and only once. All hosts behind it share that connection, because servers block a client after a
/// few failed sign-ins.
class SshTransport {
public:
    SshTransport(SshAccess access, SignInCallbacks questions);
    ~SshTransport();
    Q_DISABLE_COPY_MOVE(SshTransport)

    /// Runs the commands in parallel, and returns their results in the same order. Asks the user to
    /// confirm host keys and enter passwords as needed. A command fails if its host stops
    /// responding for about 30 seconds. It fails without starting ssh if findInvalidSshValues()
    /// rejects its host, its user or the access settings.
    QList<HostResult> run(const QList<HostCommand> &commands, const CancelCheck &isCancelled);
    /// Returns a function that runs `command` on a host where run() has succeeded with the same
    /// privilege. Any thread may call it while this object exists. It asks the user nothing.
    std::function<HostResult(const CancelCheck &)> prepare(const HostCommand &command);
    /// Returns the program and the arguments that start Bash on `host`, over the connection that
    /// run() has opened. Bash reads its commands from the standard input. The program never signs
    /// in by itself, and any thread may start it. Returns an empty list without such a connection.
    QStringList bashCommandLine(const QString &host);

private:
    struct Job;

    /// The sign-in state of one user on one host.
    struct Login {
        QString controlPath; ///< The socket of the shared connection, or empty if there is none.
        /// The jump hosts on the way, starting with the nearest. It is unset until it is looked up.
        std::optional<QStringList> jumpHosts = {};
        QString jumpControlPath = {}; ///< The socket of the connection to the last jump host.
        bool sudoNeedsTerminal = false;
        bool sudoNeedsPassword = false;
        bool isSudoPasswordAccepted = false;
        /// The error with which sudo refused a command after the password was sent. Once this is
        /// set, the password is not sent again.
        std::optional<TransportError> sudoRefusal = {};
        /// Set if the host has denied access. The session does not try again, because repeated
        /// failures can lock the user out.
        std::optional<TransportError> signInRefusal = {};
    };

    /// The control socket of a connection, or the reason why there is none.
    using Connection = std::expected<QString, TransportError>;

    void findJumpHosts(const QList<Job> &jobs, const CancelCheck &isCancelled);
    /// Returns the connection to the last of `route`, after signing in to each jump host that is
    /// not connected yet.
    Connection connectToJumpHosts(const QStringList &route, const CancelCheck &isCancelled);
    Connection signInToJumpHost(const QString &jumpHost, const QString &controlPath,
                                const QString &proxyControlPath, const CancelCheck &isCancelled);
    bool obtainJumpHostPassword(const QString &jumpHost);
    QString newControlPath();
    QProcessEnvironment sshEnvironment(const QString &passwordFile,
                                       const QString &questionFile) const;
    QStringList destinationOf(const HostCommand &command) const;
    HostShellOptions shellOptionsFor(const HostCommand &command);
    ProcessCall sshCall(const Job &job);
    QString userFor(const HostCommand &command) const;
    Login &loginFor(const HostCommand &command);
    QString sudoPassword() const;
    void runPendingJobs(QList<Job> &jobs, const CancelCheck &isCancelled);
    void handleSshResult(Job &job, const ProcessCall &call, ProcessCallResult exit);
    /// Asks the user for the host key confirmations and passwords that `jobs` need in order to sign
    /// in. Returns true if at least one job should be retried.
    bool prepareRetries(QList<Job> &jobs);
    bool askToTrustHostKeys(QList<Job> &jobs);
    /// Returns true if the user trusts all of `keys`. No key is asked about twice.
    bool trust(const QList<HostKey> &keys);
    /// Returns true if the password is available, after asking for it if necessary.
    bool obtainPassword(PasswordKind kind, const QString &host);
    void writePrivateFile(const QString &name, const QByteArray &bytes);

    SshAccess m_sshAccess;
    SignInCallbacks m_signInCallbacks;
    RunFolder m_folder;
    QHash<QString, QString> m_sshAliasByHost;
    QByteArray m_scriptOutputDelimiter;
    Result<> m_folderWriteResult;   ///< Holds an error if the folder cannot be written.
    QHash<QString, Login> m_logins; ///< The logins by "USER@HOST".
    /// The jump hosts that were tried, by their route with commas.
    QHash<QString, Connection> m_jumpConnections;
    QHash<QString, QString> m_jumpControlPaths; ///< The sockets of those routes.
    QStringList m_controlPaths;
    int m_preparedCommandCount = 0;
    QByteArray m_trustedKeys; ///< The accepted fingerprints, one on each line.
    QList<HostKey> m_declinedHostKeys;
    QList<PasswordKind> m_askedPasswordKinds;
};

} // namespace das
