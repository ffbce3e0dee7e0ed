#pragma once

/// \file
/// Judges whether the nodes will find a host name. That this computer finds it proves nothing if
/// its own hosts file has the name (facts: clustering, host names).

#include "setup/services/probe.h"

#include <optional>

namespace das {

/// The host names that the nodes may not find. Those that have an address in the plan are in no
/// list.
struct NameLookUps {
    QStringList unresolved;
    /// The names that lead to this computer itself, although a node is on another host.
    QStringList loopbackNames;
    /// The addresses that only the hosts file of this computer is known to have, by name.
    QMap<QString, QString> localAddresses;

    /// Returns the warning about the names that only this computer finds, if there are any. It has
    /// their addresses as found values.
    std::optional<CheckResult> warning() const;
};

/// Looks up `names` for the task of `run`, and blocks for at most its remaining time.
NameLookUps lookUpForNodes(const QStringList &names, const ProbeRun &run);

} // namespace das
