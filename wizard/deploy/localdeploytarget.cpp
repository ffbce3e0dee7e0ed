#include "deploy/localdeploytarget.h"

#include "deploy/deploymodel.h"
#include "deploy/localundocontroller.h"
#include "pack/packinspection.h"
#include "review/plannedchanges.h"
#include "widgets/controls.h"
#include "widgets/plantable.h"
#include "widgets/secondarylabel.h"

#include <QDir>
#include <QHBoxLayout>
#include <QPushButton>

#include <algorithm>

namespace das {

namespace {

constexpr int kChooseFolderColumn = 4;

bool isUpToDate(const FolderInspection &inspection)
{
    return inspection.isWritable() && inspection.changes.files.isEmpty() &&
           inspection.previousHome.isEmpty();
}

bool isDeploymentBlockedInFolder(const FolderInspection &inspection)
{
    return inspection.isChosen() && !inspection.isWritable();
}

DeployRow plannedFolderRow(const FolderInspection &inspection)
{
    const HomeChanges &changes = inspection.changes;
    if (!inspection.isChosen())
        return {
            changes.nodeId, LocalDeployTarget::tr("no folder chosen"), {}, 0, DeployState::LeftOut};
    const auto row = [&changes](DeployState state, const QString &text) {
        return DeployRow{changes.nodeId, text, changes.home, changes.files.size(), state};
    };
    if (inspection.isInterrupted)
        return row(DeployState::Failed, LocalDeployTarget::tr("earlier deployment interrupted"));
    if (inspection.problem)
        return row(DeployState::Failed, inspection.problem->text());
    if (!inspection.previousHome.isEmpty())
        return row(DeployState::Planned,
                   LocalDeployTarget::tr("moves from %1").arg(inspection.previousHome));
    if (inspection.needsUnpacking)
        return row(DeployState::Planned, LocalDeployTarget::tr("will be unpacked"));
    if (changes.files.isEmpty())
        return row(DeployState::LeftOut, LocalDeployTarget::tr("up to date"));
    if (inspection.serverPid != 0)
        return row(
            DeployState::Warned,
            LocalDeployTarget::tr("server is running (process %1)").arg(inspection.serverPid));
    return row(DeployState::Planned, LocalDeployTarget::tr("will be changed"));
}

QList<RowsModelColumn<DeployRow>> folderColumns()
{
    const auto fileCount = [](const DeployRow &row) {
        return row.files > 0 ? QString::number(row.files) : QString();
    };
    return {{.title = LocalDeployTarget::tr("Files"), .text = fileCount},
            {.title = LocalDeployTarget::tr("Folder on this computer"),
             .text = &DeployRow::sizeOrPath,
             .toolTip = &DeployRow::sizeOrPath},
            {.title = {}}};
}

/// Deploys to the installation folders, and returns the paths of the written files. `notes`
/// receives any messages for the user.
Result<QStringList> deployToLocalFolders(const QList<FolderInspection> &folders,
                                         const DeploymentInput &work,
                                         const ProgressCallback &progress, QStringList &notes)
{
    QList<LocalFolderChanges> localFolders;
    for (const FolderInspection &folder : folders)
        localFolders.append({folder.changes, folder.needsUnpacking, folder.previousHome});
    return deployLocally(work, localFolders, progress)
        .map([&notes](const LocalDeploymentResult &result) {
            notes = result.notes;
            QStringList paths;
            for (const DeployedFolder &home : result.homes) {
                for (const QString &file : home.files)
                    paths.append(home.home + u'/' + file);
            }
            return paths;
        });
}

} // namespace

LocalDeployTarget::LocalDeployTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session,
                   {u"homes"_s, tr("In&to DAS_HOME folders"),
                    tr("Changes installation folders on this computer.")}),
      m_backupRestorer(new LocalUndoController(this)),
      m_model(new DeployModel(tr("Node"), folderColumns(), this)),
      m_fields(new QWidget),
      m_table(newReadOnlyTable(m_model, u"homesTable"_s, tr("Nodes"), {14, 22, 7, 0, 13}, 3))
{
    addFields();
    connect(m_table, &PlanTable::activated, this,
            [this](const QModelIndex &index) { chooseFolder(index.row()); });
    connect(m_backupRestorer, &LocalUndoController::finished, this, [this] {
        changes().invalidate();
        emit deploymentResultOutdated();
    });
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] {
        if (m_inspectionState == InspectionState::Running && !m_watcher.isCanceled())
            showFolderInspections(m_watcher.result());
    });
    connect(&changes(), &PlannedChanges::changed, this,
            &LocalDeployTarget::invalidateFolderInspections);
}

