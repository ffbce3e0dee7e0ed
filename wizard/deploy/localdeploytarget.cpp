#include "deploy/localdeploytarget.h"

#include "connections/connectiontests.h"
#include "deploy/clusterrun.h"
#include "pack/jardownloads.h"
#include "pack/packarchive.h"
#include "pack/packsource.h"
#include "review/plannedchanges.h"
#include "session/homepath.h"
#include "session/sessioninput.h"
#include "support/oneline.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/plantable.h"
#include "widgets/wrappingcheckbox.h"

#include <QCheckBox>
#include <QDir>
#include <QFileInfo>
#include <QLineEdit>
#include <QPushButton>

#include <algorithm>

namespace das {

namespace {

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

/// Returns true if `node` has a folder on this computer, or gets one from the product pack.
/// `preview` is nullptr if the node was not compared.
bool hasChosenFolder(const NodePlan &node, const NodeReview *preview)
{
    if (needsUnpacking(node))
        return true;
    return preview != nullptr
               ? preview->baseline == BaselineKind::Folder
               : !node.wasImportedFromElsewhere() && !isCopyOfConfiguration(node.localFolder) &&
                     QFileInfo(node.folderOnThisComputer()).isDir();
}

} // namespace

LocalDeployTarget::LocalDeployTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session,
                   {u"homes"_s, PlanOutput::Folders, tr("&Into DAS_HOME folders"),
                    tr("Write to folders on this computer.")}),
      m_run(new ClusterRun(session, page)),
      m_model(new DeployModel(this)),
      m_table(newReadOnlyTable(m_model, u"homesTable"_s, tr("Nodes"), {14, 22, 7, 0, 13},
                               DeployModel::PathColumn))
{
    addFields();
    connect(m_table, &PlanTable::activated, this,
            [this](const QModelIndex &index) { chooseFolder(index.row()); });
    connect(m_run, &ClusterRun::questionAsked, this, &DeployTarget::questionAsked);
    connect(m_run, &ClusterRun::finished, this, &LocalDeployTarget::finish);
}

QWidget *LocalDeployTarget::table() const
{
    return m_table;
}

bool LocalDeployTarget::isTableRequested() const
{
    return m_showFoldersCheckBox->isChecked();
}

void LocalDeployTarget::refresh()
{
    changes().requestFor(Delivery::Folder);
    if (isReading())
        return;
    m_nodesToChange.clear();
    m_nodesWithoutFolder.clear();
    m_countOfFoldersToUnpack = 0;
    const DeploymentInput input = deploymentInputFromSession(session());
    m_packRefusalReason = packRefusalReason(input);
    QList<DeployRow> rows;
    for (const NodePlan &node : input.plan.nodes)
        addRowForNode(node, rows);
    m_model->setRows(rows);
    m_parentFolderEdit->setText(hasNoFolder() ? QString() : withTildeForHome(folder()));
    m_table->fitColumnsToWidth();
    addChooseFolderButtons();
}

void LocalDeployTarget::addRowForNode(const NodePlan &node, QList<DeployRow> &rows)
{
    const QMap<QString, NodeReview> &reviews = changes().review().filesByNode;
    const NodeReview *preview = reviews.contains(node.id) ? &*reviews.find(node.id) : nullptr;
    const QString folder = node.folderOnThisComputer();
    const bool needsPack = needsUnpacking(node);
    if (!hasChosenFolder(node, preview)) {
        m_nodesWithoutFolder.append(node.id);
        const bool hasCopy = isCopyOfConfiguration(folder) ||
                             (preview != nullptr && preview->baseline == BaselineKind::Copy);
        return rows.append({node.id,
                            hasCopy ? tr("only a copy; create bundles") : tr("no folder chosen"),
                            {},
                            0,
                            DeployState::LeftOut});
    }
    const auto addRow = [&](DeployState state, const QString &text) {
        rows.append({node.id, text, folder, preview != nullptr ? preview->files.size() : 0, state});
        if (state == DeployState::Planned)
            m_nodesToChange.append(node.id);
    };
    if (needsPack && node.wasImported() && node.templateNodeId.isEmpty())
        return addRow(DeployState::Failed,
                      tr("Choose a folder that contains the configuration of this node"));
    if (needsPack && !m_packRefusalReason.isEmpty())
        return addRow(DeployState::Failed, m_packRefusalReason);
    if (preview == nullptr) {
        const Error &error = changes().error();
        const bool isCause =
            QString(QDir::cleanPath(error.file) + u'/').startsWith(QDir::cleanPath(folder) + u'/');
        return isCause ? addRow(DeployState::Failed, error.text())
                       : addRow(DeployState::NotCompared, tr("not compared"));
    }
    if (!preview->refusalReason.isEmpty())
        return addRow(DeployState::Failed, preview->refusalReason);
    m_countOfFoldersToUnpack += isMissingOrEmpty(folder) ? 1 : 0;
    if (needsPack)
        return addRow(DeployState::Planned, tr("will be unpacked"));
    if (preview->files.isEmpty() && !preview->changesStartCommand())
        return addRow(DeployState::LeftOut, tr("up to date"));
    addRow(DeployState::Planned, tr("will be changed"));
}

