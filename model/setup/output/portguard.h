#pragma once

/// \file
/// Assembles the script with which a systemd unit keeps the publishers away from a receiver until
/// it can store events (facts: event processing, closed event ports). A bundle has it as a file for
/// root, and a deployment over SSH writes the same bytes.

#include "setup/output/nodeneeds.h"

namespace das {

/// The files of the guard, for shellFiles(). They need the functions of sharedServerCode().
inline const QStringList kPortGuardFiles =
    u"run/output.sh run/owner.sh run/common.sh run/home.sh guard/log.sh guard/network.sh "
    "guard/events.sh guard/portguard.sh"_s.split(u' ');

/// Returns the settings that guard/events.sh needs.
/// `otherPorts` are those that the server has before or after a change, and are closed too.
QString eventPortVariables(const NodeNeeds &needs, const NodePlan &node,
                           const QStringList &otherPorts = {});

/// Returns the beginning of the script, which has the settings of `node`.
QString portGuardSettings(const NodeNeeds &needs, const NodePlan &node);

/// Returns the functions of the script, between the two comments by which print_port_guard finds
/// them.
QByteArray portGuardCode();

QByteArray portGuardScript(const NodeNeeds &needs, const NodePlan &node);

} // namespace das
