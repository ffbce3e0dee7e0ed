#pragma once

/// \file
/// Exports a plan as an Ansible playbook.

#include "bundle/bundle.h"
#include "support/progresscallbacks.h"

namespace das {

/// Fails if the plan cannot be deployed over SSH. This is the case for a standalone server, which
/// has no address to connect to. It is also the case with WSO2's Secure Vault, which needs a
/// password typed in on each host.
Result<> checkSshDeploymentSupport(const ClusterPlan &plan);

/// Exports the plan to `folder` as an Ansible project: the inventory, variables, playbooks, node
/// bundles and the subfolder cluster/.
///
/// No passwords are written; the playbook reads them from the Ansible vault file. Existing settings
/// and vault files of the same plan are kept. A failed or cancelled export leaves nothing behind.
///
/// Fails if checkSshDeploymentSupport() fails, if a value is not valid for ssh, if a node's changes
/// cannot be computed, if `folder` cannot be written, or if `progress` cancels the export. By
/// default, it also fails if `folder` contains the export of another plan.
Result<ExportResult>
writeAnsible(const DeploymentInput &input, const QString &folder,
             const ProgressCallback &progress = {},
             ForeignExportPolicy foreignExportPolicy = ForeignExportPolicy::Refuse,
             const Readiness &readiness = {});

} // namespace das
