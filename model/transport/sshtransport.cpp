#include "transport/sshtransport.h"

#include "plan/sshvalues.h"
#include "support/fileio.h"
#include "support/text.h"
#include "transport/hostshell.h"
#include "transport/sshconfig.h"

#include <QFile>
#include <QRegularExpression>
#include <QSet>

namespace das {

namespace {

/// The maximum number of attempts to sign in over SSH. Without a limit, a host that presents a new
/// host key on every attempt would cause an endless loop.
constexpr int kMaxSignInAttempts = 16;

const QString kAskpassFile = u"askpass"_s;
const QString kSshPasswordFile = u"ssh-password"_s;
const QString kTrustedKeysFile = u"trusted-keys"_s;

/// The shell script that ssh runs (as SSH_ASKPASS) instead of prompting the user. It reads its
/// answers from files in its own folder. For an unknown host key, it records the fingerprint, so
/// that SshTransport can ask the user. It never supplies the passphrase of a private key.
constexpr QByteArrayView kAskpassScript = R"sh(#!/bin/sh
folder=${0%/*}
case $1 in
"The authenticity of host"*"keys of different type"*)
    echo "keys of different type are already known" >&2
    echo no
    ;;
"The authenticity of host"*SHA256:*)
    key=${1#*SHA256:}
    key=SHA256:${key%%[!A-Za-z0-9+/]*}
    if grep -Fqsx "$key" "$folder/trusted-keys"; then
        echo yes
    else
        echo "$key" >"${DAS_SETUP_UNKNOWN_KEY_FILE:-/dev/null}"
        echo no
    fi
    ;;
"Enter passphrase"*) exit 1 ;;
*[Pp]assword*) cat "$folder/ssh-password" 2>/dev/null ;;
*) exit 1 ;;
esac
)sh";

/// Returns whether ssh can create a socket at `path`. A socket path has at most 107 bytes, of which
/// ssh needs 17 for a temporary suffix.
bool isUsableControlPath(const QString &path)
{
    static const QRegularExpression validControlPathPattern(uR"(\A[A-Za-z0-9_./-]{1,86}\z)"_s);
    return validControlPathPattern.match(path).hasMatch();
}

QString identityFileOption(QString path)
{
    static const QRegularExpression needsQuotingPattern(uR"([\s'"\\#])"_s);
    path.replace(u'%', "%%"_L1);
    if (path.contains(needsQuotingPattern))
        path = u'"' + path.replace(u'\\', uR"(\\)"_s).replace(u'"', uR"(\")"_s) + u'"';
    return u"-oIdentityFile="_s + path;
}

QStringList sshPasswordOptions(bool hasPassword)
{
    if (!hasPassword)
        return {u"-oNumberOfPasswordPrompts=0"_s};
    return {u"-oNumberOfPasswordPrompts=1"_s, u"-oPasswordAuthentication=yes"_s,
            u"-oKbdInteractiveAuthentication=yes"_s,
            u"-oPreferredAuthentications=gssapi-with-mic,hostbased,publickey,password,"
            "keyboard-interactive"_s};
}

/// Returns whether ssh's error output only says that the connection was closed. The real cause may
/// then be an error on a jump host, whose message ssh discards when ControlPersist is on.
bool mayHideJumpHostError(const QString &errors)
{
    return errors.contains("_exchange_identification"_L1) ||
           errors.contains("closed by UNKNOWN"_L1);
}

HostResult toHostResult(const HostShellReply &reply, const QString &user)
{
    using enum HostShellReply::State;
    const HostOutput &result = reply.result;
    if (reply.state == RanAsSshUser || reply.state == RanWithSudo ||
        (reply.state != SudoRefused && result.exitCode == 0))
        return result;
    if (reply.state == Interrupted)
        return tl::unexpected(SshRefusal{SshRefusal::Kind::ConnectionLost,
                                         Text::tr("The connection to the host was lost")});
    // If standard error is empty, look for the cause of the failure in standard output. A login
    // shell such as nologin prints its refusal there.
    const bool hasErrors = !result.errors.trimmed().isEmpty();
    SshRefusal refusal = explainSshError(
        hasErrors ? result.errors : QString::fromUtf8(result.output.right(kMaxErrorOutputBytes)),
        user);
    if (refusal.kind == SshRefusal::Kind::ConnectionLost)
        refusal.kind = SshRefusal::Kind::Unreachable;
    return tl::unexpected(refusal);
}

/// Returns the reason why ssh must not be started for `user` on `host`, or std::nullopt if all
/// values are valid.
std::optional<SshRefusal> refusalOfInvalidValue(const SshAccess &access, const QString &host,
                                                const QString &user)
{
    SshPlan settings;
    settings.user = user;
    settings.keyFile = access.keyFile;
    settings.jumpHost = access.jumpHost;
    settings.owner = access.owner;
    const QList<InvalidSshValue> invalidValues = findInvalidSshValues(settings, {host});
    if (invalidValues.isEmpty())
        return std::nullopt;
    return SshRefusal{.cause = invalidValues.first().message,
                      .remedy = invalidValues.first().remedy};
}

} // namespace

/// A remote command with its result and its sign-in state. The command is retried after the user
/// has accepted a host key or entered a password.
struct SshTransport::Job {
    HostCommand command;
    QString unknownHostKeyFile; ///< The file in which the askpass script records a fingerprint.
    HostResult result = tl::unexpected(SshRefusal());
    bool isPending = true;
    bool usesSharedConnection = true;
    bool wasSshPasswordAvailable = false;
    bool wasSignInDenied = false;
    HostShellOptions options = {};
    QString unknownHostKeyFingerprint = {};

    bool wasRefused(SshRefusal::Kind kind) const { return !result && result.error().kind == kind; }
};

SshTransport::SshTransport(SshAccess access, SignInCallbacks questions)
    : m_sshAccess(std::move(access)),
      m_signInCallbacks(std::move(questions)),
      m_sshAliasByHost(readHostAliases(userSshFolder())),
      m_scriptOutputDelimiter(newOutputMarker()),
      m_folderWriteResult(m_folder.check())
{
    writePrivateFile(kAskpassFile, kAskpassScript.toByteArray());
    QFile::setPermissions(m_folder.filePath(kAskpassFile), kPrivateFileMode | QFile::ExeOwner);
    if (!m_sshAccess.password.isEmpty())
        writePrivateFile(kSshPasswordFile, m_sshAccess.password.toUtf8() + '\n');
}

SshTransport::~SshTransport()
{
    constexpr std::chrono::seconds kExitTimeout(5);
    QList<ProcessCall> exitRequests;
    for (const Login &login : std::as_const(m_logins)) {
        if (QFile::exists(login.controlPath))
            exitRequests.append({.program = u"ssh"_s,
                                 .arguments = {u"-F/dev/null"_s, u"-Oexit"_s,
                                               u"-S"_s + login.controlPath, u"host"_s},
                                 .timeout = kExitTimeout});
    }
    runProcessCalls(exitRequests, {});
    // ssh also removes its socket, but could do so while the socket's folder is being deleted.
    for (const Login &login : std::as_const(m_logins)) {
        if (!login.controlPath.isEmpty())
            QFile::remove(login.controlPath);
    }
}

QList<HostResult> SshTransport::run(const QList<HostCommand> &commands,
                                    const CancelCheck &isCancelled)
{
    QList<Job> jobs;
    for (const HostCommand &command : commands) {
        jobs.append({command, m_folder.filePath(u"unknown-key-%1"_s.arg(jobs.size()))});
        std::optional<SshRefusal> refusal =
            refusalOfInvalidValue(m_sshAccess, command.host, userFor(command));
        if (!refusal)
            refusal = loginFor(command).signInRefusal;
        if (refusal) {
            jobs.last().result = tl::unexpected(*refusal);
            jobs.last().isPending = false;
            jobs.last().wasSshPasswordAvailable = true;
        }
    }
    for (int round = 0; round < kMaxSignInAttempts && m_folderWriteResult; ++round) {
        runPendingJobs(jobs, isCancelled);
        if ((isCancelled && isCancelled()) || !prepareRetries(jobs))
            break;
    }
    QList<HostResult> results;
    for (const Job &job : std::as_const(jobs)) {
        if (job.isPending && !m_folderWriteResult)
            results.append(tl::unexpected(SshRefusal{.cause = m_folderWriteResult.error().text()}));
        else
            results.append(job.result);
        // Remember a denied SSH sign-in, so that it is not tried again. A denial by sudo is not
        // stored here, because commands without sudo can still succeed.
        if (job.wasSignInDenied)
            loginFor(job.command).signInRefusal = job.result.error();
    }
    return results;
}

QStringList SshTransport::bashCommandLine(const QString &host)
{
    const QString socket = loginFor({.host = host, .script = {}}).controlPath;
    if (socket.isEmpty())
        return {};
    // The failing proxy keeps ssh from opening a new connection if the shared one refuses a
    // session.
    return {u"ssh"_s, u"-F/dev/null"_s, u"-S"_s + socket, u"-oProxyCommand=false"_s,
            u"-T"_s,  u"--"_s,          u"host"_s,        u"exec bash --norc -s"_s};
}

QStringList SshTransport::sshOptions(const Job &job)
{
    const QString user = userFor(job.command);
    const Login &login = loginFor(job.command);
    QStringList arguments{u"-oRemoteCommand=none"_s, u"-oClearAllForwardings=yes"_s};
    if (!user.isEmpty())
        arguments.append(u"-oUser="_s + user);
    if (m_sshAccess.port > 0)
        arguments.append(u"-oPort=%1"_s.arg(m_sshAccess.port));
    if (!m_sshAccess.keyFile.isEmpty())
        arguments.append(identityFileOption(m_sshAccess.keyFile));
    if (!m_sshAccess.jumpHost.isEmpty())
        arguments.append(u"-oProxyJump="_s + m_sshAccess.jumpHost);
    if (job.usesSharedConnection && !login.controlPath.isEmpty())
        arguments += {u"-oControlMaster=auto"_s, u"-oControlPersist=60"_s,
                      u"-oControlPath="_s + login.controlPath};
    else
        arguments += {u"-oControlPersist=no"_s, u"-oControlPath=none"_s};
    arguments += {u"-oConnectTimeout=15"_s, u"-oServerAliveInterval=10"_s,
                  u"-oServerAliveCountMax=3"_s, u"-oBatchMode=no"_s, u"-oFingerprintHash=sha256"_s};
    return arguments + sshPasswordOptions(!m_sshAccess.password.isEmpty());
}

ProcessCall SshTransport::sshCall(const Job &job)
{
    const QString &host = job.command.host;
    ProcessCall call = hostShellCall(job.command, job.options);
    call.arguments =
        sshOptions(job) + QStringList{job.options.usesTerminal ? u"-tt"_s : u"-T"_s, u"-enone"_s,
                                      u"--"_s, m_sshAliasByHost.value(host.toLower(), host),
                                      call.program};
    call.program = u"ssh"_s;
    call.environment.insert(u"SSH_ASKPASS"_s, m_folder.filePath(kAskpassFile));
    call.environment.insert(u"SSH_ASKPASS_REQUIRE"_s, u"force"_s);
    call.environment.insert(u"DAS_SETUP_UNKNOWN_KEY_FILE"_s, job.unknownHostKeyFile);
    // Before version 8.4, OpenSSH uses SSH_ASKPASS only if DISPLAY is set.
    if (call.environment.value(u"DISPLAY"_s).isEmpty())
        call.environment.insert(u"DISPLAY"_s, u"none"_s);
    return call;
}

QString SshTransport::userFor(const HostCommand &command) const
{
    return command.user.isEmpty() ? m_sshAccess.user : command.user;
}

SshTransport::Login &SshTransport::loginFor(const HostCommand &command)
{
    const QString key = userFor(command) + u'@' + command.host;
    if (!m_logins.contains(key)) {
        const QString path = m_folder.filePath(u"c%1"_s.arg(m_logins.size()));
        m_logins.insert(key, {.controlPath = isUsableControlPath(path) ? path : QString()});
    }
    return m_logins[key];
}

QString SshTransport::sudoPassword() const
{
    return m_sshAccess.sudoPassword.isEmpty() ? m_sshAccess.password : m_sshAccess.sudoPassword;
}

void SshTransport::runPendingJobs(QList<Job> &jobs, const CancelCheck &isCancelled)
{
    QList<Job *> started;
    QList<ProcessCall> calls;
    QSet<QString> hostsTryingSudoPassword;
    for (Job &job : jobs) {
        if (!job.isPending)
            continue;
        const Login &login = loginFor(job.command);
        const bool needsSudo = job.command.privilege != HostCommand::Privilege::SshUser;
        // Send the sudo password only to a host whose sudo has asked for it. Until sudo has
        // accepted the password, only one command may try it, because repeated failures can lock
        // the user out.
        const bool sendsPassword = needsSudo && login.sudoNeedsPassword && !login.sudoRefusal;
        if (sendsPassword && !login.isSudoPasswordAccepted) {
            if (hostsTryingSudoPassword.contains(job.command.host))
                continue;
            hostsTryingSudoPassword.insert(job.command.host);
        }
        job.options = {m_scriptOutputDelimiter, sendsPassword ? sudoPassword() : QString(),
                       needsSudo && login.sudoNeedsTerminal};
        job.wasSshPasswordAvailable = !m_sshAccess.password.isEmpty();
        calls.append(sshCall(job));
        started.append(&job);
    }
    QList<ProcessCallResult> processResults = runProcessCalls(calls, isCancelled);
    for (qsizetype i = 0; i < processResults.size(); ++i)
        handleSshResult(*started[i], calls[i], std::move(processResults[i]));
}

void SshTransport::handleSshResult(Job &job, const ProcessCall &call, ProcessCallResult exit)
{
    using enum HostShellReply::State;
    job.isPending = false;
    job.wasSignInDenied = false;
    job.unknownHostKeyFingerprint.clear();
    if (exit.reason != ProcessCallResult::Reason::Exited) {
        job.result = tl::unexpected(explainAbortedCall(exit, call));
        return;
    }
    const HostShellReply reply = parseHostShellReply(std::move(exit), m_scriptOutputDelimiter);
    job.result = toHostResult(reply, userFor(job.command));
    job.wasSignInDenied =
        reply.state == NotStarted && (job.wasRefused(SshRefusal::Kind::AccessDenied) ||
                                      job.wasRefused(SshRefusal::Kind::NeedsSshPassword));
    Login &login = loginFor(job.command);
    const bool wasSudoPasswordSent = !job.options.sudoPassword.isEmpty();
    if (job.result) {
        login.isSudoPasswordAccepted |= wasSudoPasswordSent && reply.state == RanWithSudo;
    } else if (reply.state == SudoRefused && job.wasRefused(SshRefusal::Kind::NeedsTerminal)) {
        login.sudoNeedsTerminal = true;
        job.isPending = !job.options.usesTerminal;
    } else if (job.wasRefused(SshRefusal::Kind::NoTemporarySpace)) {
        return; // sudo was not run.
    } else if (reply.state == SudoRefused && wasSudoPasswordSent) {
        login.sudoRefusal = job.result.error();
    } else if (reply.state == SudoRefused && login.sudoRefusal) {
        job.result = tl::unexpected(*login.sudoRefusal);
    } else if (const Result<QByteArray> key = readRegularFile(job.unknownHostKeyFile)) {
        QFile::remove(job.unknownHostKeyFile);
        job.unknownHostKeyFingerprint = QString::fromLatin1(key->trimmed());
        job.result = tl::unexpected(explainSshError(u"Host key verification failed"_s, {}));
    } else if (reply.state == NotStarted && job.usesSharedConnection &&
               mayHideJumpHostError(reply.result.errors)) {
        job.usesSharedConnection = false;
        job.isPending = true;
    }
}

bool SshTransport::prepareRetries(QList<Job> &jobs)
{
    // Finish all pending jobs before asking the user for host keys or passwords, so that each
    // question is asked only once.
    if (std::ranges::any_of(jobs, &Job::isPending))
        return true;
    if (askToTrustHostKeys(jobs))
        return true;
    for (Job &job : jobs) {
        if (job.wasRefused(SshRefusal::Kind::NeedsSshPassword) && !job.wasSshPasswordAvailable) {
            job.isPending = obtainPassword(PasswordKind::Ssh, job.command.host);
        } else if (job.wasRefused(SshRefusal::Kind::NeedsSudoPassword) &&
                   job.options.sudoPassword.isEmpty() && !loginFor(job.command).sudoRefusal) {
            job.isPending = obtainPassword(PasswordKind::Sudo, job.command.host);
            loginFor(job.command).sudoNeedsPassword = job.isPending;
        }
        job.usesSharedConnection = true;
    }
    return std::ranges::any_of(jobs, &Job::isPending);
}

bool SshTransport::askToTrustHostKeys(QList<Job> &jobs)
{
    QList<HostKey> keys;
    for (const Job &job : std::as_const(jobs)) {
        const HostKey key{job.command.host, job.unknownHostKeyFingerprint};
        if (!key.fingerprint.isEmpty() && !keys.contains(key) && !m_declinedHostKeys.contains(key))
            keys.append(key);
    }
    if (keys.isEmpty())
        return false;
    if (!m_signInCallbacks.trustHostKeys || !m_signInCallbacks.trustHostKeys(keys)) {
        m_declinedHostKeys += keys;
        return false;
    }
    for (const HostKey &key : std::as_const(keys))
        m_trustedKeys += key.fingerprint.toLatin1() + '\n';
    writePrivateFile(kTrustedKeysFile, m_trustedKeys);
    for (Job &job : jobs) {
        job.isPending = keys.contains(HostKey{job.command.host, job.unknownHostKeyFingerprint});
        job.usesSharedConnection = true;
    }
    return true;
}

bool SshTransport::obtainPassword(PasswordKind kind, const QString &host)
{
    const bool isForSsh = kind == PasswordKind::Ssh;
    if (!(isForSsh ? m_sshAccess.password : sudoPassword()).isEmpty())
        return true;
    if (!m_signInCallbacks.askForPassword || m_askedPasswordKinds.contains(kind))
        return false;
    m_askedPasswordKinds.append(kind);
    const QString password = m_signInCallbacks.askForPassword(kind, host);
    (isForSsh ? m_sshAccess.password : m_sshAccess.sudoPassword) = password;
    if (isForSsh && !password.isEmpty())
        writePrivateFile(kSshPasswordFile, password.toUtf8() + '\n');
    return !password.isEmpty();
}

void SshTransport::writePrivateFile(const QString &name, const QByteArray &bytes)
{
    if (m_folderWriteResult)
        m_folderWriteResult = writeFile(m_folder.filePath(name), bytes, kPrivateFileMode);
}

} // namespace das
