#pragma once

#include "setup/change/deploymentinput.h"
#include "setup/records/nodehistory.h"

#include <QTemporaryDir>

namespace das::test {

/// Simulates cluster nodes, so that a test can deploy without any host. It puts a fake ssh
/// program first in PATH, which prints what the script of a run would print. Nodes are
/// identified by their address. Initially, each is reachable, unconfigured and stopped.
class FakeNodes {
public:
    FakeNodes();
    ~FakeNodes();
    Q_DISABLE_COPY_MOVE(FakeNodes)

    /// Prepares the simulated nodes for the deployment `input`. After its installation step, each
    /// node then reports the checksums of the new files, a record and a backup, as a real node
    /// would.
    void prepareForDeployment(const DeploymentInput &input) const;
    /// Simulates servers that were started before the new files were installed, and so need a
    /// restart. Call prepareForDeployment() first.
    void simulateServersNeedingRestart(const ClusterPlan &plan) const;
    /// Simulates a node that was deployed earlier and has since been removed from `plan`. The
    /// deployment history of the plan's first node still lists `node`, and the other way round.
    void addFormerNode(const ClusterPlan &plan, const KnownNode &node) const;
    /// Adds `lines` to the output of the command `inspect`.
    void appendStatusOutput(const QString &address, const QByteArray &lines) const;
    /// Makes the command `check` print `lines`, such as warnings, before its usual output.
    void setCheckOutput(const QString &address, const QByteArray &lines) const;

    /// Makes a command of the script print `output` and fail. Pass an empty `output` to let the
    /// command succeed again.
    void setCommandFailure(const QString &address, const QString &command,
                           const QByteArray &output) const;
    void setSshError(const QString &address, const QByteArray &message) const;
    void setUnknownHostKey(const QString &address, const QByteArray &fingerprint) const;
    /// Makes the host deny every sign-in that does not use `password`.
    void setSshPassword(const QString &address, const QByteArray &password) const;
    /// Makes sudo refuse every command that does not come with `password`.
    void setSudoPassword(const QString &address, const QByteArray &password) const;
    /// Makes a command of the script wait for as long as `isBlocked` is true.
    void setCommandBlocked(const QString &address, const QString &command, bool isBlocked) const;

    /// Returns the arguments of the last call of the command `command` on the node at
    /// `address`.
    QStringList lastArguments(const QString &address, const QString &command) const;
    /// Returns true if the fake ssh has run since this function was last called.
    bool wasContactedSinceLastCall() const;

private:
    void appendToStateFile(const QString &address, const QString &name,
                           const QByteArray &lines) const;
    /// Writes the state file "ADDRESS.NAME", or removes it if `content` is empty.
    void writeStateFile(const QString &address, const QString &name,
                        const QByteArray &content) const;

    QTemporaryDir m_folder;
    QByteArray m_originalPathVariable;
};

} // namespace das::test
