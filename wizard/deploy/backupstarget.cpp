#include "deploy/backupstarget.h"

#include "deploy/backupsmodel.h"
#include "deploy/folderrun.h"
#include "review/diffview.h"
#include "session/sessioninput.h"
#include "support/text.h"
#include "widgets/controls.h"
#include "widgets/plantable.h"
#include "widgets/secondarylabel.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QListWidget>
#include <QPushButton>
#include <QSplitter>
#include <QVBoxLayout>
#include <QWidget>
#include <QtConcurrentRun>

#include <algorithm>

namespace das {

namespace {

void showRestoredFile(DiffView &diff, const QString &home, const FileToRestore &file)
{
    const Result<FileChange> change = restoredFileChange(home, file);
    if (!change)
        diff.showNote(change.error().text());
    else if (change->isBinary)
        diff.showNote(Text::tr("This is not a text file. It is replaced completely."));
    else
        diff.show(unifiedDiff(home, *change, PasswordVisibility::Masked));
}

/// Creates a dialog that shows how a restore would change each file. Passwords are masked.
QDialog *newRestorePreview(const QList<BackupRow> &homes, QWidget *parent)
{
    auto *dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto *diff = new DiffView;
    diff->setAccessibleName(Text::tr("Changes in the file"));
    const Grid grid(dialog);
    auto *files = new QListWidget;
    files->setObjectName(u"restoredFilesList"_s);
    files->setAccessibleName(Text::tr("Files"));
    // Each file is paired with the path of its installation folder.
    QList<std::pair<QString, FileToRestore>> listedFiles;
    for (const BackupRow &home : homes) {
        for (const FileToRestore &file : home.files) {
            listedFiles.append({home.home, file});
            auto *item = new QListWidgetItem(
                Text::tr("%1: %2").arg(home.node, QFileInfo(file.file.path).fileName()), files);
            item->setToolTip(file.file.path);
        }
    }
    usePaleSelectionColour(*files);
    QObject::connect(files, &QListWidget::currentRowChanged, diff, [diff, listedFiles](int row) {
        const auto &[home, file] = listedFiles[row];
        showRestoredFile(*diff, home, file);
    });
    auto *splitter = new QSplitter;
    splitter->addWidget(files);
    splitter->addWidget(diff);
    splitter->setStretchFactor(1, 1);
    splitter->setSizes({grid.chars(40), grid.chars(100)});
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto *layout = new QVBoxLayout(dialog);
    layout->addWidget(splitter, 1);
    layout->addWidget(buttons);
    dialog->resize(grid.chars(140), grid.lines(34));
    files->setCurrentRow(0);
    return dialog;
}

} // namespace

BackupsTarget::BackupsTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session, {u"backups"_s, tr("Backups")}),
      m_run(new FolderRun(session, page, this)),
      m_model(new BackupsModel(this)),
      m_fieldsWidget(new QWidget),
      m_table(newReadOnlyTable(m_model, u"backupHomesTable"_s, tr("Nodes to restore"),
                               {20, 0, 9, 36}, BackupsModel::FilesColumn)),
      m_summaryLabel(new SecondaryLabel),
      m_showChangesButton(newButton(tr("Show &changes"), u"showBackupChangesButton"_s)),
      m_restoreButton(newButton({}, u"restoreButton"_s))
{
    addFields();
    connect(m_run, &FolderRun::finished, this, &BackupsTarget::finish);
    connect(m_table, &PlanTable::spaceKeyPressed, this, &BackupsTarget::toggleSelectedRows);
    connect(m_model, &QAbstractItemModel::dataChanged, this,
            &DeployTarget::deploymentResultOutdated);
    connect(&m_watcher, &QFutureWatcherBase::finished, this,
            [this] { showBackups(m_watcher.result()); });
}

void BackupsTarget::reloadBackups()
{
    if (m_run->isRunning())
        return;
    m_isReadingBackups = true;
    m_watcher.setFuture(QtConcurrent::run(findFolderBackups, plan()));
    refresh();
    emit changed();
}

void BackupsTarget::refresh()
{
    m_summaryLabel->setText(
        m_backups.homes.isEmpty() ? QString() : tr("Last deployment: %1").arg(m_backups.timeText));
    m_showChangesButton->setEnabled(!m_backups.sets.isEmpty());
    m_restoreButton->setText(nextButtonText());
    m_restoreButton->setEnabled(reasonNotReady().isEmpty());
}

QString BackupsTarget::reasonNotReady() const
{
    if (m_isReadingBackups)
        return tr("Reading the backups");
    if (m_backups.problem)
        return tr("Cannot read the backups");
    if (session().profile() == nullptr)
        return tr("Choose a product pack");
    if (m_backups.homes.isEmpty())
        return tr("No deployment to undo");
    return count() == 0 ? tr("Select the nodes to restore") : QString();
}

