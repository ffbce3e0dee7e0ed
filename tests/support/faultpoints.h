#pragma once

/// \file
/// Injects faults into file system calls. faultpoints.cpp overrides libc functions such as write()
/// and rename(), counts their calls, and makes a chosen call fail or kill the process. Link that
/// file only into tests that need it.

namespace das::test {

enum class InjectedFault {
    None,
    Kill,    ///< The process is killed before the call takes effect.
    NoSpace, ///< This call and all later calls fail with ENOSPC if they need disk space.
    Fail,    ///< Only this call fails, with EIO.
};

/// Resets the call counter and injects `fault` at call number `callNumber`, counting from 1.
void setFaultPoint(InjectedFault fault, int callNumber);
/// Returns the number of file system calls since setFaultPoint().
int fileSystemCallCount();
/// Returns the number of renames that a power failure could corrupt or undo. A rename counts if
/// written data was not yet synced to disk before it. The last rename also counts if no sync
/// followed it.
int crashUnsafeRenameCount();

} // namespace das::test
