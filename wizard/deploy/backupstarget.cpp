#include "deploy/backupstarget.h"

#include "deploy/backupsmodel.h"
#include "deploy/homerestore.h"
#include "deploy/homereviews.h"
#include "review/diffview.h"
#include "support/text.h"
#include "widgets/controls.h"
#include "widgets/plantable.h"
#include "widgets/secondarylabel.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QListWidget>
#include <QLocale>
#include <QPushButton>
#include <QSplitter>
#include <QVBoxLayout>
#include <QWidget>
#include <QtConcurrentRun>

#include <algorithm>

namespace das {

namespace {

void showRestoredFile(DiffView &diff, const QString &home, const RestoredFile &file)
{
    const Result<FileChange> change = restoredFileChange(home, file);
    if (!change)
        diff.showNote(change.error().text());
    else if (change->isBinary)
        diff.showNote(Text::tr("This is not a text file. It is replaced completely."));
    else
        diff.show(diffOf(home, *change, Passwords::Masked));
}

/// What going back would change in each file of the homes; passwords are masked.
QDialog *newRestorePreview(const QList<BackupHome> &homes, QWidget *parent)
{
    auto *dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto *diff = new DiffView;
    diff->setAccessibleName(Text::tr("Changes in the file"));
    const Grid grid(dialog);
    auto *files = new QListWidget;
    files->setObjectName(u"wayBackFiles"_s);
    files->setAccessibleName(Text::tr("Files"));
    QList<std::pair<QString, RestoredFile>> shown; // with their homes
    for (const BackupHome &home : homes) {
        for (const RestoredFile &file : home.files) {
            shown.append({home.home, file});
            auto *item = new QListWidgetItem(
                Text::tr("%1: %2").arg(home.node, QFileInfo(file.file.path).fileName()), files);
            item->setToolTip(file.file.path);
        }
    }
    followItemViewPalette(*files);
    QObject::connect(files, &QListWidget::currentRowChanged, diff, [diff, shown](int row) {
        const auto &[home, file] = shown[row];
        showRestoredFile(*diff, home, file);
    });
    auto *splitter = new QSplitter;
    splitter->addWidget(files);
    splitter->addWidget(diff);
    splitter->setStretchFactor(1, 1);
    splitter->setSizes({grid.x(40), grid.x(100)});
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto *layout = new QVBoxLayout(dialog);
    layout->addWidget(splitter, 1);
    layout->addWidget(buttons);
    dialog->resize(grid.x(140), grid.g(34));
    files->setCurrentRow(0);
    return dialog;
}

constexpr int kLeastTimes = 3;
constexpr int kMaxTimes = 5;

QString homeCountOf(const BackupRow &row)
{
    return QLocale().toString(row.homes);
}

QString fileCountOf(const BackupRow &row)
{
    return row.files == 0 ? QString() : QLocale().toString(row.files);
}

} // namespace

BackupsTarget::BackupsTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session, {u"backups"_s, tr("Backups")}),
      m_times(
          new RowsModel<BackupRow>({{.title = tr("Created"), .text = &BackupRow::when},
                                    {.title = tr("Deployment"), .text = &BackupRow::what},
                                    {.title = tr("Nodes"), .text = homeCountOf, .isNumber = true},
                                    {.title = tr("Files"), .text = fileCountOf, .isNumber = true}},
                                   this)),
      m_model(new BackupsModel(this)),
      m_fields(new QWidget),
      m_timesTable(newList(m_times, u"backupTimesTable"_s, tr("Backups"), {22, 0, 9, 9}, 1)),
      m_table(newList(m_model, u"backupHomesTable"_s, tr("Nodes to restore"), {20, 0, 9, 36},
                      BackupsModel::FilesColumn)),
      m_showChanges(newButton(tr("Show &changes"), u"showBackupChangesButton"_s))
{
    addFields();
    connect(m_table, &PlanTable::chooseRequested, this, &BackupsTarget::toggleSelected);
    connect(m_model, &QAbstractItemModel::dataChanged, this, &DeployTarget::outdated);
    connect(m_timesTable->selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &BackupsTarget::follow);
    connect(m_timesTable, &PlanTable::chooseRequested, this,
            [this] { m_timesTable->selectRow(m_timesTable->currentIndex().row()); });
    connect(&m_watcher, &QFutureWatcherBase::finished, this, [this] { adopt(m_watcher.result()); });
}

