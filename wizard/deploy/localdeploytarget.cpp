#include "deploy/localdeploytarget.h"

#include "connections/connectiontests.h"
#include "deploy/folderrun.h"
#include "pack/jardownloads.h"
#include "pack/packarchive.h"
#include "pack/packsource.h"
#include "review/plannedchanges.h"
#include "session/sessioninput.h"
#include "widgets/controls.h"
#include "widgets/plantable.h"
#include "widgets/secondarylabel.h"
#include "widgets/wrappingcheckbox.h"

#include <QCheckBox>
#include <QDir>
#include <QFileInfo>
#include <QHBoxLayout>
#include <QPushButton>

#include <algorithm>

namespace das {

namespace {

constexpr int kChooseFolderColumn = 4;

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

/// Assigns each node a subfolder of `parent` as its installation folder on this computer.
///
/// For the node "indexer1" with the installation path /opt/das, the function looks for an existing
/// installation in "indexer1" and then in "indexer1/das". It also tries "das" if no other node's
/// path ends in that name. If it finds no installation, it assigns "indexer1".
void assignLocalFolders(ClusterPlan &plan, const QString &parent)
{
    const auto homeName = [](const NodePlan &node) { return QDir(node.home).dirName(); };
    const QDir folder(parent);
    for (NodePlan &node : plan.nodes) {
        QStringList candidates{node.id, node.id + u'/' + homeName(node)};
        if (std::ranges::count(plan.nodes, homeName(node), homeName) == 1)
            candidates.append(homeName(node));
        const auto found = std::ranges::find_if(candidates, [&folder](const QString &name) {
            return isPackRoot(folder.filePath(name));
        });
        node.localFolder =
            QDir::cleanPath(folder.filePath(found == candidates.end() ? node.id : *found));
    }
}

/// Returns the reason why the product pack cannot fill the missing folders of `input`, or an empty
/// string if it can or if no folder is missing.
QString packRefusalReason(const DeploymentInput &input)
{
    if (input.profile == nullptr || std::ranges::none_of(input.plan.nodes, needsUnpacking))
        return {};
    if (!QFileInfo::exists(input.source))
        return LocalDeployTarget::tr(
            "Choose the product pack, which is needed to fill this folder");
    QStringList folders;
    for (const NodePlan &node : input.plan.nodes) {
        if (needsUnpacking(node) || QFileInfo(node.folderOnThisComputer()).isDir())
            folders.append(node.folderOnThisComputer());
    }
    const Result<> checked = checkPackFolderCanBeCopied(input.source, *input.profile, folders);
    return checked ? QString() : checked.error().text();
}

/// Returns true if the deployment would write exactly what the Review page has `shown`.
bool changesFilesAsShown(const Review &review, const Review &shown)
{
    const auto isSameChange = [](const FileChange &change, const FileChange &other) {
        return change.path == other.path && change.before == other.before &&
               change.after == other.after;
    };
    return std::ranges::all_of(review.nodes, [&](const NodeProgress &node) {
        return shown.filesByNode.contains(node.node) &&
               std::ranges::equal(review.filesByNode.value(node.node).files,
                                  shown.filesByNode[node.node].files, isSameChange);
    });
}

} // namespace

LocalDeployTarget::LocalDeployTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session,
                   {u"homes"_s, tr("&Into DAS_HOME folders"),
                    tr("Changes installation folders on this computer.")}),
      m_run(new FolderRun(session, page, this)),
      m_model(new DeployModel(tr("Node"), folderColumns(), this)),
      m_fields(new QWidget),
      m_table(newReadOnlyTable(m_model, u"homesTable"_s, tr("Nodes"), {14, 22, 7, 0, 13}, 3))
{
    addFields();
    m_table->setVisibleRowRange(1);
    connect(m_table, &PlanTable::activated, this,
            [this](const QModelIndex &index) { chooseFolder(index.row()); });
    connect(m_run, &FolderRun::finished, this, &LocalDeployTarget::finish);
}

QWidget *LocalDeployTarget::resultView()
{
    return m_table;
}

bool LocalDeployTarget::showsViewBeforeDeployment() const
{
    return m_showFoldersCheckBox->isChecked();
}

void LocalDeployTarget::refresh()
{
    if (changes().state() != PlannedChanges::State::Ready &&
        changes().state() != PlannedChanges::State::NotPossible)
        return;
    m_nodesToChange.clear();
    m_nodesWithoutFolder.clear();
    m_countOfFoldersToUnpack = 0;
    const DeploymentInput input = deploymentInputFromSession(session());
    m_packRefusalReason = packRefusalReason(input);
    QList<DeployRow> rows;
    for (const NodePlan &node : input.plan.nodes)
        addRowForNode(node, rows);
    const bool needsChoice = !m_nodesWithoutFolder.isEmpty() ||
                             std::ranges::count(rows, DeployState::Failed, &DeployRow::state) > 0;
    if (needsChoice && rows != m_model->rows())
        m_showFoldersCheckBox->setChecked(true);
    m_model->setRows(rows);
    m_table->showColumn(kChooseFolderColumn);
    m_table->fitColumnsToWidth();
    addChooseFolderButtons();
}

