#pragma once

#include "cluster/clusterinspector.h"
#include "export/bundle.h"

#include <QProcess>

namespace das {

/// One command of node.sh that Ansible runs on one host.
struct AnsibleStep {
    QString host;             ///< The address of the host, as in HostCommand::host.
    QList<BundleFile> bundle; ///< The files to copy to the host, including node.sh.
    QStringList arguments;
    QString pack = {}; ///< The zip of the product pack, if the host needs it.
};

/// Runs the steps of a deployment with ansible-playbook, one batch of parallel steps at
/// a time. Ansible is slow to start, so its process is kept alive between batches until the runner
/// is destroyed.
class AnsibleRunner {
public:
    /// Ansible uses the connections and the private folder of `ssh`, which must outlive the runner.
    explicit AnsibleRunner(const SshTransport &ssh);
    ~AnsibleRunner();
    Q_DISABLE_COPY_MOVE(AnsibleRunner)

    /// Runs `steps` in parallel, and returns the results in the same order.
    ///
    /// `mustAbort` is polled while Ansible runs. If it returns true, Ansible is killed. The
    /// function fails if the files for Ansible cannot be written, or if Ansible itself reports an
    /// error.
    Result<QList<NodeOutput>> run(const QList<AnsibleStep> &steps, const CancelCheck &mustAbort);

private:
    Result<> startBatch();
    Result<> startProcess(const QString &program);
    void killProcess();

    const SshTransport &m_ssh;
    QString m_folder;
    QProcess m_process;
};

} // namespace das
