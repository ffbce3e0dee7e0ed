#pragma once

#include "page/planpage.h"
#include "session/plansession.h"
#include "support/longwork.h"

#include <QFutureWatcher>
#include <QObject>
#include <QStringList>

#include <atomic>
#include <memory>

class QGridLayout;
class QLabel;

namespace das {

class PlanTable;

/// What the panel of the Write page says.
struct DeployMessage {
    QString icon; ///< "error"; empty: none
    QString headline;
    QString detail = {};
    QString remedy = {};      ///< text of a button that calls DeployTarget::remedy(); empty: none
    QString alternative = {}; ///< the same for DeployTarget::alternative()
};

/// One of the choices of the page.
struct DeployChoice {
    QString id; ///< "bundles": part of object names, and how the choice is remembered
    QString title;
    QString explanation = {};
};

/// Where the deed stands. The last three are its ends.
enum class DeployPhase : quint8 { Ready, Writing, Written, Stopped, Failed };

/// A way to deliver the cluster, one of those that the Write page offers: its fields, its table,
/// and the deed. The page owns what all have in common: the choice, the passwords, the panel that
/// tells how it goes, and Next.
///
/// To add one: derive, and add it in DeployPage's constructor.
class DeployTarget : public QObject {
    Q_OBJECT

public:
    DeployTarget(PlanPage &page, PlanSession &session, DeployChoice choice);
    ~DeployTarget() override;

    const DeployChoice &choice() const { return m_choice; }

    /// What is set above the panel; nullptr: nothing. The page takes both widgets.
    virtual QWidget *fields() { return nullptr; }
    virtual PlanTable *table() = 0;

    /// The page shows this target: read what the plan means for it anew.
    virtual void refresh() {}
    /// Why the deed is not possible yet, beside errors in the plan and passwords.
    virtual QString reasonNotReady() const = 0;
    /// What the panel says before the deed.
    virtual DeployMessage ready() const = 0;
    virtual void remedy() {}
    virtual void alternative() {}
    /// Whether what is written holds the passwords of the plan.
    virtual bool needsPasswords() const { return true; }
    /// Whether errors in the plan keep it from being done.
    virtual bool needsPlan() const { return true; }

    /// Everything is as the plan wants it already: the page can be left.
    virtual bool isDone() const { return false; }
    virtual QString action() const = 0; ///< "Create 7 bundles": the text of Next
    /// Asks what must be confirmed before the deed, if anything; `answer` gets whether to do it.
    virtual void confirm(const std::function<void(bool)> &answer) { answer(true); }
    virtual void start() = 0;
    /// Before the next node.
    virtual void stop() { *m_isStopAsked = true; }
    /// Number `done` (from 0) is begun: shows it in the table and says so.
    virtual QString showProgress(int done) = 0;
    /// What Stop means.
    virtual QString stopText() const;
    virtual int count() const = 0;          ///< how much there is to write
    virtual QString countText(int n) const; ///< "7 bundles"

    /// Of what was written: the folder that holds all of it, if there is one, and all paths.
    virtual QString folder() const { return {}; }
    virtual QStringList paths() const { return {}; }
    /// What "Copy list" copies.
    virtual QString listText() const { return paths().join(u'\n'); }

    /// The grid of labels, fields and buttons of the page.
    static QGridLayout *newFieldGrid(QWidget *parent);
    /// Puts a field into such a grid, behind the label that is returned.
    static QLabel *addField(QGridLayout *grid, int row, const QString &label, QWidget *field);
    /// Makes the labels of these widgets equally wide, as far as they have such a grid.
    static void alignLabels(const QList<QWidget *> &widgets);

signals:
    /// ready() or reasonNotReady() say something else.
    void changed();
    /// What was written is not what would be written now.
    void outdated();
    /// start() is wanted without Next, for something else than deed().
    void startRequested();
    /// What was written is to be taken back.
    void backupsRequested();
    void progressed(int done);
    void finished(das::DeployPhase end, const das::DeployMessage &message);

protected:
    /// Returns the paths that it wrote. It runs on a worker thread: everything by value.
    using Work = std::function<Result<QStringList>(const Progress &progress)>;

    /// Writes on a worker thread, and calls finishWork() with what came of it.
    void startWork(const Work &work);
    virtual void finishWork(const Result<QStringList> & /*paths*/) {}
    bool isWorking() const { return m_work.isRunning(); }
    /// For the thread of a run that begins now: whether stop() was called since.
    CancelCheck newStopCheck();
    bool isStopAsked() const { return *m_isStopAsked; }

    PlanSession &session() const { return m_session; }
    const ClusterPlan &plan() const { return m_session.plan(); }
    PlanPage &page() const { return m_page; }

private:
    PlanPage &m_page;
    PlanSession &m_session;
    DeployChoice m_choice;
    QFutureWatcher<Result<QStringList>> m_work;
    std::shared_ptr<std::atomic_bool> m_isStopAsked = std::make_shared<std::atomic_bool>(false);
};

} // namespace das
