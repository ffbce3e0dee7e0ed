#pragma once

#include "plan/clusterplan.h"
#include "plan/secrets.h"
#include "profile/productprofile.h"

#include <QByteArray>
#include <QStringList>

namespace das {

/// Returns the inventory name of each node, in the order of the plan. The name is the node's ID,
/// unless Ansible would read that as a pattern or a group. Names are unique, ignoring case.
QStringList inventoryHostNames(const ClusterPlan &plan);

/// Returns inventory.yml, with the plan's SSH settings and the hosts in their start order. Each
/// role has a group, such as das_receiver. The group das_first contains the node that starts first.
QByteArray ansibleInventory(const ClusterPlan &plan);

/// Returns group_vars/all/plan.yml, which contains the values that all hosts share.
QByteArray ansibleGroupVars(const ProductProfile &profile, const ClusterPlan &plan);

/// Returns group_vars/all/vault.yml, with a variable for each password that the plan needs. The
/// variable is empty unless `secrets` contains the password.
QByteArray ansibleVault(const ClusterPlan &plan, const Secrets &secrets = {});

/// Returns host_vars/HOST/plan.yml, which contains the values of one node.
QByteArray ansibleHostVars(const ProductProfile &profile, const ClusterPlan &plan,
                           const NodePlan &node);

} // namespace das
