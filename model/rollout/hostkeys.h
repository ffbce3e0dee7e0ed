#pragma once

#include "plan/clusterplan.h"
#include "rollout/rollout.h"
#include "support/longwork.h"

#include <QHash>

namespace das {

/// What the settings of the playbooks, RolloutAccess::settings, give SSH besides; std::nullopt
/// where only Ansible can tell.
std::optional<QStringList> sshArguments(const QString &settings);

/// The fingerprints of hosts that SSH of this computer does not know yet, by the ids of their
/// nodes. Those that access.acceptedKeys has are written down, and are none. A key that has changed
/// is never looked at: SSH refuses it.
QHash<QString, QString> newHostKeys(const QList<NodePlan> &nodes, const RolloutAccess &access,
                                    const CancelCheck &isCancelled);

} // namespace das