bool LocalDeployTarget::isReading() const
{
    return changes().state() == PlannedChanges::State::Outdated ||
           changes().state() == PlannedChanges::State::Running;
}

bool LocalDeployTarget::hasNoFolder() const
{
    return m_nodesWithoutFolder.size() == m_model->rows().size();
}

QString LocalDeployTarget::reasonNotReady() const
{
    if (isReading())
        return tr("Reading the installation folders");
    if (const auto count =
            int(std::ranges::count(m_model->rows(), DeployState::Failed, &DeployRow::state)))
        return tr("%n nodes cannot be changed", nullptr, count);
    if (hasNoFolder())
        return tr("Choose the folders");
    return m_nodesToChange.isEmpty() ? tr("The changes cannot be computed yet") : QString();
}

QString LocalDeployTarget::question() const
{
    return tr("Write the folders of %1?").arg(session().name());
}

QList<CheckRow> LocalDeployTarget::checkRows()
{
    QList<CheckRow> rows = rowsForRefusedFolders();
    if (rows.isEmpty() && !isReading()) {
        if (hasNoFolder())
            rows.append({u"noFolders"_s,
                         CheckRow::State::Warning,
                         tr("Choose the folders"),
                         tr("Choose their parent folder below. The paths on the hosts stay as they "
                            "are in the plan."),
                         {showTableAction()}});
        else if (changes().state() == PlannedChanges::State::NotPossible)
            rows.append(rowForImpossibleComparison(tr("The changes cannot be computed yet")));
    }
    return rows + rowsForPlannedChanges() +
           rowsForUncontactedHosts(tr("Each folder has a script that checks its host."));
}

/// Returns a row for each reason why folders cannot be changed, with the nodes that it concerns.
QList<CheckRow> LocalDeployTarget::rowsForRefusedFolders()
{
    constexpr qsizetype kMaxNamedNodes = 3;
    QMap<QString, QStringList> nodesByReason;
    for (const DeployRow &row : m_model->rows()) {
        if (row.state == DeployState::Failed)
            nodesByReason[row.text].append(row.name);
    }
    QList<CheckRow> rows;
    for (const auto &[reason, nodes] : nodesByReason.asKeyValueRange())
        rows.append({u"refusedFolder:"_s + reason,
                     CheckRow::State::Error,
                     tr("Cannot change %1").arg(joinNamesUpTo(nodes, kMaxNamedNodes)),
                     reason,
                     {showTableAction()}});
    return rows;
}

QList<CheckRow> LocalDeployTarget::rowsForPlannedChanges()
{
    QList<CheckRow> rows;
    if (!m_nodesWithoutFolder.isEmpty() && !hasNoFolder())
        rows.append({u"skippedFolders"_s,
                     CheckRow::State::Warning,
                     tr("%n nodes have no folder and are skipped", nullptr,
                        int(m_nodesWithoutFolder.size())),
                     {},
                     {showTableAction()}});
    if (m_countOfFoldersToUnpack > 0)
        rows.append({u"unpackedFolders"_s, CheckRow::State::Hint,
                     tr("The product pack is unpacked into %n folders first", nullptr,
                        m_countOfFoldersToUnpack)});
    return rows;
}

