#include "setup/script/localtransport.h"

#include "base/support/text.h"
#include "setup/script/hostshell.h"

namespace das {

QList<HostResult> LocalTransport::run(const QList<HostCommand> &commands,
                                      const CancelCheck &isCancelled)
{
    const HostShellOptions options{newOutputMarker()};
    QList<ProcessCall> calls;
    for (HostCommand command : commands) {
        command.privilege = HostCommand::Privilege::SshUser;
        calls.append(hostShellCall(command, options));
    }
    QList<HostResult> results;
    for (const ProcessCallResult &exit : runProcessCalls(calls, isCancelled)) {
        if (exit.reason != ProcessCallResult::Reason::Exited) {
            results.append(tl::unexpected(explainAbortedCall(exit, calls[results.size()])));
        } else if (const HostShellReply reply = parseHostShellReply(exit, options.marker);
                   reply.state == HostShellReply::State::RanAsSshUser) {
            results.append(reply.result);
        } else {
            results.append(tl::unexpected(TransportError{
                .cause =
                    Text::tr("node.sh has ended unexpectedly, with exit code %1").arg(exit.code),
                .remedy = lastErrorLine(reply.result.errors)}));
        }
    }
    return results;
}

} // namespace das
