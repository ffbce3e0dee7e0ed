#pragma once

#include "export/bundle.h"
#include "support/longwork.h"

namespace das {

/// Why the plan cannot be deployed like that: with Secure Vault somebody has to give each host
/// the password of its keystore.
Result<> checkRollout(const ClusterPlan &plan);

/// Writes what Ansible needs to roll the plan out: inventory, variables, playbooks, the
/// bundles and cluster/. Passwords are neither needed nor written: the bundles hold placeholders,
/// which the playbook fills in on each host from the vault file. As with writeBundles(), a failure
/// or a stop leaves nothing behind. The settings and the vault of an earlier export of the same
/// plan are kept.
Result<WrittenExport> writeAnsible(const ClusterWork &work, const QString &folder,
                                   const Progress &progress = {},
                                   OtherPlanFiles otherPlan = OtherPlanFiles::Refuse);

/// The same without cluster/, and with bundles that change nothing: it reads no pack.
Result<> writePlaybooks(const ClusterWork &work, const QString &folder);

} // namespace das