DeployMessage BackupsTarget::readyMessage() const
{
    if (m_backups.problem)
        return {u"error"_s, tr("Cannot read the backups"), m_backups.problem->text(),
                tr("Re&fresh")};
    if (m_backups.homes.isEmpty())
        return {{}, reasonNotReady(), tr("DAS Setup creates a backup before each deployment.")};
    const QString headline = tr("Undo the last deployment");
    QList<BackupRow> nodesWithEditedFiles = selectedNodes();
    nodesWithEditedFiles.removeIf(
        [](const BackupRow &home) { return home.firstManualEditTimeText.isEmpty(); });
    if (nodesWithEditedFiles.isEmpty())
        return {{},
                headline,
                tr("The selected nodes get their previous files. Repeat this to undo earlier "
                   "deployments.")};
    const BackupRow &first = nodesWithEditedFiles.first();
    return {u"warning"_s, headline,
            tr("%1 has edited files: %2. They are restored too; the edited versions are kept in "
               "das-setup-backup.")
                .arg(first.node, abbreviatedFileListText(editedFiles(first))),
            nodesWithEditedFiles.size() == 1 ? tr("&Skip %1").arg(first.node)
                                             : tr("&Skip edited nodes")};
}

void BackupsTarget::handleFixButtonClick()
{
    if (m_backups.problem)
        return reloadBackups();
    QList<BackupRow> homes = m_model->rows();
    for (BackupRow &home : homes)
        home.isChosen = home.isChosen && home.firstManualEditTimeText.isEmpty();
    m_model->setRows(homes);
}

QString BackupsTarget::nextButtonText() const
{
    return count() == 0 ? tr("&Restore nodes...") : tr("&Restore %n nodes...", nullptr, count());
}

void BackupsTarget::start()
{
    DeploymentOptions options{.kind = DeploymentKind::Undo};
    for (const NodePlan &node : plan().nodes)
        options.skippedNodes.append(node.id);
    QMap<QString, QString> shownBackups;
    for (const BackupRow &row : selectedNodes()) {
        options.skippedNodes.removeAll(row.node);
        shownBackups[row.node] =
            std::ranges::find(m_backups.sets, row.home, &BackupSet::home)->name;
        // An undo refuses to replace edited files, unless the table has warned about them.
        options.restoresEditedFiles |= !row.firstManualEditTimeText.isEmpty();
    }
    options.confirmChanges = [shownBackups](const Review &review) {
        QMap<QString, QString> restoredBackups;
        for (const auto &[node, changes] : review.filesByNode.asKeyValueRange())
            restoredBackups[node] = changes.restoredBackup;
        return restoredBackups == shownBackups;
    };
    m_fieldsWidget->setEnabled(false);
    m_run->start(deploymentInputFromSession(session()), options);
}

QString BackupsTarget::showProgress(int /*done*/)
{
    return tr("Restoring %n nodes", nullptr, count());
}

QString BackupsTarget::stopButtonToolTip() const
{
    return tr("The nodes are restored in one step, which cannot be stopped.");
}

void BackupsTarget::addFields()
{
    auto *row = newLayout<QHBoxLayout>(m_fieldsWidget);
    row->addWidget(m_summaryLabel, 1);
    row->addWidget(m_showChangesButton);
    row->addWidget(m_restoreButton);
    connect(m_showChangesButton, &QPushButton::clicked, this, &BackupsTarget::showRestorePreview);
    connect(m_restoreButton, &QPushButton::clicked, this, &BackupsTarget::restore);
}

void BackupsTarget::restore()
{
    const auto restoreIfConfirmed = [this](bool isConfirmed) {
        if (isConfirmed && !m_run->isRunning() && reasonNotReady().isEmpty())
            emit startRequested();
    };
    page().dialogs().confirm(
        tr("Restore %n nodes?", nullptr, count()),
        tr("The nodes get the files that they had before the last deployment (%1).")
            .arg(m_backups.timeText),
        tr("&Restore"), tr("Cancel"), restoreIfConfirmed);
}

void BackupsTarget::showBackups(const FolderBackups &found)
{
    m_backups = found;
    m_isReadingBackups = false;
    // Block signals while the rows are replaced. Otherwise, this object would emit
    // deploymentResultOutdated(), and the page would hide the result of the last restore.
    QSignalBlocker blocker(this);
    m_model->setRows(found.homes);
    blocker.unblock();
    refresh();
    emit changed();
}

/// Toggles the check box of the first selected row, and gives the other selected rows the same
/// state.
void BackupsTarget::toggleSelectedRows()
{
    const QModelIndexList selectedRowIndexes = m_table->selectionModel()->selectedRows();
    QList<BackupRow> homes = m_model->rows();
    if (selectedRowIndexes.isEmpty())
        return;
    const bool isChosen = !homes[selectedRowIndexes.first().row()].isChosen;
    for (const QModelIndex &index : selectedRowIndexes)
        homes[index.row()].isChosen = isChosen;
    m_model->setRows(homes);
}

void BackupsTarget::showRestorePreview()
{
    QDialog *dialog = newRestorePreview(m_model->rows(), m_fieldsWidget->window());
    dialog->setWindowTitle(tr("Files to restore: %1").arg(m_backups.timeText));
    dialog->open();
}

void BackupsTarget::finish(const DeploymentResult &result)
{
    m_fieldsWidget->setEnabled(true);
    reloadBackups();
    emit finished(result.outcome.severity == Outcome::Severity::Error ? DeployPhase::Failed
                                                                      : DeployPhase::Stopped,
                  messageForOutcome(result.outcome));
}

QList<BackupRow> BackupsTarget::selectedNodes() const
{
    QList<BackupRow> homes = m_model->rows();
    homes.removeIf([](const BackupRow &home) { return !home.isChosen; });
    return homes;
}

} // namespace das