void LocalDeployTarget::addRowForNode(const NodePlan &node, QList<DeployRow> &rows)
{
    const QMap<QString, NodeReview> &reviews = changes().review().filesByNode;
    const NodeReview *preview = reviews.contains(node.id) ? &*reviews.find(node.id) : nullptr;
    const QString folder = node.folderOnThisComputer();
    const bool needsPack = needsUnpacking(node);
    const bool isChosen =
        needsPack || (preview != nullptr ? preview->baseline == BaselineKind::Folder
                                         : node.snapshot.isEmpty() && QFileInfo(folder).isDir());
    if (!isChosen) {
        m_nodesWithoutFolder.append(node.id);
        return rows.append({node.id, tr("no folder chosen"), {}, 0, DeployState::LeftOut});
    }
    const auto addRow = [&](DeployState state, const QString &text) {
        rows.append({node.id, text, folder, preview != nullptr ? preview->files.size() : 0, state});
        if (state == DeployState::Planned)
            m_nodesToChange.append(node.id);
    };
    if (needsPack && !node.snapshot.isEmpty())
        return addRow(DeployState::Failed,
                      tr("Choose a folder that contains the configuration of this node"));
    if (needsPack && !m_packRefusalReason.isEmpty())
        return addRow(DeployState::Failed, m_packRefusalReason);
    if (preview == nullptr) {
        const Error &error = changes().error();
        const bool isCause =
            QString(QDir::cleanPath(error.file) + u'/').startsWith(QDir::cleanPath(folder) + u'/');
        return isCause ? addRow(DeployState::Failed, error.text())
                       : addRow(DeployState::Waiting, tr("not compared"));
    }
    if (!preview->refusalReason.isEmpty())
        return addRow(DeployState::Failed, preview->refusalReason);
    m_countOfFoldersToUnpack += isMissingOrEmpty(folder) ? 1 : 0;
    if (preview->move)
        return addRow(DeployState::Planned, tr("moves from %1").arg(preview->move->from));
    if (needsPack)
        return addRow(DeployState::Planned, tr("will be unpacked"));
    if (preview->files.isEmpty() && !preview->changesStartCommand())
        return addRow(DeployState::LeftOut, tr("up to date"));
    addRow(DeployState::Planned, tr("will be changed"));
}

QString LocalDeployTarget::reasonNotReady() const
{
    if (changes().state() == PlannedChanges::State::Outdated ||
        changes().state() == PlannedChanges::State::Running)
        return tr("Reading the installation folders");
    if (const auto count =
            int(std::ranges::count(m_model->rows(), DeployState::Failed, &DeployRow::state)))
        return tr("%n nodes cannot be changed", nullptr, count);
    return m_nodesToChange.isEmpty() ? readyMessage().headline : QString();
}

DeployMessage LocalDeployTarget::readyMessage() const
{
    if (changes().state() == PlannedChanges::State::Outdated ||
        changes().state() == PlannedChanges::State::Running)
        return {u"running"_s, tr("Reading the installation folders")};
    const QList<DeployRow> &rows = m_model->rows();
    if (const auto blocked = std::ranges::find(rows, DeployState::Failed, &DeployRow::state);
        blocked != rows.end())
        return {u"error"_s, tr("%1 cannot be changed").arg(blocked->name), blocked->text,
                tr("Chec&k again")};
    if (m_nodesWithoutFolder.size() == rows.size())
        return {u"hint"_s, tr("Choose the folders"),
                tr("Choose a parent folder for all nodes, or a folder in each row. The paths on "
                   "the hosts stay as they are in the plan.")};
    if (changes().state() == PlannedChanges::State::NotPossible)
        return {u"error"_s, tr("The changes cannot be computed yet"), changes().error().text(),
                tr("Chec&k again")};
    return plannedChangesMessage();
}

DeployMessage LocalDeployTarget::plannedChangesMessage() const
{
    QStringList sentences;
    if (m_countOfFoldersToUnpack > 0)
        sentences.append(tr("The product pack is unpacked into %n folders first.", nullptr,
                            m_countOfFoldersToUnpack));
    if (changes().review().movingNodeCount() > 0)
        sentences.append(tr("A node that moves takes its settings, node ID, index and applications "
                            "along. Its old folder remains for undo."));
    sentences.append(m_nodesToChange.isEmpty()
                         ? tr("The chosen folders match the plan.")
                         : tr("A backup is kept in das-setup-backup of each installation folder."));
    if (!m_nodesWithoutFolder.isEmpty())
        sentences.append(tr("%n nodes have no folder and are skipped.", nullptr,
                            int(m_nodesWithoutFolder.size())));
    if (m_nodesToChange.isEmpty())
        return {u"ok"_s, tr("No pending changes"), sentences.join(u' '), tr("Chec&k again")};
    return {{}, tr("%n nodes will be changed", nullptr, count()), sentences.join(u' ')};
}