LocalDeployTarget::~LocalDeployTarget()
{
    m_watcher.cancel();
}

void LocalDeployTarget::refresh()
{
    using enum PlannedChanges::State;
    m_isSuccessMessageShown = false;
    const PlannedChanges::State state = changes().state();
    if (m_inspectionState != InspectionState::Outdated || (state != Ready && state != NotPossible))
        return;
    if (session().profile() == nullptr)
        return showFolderInspections({});
    m_inspectionState = InspectionState::Running;
    m_watcher.setFuture(inspectNodeFoldersAsync(deploymentInputFromSession(session()),
                                                state == Ready
                                                    ? Result<ClusterPreview>(changes().preview())
                                                    : tl::unexpected(changes().error())));
}

QString LocalDeployTarget::reasonNotReady() const
{
    if (m_inspectionState == InspectionState::Outdated &&
        changes().state() == PlannedChanges::State::Ready)
        return tr("Check the folders again");
    if (m_inspectionState != InspectionState::Done)
        return tr("Reading the installation folders");
    if (m_backupRestorer->isRunning())
        return tr("Restoring the files");
    if (!foldersWithInterruptedDeployment().isEmpty())
        return tr("Restore the interrupted deployment first");
    if (const auto blockedFolder = static_cast<int>(
            std::ranges::count_if(m_folderInspections, isDeploymentBlockedInFolder));
        blockedFolder > 0)
        return tr("%n nodes cannot be changed", nullptr, blockedFolder);
    return m_foldersToWrite.isEmpty() ? tr("Choose the folders") : QString();
}

DeployMessage LocalDeployTarget::readyMessage() const
{
    if (m_inspectionState != InspectionState::Done)
        return {u"running"_s, tr("Reading the installation folders")};
    if (const QStringList homes = foldersWithInterruptedDeployment(); !homes.isEmpty())
        return {u"error"_s, tr("An earlier deployment was interrupted"),
                tr("%n nodes may have both old and new files. Restore the previous files first.",
                   nullptr, static_cast<int>(homes.size())),
                tr("&Restore")};
    const auto blockedFolder =
        std::ranges::find_if(m_folderInspections, isDeploymentBlockedInFolder);
    if (blockedFolder != m_folderInspections.cend())
        return {u"error"_s, tr("%1 cannot be changed").arg(blockedFolder->changes.nodeId),
                blockedFolder->problem->text(), tr("Chec&k again")};
    if (std::ranges::none_of(m_folderInspections, &FolderInspection::isChosen))
        return {u"hint"_s, tr("Choose the folders"),
                tr("Choose a parent folder for all nodes, or a folder in each row. The paths on "
                   "the hosts stay as they are in the plan.")};
    return plannedChangesMessage();
}

