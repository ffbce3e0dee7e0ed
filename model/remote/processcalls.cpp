#include "remote/processcalls.h"

#include "support/fileio.h"

#include <QDeadlineTimer>
#include <QFile>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <fcntl.h>
#include <list>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>
#include <vector>

namespace das {

namespace {

constexpr size_t kMaxParallelCalls = 20;
constexpr int kCancelCheckIntervalMs = 100;
constexpr size_t kReadChunkBytes = 65536;

/// A list of strings in the form that exec() takes.
class ExecStringArray {
public:
    explicit ExecStringArray(const QStringList &strings)
    {
        for (const QString &string : strings)
            m_stringPointers.push_back(m_encodedStrings.emplace_back(string.toLocal8Bit()).data());
        m_stringPointers.push_back(nullptr);
    }
    char *const *data() const { return m_stringPointers.data(); }

private:
    std::list<QByteArray> m_encodedStrings;
    std::vector<char *> m_stringPointers;
};

void closeStream(int &descriptor)
{
    if (descriptor >= 0)
        ::close(std::exchange(descriptor, -1));
}

/// Creates a connected pair of sockets for communicating with a child process. Sockets are used
/// instead of a pipe because they can be written without the risk of SIGPIPE.
bool openSocketPair(int &parentSocket, int &childSocket)
{
    std::array<int, 2> socketEnds{-1, -1};
    const bool isPairCreated =
        ::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, socketEnds.data()) == 0;
    parentSocket = socketEnds[0];
    childSocket = socketEnds[1];
    return isPairCreated;
}

/// Reads available data from `descriptor` without blocking, and appends it to `bytes`. Closes the
/// descriptor at the end of the stream. Returns false if no data was read.
bool readChunk(int &descriptor, QByteArray &bytes)
{
    if (descriptor < 0)
        return false;
    std::array<char, kReadChunkBytes> chunk; // NOLINT(cppcoreguidelines-pro-type-member-init)
    const ssize_t count = ::recv(descriptor, chunk.data(), chunk.size(), MSG_DONTWAIT);
    if (count > 0)
        bytes.append(chunk.data(), count);
    else if (count == 0 || (errno != EAGAIN && errno != EINTR))
        closeStream(descriptor);
    return count > 0;
}

/// A running ssh process, whose output and exit code are stored in an ProcessCallResult. The
/// destructor kills the process if it still runs.
class SshProcess {
public:
    SshProcess(const ProcessCall &call, ProcessCallResult &exit)
        : m_sshCall(call),
          m_result(exit),
          m_deadline(call.timeout),
          m_isReadyForInput(call.readyForInputMarker.isEmpty())
    {
        ChildStreams child;
        if (openSocketPair(m_streams.input, child.input) &&
            openSocketPair(m_streams.output, child.output) &&
            openSocketPair(m_streams.errors, child.errors))
            m_pid =
                spawnInNewSession(QStringList(u"ssh"_s) + call.arguments, call.environment, child);
        if (m_pid < 0)
            m_result = {.reason = ProcessCallResult::Reason::NotStarted, .code = errno};
        for (int *descriptor : {&child.input, &child.output, &child.errors})
            closeStream(*descriptor);
    }

    ~SshProcess()
    {
        if (m_pid > 0) {
            ::kill(-m_pid, SIGKILL); // The group includes any ssh process for a jump host.
            ::waitpid(m_pid, nullptr, 0);
        }
        for (int *descriptor : {&m_streams.input, &m_streams.output, &m_streams.errors})
            closeStream(*descriptor);
    }
    Q_DISABLE_COPY_MOVE(SshProcess)

    void addPollRequests(std::vector<pollfd> &pollRequests) const
    {
        pollRequests.push_back({m_isReadyForInput ? m_streams.input : -1, POLLOUT, 0});
        pollRequests.push_back({m_streams.output, POLLIN, 0});
        pollRequests.push_back({m_streams.errors, POLLIN, 0});
    }

