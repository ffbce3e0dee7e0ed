#include "operate/ssh/sshtransport.h"

#include "base/plan/sshvalues.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "operate/ssh/logging.h"
#include "operate/ssh/sshconfig.h"
#include "operate/ssh/ssherrors.h"

#include <QFile>
#include <QRegularExpression>
#include <QSet>

namespace das {

namespace {

/// The maximum number of attempts to sign in over SSH. Without a limit, a host that presents a new
/// host key on every attempt would cause an endless loop.
constexpr int kMaxSignInAttempts = 16;
constexpr std::chrono::seconds kSignInTimeout(60);

const QString kAskpassFile = u"askpass"_s;
const QString kSshPasswordFile = u"ssh-password"_s;
const QString kProxyErrorsSuffix = u".errors"_s;
const QString kJumpQuestionFile = u"jump-question"_s;
const QString kTrustedKeysFile = u"trusted-keys"_s;

/// The shell script that ssh runs (as SSH_ASKPASS) instead of prompting the user. It reads its
/// answers from files. It records the fingerprint of an unknown host key, or a server's prompt that
/// it cannot answer, so that SshTransport can ask the user. It never supplies the passphrase of a
/// private key.
///
/// If this script only failed at a server's prompt, ssh would send an empty password. It therefore
/// ends ssh instead.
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
        echo "$key" >"$DAS_SETUP_QUESTION_FILE"
        echo no
    fi
    ;;
"Enter passphrase"* | "Enter PIN"* | *"(yes/no"*) exit 1 ;;
*)
    [ -z "$SSH_ASKPASS_PROMPT" ] || exit 1 # This is only a notice or a confirmation.
    login=${1#\(}
    file=$folder/password-${login%%[\'\)]*}
    [ -f "$file" ] || file=$DAS_SETUP_PASSWORD_FILE
    case $1 in *[Pp]assword*) cat "$file" 2>/dev/null && exit ;; esac
    printf 'prompt %s\n' "$1" >"$DAS_SETUP_QUESTION_FILE"
    kill -KILL "$PPID"
    exit 1
    ;;
esac
)sh";

/// Returns whether ssh can create a socket at `path`. A socket path has at most 107 bytes, of which
/// ssh needs 17 for a temporary suffix.
bool isUsableControlPath(const QString &path)
{
    static const QRegularExpression validControlPathPattern(uR"(\A[A-Za-z0-9_./-]{1,86}\z)"_s);
    return validControlPathPattern.match(path).hasMatch();
}

/// Returns the name of the file from which the askpass script takes the password of `jumpHost`.
QString jumpPasswordFile(QString jumpHost)
{
    return u"password-"_s + jumpHost.remove(u'/');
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

/// Returns the options that every connection has. `controlPath` is its socket, or empty if it is
/// not shared. `proxyControlPath` is the socket of its jump host, or empty.
QStringList connectionOptions(const QString &controlPath, const QString &proxyControlPath,
                              bool hasPassword)
{
    QStringList arguments{u"-oRemoteCommand=none"_s,    u"-oClearAllForwardings=yes"_s,
                          u"-oConnectTimeout=15"_s,     u"-oServerAliveInterval=10"_s,
                          u"-oServerAliveCountMax=3"_s, u"-oBatchMode=no"_s,
                          u"-oFingerprintHash=sha256"_s};
    if (controlPath.isEmpty())
        arguments += {u"-oControlPersist=no"_s, u"-oControlPath=none"_s};
    else
        arguments += {u"-oControlMaster=auto"_s, u"-oControlPersist=60"_s,
                      u"-oControlPath="_s + controlPath};
    // The failing proxy keeps the inner ssh from opening a connection of its own. A shared
    // connection discards the errors of its proxy, so these go into a file.
    if (!proxyControlPath.isEmpty())
        arguments +=
            {u"-oProxyUseFdpass=no"_s,
             u"-oProxyCommand=ssh -F/dev/null -S%1 -E%2 -oProxyCommand=false -W '[%h]:%p' host"_s
                 .arg(proxyControlPath, controlPath + kProxyErrorsSuffix)};
    return arguments + sshPasswordOptions(hasPassword);
}

/// Reads and deletes the errors that the proxy of the connection with `controlPath` has logged.
QByteArray takeProxyErrors(const QString &controlPath)
{
    const QString file = controlPath + kProxyErrorsSuffix;
    const QByteArray errors = readRegularFile(file).value_or(QByteArray());
    QFile::remove(file);
    return errors;
}

/// Returns the call that prints the effective settings for the `destination` arguments.
ProcessCall settingsCall(const QStringList &destination)
{
    return {.program = u"ssh"_s,
            .arguments = QStringList(u"-G"_s) + destination,
            .timeout = kSignInTimeout};
}

/// A question of ssh that the askpass script could not answer.
struct OpenQuestion {
    TransportError refusal;
    QString fingerprint = {}; ///< Set for an unknown host key.
    QString host = {};        ///< The server that has asked for a password, if its prompt names it.
};

/// Reads and deletes the file in which the askpass script has recorded a question, if it exists.
std::optional<OpenQuestion> takeOpenQuestion(const QString &file, const QString &user)
{
    static const QRegularExpression promptPattern(uR"(\Aprompt \(?([\w.@\\-]+@[\w.:-]+)[')])"_s);
    const Result<QByteArray> bytes = readRegularFile(file);
    if (!bytes)
        return std::nullopt;
    QFile::remove(file);
    const QString text = QString::fromUtf8(*bytes).trimmed();
    if (!text.startsWith("prompt"_L1))
        return OpenQuestion{explainSshError(u"Host key verification failed"_s, {}), text};
    const QRegularExpressionMatch prompt = promptPattern.match(text);
    return OpenQuestion{.refusal = explainSshError(u"Permission denied (password)"_s,
                                                   prompt.hasMatch() ? prompt.captured(1) : user),
                        .host = prompt.captured(1)};
}

bool isDenial(const TransportError &refusal)
{
    return refusal.kind == TransportError::Kind::AccessDenied ||
           refusal.kind == TransportError::Kind::NeedsSshPassword;
}

/// Returns whether ssh's error output only says that the connection was closed. The real cause may
/// then be an error on a jump host, whose message ssh discards when ControlPersist is on.
bool mayHideJumpHostError(const QString &errors)
{
    return errors.contains("_exchange_identification"_L1) ||
           errors.contains("closed by UNKNOWN"_L1);
}

/// A connection that ends before a command has started was not lost, but never made.
TransportError asSignInRefusal(TransportError refusal)
{
    if (refusal.kind == TransportError::Kind::ConnectionLost)
        refusal.kind = TransportError::Kind::Unreachable;
    return refusal;
}

HostResult toHostResult(const HostShellReply &reply, const QString &user)
{
    using enum HostShellReply::State;
    const ScriptOutput &result = reply.result;
    if (reply.state == RanAsSshUser || reply.state == RanWithSudo ||
        (reply.state != SudoRefused && result.exitCode == 0))
        return result;
    if (reply.state == Interrupted)
        return std::unexpected(TransportError{TransportError::Kind::ConnectionLost,
                                              Text::tr("The connection to the host was lost")});
    // If standard error is empty, look for the cause of the failure in standard output. A login
    // shell such as nologin prints its refusal there.
    const bool hasErrors = !result.errors.trimmed().isEmpty();
    return std::unexpected(asSignInRefusal(explainSshError(
        hasErrors ? result.errors : QString::fromUtf8(result.output.right(kMaxErrorOutputBytes)),
        user)));
}

/// Returns the reason why ssh must not be started for `user` on `host`, or std::nullopt if all
/// values are valid.
std::optional<TransportError> refusalOfInvalidValue(const SshAccess &access, const QString &host,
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
    return TransportError{.cause = invalidValues.first().message,
                          .remedy = invalidValues.first().remedy};
}

} // namespace

QString passwordQuestion(PasswordKind kind, const QString &host)
{
    if (kind == PasswordKind::JumpHost)
        return Text::tr("Password for the jump host %1").arg(host);
    return (kind == PasswordKind::Ssh ? Text::tr("Password for SSH on %1")
                                      : Text::tr("Password for sudo on %1"))
        .arg(host);
}

/// A remote command with its result and its sign-in state. The command is retried after the user
/// has accepted a host key or entered a password.
struct SshTransport::Job {
    HostCommand command;
    QString questionFile; ///< The file in which the askpass script records an open question.
    HostResult result = std::unexpected(TransportError());
    bool isPending = true;
    bool usesSharedConnection = true;
    bool wasSshPasswordAvailable = false;
    bool wasSignInDenied = false;
    HostShellOptions options = {};
    OpenQuestion question = {};

    bool wasRefused(TransportError::Kind kind) const
    {
        return !result && result.error().kind == kind;
    }
    /// Ends the job without running it, and without a question about a password.
    void refuse(const TransportError &refusal)
    {
        result = std::unexpected(refusal);
        question = {};
        isPending = false;
        wasSshPasswordAvailable = true;
    }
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
    for (const auto &[jumpHost, password] : m_sshAccess.jumpHostPasswords.asKeyValueRange()) {
        if (!password.isEmpty())
            writePrivateFile(jumpPasswordFile(jumpHost), password.toUtf8() + '\n');
    }
}

SshTransport::~SshTransport()
{
    constexpr std::chrono::seconds kExitTimeout(5);
    QList<ProcessCall> exitRequests;
    for (const QString &controlPath : std::as_const(m_controlPaths)) {
        if (QFile::exists(controlPath))
            exitRequests.append(
                {.program = u"ssh"_s,
                 .arguments = {u"-F/dev/null"_s, u"-Oexit"_s, u"-S"_s + controlPath, u"host"_s},
                 .timeout = kExitTimeout});
    }
    runProcessCalls(exitRequests, {});
    // ssh also removes its socket, but could do so while the socket's folder is being deleted.
    for (const QString &controlPath : std::as_const(m_controlPaths))
        QFile::remove(controlPath);
}

QList<HostResult> SshTransport::run(const QList<HostCommand> &commands,
                                    const CancelCheck &isCancelled)
{
    QList<Job> jobs;
    for (const HostCommand &command : commands) {
        jobs.append({command, m_folder.filePath(u"question-%1"_s.arg(jobs.size()))});
        std::optional<TransportError> refusal =
            refusalOfInvalidValue(m_sshAccess, command.host, userFor(command));
        if (!refusal)
            refusal = loginFor(command).signInRefusal;
        if (refusal)
            jobs.last().refuse(*refusal);
    }
    // A jump host that has denied access is not tried again, but one that was unreachable is.
    m_jumpConnections.removeIf([](QHash<QString, Connection>::iterator connection) {
        return !*connection && !isDenial(connection->error());
    });
    findJumpHosts(jobs, isCancelled);
    for (int round = 0; round < kMaxSignInAttempts && m_folderWriteResult; ++round) {
        runPendingJobs(jobs, isCancelled);
        if ((isCancelled && isCancelled()) || !prepareRetries(jobs))
            break;
    }
    QList<HostResult> results;
    for (const Job &job : std::as_const(jobs)) {
        if (job.isPending && !m_folderWriteResult)
            results.append(
                std::unexpected(TransportError{.cause = m_folderWriteResult.error().text()}));
        else
            results.append(job.result);
        // Remember a denied SSH sign-in, so that it is not tried again. A denial by sudo is not
        // stored here, because commands without sudo can still succeed.
        if (job.wasSignInDenied)
            loginFor(job.command).signInRefusal = job.result.error();
    }
    return results;
}

std::function<HostResult(const CancelCheck &)> SshTransport::prepare(const HostCommand &command)
{
    const QString questionFile =
        m_folder.filePath(u"prepared-question-%1"_s.arg(m_preparedCommandCount++));
    const ProcessCall call = sshCall(
        {.command = command, .questionFile = questionFile, .options = shellOptionsFor(command)});
    return [call, questionFile, delimiter = m_scriptOutputDelimiter,
            user = userFor(command)](const CancelCheck &isCancelled) -> HostResult {
        const ProcessCallResult exit = runProcessCall(call, isCancelled);
        if (exit.reason != ProcessCallResult::Reason::Exited)
            return std::unexpected(explainAbortedCall(exit, call));
        if (const std::optional<OpenQuestion> question = takeOpenQuestion(questionFile, user))
            return std::unexpected(question->refusal);
        return toHostResult(parseHostShellReply(exit, delimiter), user);
    };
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

void SshTransport::findJumpHosts(const QList<Job> &jobs, const CancelCheck &isCancelled)
{
    QList<HostCommand> commands;
    QList<ProcessCall> calls;
    for (const Job &job : jobs) {
        if (!job.isPending || loginFor(job.command).jumpHosts)
            continue;
        // Without sockets, no connection can be shared, and ssh handles the jump hosts itself.
        Login &login = loginFor(job.command);
        login.jumpHosts = login.controlPath.isEmpty()
                              ? QStringList()
                              : m_sshAccess.jumpHost.split(u',', Qt::SkipEmptyParts);
        if (!login.controlPath.isEmpty() && m_sshAccess.jumpHost.isEmpty()) {
            commands.append(job.command);
            calls.append(settingsCall(destinationOf(job.command)));
        }
    }
    const QList<ProcessCallResult> results = runProcessCalls(calls, isCancelled);
    for (qsizetype i = 0; i < results.size(); ++i)
        loginFor(commands[i]).jumpHosts = jumpHostsInSettings(QString::fromUtf8(results[i].output));
}

SshTransport::Connection SshTransport::connectToJumpHosts(const QStringList &route,
                                                          const CancelCheck &isCancelled)
{
    if (route.isEmpty())
        return QString();
    const QString key = route.join(u',');
    // An unused connection ends after a minute, and removes its socket.
    if (const auto known = m_jumpConnections.constFind(key);
        known != m_jumpConnections.cend() && (!*known || QFile::exists(**known)))
        return *known;
    m_jumpConnections.insert(
        key, std::unexpected(TransportError{
                 .cause = Text::tr("The jump hosts of your SSH configuration form a loop")}));
    QStringList earlierHosts = route.first(route.size() - 1);
    if (earlierHosts.isEmpty())
        earlierHosts = jumpHostsInSettings(QString::fromUtf8(
            runProcessCalls({settingsCall(destinationArguments(key))}, isCancelled)
                .first()
                .output));
    // A new connection gets the socket of the previous one, which prepared commands still name.
    if (!m_jumpControlPaths.contains(key))
        m_jumpControlPaths.insert(key, newControlPath());
    Connection connection =
        connectToJumpHosts(earlierHosts, isCancelled).and_then([&](const QString &proxy) {
            return signInToJumpHost(route.last(), m_jumpControlPaths.value(key), proxy, isCancelled)
                .transform_error([&route](TransportError refusal) {
                    refusal.cause = Text::tr("Jump host %1: %2").arg(route.last(), refusal.cause);
                    return refusal;
                });
        });
    m_jumpConnections.insert(key, connection);
    return connection;
}

SshTransport::Connection SshTransport::signInToJumpHost(const QString &jumpHost,
                                                        const QString &controlPath,
                                                        const QString &proxyControlPath,
                                                        const CancelCheck &isCancelled)
{
    const QString questionFile = m_folder.filePath(kJumpQuestionFile);
    TransportError refusal;
    for (int attempt = 0; attempt < kMaxSignInAttempts; ++attempt) {
        const QString password =
            m_sshAccess.jumpHostPasswords.value(jumpHost, m_sshAccess.password);
        const QString passwordFile = m_folder.filePath(
            m_sshAccess.jumpHostPasswords.contains(jumpHost) ? jumpPasswordFile(jumpHost)
                                                             : kSshPasswordFile);
        // With -f and -N, ssh runs no command there, and ends as soon as it has signed in.
        const ProcessCall call{
            .program = u"ssh"_s,
            .arguments = connectionOptions(controlPath, proxyControlPath, !password.isEmpty()) +
                         QStringList{u"-f"_s, u"-N"_s} + destinationArguments(jumpHost),
            .timeout = kSignInTimeout,
            .environment = sshEnvironment(passwordFile, questionFile)};
        const ProcessCallResult exit = runProcessCalls({call}, isCancelled).first();
        if (exit.reason != ProcessCallResult::Reason::Exited)
            return std::unexpected(explainAbortedCall(exit, call));
        if (exit.code == 0)
            return controlPath;
        const OpenQuestion question =
            takeOpenQuestion(questionFile, {})
                .value_or(OpenQuestion{explainSshError(
                    QString::fromUtf8(takeProxyErrors(controlPath) + exit.errors), {})});
        refusal = question.refusal;
        if (refusal.kind == TransportError::Kind::NeedsSshPassword
                ? !obtainJumpHostPassword(jumpHost)
                : question.fingerprint.isEmpty() ||
                      !trust({{jumpHost, question.fingerprint, true}}))
            break;
    }
    return std::unexpected(asSignInRefusal(refusal));
}

/// Returns true if the user has just entered a password for `jumpHost`.
bool SshTransport::obtainJumpHostPassword(const QString &jumpHost)
{
    if (!m_signInCallbacks.askForPassword || m_sshAccess.jumpHostPasswords.contains(jumpHost))
        return false;
    const QString password = m_signInCallbacks.askForPassword(PasswordKind::JumpHost, jumpHost);
    m_sshAccess.setPassword(PasswordKind::JumpHost, jumpHost, password);
    if (!password.isEmpty())
        writePrivateFile(jumpPasswordFile(jumpHost), password.toUtf8() + '\n');
    return !password.isEmpty();
}

/// Returns an unused path for the socket of a connection, or an empty string if ssh cannot use it.
QString SshTransport::newControlPath()
{
    const QString path = m_folder.filePath(u"c%1"_s.arg(m_controlPaths.size()));
    return isUsableControlPath(path) ? m_controlPaths.emplaceBack(path) : QString();
}

QProcessEnvironment SshTransport::sshEnvironment(const QString &passwordFile,
                                                 const QString &questionFile) const
{
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"SSH_ASKPASS"_s, m_folder.filePath(kAskpassFile));
    environment.insert(u"SSH_ASKPASS_REQUIRE"_s, u"force"_s);
    environment.insert(u"DAS_SETUP_PASSWORD_FILE"_s, passwordFile);
    environment.insert(u"DAS_SETUP_QUESTION_FILE"_s, questionFile);
    // Before version 8.4, OpenSSH uses SSH_ASKPASS only if DISPLAY is set.
    if (environment.value(u"DISPLAY"_s).isEmpty())
        environment.insert(u"DISPLAY"_s, u"none"_s);
    return environment;
}

/// Returns the last arguments of ssh before the remote command, which name the user and the host.
QStringList SshTransport::destinationOf(const HostCommand &command) const
{
    QStringList arguments;
    if (const QString user = userFor(command); !user.isEmpty())
        arguments.append(u"-oUser="_s + user);
    if (m_sshAccess.port > 0)
        arguments.append(u"-oPort=%1"_s.arg(m_sshAccess.port));
    return arguments << u"--"_s << m_sshAliasByHost.value(command.host.toLower(), command.host);
}

HostShellOptions SshTransport::shellOptionsFor(const HostCommand &command)
{
    const Login &login = loginFor(command);
    const bool needsSudo = command.privilege != HostCommand::Privilege::SshUser;
    // Only a host whose sudo has asked for the password gets it.
    const bool sendsPassword = needsSudo && login.sudoNeedsPassword && !login.sudoRefusal;
    return {m_scriptOutputDelimiter, sendsPassword ? sudoPassword() : QString(),
            needsSudo && login.sudoNeedsTerminal};
}

ProcessCall SshTransport::sshCall(const Job &job)
{
    const Login &login = loginFor(job.command);
    ProcessCall call = hostShellCall(job.command, job.options);
    call.arguments = connectionOptions(job.usesSharedConnection ? login.controlPath : QString(),
                                       login.jumpControlPath, !m_sshAccess.password.isEmpty());
    if (!m_sshAccess.keyFile.isEmpty())
        call.arguments.append(identityFileOption(m_sshAccess.keyFile));
    if (!m_sshAccess.jumpHost.isEmpty() && login.jumpControlPath.isEmpty())
        call.arguments.append(u"-oProxyJump="_s + m_sshAccess.jumpHost);
    call.arguments << (job.options.usesTerminal ? u"-tt"_s : u"-T"_s) << u"-enone"_s
                   << destinationOf(job.command) << call.program;
    call.program = u"ssh"_s;
    call.environment = sshEnvironment(m_folder.filePath(kSshPasswordFile), job.questionFile);
    return call;
}

QString SshTransport::userFor(const HostCommand &command) const
{
    return command.user.isEmpty() ? m_sshAccess.user : command.user;
}

SshTransport::Login &SshTransport::loginFor(const HostCommand &command)
{
    const QString key = userFor(command) + u'@' + command.host;
    if (!m_logins.contains(key))
        m_logins.insert(key, {.controlPath = newControlPath()});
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
        Login &login = loginFor(job.command);
        const Connection jump =
            connectToJumpHosts(login.jumpHosts.value_or(QStringList()), isCancelled);
        if (!jump) {
            job.refuse(jump.error());
            continue;
        }
        login.jumpControlPath = *jump;
        job.options = shellOptionsFor(job.command);
        // Until sudo has accepted the password, only one command may try it, because repeated
        // failures can lock the user out.
        if (!job.options.sudoPassword.isEmpty() && !login.isSudoPasswordAccepted) {
            if (hostsTryingSudoPassword.contains(job.command.host))
                continue;
            hostsTryingSudoPassword.insert(job.command.host);
        }
        job.wasSshPasswordAvailable = !m_sshAccess.password.isEmpty();
        calls.append(sshCall(job));
        started.append(&job);
    }
    QList<ProcessCallResult> processResults = runProcessCalls(calls, isCancelled);
    for (qsizetype i = 0; i < processResults.size(); ++i) {
        Job &job = *started[i];
        handleSshResult(job, calls[i], std::move(processResults[i]));
        if (!job.result)
            qCInfo(lcSsh).noquote() << job.command.host + u':' << job.result.error().cause;
    }
}