void BackupsTarget::readAnew()
{
    if (!isWorking())
        read(m_wanted);
}

std::optional<ClusterPlan> BackupsTarget::rolloutToPutBack() const
{
    if (m_found.chosen < 0 || !m_found.times[m_found.chosen].rolledOut)
        return std::nullopt;
    ClusterPlan plan = *m_found.times[m_found.chosen].rolledOut;
    const QList<BackupHome> chosen = chosenHomes();
    plan.nodes.removeIf([&chosen](const NodePlan &node) {
        return std::ranges::find(chosen, node.id, &BackupHome::node) == chosen.end();
    });
    return plan;
}

QString BackupsTarget::reasonNotReady() const
{
    if (m_watcher.isRunning())
        return tr("Reading the backups");
    if (m_found.problem)
        return tr("Cannot read the backups");
    if (m_found.times.isEmpty())
        return tr("No backups yet");
    if (m_found.chosen < 0)
        return tr("Select a backup");
    if (m_model->rowCount() == 0)
        return tr("The nodes already have these files");
    if (count() == 0)
        return tr("Select the nodes to restore");
    const auto isRolledOut = [](const BackupRow &row) { return row.rolledOut.has_value(); };
    const auto newer = std::ranges::find_if(m_found.times, isRolledOut) - m_found.times.begin();
    return rolloutToPutBack() && newer < m_found.chosen ? tr("Restore the newer backup first")
                                                        : QString();
}

DeployMessage BackupsTarget::ready() const
{
    if (m_found.problem)
        return {u"error"_s, tr("Cannot read the backups"), m_found.problem->text(), tr("Re&fresh")};
    if (m_found.times.isEmpty())
        return {{},
                m_watcher.isRunning() ? tr("Reading the backups") : tr("No backups yet"),
                tr("DAS Setup creates a backup before each deployment.")};
    const QString headline = m_found.chosen < 0
                                 ? tr("Select a backup, then the nodes to restore")
                                 : tr("Files as they were before %1").arg(chosenTime());
    if (rolloutToPutBack())
        return {{},
                headline,
                tr("Over SSH, the servers are stopped first. To undo this, deploy again.")};
    QList<BackupHome> edited = chosenHomes();
    edited.removeIf([](const BackupHome &home) { return home.editedAt.isEmpty(); });
    if (edited.isEmpty())
        return {{}, headline, tr("The current files are kept in a backup, so you can undo this.")};
    const BackupHome &first = edited.first();
    return {u"warning"_s, headline,
            tr("%1 has edited files: %2. They are restored too; the edited versions are kept in "
               "das-setup-backup.")
                .arg(first.node, namesOf(editedFiles(first))),
            edited.size() == 1 ? tr("&Skip %1").arg(first.node) : tr("&Skip edited nodes")};
}

void BackupsTarget::remedy()
{
    if (m_found.problem)
        return readAnew();
    QList<BackupHome> homes = m_model->rows();
    for (BackupHome &home : homes)
        home.isChosen = home.isChosen && home.editedAt.isEmpty();
    m_model->setRows(homes);
}

QString BackupsTarget::action() const
{
    return count() == 0 ? tr("&Restore nodes") : tr("&Restore %n nodes", nullptr, count());
}

void BackupsTarget::confirm(const std::function<void(bool)> &answer)
{
    QList<NodeFolder> homes;
    for (const BackupHome &home : chosenHomes())
        homes.append({home.node, home.home});
    askAboutServers(homes, session().profile(), page().dialogs(), answer);
}

