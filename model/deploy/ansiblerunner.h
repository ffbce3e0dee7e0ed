#pragma once

#include "cluster/clusterinspector.h"
#include "export/bundle.h"

namespace das {

/// One command of node.sh that Ansible runs on one host.
struct AnsibleStep {
    QString host;             ///< The address of the host, as in RemoteCommand::host.
    QList<BundleFile> bundle; ///< The files to carry to the host, including node.sh.
    QStringList arguments;
    QString pack = {}; ///< The zip of the product pack, if the host needs it.
};

/// Runs `steps` in parallel with ansible-playbook, over the connections of `ssh`. This is the only
/// place that starts Ansible. Returns the results in the order of the steps.
///
/// `mustAbort` is polled while Ansible runs. If it returns true, Ansible is killed. The function
/// fails if the files for Ansible cannot be written, or if Ansible itself reports an error.
Result<QList<NodeOutput>> runWithAnsible(const QList<AnsibleStep> &steps, const SshSession &ssh,
                                         const CancelCheck &mustAbort);

} // namespace das
