#pragma once

#include "pack/packsurvey.h"
#include "plan/clusterplan.h"
#include "plan/issue.h"
#include "plan/secrets.h"
#include "support/result.h"

#include <QDateTime>
#include <QObject>
#include <QSet>
#include <QUndoStack>

#include <functional>

namespace das {

/// The one plan that is being edited, with its file, its undo stack and what validate() finds.
/// Pages read plan() and change it through update(); nobody else holds a plan that can change.
class PlanSession : public QObject {
    Q_OBJECT

public:
    using Change = std::function<void(ClusterPlan &)>;

    explicit PlanSession(QObject *parent = nullptr);

    const ClusterPlan &plan() const { return m_plan; }
    /// Changes the plan as one undo step named `text` ("add 4 nodes"). Nothing happens if the plan
    /// stays the same. Successive steps with the same `mergeKey` become one: typing in a field.
    void update(const QString &text, const Change &change, const QString &mergeKey = {});
    /// The next update() is a step of its own even with the same key: the field was left.
    void endMerge();
    QUndoStack &undoStack() { return m_undoStack; }

    /// What is known of the stock pack and of the homes; whoever reads them says so here.
    const PackSurveys &packs() const { return m_packs; }
    void setSourceSurvey(const std::optional<PackSurvey> &survey);
    void setSurveysAround(const QHash<QString, PackSurvey> &homes, const JarSurveys &jars);

    /// What validate() finds in the plan and in its packs, errors first, but for missing().
    const QList<Issue> &issues() const;
    /// What it finds about values of a new plan that nobody has typed yet. They are still to come,
    /// and no mistake, until the user asks why it does not go on.
    const QList<Issue> &missing() const;
    void showMissing();
    /// The issues of the keys of the plan file that start with one of `prefixes`: "cluster" owns
    /// "cluster" and "cluster/domain", not "clusters".
    QList<Issue> issuesUnder(const QStringList &prefixes) const;
    /// There are no issues until check() is called: a window can be on the screen before.
    void checkLater() { m_isCheckDue = true; }
    /// Until then nobody reads the profiles, which takes as long as opening the window.
    bool isCheckDue() const { return m_isCheckDue; }
    void check();
    /// The issues in the language that the application speaks now.
    void translateIssues();
    /// Makes the correction of an issue as an undo step.
    void applyFix(const Issue &issue);
    /// nullptr where the plan's product is not supported, or not chosen yet.
    const ProductProfile *profile() const;

    const Secrets &secrets() const { return m_secrets; }
    /// Held in memory only.
    void setSecrets(const Secrets &secrets);
    /// One of them; without a value it is taken away.
    void setSecret(const QString &name, const std::optional<QString> &value);

    /// The plan's file; empty if it has none yet.
    const QString &filePath() const { return m_filePath; }
    /// Returns an ID that is new for each plan that is started or opened. See ClusterWork::draftId.
    QString draftId() const { return m_draftId; }
    /// The file's name without its suffix, or "New plan".
    QString name() const;
    /// Whether the plan was begun since the program started.
    bool isNew() const { return !m_allVisited; }
    /// Whether values that others say already follow these: in a plan that was begun in a window,
    /// also after it was saved and opened again. One that was read from homes says what is there.
    bool follows() const { return m_follows; }
    /// For a plan that comes back after a crash.
    void setFollows(bool follows) { m_follows = follows; }
    bool isModified() const { return !m_undoStack.isClean(); }
    /// "Changed, not saved", "Saved 14:02".
    QString fileStateText() const;
    /// Whether the file holds something else than when this session read or wrote it last.
    bool isFileChanged() const;
    /// `path` as somebody means it who types it: ~ is the home folder, and a relative one counts
    /// from the folder of the plan file.
    QString resolved(const QString &path) const;

    /// Begins another plan, which has no file. `modified`: there is something to save already.
    void start(const ClusterPlan &plan, bool modified = false, const QString &filePath = {});
    Result<> open(const QString &path);
    Result<> save(const QString &path);

    /// The steps that were on screen; in a plan from a file all count as visited.
    bool isVisited(const QString &stepId) const;
    void markVisited(const QString &stepId);

signals:
    /// The plan has other values now: pages load, drawings are made again.
    void planChanged();
    /// The plan is as it was, but its packs tell something else.
    void issuesChanged();
    /// Another plan was opened or begun; planChanged() follows.
    void planReplaced();
    void secretsChanged();
    /// Name, file, modified or saved: the title of the window.
    void fileStateChanged();
    void visitedChanged();

private:
    friend class PlanCommand;
    void setPlan(const ClusterPlan &plan);
    void noteGiven();
    void takeFoundJars();
    void nameDomain(const QString &planName);
    bool isMissing(const Issue &issue) const;
    void setPacks(const PackSurveys &packs);

    ClusterPlan m_plan;
    PackSurveys m_packs;
    Secrets m_secrets;
    QUndoStack m_undoStack;
    QString m_filePath;
    QString m_draftId;
    QByteArray m_fileBytes; ///< as they were read or written last
    QDateTime m_savedAt;
    QSet<QString> m_visited;
    bool m_allVisited = false;
    bool m_follows = true;
    int m_mergeRound = 0;
    QSet<QString> m_given;        ///< keys of the texts that a new plan has or had
    QSet<QString> m_unwantedJars; ///< keys of those that somebody took out
    bool m_showsMissing = false;
    mutable QList<Issue> m_issues;
    mutable QList<Issue> m_missing;
    mutable bool m_issuesAreCurrent = false;
    bool m_isCheckDue = false;
};

/// Whether the key `where` of the plan file is one of `prefixes` or below it. "*" stands for any
/// one key: "nodes/*/database".
bool isUnder(const QString &where, const QStringList &prefixes);

} // namespace das
