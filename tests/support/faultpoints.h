#pragma once

/// \file
/// Injects faults into file system calls. faultpoints.cpp overrides libc functions such as write()
/// and rename(), counts their calls, and makes a chosen call fail or kill the process. Link that
/// file only into tests that need it.

namespace das::test {

enum class InjectedFault {
    None,
    Kill,    ///< The process is killed before the call takes effect.
    NoSpace, ///< Simulates a full disk: from now on, calls that need space fail with ENOSPC.
    Fail,    ///< A single call fails with EIO; later calls succeed.
};

/// Injects `fault` into file system call number `callNumber`, where 1 is the next call.
void injectFaultAtCall(InjectedFault fault, int callNumber);
/// Returns the number of file system calls since injectFaultAtCall().
int fileSystemCallCount();
/// Returns the number of rename() calls that a power failure could corrupt or undo. This counts
/// each rename that followed unsynced writes, plus one if the last rename is not yet synced to
/// disk.
int crashUnsafeRenameCount();

} // namespace das::test
