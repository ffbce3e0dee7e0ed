#pragma once

#include "rollout/rollout.h"
#include "rollout/rolloutschedule.h"
#include "rollout/runfolder.h"

#include <QDateTime>
#include <QProcess>

namespace das {

/// The exported playbooks, for one deployment. It refers to what it is made from.
class Playbooks {
public:
    Playbooks(const ClusterWork &work, const RolloutAccess &access, const QString &program,
              const ProgressCallback &tell);
    /// Without `work`, with bundles that change nothing; else with its bundles.
    Result<> write(const ClusterWork *work);
    /// Whether SSH of this computer knows all hosts by now.
    bool knowsHosts();
    /// Whether nobody else on this computer deploys there. This run then takes the place of those
    /// that did not come to their end; `other` becomes who began one elsewhere, and may be at work.
    bool takesPlace(QString &other);
    /// The folder with snapshots of these nodes; empty where one failed, or the user stopped.
    Result<QString> takeSnapshots(const QStringList &nodes, bool withSecrets = false);
    /// Makes the bundles of these nodes from what they have now. False where one cannot tell.
    Result<bool> writeFromSnapshots(ClusterWork work, QStringList nodes);
    /// The ids of the nodes that do not wait for another time.
    QStringList reachedNodes() const;
    RolloutProgress &progress() { return m_progress; }
    RolloutEnd end(bool isDone) const { return {m_progress.nodes(), isDone}; }

    /// `changesNodes`: it may not be cut off.
    Result<RolloutEnd> run(const RolloutStage &stage, bool changesNodes = true);
    /// site.yml, with what is done from here in between.
    Result<RolloutEnd> run(RolloutStage stage, const RolloutPreparation &prepare);

private:
    /// What is done from here; nothing to do if that is empty.
    RolloutEnd run(const RolloutPreparation &prepare);
    /// The plan without nodes that wait for another time.
    ClusterPlan reached() const;
    Result<> nameLeftHosts(const QList<KnownNode> &left);
    /// What others are told of this run.
    QJsonObject deployer() const;
    void start(const QStringList &arguments);
    QString stopFile() const { return m_folder.filePath(u"stop"_s); }

    /// Asks Ansible to stop where that is wanted.
    void tell();
    /// What Ansible itself complains of, as far as it goes.
    QString whyNotRun();

    const ClusterWork &m_work;
    const RolloutAccess &m_access;
    const QString &m_program;
    const ProgressCallback &m_tell;
    RolloutProgress m_progress;
    RunFolder m_folder;
    QProcess m_process;
    bool m_isAskedToStop = false;
    int m_snapshotRuns = 0;
    QStringList m_replaced; ///< folders of runs
    const QString m_since = QDateTime::currentDateTimeUtc().toString(u"yyyy-MM-dd HH:mm 'UTC'"_s);
};

} // namespace das