void LocalDeployTarget::handleSecondaryButtonClick()
{
    if (hasOnlySampleNodes(plan()))
        emit bundlesRequested();
    else
        page().dialogs().openInBrowser(m_runbookPath);
}

QStringList LocalDeployTarget::missingPasswords() const
{
    return changes().review().passwords.missingNames;
}

void LocalDeployTarget::handleFixButtonClick()
{
    changes().invalidate();
    emit deploymentResultOutdated();
}

bool LocalDeployTarget::isAlreadyDeployed() const
{
    const QList<DeployRow> &rows = m_model->rows();
    return changes().state() == PlannedChanges::State::Ready &&
           m_nodesWithoutFolder.size() < rows.size() &&
           std::ranges::count(rows, DeployState::LeftOut, &DeployRow::state) == rows.size();
}

QString LocalDeployTarget::nextButtonText() const
{
    return count() == 0 ? tr("&Deploy") : tr("&Deploy to %n nodes", nullptr, count());
}

void LocalDeployTarget::start()
{
    m_table->hideColumn(kChooseFolderColumn);
    m_table->fitColumnsToWidth();
    m_deploymentInProgressMarker.begin(session().filePath());
    m_run->start(
        deploymentInputFromSession(session()),
        {.isLocal = true,
         .skippedNodes = m_nodesWithoutFolder,
         .readiness = ConnectionTests::of(session()).readiness(session().packs())},
        {.confirmChanges = [shown = changes().review()](
                               const Review &review) { return changesFilesAsShown(review, shown); },
         .stopRequest =
             [isStopped = resetStopAndCreateCancelCheck()] {
                 return isStopped() ? StopRequest::AfterStep : StopRequest::None;
             }});
}

QString LocalDeployTarget::showProgress(int /*completedCount*/)
{
    m_model->setStateOfAllRows(DeployState::Writing);
    return tr("Writing the files of %n nodes", nullptr, count());
}

void LocalDeployTarget::addFields()
{
    QPushButton *chooseButton =
        newButton(tr("Choose parent &folder..."), u"chooseParentFolderButton"_s);
    connect(chooseButton, &QPushButton::clicked, this, &LocalDeployTarget::chooseParentFolder);
    m_showFoldersCheckBox =
        new WrappingCheckBox(tr("Show the folder of each node"), u"showFoldersCheck"_s,
                             tr("Press Enter in a row to choose its folder."));
    connect(m_showFoldersCheckBox, &QCheckBox::clicked, this, &DeployTarget::changed);
    auto *column = newLayout<QVBoxLayout>(m_fields, 1.0 / 3);
    column->addWidget(chooseButton, 0, Qt::AlignLeading);
    column->addWidget(
        new SecondaryLabel(tr("Each node uses the folder with its name in it. Missing folders are "
                              "unpacked from the product pack.")));
    column->addWidget(m_showFoldersCheckBox);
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
                    node->localFolder = nearestPackRoot(path);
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

QString LocalDeployTarget::folder() const
{
    QSet<QString> parents;
    for (const NodePlan &node : plan().nodes)
        parents.insert(QFileInfo(session().resolvePath(node.folderOnThisComputer())).path());
    return parents.size() == 1 ? *parents.cbegin() : QString();
}

void LocalDeployTarget::finish(const DeploymentResult &result)
{
    m_deploymentInProgressMarker.end();
    DeployMessage message = messageForOutcome(result.outcome);
    if (!result.outcome.isComplete()) {
        const bool hasFailed = result.outcome.severity == Outcome::Severity::Error;
        m_model->setStateOfAllRows(hasFailed ? DeployState::Failed : DeployState::Planned);
        message.fixButtonText = tr("Chec&k again");
        return emit finished(hasFailed ? DeployPhase::Failed : DeployPhase::Stopped, message);
    }
    m_model->setStateOfAllRows(DeployState::Done);
    for (const NodeProgress &node : result.nodes) {
        for (const QString &warning : node.warnings)
            message.detail += u'\n' + tr("%1: %2").arg(node.node, warning);
    }
    addFailingRows(message, result.handover.readiness);
    m_runbookPath = result.handover.runbookPath;
    if (hasOnlySampleNodes(plan()))
        message.secondaryButtonText = tr("Create bundles");
    else if (!m_runbookPath.isEmpty())
        message.secondaryButtonText = tr("Open &runbook");
    emit finished(DeployPhase::Written, message);
}

} // namespace das
