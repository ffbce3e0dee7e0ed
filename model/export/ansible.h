#pragma once

/// \file
/// Exports a plan as Ansible playbooks, and writes the Ansible files that a deployment over SSH
/// uses.

#include "export/bundle.h"
#include "support/progresscallbacks.h"

namespace das {

/// Fails if Ansible cannot deploy the plan. A standalone server has no address, and with Secure
/// Vault somebody has to enter the keystore password on each host.
Result<> checkAnsibleSupport(const ClusterPlan &plan);

/// Writes everything that Ansible needs to deploy the plan: the inventory, variables, playbooks,
/// bundles and cluster/. Passwords are neither needed nor written. The bundles contain
/// placeholders, which the playbook fills in from the vault file. As with writeBundles(), a failed
/// or cancelled export leaves nothing behind. The settings and the vault of an earlier export of
/// the same plan are kept.
Result<ExportResult> writeAnsible(const DeploymentInput &work, const QString &folder,
                                  const ProgressCallback &progress = {},
                                  ForeignExportPolicy otherPlan = ForeignExportPolicy::Refuse);

/// Writes the files that run one step of node.sh on many hosts: ansible.cfg, step.yml and the two
/// plugins. It creates `folder` if necessary. The caller adds the inventory and the step files.
Result<> writeAnsibleStepRunnerFiles(const QString &folder);

} // namespace das
