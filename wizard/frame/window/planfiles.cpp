#include "frame/window/planfiles.h"

#include "frame/session/planmove.h"
#include "frame/session/plansession.h"
#include "frame/session/recentplans.h"
#include "frame/session/startplan.h"

#include <QDir>
#include <QDropEvent>
#include <QFileInfo>
#include <QMimeData>
#include <QPointer>

namespace das {

namespace {

QString planFileDialogFilter()
{
    return PlanFiles::tr("Plans (*.dasplan)");
}

/// Returns the path for a new plan file in a new folder, such as "Sales/Sales.dasplan" for the
/// `folder` "Sales". If that folder exists, it belongs to another cluster, so a number is added:
/// "Sales 2/Sales 2.dasplan".
QString unusedPlanPath(const QString &folder)
{
    QString unusedFolder = folder;
    for (int number = 2; QFileInfo::exists(unusedFolder); ++number)
        unusedFolder = u"%1 %2"_s.arg(folder).arg(number);
    return u"%1/%2.dasplan"_s.arg(unusedFolder, QFileInfo(unusedFolder).fileName());
}

} // namespace

PlanFiles::PlanFiles(PlanSession &session, Dialogs &dialogs, QObject *parent)
    : QObject(parent),
      m_session(session),
      m_dialogs(&dialogs),
      m_crashRecovery(session)
{
    m_saveTimer.setSingleShot(true);
    m_saveTimer.setInterval(std::chrono::seconds(2));
    connect(&session, &PlanSession::planChanged, &m_saveTimer, qOverload<>(&QTimer::start));
    connect(&m_saveTimer, &QTimer::timeout, this, [this] {
        // A new plan gets its file when the user leaves the page, because its name may be
        // incomplete.
        if (!m_session.filePath().isEmpty())
            saveAutomatically();
        emit saveAttempted();
    });
    const auto watchFile = [this] { m_fileWatcher.watch(m_session.filePath()); };
    connect(&session, &PlanSession::fileStateChanged, this, watchFile);
    connect(&m_fileWatcher, &FileWatcher::changed, this, &PlanFiles::followFile);
    watchFile();
}

void PlanFiles::setPlanInUse(bool isInUse)
{
    m_isPlanInUse = isInUse;
    if (!isInUse && std::exchange(m_awaitsReload, false))
        QMetaObject::invokeMethod(this, &PlanFiles::followFile, Qt::QueuedConnection);
}

void PlanFiles::followFile()
{
    m_awaitsReload = m_isPlanInUse;
    if (m_isPlanInUse || m_isAskingToReload || !m_session.hasFileChangedOnDisk())
        return;
    if (!m_session.isModified())
        return reload();
    m_isAskingToReload = true;
    m_dialogs->confirm(tr("%1 has changed on disk").arg(m_session.name()),
                       tr("Reloading discards your unsaved changes in this window."), tr("&Reload"),
                       tr("&Keep my changes"), [this](bool shouldReload) {
                           m_isAskingToReload = false;
                           if (shouldReload)
                               reload();
                       });
}

void PlanFiles::reload()
{
    if (const Result<> reloaded = m_session.reload(); !reloaded)
        m_dialogs->showError(tr("Cannot reload the plan"), reloaded.error());
}

bool PlanFiles::hasUnsavedChanges() const
{
    return m_session.isModified() && (m_session.filePath().isEmpty() || !m_saveTimer.isActive());
}

void PlanFiles::open(const QString &path)
{
    offerToSave([this, path] {
        const auto openFile = [this](const QString &file) {
            if (const Result<> openResult = m_session.open(file); !openResult) {
                m_dialogs->showError(tr("Cannot open the plan"), openResult.error());
                return;
            }
            addToRecentPlans();
            emit opened();
        };
        if (path.isEmpty())
            m_dialogs->openFile(tr("Open cluster"), planFileDialogFilter(), u"plans"_s, openFile);
        else
            openFile(path);
    });
}

void PlanFiles::startUnsavedPlan(const ClusterPlan &plan, const std::function<void()> &onStarted)
{
    offerToSave([this, plan, onStarted] {
        m_session.start(plan, true);
        onStarted();
    });
}

void PlanFiles::startCopy(const QString &path)
{
    const auto copyFile = [this, path] {
        if (path.isEmpty())
            addToRecentPlans(); // The new plan is compared with those.
        if (const Result<> started =
                m_session.startCopyOf(path.isEmpty() ? m_session.filePath() : path);
            !started)
            return m_dialogs->showError(tr("Cannot open the plan"), started.error());
        emit copyStarted();
    };
    saveAutomatically();
    if (path.isEmpty() && m_session.filePath().isEmpty())
        saveAsync(copyFile);
    else
        offerToSave(copyFile);
}

void PlanFiles::save()
{
    saveAsync([] {});
}

void PlanFiles::saveAs()
{
    if (m_isPlanInUse)
        return;
    if (m_session.filePath().isEmpty())
        return save();
    m_dialogs->askToMove(m_session.name(), [this](MoveAnswer answer) {
        if (answer == MoveAnswer::Move)
            askForPlanFile([this](const QString &path) { moveTo(path); });
        else if (answer == MoveAnswer::NewCluster)
            startCopy();
    });
}

void PlanFiles::moveTo(const QString &path)
{
    movePlan(m_session, path, [self = QPointer(this)](const Result<> &moved) {
        if (self.isNull())
            return;
        self->addToRecentPlans();
        if (!moved)
            self->m_dialogs->showError(tr("Cannot move the plan"), moved.error());
    });
}

void PlanFiles::saveAutomatically()
{
    const bool hasPlanFile = !m_session.filePath().isEmpty();
    if (!m_session.isModified() || (!hasPlanFile && m_session.plan().name.isEmpty()))
        return;
    const QString path =
        hasPlanFile ? m_session.filePath() : unusedPlanPath(m_session.defaultPlanFolder());
    const QString folder = QFileInfo(path).path();
    if (hasPlanFile && (!QFileInfo(path).isWritable() || m_session.hasFileChangedOnDisk()))
        return;
    if (QDir().mkpath(folder) && m_session.save(path))
        addToRecentPlans();
}

void PlanFiles::offerToSave(const std::function<void()> &onDone)
{
    if (m_isPlanInUse)
        return;
    saveAutomatically();
    if (!m_session.isModified())
        return onDone();
    m_dialogs->askToSave(m_session.name(), [this, onDone](SaveAnswer answer) {
        if (answer == SaveAnswer::Save)
            saveAsync(onDone);
        else if (answer == SaveAnswer::CloseWithoutSaving)
            onDone();
    });
}

void PlanFiles::saveAsync(const std::function<void()> &onDone)
{
    const auto save = [this, onDone](const QString &path) {
        if (const Result<> saved = m_session.save(path); !saved) {
            m_dialogs->showError(tr("Cannot save the plan"), saved.error());
            return;
        }
        addToRecentPlans();
        onDone();
    };
    if (m_session.filePath().isEmpty())
        return askForPlanFile(save);
    if (!m_session.hasFileChangedOnDisk())
        return save(m_session.filePath());
    m_dialogs->confirm(
        tr("%1 has changed on disk").arg(m_session.name()),
        tr("Saving overwrites these changes. To keep both versions, use \"Save plan as\"."),
        tr("&Overwrite"), tr("Cancel"), [this, save](bool shouldOverwrite) {
            if (shouldOverwrite)
                save(m_session.filePath());
        });
}

void PlanFiles::askForPlanFile(const Dialogs::PathCallback &onChosen)
{
    const QString suggestedFileName = m_session.filePath().isEmpty()
                                          ? u"cluster.dasplan"_s
                                          : QFileInfo(m_session.filePath()).fileName();
    m_dialogs->saveFile(tr("Save plan"), planFileDialogFilter(), u"plans"_s, suggestedFileName,
                        onChosen);
}

/// Adds the plan file to the recent plans, and makes its product the default for new plans.
void PlanFiles::addToRecentPlans()
{
    addRecentPlan(m_session.filePath());
    saveLastUsedProduct(m_session.plan().product);
}

bool PlanFiles::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop)
        return false;
    auto *dropEvent = static_cast<QDropEvent *>(event);
    for (const QUrl &url : dropEvent->mimeData()->urls()) {
        if (!url.isLocalFile() || !url.fileName().endsWith(".dasplan"_L1))
            continue;
        dropEvent->acceptProposedAction();
        if (event->type() == QEvent::Drop)
            open(url.toLocalFile());
        return true;
    }
    return false;
}

void PlanFiles::offerRecovery()
{
    const std::optional<RecoveredPlan> planLeftByCrash = m_crashRecovery.findPlanLeftByCrash();
    if (!planLeftByCrash)
        return;
    const QString name = planLeftByCrash->filePath.isEmpty()
                             ? tr("A new cluster")
                             : QFileInfo(planLeftByCrash->filePath).completeBaseName();
    m_dialogs->confirm(tr("%1 has unsaved changes").arg(name),
                       tr("DAS Setup closed before you saved them."), tr("&Discard"),
                       tr("&Recover"), [this, plan = *planLeftByCrash](bool shouldDiscard) {
                           if (!shouldDiscard) {
                               m_session.start(plan.plan, true, plan.filePath);
                               if (QFileInfo(plan.filePath).lastModified() >
                                   QFileInfo(plan.recoveryFilePath).lastModified())
                                   m_session.markFileAsChangedOnDisk();
                               m_session.setShouldRecomputeDefaults(plan.shouldRecomputeDefaults);
                               emit opened();
                           }
                           PlanRecovery::discard(plan);
                       });
}

} // namespace das
