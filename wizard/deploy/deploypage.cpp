#include "deploy/deploypage.h"

#include "connections/connectionstatus.h"
#include "deploy/backupstarget.h"
#include "deploy/bundlestarget.h"
#include "deploy/deploypanel.h"
#include "deploy/deploypasswords.h"
#include "deploy/deploytargets.h"
#include "deploy/homestarget.h"
#include "deploy/rollouttarget.h"
#include "diagram/diagramview.h"
#include "look/grid.h"
#include "review/plannedchanges.h"
#include "session/clusterkeys.h"
#include "session/generatedpasswords.h"
#include "session/sandboxrun.h"
#include "widgets/controls.h"
#include "widgets/plantable.h"

#include <QAbstractButton>
#include <QDesktopServices>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QHideEvent>
#include <QPointer>
#include <QStackedWidget>
#include <QTabBar>

using namespace std::chrono_literals;

namespace das {

DeployPage::DeployPage(PlanSession &session)
    : PlanPage(session, u"write"_s,
               tr("Deploy to the nodes, or create files for someone else to deploy.")),
      m_fields(new QStackedWidget(this)),
      m_tables(new QStackedWidget(this)),
      m_passwords(new DeployPasswords(session)),
      m_panel(new DeployPanel),
      m_openFolder([](const QUrl &url) { QDesktopServices::openUrl(url); }),
      m_tabs(newTabBar(u"writeTabs"_s, tr("View"), {tr("Deploy"), tr("Backups")}))
{
    headerButtonLayout()->addWidget(m_tabs, 0, Qt::AlignBottom);
    m_fields->setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    m_passwords->setParent(this); // Without a parent, addTargets() would show it as a window.
    addTargets();
    body()->addSpacing(Grid(this).lines(1.0 / 3));
    body()->addWidget(m_fields);
    body()->addWidget(m_passwords);
    QList<QWidget *> grids{m_passwords};
    for (int i = 0; i < m_fields->count(); ++i)
        grids.append(m_fields->widget(i));
    DeployTarget::alignLabels(grids);
    body()->addSpacing(Grid(this).lines(1.0 / 3));
    body()->addWidget(m_panel);
    body()->addSpacing(Grid(this).lines(1.0 / 3));
    body()->addWidget(m_tables, 1);
    connect(m_panel, &DeployPanel::stopRequested, this, [this] { m_target->stop(); });
    connect(m_panel, &DeployPanel::openFolderRequested, this,
            [this] { m_openFolder(QUrl::fromLocalFile(m_target->folder())); });
    connect(m_panel, &DeployPanel::remedyRequested, this, &DeployPage::goToRemedy);
    connect(m_panel, &DeployPanel::alternativeRequested, this, [this] { m_target->alternative(); });
    const auto follow = [this] {
        forget();
        if (isVisible())
            refresh();
    };
    connect(&session, &PlanSession::planChanged, this, follow);
    connect(&session, &PlanSession::secretsChanged, this, follow);
    connect(&session, &PlanSession::planReplaced, this, [this] {
        m_hasUserChosenWay = false;
        m_passwords->hideAll();
    });
    connect(&PlannedChanges::of(session), &PlannedChanges::changed, this,
            &DeployPage::followChanges);
    connect(&ClusterKeys::of(session), &ClusterKeys::changed, this, &DeployPage::statusChanged);
    // A deployment that ends within this time shows only its result.
    m_progressDelay.setInterval(400ms);
    m_progressDelay.setSingleShot(true);
    connect(&m_progressDelay, &QTimer::timeout, this, [this] { showProgress(m_done); });
}

StepStatus DeployPage::status() const
{
    if (m_phase == DeployPhase::Writing)
        return {.summary = tr("%1 of %2").arg(m_done).arg(m_target->countText(m_target->count())),
                .state = StepState::Running};
    if (m_delivery)
        return {.summary = m_delivery->summary};
    if (isDelivered())
        return {.summary = tr("Up to date")};
    if (m_phase == DeployPhase::Failed)
        return {.summary = tr("Failed"), .state = StepState::Error};
    if (const ClusterPreview &preview = PlannedChanges::of(session()).preview();
        preview.nodes.size() == plan().nodes.size() && !preview.nodes.isEmpty() &&
        !preview.hasChanges())
        return {.summary = tr("No pending changes")};
    return {.state = StepState::NotVisited};
}

QString DeployPage::reasonNotReady() const
{
    if (m_phase == DeployPhase::Writing)
        return tr("Deployment in progress");
    if (isDelivered() || m_target == m_backups)
        return {};
    if (hasErrors())
        return tr("Fix %n errors in the plan", nullptr,
                  static_cast<int>(countIssues(session().issues()).errors));
    if (const QString reason = ClusterKeys::of(session()).reasonNotReady(); !reason.isEmpty())
        return reason;
    if (const QString reason = m_target->reasonNotReady(); !reason.isEmpty())
        return reason;
    if (const PlannedChanges::State state = PlannedChanges::of(session()).state();
        state == PlannedChanges::State::Outdated || state == PlannedChanges::State::Running)
        return tr("Comparing the files...");
    const QStringList missing = m_target->missingPasswords();
    if (missing.isEmpty())
        return {};
    if (missing.first() == kAdminPasswordName)
        return tr("Enter or generate the administrator password");
    if (missing.first() == kKeystorePasswordName)
        return tr("Enter the keystore password");
    return tr("Enter the %1 password").arg(serviceTitlesForPasswords(plan(), missing.first(1)));
}

QString DeployPage::helpText() const
{
    return tr("Over SSH, Ansible on this computer configures all nodes or none, then starts them "
              "in order. It signs in with your SSH key or password. You can stop and resume at any "
              "time.") +
           u"\n\n"_s +
           tr("Into DAS_HOME folders, DAS Setup writes directly on this computer. Press Enter in a "
              "row to choose its folder. DAS Setup keeps a "
              "backup. Either all nodes change or none. A node bundle is a zip with the changed "
              "files, a script that deploys them, and one that restores the previous files. The "
              "cluster folder contains the runbook and the SQL. Bundles contain passwords, so only "
              "you can read them.");
}

bool DeployPage::focusField(const QString &planKey)
{
    QWidget *field = m_rollout->fields()->fieldFor(planKey);
    if (field == nullptr || m_phase == DeployPhase::Writing)
        return false;
    m_tabs->setCurrentIndex(0);
    m_ways->choose(m_rollout);
    field->setFocus();
    return true;
}

bool DeployPage::blocksNavigation() const
{
    return m_phase == DeployPhase::Writing;
}

bool DeployPage::validatePage()
{
    if (m_target == m_backups && m_phase != DeployPhase::Writing) {
        m_tabs->setCurrentIndex(0);
        return false;
    }
    if (isDelivered())
        return true;
    if (m_phase != DeployPhase::Writing && reasonNotReady().isEmpty())
        begin();
    return false;
}

void DeployPage::hideEvent(QHideEvent *event)
{
    PlanPage::hideEvent(event);
    if (!event->spontaneous() && m_phase != DeployPhase::Writing) {
        m_tabs->setCurrentIndex(0); // The page always opens on the Deploy tab.
        setDrawingShown(false);
        m_passwords->hideAll();
    }
}

void DeployPage::load(const ClusterPlan & /*plan*/)
{
    if (m_phase == DeployPhase::Ready && m_target != m_backups && !m_hasUserChosenWay)
        choose(presetTarget());
    if (m_target == m_backups)
        m_backups->readAnew();
    refresh();
}

/// Returns the way to preselect. The sandbox, a plan with local folders, and one that was imported
/// from folders are deployed into their folders. Other plans use the way that the user chose last.
DeployTarget *DeployPage::presetTarget() const
{
    const auto hasFolder = [](const NodePlan &node) {
        return node.snapshot.isEmpty() && QFileInfo(node.folderOnThisComputer()).isDir();
    };
    const bool hasFolders = std::ranges::any_of(plan().nodes, hasFolder);
    const bool isSandbox = SandboxRun::of(session()).state() == SandboxRun::State::Open;
    if (isSandbox || (hasFolders && plan().source.isEmpty()) ||
        !std::ranges::all_of(plan().nodes, &QString::isEmpty, &NodePlan::localFolder))
        return m_homes;
    if (DeployTarget *last = m_ways->last(); last != nullptr)
        return last;
    if (hasFolders)
        return m_homes;
    return findAnsible() ? m_rollout : m_bundles;
}

void DeployPage::addTargets()
{
    m_homes = new HomesTarget(*this, session());
    m_bundles = new BundlesTarget(*this, session());
    m_rollout = new RolloutTarget(*this, session());
    m_backups = new BackupsTarget(*this, session());
    m_ways = new DeployTargets({m_rollout, m_homes, m_bundles});
    body()->addWidget(m_ways);
    for (DeployTarget *target :
         std::initializer_list<DeployTarget *>{m_rollout, m_homes, m_bundles, m_backups})
        addTarget(target);
    m_tables->addWidget(m_rollout->drawing());
    connect(m_ways, &DeployTargets::chosen, this, &DeployPage::chooseAnew);
    connect(m_backups, &BackupsTarget::rolloutRestoreRequested, this,
            [this](const ClusterPlan &deployed) {
                m_tabs->setCurrentIndex(0);
                m_ways->choose(m_rollout);
                m_rollout->putBack(deployed);
            });
    connect(m_tabs, &QTabBar::currentChanged, this, &DeployPage::showTab);
    choose(m_bundles); // load() replaces this once there is a plan.
}

void DeployPage::addTarget(DeployTarget *target)
{
    QWidget *fields = target->fields();
    m_fields->addWidget(fields != nullptr ? fields : new QWidget);
    m_tables->addWidget(target->table());
    connect(target, &DeployTarget::changed, this, [this, target] {
        if (target == m_target)
            refresh();
    });
    connect(target, &DeployTarget::outdated, this, [this, target] {
        if (target == m_backups && m_phase != DeployPhase::Writing)
            m_phase = DeployPhase::Ready;
        else if (target == m_target)
            forget();
        refresh();
    });
    connect(target, &DeployTarget::startRequested, this, &DeployPage::start);
    connect(target, &DeployTarget::backupsRequested, this, [this] { m_tabs->setCurrentIndex(1); });
    connect(target, &DeployTarget::progressed, this, &DeployPage::showProgress);
    connect(target, &DeployTarget::finished, this, &DeployPage::finish);
}

void DeployPage::choose(DeployTarget *target)
{
    m_target = target;
    const int index = m_tables->indexOf(target->table());
    const bool isBackups = target == m_backups;
    if (!isBackups) {
        m_chosen = target;
        m_ways->setChosen(target);
    }
    m_ways->setVisible(!isBackups);
    m_fields->setCurrentIndex(index);
    for (int i = 0; i < m_fields->count(); ++i) // The stack is only as tall as its current widget.
        m_fields->widget(i)->setSizePolicy(
            QSizePolicy::Preferred, i == index ? QSizePolicy::Preferred : QSizePolicy::Ignored);
    setDrawingShown(false);
}

/// Shows the drawing of a deployment over SSH in place of the fields and the table, or those again.
void DeployPage::setDrawingShown(bool isShown)
{
    QWidget *drawing = m_rollout->drawing();
    m_tables->setCurrentWidget(isShown ? drawing : m_target->table());
    m_fields->setVisible(!isShown && m_target->fields() != nullptr);
    m_passwords->setVisible(!isShown);
    m_ways->setExplanationsVisible(!isShown);
}

void DeployPage::chooseAnew(DeployTarget *target)
{
    m_hasUserChosenWay = true;
    forget();
    choose(target);
    m_passwords->hideAll();
    refresh();
}

/// Switches tabs. The result of the last deployment is kept while the Backups tab is shown.
void DeployPage::showTab(int tab)
{
    if (tab == 1)
        m_backups->readAnew();
    choose(tab == 1 ? m_backups : m_chosen);
    m_phase = tab == 0 && m_delivery ? DeployPhase::Written : DeployPhase::Ready;
    m_passwords->hideAll();
    refresh();
    if (m_phase == DeployPhase::Written)
        showDelivery();
}

/// Updates the page when the pending changes do, unless it shows a deployment or its result.
void DeployPage::followChanges()
{
    if (!isVisible() && m_target != m_bundles &&
        PlannedChanges::of(session()).preview().hasChanges())
        forget(); // The Review page has found something new to deploy.
    if (isVisible() && m_phase == DeployPhase::Ready)
        refresh();
    else
        emit statusChanged();
}

void DeployPage::refresh()
{
    const bool isWriting = m_phase == DeployPhase::Writing;
    m_ways->setEnabled(!isWriting);
    m_tabs->setEnabled(!isWriting);
    m_passwords->setEnabled(!isWriting);
    if (m_phase == DeployPhase::Ready) {
        PlannedChanges::of(session()).request();
        m_target->refresh();
        m_passwords->showMissing(m_target->missingPasswords());
        showReady();
    }
    const bool isDone = isDelivered();
    const QString action = m_target == m_backups ? tr("&Next") : m_target->action();
    setButtonText(QWizard::NextButton, isDone || isWriting ? tr("&Next") : action);
    setButtonText(QWizard::FinishButton, isDone ? tr("&Close") : action);
    emit statusChanged();
}

void DeployPage::showReady()
{
    if (!hasErrors())
        return m_panel->showMessage(m_target->ready());
    const auto errors = static_cast<int>(countIssues(session().issues()).errors);
    m_panel->showMessage({u"error"_s, tr("Fix %n errors in the plan to deploy it", nullptr, errors),
                          session().issues().first().message, tr("&Show")});
}

/// Discards the result of the last deployment, which no longer matches the plan or the fields.
void DeployPage::forget()
{
    if (m_phase == DeployPhase::Writing)
        return;
    m_phase = DeployPhase::Ready;
    m_delivery.reset();
    setDrawingShown(false);
}

/// Saves the generated passwords, so that no node gets one that could be lost, and then deploys.
void DeployPage::begin()
{
    GeneratedPasswords::of(session()).saveThenCall([page = QPointer(this)](const Result<> &saved) {
        if (page.isNull() || page->m_phase == DeployPhase::Writing)
            return;
        if (saved)
            return page->confirmAndStart();
        page->m_panel->showMessage(
            {u"error"_s, tr("The generated passwords are not saved, so nothing was deployed"),
             saved.error().text()});
    });
}

void DeployPage::confirmAndStart()
{
    m_target->confirm([this](bool yes) {
        if (yes && m_phase != DeployPhase::Writing && reasonNotReady().isEmpty())
            start();
    });
}

void DeployPage::start()
{
    m_phase = DeployPhase::Writing;
    m_done = 0;
    m_progressDelay.start();
    setDrawingShown(m_target == m_rollout);
    m_tables->currentWidget()->setFocus(); // The button that has the focus is about to be disabled.
    refresh();
    m_target->start();
}

void DeployPage::showProgress(int done)
{
    if (m_phase != DeployPhase::Writing)
        return;
    m_done = done;
    if (m_progressDelay.isActive())
        return;
    m_panel->showProgress(done, m_target->count(), m_target->showProgress(done),
                          m_target->progressDetail());
    m_panel->setStopToolTip(m_target->stopText());
    emit statusChanged();
}

void DeployPage::finish(DeployPhase end, const DeployMessage &message)
{
    m_progressDelay.stop();
    m_phase = end;
    if (end != DeployPhase::Written)
        setDrawingShown(false); // The table has the causes and the order of the next steps.
    m_delivery.reset();
    if (end == DeployPhase::Written)
        m_delivery = {tr("%1, today %2")
                          .arg(m_target->countText(m_target->count()),
                               QTime::currentTime().toString(u"HH:mm"_s)),
                      message};
    if (end == DeployPhase::Written && m_target != m_bundles)
        session().setImportIssues({}); // They describe the files that were just replaced.
    // Files may have changed. A deployment over SSH that has stopped resumes with the same review.
    if (end == DeployPhase::Written || m_target != m_rollout) {
        PlannedChanges::of(session()).outdate();
        PlannedChanges::of(session()).request();
    }
    refresh();
    if (end != DeployPhase::Written)
        return m_panel->showMessage(message);
    showDelivery();
    if (m_tables->currentWidget()->hasFocus())
        wizard()->button(QWizard::NextButton)->setFocus();
}

void DeployPage::showDelivery()
{
    m_panel->showMessage(m_delivery->message, !m_target->folder().isEmpty());
}

void DeployPage::goToRemedy()
{
    if (m_phase == DeployPhase::Ready && hasErrors())
        emit goToFieldRequested(session().issues().first().where);
    else
        m_target->remedy();
}

bool DeployPage::isDelivered() const
{
    return m_phase == DeployPhase::Written ||
           (m_phase == DeployPhase::Ready && m_target->isDone() && !hasErrors());
}

bool DeployPage::hasErrors() const
{
    const QList<Issue> &issues = session().issues();
    return m_target->needsPlan() && !issues.isEmpty() && issues.first().severity == Severity::Error;
}

} // namespace das