void SshTransport::handleSshResult(Job &job, const ProcessCall &call, ProcessCallResult exit)
{
    using enum HostShellReply::State;
    job.isPending = false;
    job.wasSignInDenied = false;
    job.question = {};
    if (exit.reason != ProcessCallResult::Reason::Exited) {
        job.result = std::unexpected(explainAbortedCall(exit, call));
        return;
    }
    Login &login = loginFor(job.command);
    if (!login.jumpControlPath.isEmpty())
        exit.errors.prepend(takeProxyErrors(login.controlPath));
    const HostShellReply reply = parseHostShellReply(std::move(exit), m_scriptOutputDelimiter);
    job.result = toHostResult(reply, userFor(job.command));
    const std::optional<OpenQuestion> question =
        takeOpenQuestion(job.questionFile, userFor(job.command));
    if (question && !job.result) {
        job.question = *question;
        job.result = std::unexpected(question->refusal);
    }
    job.wasSignInDenied = reply.state == NotStarted && !job.result && isDenial(job.result.error());
    const bool wasSudoPasswordSent = !job.options.sudoPassword.isEmpty();
    if (job.result) {
        login.isSudoPasswordAccepted |= wasSudoPasswordSent && reply.state == RanWithSudo;
    } else if (reply.state == SudoRefused && job.wasRefused(TransportError::Kind::NeedsTerminal)) {
        login.sudoNeedsTerminal = true;
        job.isPending = !job.options.usesTerminal;
    } else if (job.wasRefused(TransportError::Kind::NoTemporarySpace)) {
        return; // sudo was not run.
    } else if (reply.state == SudoRefused && wasSudoPasswordSent) {
        login.sudoRefusal = job.result.error();
    } else if (reply.state == SudoRefused && login.sudoRefusal) {
        job.result = std::unexpected(*login.sudoRefusal);
    } else if (reply.state == NotStarted && !question && login.jumpControlPath.isEmpty() &&
               job.usesSharedConnection && mayHideJumpHostError(reply.result.errors)) {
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
    QSet<QString> answeredJumpHosts;
    for (Job &job : jobs) {
        // Without a password, ssh shows no prompt of the node. So a prompt comes from a jump host
        // to which ssh itself connects.
        if (const QString asker = job.question.host;
            !asker.isEmpty() && !job.wasSshPasswordAvailable) {
            if (obtainJumpHostPassword(asker))
                answeredJumpHosts.insert(asker);
            job.isPending = answeredJumpHosts.contains(asker);
        } else if (job.wasRefused(TransportError::Kind::NeedsSshPassword) &&
                   !job.wasSshPasswordAvailable) {
            job.isPending = obtainPassword(PasswordKind::Ssh, job.command.host);
        } else if (job.wasRefused(TransportError::Kind::NeedsSudoPassword) &&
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
        const HostKey key{job.command.host, job.question.fingerprint};
        if (!key.fingerprint.isEmpty() && !keys.contains(key) && !m_declinedHostKeys.contains(key))
            keys.append(key);
    }
    if (keys.isEmpty() || !trust(keys))
        return false;
    for (Job &job : jobs) {
        job.isPending = keys.contains(HostKey{job.command.host, job.question.fingerprint});
        job.usesSharedConnection = true;
    }
    return true;
}

bool SshTransport::trust(const QList<HostKey> &keys)
{
    if (m_declinedHostKeys.contains(keys.first()))
        return false;
    if (!m_signInCallbacks.trustHostKeys || !m_signInCallbacks.trustHostKeys(keys)) {
        m_declinedHostKeys += keys;
        return false;
    }
    for (const HostKey &key : keys)
        m_trustedKeys += key.fingerprint.toLatin1() + '\n';
    writePrivateFile(kTrustedKeysFile, m_trustedKeys);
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
    m_sshAccess.setPassword(kind, host, password);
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