void BackupsTarget::start()
{
    QStringList homes;
    for (const BackupHome &home : chosenHomes())
        homes.append(home.home);
    markHomesUnderWay(homes);
    startWork([homes, name = m_found.times[m_found.chosen].name](const Progress &progress) {
        return restoreBackup(name, homes, progress);
    });
}

QString BackupsTarget::showProgress(int done)
{
    return tr("Restoring node %1 of %2").arg(done + 1).arg(count());
}

void BackupsTarget::addFields()
{
    auto *layout = newLayout<QVBoxLayout>(m_fields);
    m_timesTable->setSelectionMode(QAbstractItemView::SingleSelection);
    m_timesTable->setHeightByRows(kLeastTimes, kMaxTimes);
    layout->addWidget(m_timesTable);
    auto *row = newLayout<QHBoxLayout>();
    row->addWidget(new SecondaryLabel(tr("The files of each node before a deployment.")), 1);
    row->addWidget(m_showChanges);
    layout->addLayout(row);
    connect(m_showChanges, &QPushButton::clicked, this, &BackupsTarget::showChanges);
}

void BackupsTarget::read(const QString &name)
{
    m_wanted = name;
    m_watcher.setFuture(QtConcurrent::run(findBackups, plan(), name));
    emit changed();
}

void BackupsTarget::adopt(const FoundBackups &found)
{
    m_found = found;
    m_times->setRows(found.times);
    m_timesTable->updateGeometry();
    if (found.chosen < 0)
        m_timesTable->clearSelection();
    else
        m_timesTable->selectRow(found.chosen); // which it may be already
    m_model->setRows(found.homes);
    m_showChanges->setEnabled(!found.homes.isEmpty() && !rolloutToPutBack());
    emit changed();
}

/// The user chose a time.
void BackupsTarget::follow()
{
    const QModelIndexList rows = m_timesTable->selectionModel()->selectedRows();
    if (rows.isEmpty() || rows.first().row() == m_found.chosen || isWorking())
        return;
    read(m_times->rows()[rows.first().row()].name);
    emit outdated();
}

/// As one: the others follow the first.
void BackupsTarget::toggleSelected()
{
    const QModelIndexList selected = m_table->selectionModel()->selectedRows();
    QList<BackupHome> homes = m_model->rows();
    if (selected.isEmpty())
        return;
    const bool isChosen = !homes[selected.first().row()].isChosen;
    for (const QModelIndex &index : selected)
        homes[index.row()].isChosen = isChosen;
    m_model->setRows(homes);
}

void BackupsTarget::showChanges()
{
    QDialog *dialog = newRestorePreview(m_model->rows(), m_fields->window());
    dialog->setWindowTitle(tr("Files to restore: %1").arg(chosenTime()));
    dialog->open();
}

void BackupsTarget::finishWork(const Result<QStringList> &homes)
{
    unmarkHomesUnderWay();
    const QString time = chosenTime();
    read({}); // nothing is chosen: Next would take it back again
    m_timesTable->setFocus();
    if (homes)
        return emit finished(DeployPhase::Stopped,
                             {u"ok"_s,
                              tr("%n nodes restored to the files before %1", nullptr,
                                 static_cast<int>(homes->size()))
                                  .arg(time),
                              tr("To undo this, restore the newest backup.")});
    if (isStopAsked())
        return emit finished(DeployPhase::Stopped,
                             {u"hint"_s, tr("Stopped. Nothing was restored"),
                              tr("All nodes still have their current files.")});
    emit finished(DeployPhase::Failed,
                  {u"error"_s, tr("The nodes were not restored"), homes.error().text()});
}

QList<BackupHome> BackupsTarget::chosenHomes() const
{
    QList<BackupHome> homes = m_model->rows();
    homes.removeIf([](const BackupHome &home) { return !home.isChosen; });
    return homes;
}

QString BackupsTarget::chosenTime() const
{
    return m_found.chosen < 0 ? QString() : m_found.times[m_found.chosen].moment;
}

} // namespace das