CheckAction LocalDeployTarget::showTableAction()
{
    return {tr("Show the folders"), u"showFoldersButton"_s, [this] {
                m_showFoldersCheckBox->setChecked(true);
                emit changed();
                m_table->setFocus();
            }};
}

QStringList LocalDeployTarget::missingPasswords() const
{
    return changes().review().passwords.missingNames;
}

bool LocalDeployTarget::isAlreadyDeployed() const
{
    const QList<DeployRow> &rows = m_model->rows();
    return changes().state() == PlannedChanges::State::Ready && !hasNoFolder() &&
           std::ranges::count(rows, DeployState::LeftOut, &DeployRow::state) == rows.size();
}

QString LocalDeployTarget::nextButtonText(bool hasFailedTests) const
{
    if (hasFailedTests && count() > 0)
        return tr("&Write %n folders anyway", nullptr, count());
    return count() == 0 ? tr("&Deploy") : tr("&Deploy to %n nodes", nullptr, count());
}

Review LocalDeployTarget::review() const
{
    return changes().state() == PlannedChanges::State::Ready ? changes().review()
                                                             : DeployTarget::review();
}

void LocalDeployTarget::start()
{
    m_run->start({.isLocal = true,
                  .skippedNodes = m_nodesWithoutFolder,
                  .readiness = ConnectionTests::of(session()).readiness(session().packs())},
                 review());
}

void LocalDeployTarget::stop()
{
    m_run->stop();
}

QString LocalDeployTarget::progressHeadline(int /*completedCount*/) const
{
    return tr("Writing the files of %n nodes", nullptr, count());
}

void LocalDeployTarget::addFields()
{
    m_parentFolderEdit = new QLineEdit;
    m_parentFolderEdit->setObjectName(u"parentFolderEdit"_s);
    m_parentFolderEdit->setReadOnly(true);
    setHelp(*m_parentFolderEdit,
            tr("Each node uses the folder with its name in it. Missing folders "
               "are unpacked from the product pack."));
    QPushButton *chooseButton = newButton(tr("Ch&oose..."), u"chooseParentFolderButton"_s);
    connect(chooseButton, &QPushButton::clicked, this, &LocalDeployTarget::chooseParentFolder);
    m_showFoldersCheckBox =
        new WrappingCheckBox(tr("Show the folder of each node"), u"showFoldersCheck"_s,
                             tr("Press Enter in a row to choose its folder."));
    connect(m_showFoldersCheckBox, &QCheckBox::clicked, this, &DeployTarget::changed);
    m_fields = newFolderFieldRow(tr("Parent folder of the installation folders"),
                                 m_parentFolderEdit, chooseButton);
}

/// Adds a "Choose..." button to each row. The buttons take no focus, because Enter in the table has
/// the same effect.
void LocalDeployTarget::addChooseFolderButtons()
{
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const QModelIndex cell = m_model->index(row, DeployModel::ChooseColumn);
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

void LocalDeployTarget::finish(const DeploymentResult &deployment)
{
    DeployResult result = resultForOutcome(deployment.outcome);
    if (!deployment.outcome.isComplete())
        return emit finished(result.hasFailed ? DeployPhase::Failed : DeployPhase::Stopped, result);
    for (const NodeProgress &node : deployment.nodes) {
        for (const QString &warning : node.warnings)
            result.problems.append({u"warning:%1"_s.arg(result.problems.size()),
                                    CheckRow::State::Warning,
                                    tr("%1: %2").arg(node.node, warning)});
    }
    if (!deployment.handover.runbookPath.isEmpty())
        addNextSteps(result, deployment);
    if (hasOnlySampleNodes(plan()))
        result.secondaryAction = {tr("Create bundles"), u"createBundlesButton"_s,
                                  [this] { emit bundlesRequested(); }};
    emit finished(DeployPhase::Written, result);
}

void LocalDeployTarget::addNextSteps(DeployResult &result, const DeploymentResult &deployment)
{
    const FolderHandover &handover = deployment.handover;
    addHandover(result, handover.work, handover.runbookPath, [this](const NodePlan &node) {
        return Chip{node.id, node.roles, session().resolvePath(node.folderOnThisComputer())};
    });
}

} // namespace das