    /// Reads the available output of ssh and writes pending input to it, without blocking. Returns
    /// true if ssh has exited, has timed out or has printed too much.
    bool transferDataAndCheckExit()
    {
        if (m_pid < 0)
            return true;
        const bool hasReadData = readStreams();
        writeInput();
        if (m_result.output.size() > kMaxFileSizeBytes) {
            m_result = {.reason = ProcessCallResult::Reason::TooMuchOutput};
            return true;
        }
        if (m_deadline.hasExpired()) {
            m_result.reason = ProcessCallResult::Reason::TimedOut;
            return true;
        }
        const bool areOutputStreamsClosed = m_streams.output < 0 && m_streams.errors < 0;
        return (areOutputStreamsClosed || !hasReadData) && collectExitCode(areOutputStreamsClosed);
    }

private:
    bool readStreams()
    {
        const bool hasOutput = readChunk(m_streams.output, m_result.output);
        const bool hasErrors = readChunk(m_streams.errors, m_result.errors);
        if (m_result.errors.size() > kMaxErrorOutputBytes)
            m_result.errors = m_result.errors.last(kMaxErrorOutputBytes);
        if (hasOutput && !m_isReadyForInput) {
            const qsizetype from = m_result.output.size() - 2 * qsizetype(kReadChunkBytes);
            m_isReadyForInput = m_result.output.indexOf(m_sshCall.readyForInputMarker,
                                                        std::max<qsizetype>(from, 0)) >= 0;
        }
        return hasOutput || hasErrors;
    }

    void writeInput()
    {
        if (!m_isReadyForInput || m_streams.input < 0)
            return;
        const QByteArrayView unwrittenInput =
            QByteArrayView(m_sshCall.input).sliced(m_writtenBytes);
        const ssize_t count = ::send(m_streams.input, unwrittenInput.data(),
                                     size_t(unwrittenInput.size()), MSG_DONTWAIT | MSG_NOSIGNAL);
        if (count == unwrittenInput.size() || (count < 0 && errno != EAGAIN && errno != EINTR))
            closeStream(m_streams.input);
        else if (count > 0)
            m_writtenBytes += count;
    }

    /// Returns true and stores the exit code if ssh has exited. Blocks only if
    /// `areOutputStreamsClosed` is true, because ssh is then about to exit. The streams can also
    /// stay open after ssh has exited, because its ProxyCommand inherits them.
    bool collectExitCode(bool areOutputStreamsClosed)
    {
        int status = -1;
        const pid_t endedPid = ::waitpid(m_pid, &status, areOutputStreamsClosed ? 0 : WNOHANG);
        if (endedPid == 0 || (endedPid < 0 && errno == EINTR))
            return false;
        m_pid = -1;
        while (readStreams() && m_result.output.size() <= kMaxFileSizeBytes &&
               !m_deadline.hasExpired()) {
        }
        m_result.reason = ProcessCallResult::Reason::Exited;
        m_result.code = WIFEXITED(status) ? WEXITSTATUS(status) : kSshFailureCode;
        return true;
    }

    const ProcessCall &m_sshCall;
    ProcessCallResult &m_result;
    QDeadlineTimer m_deadline;
    bool m_isReadyForInput;
    pid_t m_pid = -1;
    ChildStreams m_streams; ///< The descriptors connected to ssh's stdin, stdout and stderr.
    qsizetype m_writtenBytes = 0;
};

/// Runs in the child process after fork(), where only async-signal-safe functions are allowed.
/// Returns only if it fails, with errno set.
void execInNewSession(const ExecStringArray &command, const ExecStringArray &environment,
                      const ChildStreams &streams)
{
    int target = STDIN_FILENO;
    for (const int stream : {streams.input, streams.output, streams.errors}) {
        const int source = stream >= 0 ? stream : ::open("/dev/null", O_RDWR | O_CLOEXEC);
        // Clear the close-on-exec flag explicitly, because dup2() leaves it set if both descriptors
        // are the same.
        if (::dup2(source, target) < 0 || ::fcntl(target, F_SETFD, 0) < 0)
            return;
        ++target;
    }
    if (::setsid() >= 0)
        ::execvpe(*command.data(), command.data(), environment.data());
}

} // namespace

