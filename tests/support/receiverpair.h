#pragma once

#include "base/plan/clusterplan.h"
#include "support/clirun.h"
#include "support/standinjava.h"

#include <QTemporaryDir>

namespace das::test {

/// Two receivers that are deployed with the real scripts, but without root and without a network.
/// While this object exists, a fake ssh runs the remote commands on this computer.
///
/// The fake ssh can also simulate the loss of the host of receiver2. Write a pattern into the file
/// "lose". As soon as the input of an ssh call matches it, the file "lost" appears. While that file
/// exists, all calls to the host time out.
class ReceiverPair {
public:
    /// Creates the installation folders, the sample pack and a plan with the database user "first",
    /// and sets the passwords in the environment.
    ReceiverPair();
    ~ReceiverPair();

    QString path(const QString &name) const { return folder.filePath(name); }
    void createFile(const QString &name, const QByteArray &bytes) const;
    /// Writes `plan` to the file cluster.dasplan.
    void savePlan() const;

    /// Saves the plan, and runs `command` without questions, databases or host checks.
    CliRun run(const QString &command, const QStringList &options = {}) const;
    /// Runs `command` with the plan that was saved last, and with no other options than `options`.
    CliRun runWithSavedPlan(const QString &command, const QStringList &options = {}) const;

    /// Returns true if the files of the node with the index `node` name the database user `user`.
    bool hasDatabaseUser(qsizetype node, const QByteArray &user) const;

    QTemporaryDir folder;
    StandInJava java;
    ClusterPlan plan;

private:
    const QByteArray m_searchPath = qgetenv("PATH");
};

} // namespace das::test