DeployMessage LocalDeployTarget::plannedChangesMessage() const
{
    QStringList sentences;
    if (const auto unpacked =
            std::ranges::count_if(m_foldersToWrite, &FolderInspection::needsUnpacking))
        sentences.append(
            tr("The product pack is unpacked into %n folders first.", nullptr, int(unpacked)));
    if (!std::ranges::all_of(m_foldersToWrite, &QString::isEmpty, &FolderInspection::previousHome))
        sentences.append(tr("A node that moves takes its settings, node ID, index and applications "
                            "along. Its old folder remains for undo."));
    sentences.append(m_foldersToWrite.isEmpty()
                         ? tr("The chosen folders match the plan.")
                         : tr("A backup is kept in das-setup-backup of each installation folder."));
    if (const auto skipped =
            m_folderInspections.size() -
            std::ranges::count_if(m_folderInspections, &FolderInspection::isChosen))
        sentences.append(tr("%n nodes have no folder and are skipped.", nullptr, int(skipped)));
    if (m_foldersToWrite.isEmpty())
        return {u"ok"_s, tr("No pending changes"), sentences.join(u' '), tr("Chec&k again")};
    return {{},
            tr("%n nodes will be changed", nullptr, count()),
            sentences.join(u' '),
            {},
            tr("&Review changes")};
}

void LocalDeployTarget::handleSecondaryButtonClick()
{
    emit page().stepRequested(u"review"_s);
}

QStringList LocalDeployTarget::missingPasswords() const
{
    return changes().preview().passwords.missing;
}

void LocalDeployTarget::handleFixButtonClick()
{
    if (m_isSuccessMessageShown)
        return emit backupsTabRequested();
    if (const QStringList homes = foldersWithInterruptedDeployment(); !homes.isEmpty()) {
        return page().dialogs().confirm(
            tr("Restore %n nodes?", nullptr, static_cast<int>(homes.size())),
            tr("The nodes get the files that they had before the interrupted deployment."),
            tr("&Restore"), tr("Cancel"), [this, homes](bool isConfirmed) {
                if (!isConfirmed || m_backupRestorer->isRunning())
                    return;
                m_backupRestorer->start(homes, page().dialogs());
                emit changed();
            });
    }
    changes().invalidate();
    emit deploymentResultOutdated();
}

bool LocalDeployTarget::isAlreadyDeployed() const
{
    return m_inspectionState == InspectionState::Done &&
           std::ranges::any_of(m_folderInspections, isUpToDate) && m_foldersToWrite.isEmpty() &&
           std::ranges::none_of(m_folderInspections, isDeploymentBlockedInFolder);
}

QString LocalDeployTarget::nextButtonText() const
{
    return count() == 0 ? tr("&Deploy") : tr("&Deploy to %n nodes", nullptr, count());
}

void LocalDeployTarget::confirm(const std::function<void(bool)> &answer)
{
    QList<NodeFolder> homes;
    for (const FolderInspection &folder : std::as_const(m_foldersToWrite))
        homes.append({folder.changes.nodeId, folder.changes.home});
    confirmIfServersRunning(homes, session().profile(), page().dialogs(), answer);
}

void LocalDeployTarget::start()
{
    QStringList homes;
    for (const FolderInspection &folder : std::as_const(m_foldersToWrite))
        homes.append(folder.changes.home);
    recordFoldersBeingDeployed(homes);
    m_fields->setEnabled(false);
    startWriting([folders = m_foldersToWrite, work = deploymentInputFromSession(session()),
                  notes = m_deploymentNotes](const ProgressCallback &progress) {
        return deployToLocalFolders(folders, work, progress, *notes);
    });
}

QString LocalDeployTarget::showProgress(int completedCount)
{
    m_model->setRowInProgress(completedCount);
    return tr("Preparing node %1 of %2: %3")
        .arg(completedCount + 1)
        .arg(count())
        .arg(m_foldersToWrite.value(completedCount).changes.nodeId);
}

void LocalDeployTarget::addFields()
{
    QPushButton *chooseButton =
        newButton(tr("Choose &parent folder..."), u"chooseParentFolderButton"_s, u"folder"_s);
    connect(chooseButton, &QPushButton::clicked, this, &LocalDeployTarget::chooseParentFolder);
    auto *row = newLayout<QHBoxLayout>(m_fields);
    row->addWidget(chooseButton);
    row->addWidget(new SecondaryLabel(tr("Each node uses the folder with its name in it. Missing "
                                         "folders are unpacked from the product pack.")),
                   1);
}

