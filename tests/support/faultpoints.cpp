#include "support/faultpoints.h"

#include <dlfcn.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <csignal>
#include <cstdarg>

namespace {

das::test::InjectedFault injectedFault = das::test::InjectedFault::None;
int firstFailingCallNumber = 0;
int callCount = 0;
bool hasUnsyncedWrite = false; ///< Whether a file was written since the last syncfs().
bool hasUnsyncedRename = false;
int renameBeforeSyncCount = 0;

enum class RequiredResource { DiskSpace, Nothing };

/// Counts an intercepted file system call. Returns false and sets errno if the call must fail
/// because of the injected fault.
bool countCallAndCheckAllowed(RequiredResource requirement)
{
    using das::test::InjectedFault;
    ++callCount;
    if (injectedFault == InjectedFault::None || callCount < firstFailingCallNumber)
        return true;
    switch (injectedFault) {
    case InjectedFault::None:
        return true;
    case InjectedFault::Kill:
        ::raise(SIGKILL);
        return false;
    case InjectedFault::NoSpace:
        errno = ENOSPC;
        return requirement == RequiredResource::Nothing;
    case InjectedFault::Fail:
        break;
    }
    errno = EIO;
    return callCount > firstFailingCallNumber;
}

template <typename Function>
Function findLibcFunction(const char *name, Function)
{
    return reinterpret_cast<Function>(::dlsym(RTLD_NEXT, name));
}

} // namespace

namespace das::test {

void injectFaultAtCall(InjectedFault fault, int callNumber)
{
    injectedFault = fault;
    firstFailingCallNumber = callNumber;
    callCount = renameBeforeSyncCount = 0;
    hasUnsyncedWrite = hasUnsyncedRename = false;
}

int fileSystemCallCount()
{
    return callCount;
}

int crashUnsafeRenameCount()
{
    return renameBeforeSyncCount + int(hasUnsyncedRename);
}

} // namespace das::test

extern "C" {

ssize_t write(int fileDescriptor, const void *bytes, size_t size)
{
    static const auto libcFunction = findLibcFunction("write", &write);
    hasUnsyncedWrite = hasUnsyncedWrite || fileDescriptor > STDERR_FILENO;
    // Writes to standard output and standard error do not count as file system changes.
    return fileDescriptor <= STDERR_FILENO || countCallAndCheckAllowed(RequiredResource::DiskSpace)
               ? libcFunction(fileDescriptor, bytes, size)
               : -1;
}

int rename(const char *from, const char *to) noexcept
{
    static const auto libcFunction = findLibcFunction("rename", &rename);
    renameBeforeSyncCount += int(hasUnsyncedWrite);
    hasUnsyncedRename = true;
    return countCallAndCheckAllowed(RequiredResource::Nothing) ? libcFunction(from, to) : -1;
}

int unlink(const char *path) noexcept
{
    static const auto libcFunction = findLibcFunction("unlink", &unlink);
    return countCallAndCheckAllowed(RequiredResource::Nothing) ? libcFunction(path) : -1;
}

int rmdir(const char *path) noexcept
{
    static const auto libcFunction = findLibcFunction("rmdir", &rmdir);
    return countCallAndCheckAllowed(RequiredResource::Nothing) ? libcFunction(path) : -1;
}

int mkdir(const char *path, mode_t mode) noexcept
{
    static const auto libcFunction = findLibcFunction("mkdir", &mkdir);
    return countCallAndCheckAllowed(RequiredResource::DiskSpace) ? libcFunction(path, mode) : -1;
}

int syncfs(int fileDescriptor) noexcept
{
    static const auto libcFunction = findLibcFunction("syncfs", &syncfs);
    hasUnsyncedWrite = hasUnsyncedRename = false;
    return countCallAndCheckAllowed(RequiredResource::Nothing) ? libcFunction(fileDescriptor) : -1;
}

int fchmod(int fileDescriptor, mode_t mode) noexcept
{
    static const auto libcFunction = findLibcFunction("fchmod", &fchmod);
    return countCallAndCheckAllowed(RequiredResource::Nothing) ? libcFunction(fileDescriptor, mode)
                                                               : -1;
}

int fchown(int fileDescriptor, uid_t owner, gid_t group) noexcept
{
    static const auto libcFunction = findLibcFunction("fchown", &fchown);
    return countCallAndCheckAllowed(RequiredResource::Nothing)
               ? libcFunction(fileDescriptor, owner, group)
               : -1;
}

int futimens(int fileDescriptor, const struct timespec times[2]) noexcept
{
    static const auto libcFunction = findLibcFunction("futimens", &futimens);
    return countCallAndCheckAllowed(RequiredResource::Nothing) ? libcFunction(fileDescriptor, times)
                                                               : -1;
}

int open(const char *path, int flags, ...)
{
    va_list arguments;
    va_start(arguments, flags);
    const mode_t mode = (flags & O_CREAT) != 0 ? va_arg(arguments, mode_t) : 0;
    va_end(arguments);
    static const auto libcFunction = findLibcFunction("open", &open);
    const bool createsFile = (flags & O_CREAT) != 0;
    return !createsFile || countCallAndCheckAllowed(RequiredResource::DiskSpace)
               ? libcFunction(path, flags, mode)
               : -1;
}
}