// This function uses fork() and exec(), because posix_spawn() can create a new session only since
// glibc 2.26, and DAS Setup must also run with glibc 2.17.
pid_t spawnInNewSession(const QStringList &command, const QStringList &environment,
                        const ChildStreams &streams)
{
    const ExecStringArray arguments(command);
    const ExecStringArray variables(environment);
    // If exec() fails, the child process sends its errno to the parent through this socket pair. If
    // exec() succeeds, the child's socket is closed and the parent receives nothing.
    int parentSocket = -1;
    int childSocket = -1;
    if (!openSocketPair(parentSocket, childSocket))
        return -1;
    pid_t pid = ::fork();
    if (pid == 0) {
        execInNewSession(arguments, variables, streams);
        const int childErrno = errno;
        ::send(childSocket, &childErrno, sizeof childErrno, MSG_NOSIGNAL);
        ::_exit(EXIT_FAILURE);
    }
    int error = pid < 0 ? errno : 0;
    closeStream(childSocket);
    while (::recv(parentSocket, &error, sizeof error, MSG_WAITALL) < 0 && errno == EINTR) {
    }
    closeStream(parentSocket);
    if (pid > 0 && error != 0)
        ::waitpid(std::exchange(pid, -1), nullptr, 0);
    errno = error;
    return pid;
}

QList<ProcessCallResult> runProcessCalls(const QList<ProcessCall> &calls,
                                         const CancelCheck &isCancelled)
{
    QList<ProcessCallResult> processResults(calls.size());
    std::list<SshProcess> running;
    qsizetype nextCallIndex = 0;
    while ((nextCallIndex < calls.size() || !running.empty()) && !(isCancelled && isCancelled())) {
        std::vector<pollfd> pollRequests;
        for (const SshProcess &process : running)
            process.addPollRequests(pollRequests);
        if (nextCallIndex < calls.size() && running.size() < kMaxParallelCalls) {
            running.emplace_back(calls[nextCallIndex], processResults[nextCallIndex]);
            ++nextCallIndex;
        } else {
            ::poll(pollRequests.data(), pollRequests.size(), kCancelCheckIntervalMs);
        }
        running.remove_if([](SshProcess &process) { return process.transferDataAndCheckExit(); });
    }
    running.clear();
    return processResults;
}

void closeSharedConnection(const QString &controlPath)
{
    // These bytes ask the ssh master process (ControlMaster) to exit. They encode the messages
    // MUX_MSG_HELLO and MUX_C_TERMINATE (see PROTOCOL.mux in OpenSSH). The master's replies have
    // the same size as these messages.
    QByteArray terminateRequest =
        QByteArray::fromHex("00000008 00000001 00000004 00000008 10000005 00000000");
    constexpr timeval replyTimeout{.tv_sec = 0, .tv_usec = 200'000};
    sockaddr_un address{};
    address.sun_family = AF_UNIX;
    qstrncpy(std::data(address.sun_path), QFile::encodeName(controlPath).constData(),
             sizeof address.sun_path);
    int controlSocket = ::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    ::setsockopt(controlSocket, SOL_SOCKET, SO_RCVTIMEO, &replyTimeout, sizeof replyTimeout);
    // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast)
    if (::connect(controlSocket, reinterpret_cast<const sockaddr *>(&address), sizeof address) ==
            0 &&
        ::send(controlSocket, terminateRequest.constData(), size_t(terminateRequest.size()),
               MSG_NOSIGNAL) > 0)
        ::recv(controlSocket, terminateRequest.data(), size_t(terminateRequest.size()),
               MSG_WAITALL);
    closeStream(controlSocket);
    // Remove the control socket now. ssh also removes it when it exits, but that could happen while
    // this program is already deleting the socket's folder.
    QFile::remove(controlPath);
}

} // namespace das
