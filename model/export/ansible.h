#pragma once

/// \file
/// Exports a plan as Ansible playbooks, and writes the Ansible files that a deployment over SSH
/// uses.

#include "export/bundle.h"
#include "support/progresscallbacks.h"

namespace das {

/// Fails if Ansible cannot deploy the plan. This is the case for a standalone server, which has no
/// address to connect to. It is also the case with WSO2's Secure Vault, which needs a password
/// typed in on each host.
Result<> checkAnsibleSupport(const ClusterPlan &plan);

/// Exports the plan to `folder` as an Ansible project: the inventory, variables, playbooks, node
/// bundles and the subfolder cluster/.
///
/// No passwords are written; the playbook reads them from the Ansible vault file. Existing settings
/// and vault files of the same plan are kept. A failed or cancelled export leaves nothing behind.
///
/// Fails if checkAnsibleSupport() fails, if a value is not valid for ssh, if a node's changes
/// cannot be computed, if `folder` cannot be written, or if `progress` cancels the export. By
/// default, it also fails if `folder` contains the export of another plan.
Result<ExportResult>
writeAnsible(const DeploymentInput &work, const QString &folder,
             const ProgressCallback &progress = {},
             ForeignExportPolicy foreignExportPolicy = ForeignExportPolicy::Refuse);

/// Writes the Ansible files that run one command of the node script (node.sh) on many hosts:
/// ansible.cfg, step.yml and two plugins. Creates `folder` if necessary. The caller adds the
/// inventory and the files that describe the command.
///
/// Fails if a file cannot be written.
Result<> writeAnsibleStepRunnerFiles(const QString &folder);

} // namespace das