/// Adds a "Choose..." button to each row. The buttons take no focus, because Enter in the table has
/// the same effect.
void LocalDeployTarget::addChooseFolderButtons()
{
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const QModelIndex cell = m_model->index(row, kChooseFolderColumn);
        if (m_table->indexWidget(cell) != nullptr)
            continue;
        QPushButton *button = newButton(tr("Choose..."), u"chooseNodeFolderButton%1"_s.arg(row));
        button->setFocusPolicy(Qt::NoFocus);
        connect(button, &QPushButton::clicked, this, [this, row] { chooseFolder(row); });
        m_table->setIndexWidget(cell, button);
    }
}

void LocalDeployTarget::chooseFolder(int row)
{
    if (page().blocksNavigation())
        return;
    const QString nodeId = m_model->rows()[row].name;
    page().dialogs().chooseFolder(
        tr("Installation folder (DAS_HOME) of %1").arg(nodeId), u"homes"_s,
        [this, nodeId](const QString &path) {
            session().update(tr("change of %1").arg(nodeId), [&](ClusterPlan &plan) {
                const auto node = std::ranges::find(plan.nodes, nodeId, &NodePlan::id);
                if (node != plan.nodes.end())
                    node->localFolder = path;
            });
        });
}

void LocalDeployTarget::chooseParentFolder()
{
    page().dialogs().chooseFolder(
        tr("Parent folder of the installation folders"), u"homes"_s, [this](const QString &path) {
            session().update(tr("change of the folders"),
                             [&path](ClusterPlan &plan) { assignLocalFolders(plan, path); });
        });
}

void LocalDeployTarget::invalidateFolderInspections()
{
    m_watcher.cancel();
    m_inspectionState = InspectionState::Outdated;
}

void LocalDeployTarget::showFolderInspections(const QList<FolderInspection> &inspections)
{
    m_inspectionState = InspectionState::Done;
    m_folderInspections = inspections;
    m_foldersToWrite.clear();
    QList<DeployRow> rows;
    for (const FolderInspection &inspection : inspections) {
        rows.append(plannedFolderRow(inspection));
        if (inspection.isWritable() && !isUpToDate(inspection))
            m_foldersToWrite.append(inspection);
    }
    m_model->setRows(rows);
    addChooseFolderButtons();
    emit changed();
}

void LocalDeployTarget::finishWriting(const Result<QStringList> &paths)
{
    clearFoldersBeingDeployed();
    m_fields->setEnabled(true);
    if (paths) {
        m_isSuccessMessageShown = true;
        m_model->setStateOfAllRows(DeployState::Done);
        const QString summary =
            tr("%n files changed. You can undo this deployment on the Backups tab.", nullptr,
               int(paths->size()));
        return emit finished(DeployPhase::Written,
                             {m_deploymentNotes->isEmpty() ? u"ok"_s : u"warning"_s,
                              tr("Deployed to %n nodes", nullptr, count()),
                              (QStringList(summary) + *m_deploymentNotes).join(u'\n'),
                              tr("&Restore...")});
    }
    m_model->setStateOfAllRows(DeployState::Failed);
    if (isStopRequested())
        return emit finished(DeployPhase::Stopped,
                             {u"hint"_s, tr("Stopped. No node was configured"),
                              tr("All nodes still have their previous files. Folders that were "
                                 "already unpacked remain."),
                              tr("Chec&k again")});
    emit finished(DeployPhase::Failed, {u"error"_s, tr("The deployment failed"),
                                        paths.error().text(), tr("Chec&k again")});
}

QStringList LocalDeployTarget::foldersWithInterruptedDeployment() const
{
    QStringList homes;
    for (const FolderInspection &inspection : m_folderInspections) {
        if (inspection.isInterrupted)
            homes.append(inspection.changes.home);
    }
    return homes;
}

} // namespace das
