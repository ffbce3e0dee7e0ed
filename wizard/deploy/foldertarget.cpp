#include "deploy/foldertarget.h"

#include "review/plannedchanges.h"
#include "support/fileio.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/plantable.h"

#include <QDateTime>
#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QGridLayout>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSettings>

#include <algorithm>

namespace das {

namespace {

qint64 sizeOf(const QString &path)
{
    if (!QFileInfo(path).isDir())
        return QFileInfo(path).size();
    qint64 sum = 0;
    QDirIterator files(path, QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        files.next();
        sum += files.fileInfo().size();
    }
    return sum;
}

QString sizeText(qint64 size)
{
    return QLocale().formattedDataSize(size, size < 1'000'000 ? 0 : 1, QLocale::DataSizeSIFormat);
}

/// What is said of a place where something will be written.
QString placeText(const QFileInfo &info)
{
    if (!info.exists())
        return FolderTarget::tr("new");
    const QDateTime time = info.lastModified();
    const bool isToday = time.date() == QDate::currentDate();
    return FolderTarget::tr("replaces the one from %1")
        .arg(isToday ? QLocale().toString(time.time(), QLocale::ShortFormat)
                     : QLocale().toString(time, QLocale::ShortFormat));
}

QString folderKey(const QObject &edit)
{
    return u"write/"_s + edit.objectName();
}

} // namespace

FolderTarget::FolderTarget(PlanPage &page, PlanSession &session, const DeployChoice &choice,
                           const FolderTargetNames &names)
    : DeployTarget(page, session, choice),
      m_names(names),
      m_changes(PlannedChanges::of(session)),
      m_model(new DeployModel(
          names.column, {.title = tr("Size"), .text = &DeployRow::last, .isNumber = true}, this)),
      m_fields(new QWidget),
      m_grid(newFieldGrid(m_fields)),
      m_table(newReadOnlyTable(m_model, names.table, names.tableName, {30, 30, 12, 14},
                               DeployModel::StateColumn))
{
    addFolderField();
    connect(&m_changes, &PlannedChanges::changed, this, [this] {
        if (!m_table->isVisible())
            return;
        m_changes.request(); // if they are outdated
        emit changed();
    });
}

void FolderTarget::refresh()
{
    proposeFolder();
    m_changes.request();
    showRows();
}

QString FolderTarget::reasonNotReady() const
{
    if (m_changes.state() == PlannedChanges::State::NotPossible)
        return tr("The files cannot be created yet");
    if (folder().isEmpty())
        return tr("Choose a folder");
    return QDir::isAbsolutePath(folder()) ? QString() : tr("Enter the full path of the folder");
}

DeployMessage FolderTarget::ready() const
{
    if (m_changes.state() == PlannedChanges::State::NotPossible)
        return {u"error"_s, tr("The files cannot be created yet"), m_changes.error().text(),
                tr("&Show")};
    return planned();
}

void FolderTarget::remedy()
{
    emit page().stepRequested(m_changes.stepToFix());
}

void FolderTarget::confirm(const std::function<void(bool)> &answer)
{
    QStringList names;
    for (const DeployRow &row : rows())
        names.append(row.name);
    const bool mustAsk = containsForeignFiles(folder(), workOf(session()), names);
    m_otherPlan = mustAsk ? OtherPlanFiles::Replace : OtherPlanFiles::Refuse;
    if (!mustAsk)
        return answer(true);
    page().dialogs().confirm(
        tr("Replace files that this plan did not create?"),
        tr("%1 already contains such files. To keep them in place, choose another folder.")
                .arg(folder()) +
            u' ' + tr("Replaced files are kept, with ~ at the end of their names."),
        tr("&Replace files"), tr("Cancel"), answer);
}

void FolderTarget::start()
{
    QVariantMap folders = QSettings().value(folderKey(*m_folder)).toMap();
    folders.removeIf([](auto entry) { return !QFile::exists(entry.key()); });
    // An unsaved plan cannot remember its folder, so the text must stay the user's own choice.
    if (!session().filePath().isEmpty()) {
        m_proposed = m_folder->text();
        folders.insert(session().filePath(), m_proposed);
    }
    QSettings().setValue(folderKey(*m_folder), folders);
    startWork(work(folder(), m_otherPlan)); // which asks the fields
    m_fields->setEnabled(false);
}

QString FolderTarget::showProgress(int done)
{
    if (m_model->rowCount() > count()) // a row for each node, and the cluster folder
        m_model->setWriting(done);
    return m_names.progress.arg(done + 1).arg(count()).arg(plan().nodes.value(done).id);
}

QString FolderTarget::folder() const
{
    const QString path = m_folder->text().trimmed();
    return path.isEmpty() ? path : QDir::cleanPath(session().resolvePath(path));
}

QStringList FolderTarget::paths() const
{
    QStringList paths;
    for (const DeployRow &row : m_model->rows())
        paths.append(folder() + u'/' + row.name);
    return paths;
}

void FolderTarget::addFolderField()
{
    m_folder = new QLineEdit;
    m_folder->setObjectName(m_names.edit);
    setHelp(*m_folder,
            tr("The files are created here, on this computer. They are not copied to the nodes."));
    QPushButton *choose = newButton(tr("Choos&e..."), m_names.choose);
    connect(choose, &QPushButton::clicked, this, [this] {
        page().dialogs().chooseFolder(m_names.dialog, choice().id,
                                      [this](const QString &path) { m_folder->setText(path); });
    });
    connect(m_folder, &QLineEdit::textChanged, this, &DeployTarget::outdated);
    addField(m_grid, 0, tr("&Folder"), m_folder);
    m_grid->addWidget(choose, 0, 2);
}

/// Each plan has a folder of its own: that of its last time, or one of its name.
void FolderTarget::proposeFolder()
{
    if (m_folder->text() != m_proposed)
        return;
    const QString usual =
        QDir::homePath() + u"/das-setup/%1/%2"_s.arg(session().name(), choice().id);
    const QVariantMap folders = QSettings().value(folderKey(*m_folder)).toMap();
    m_proposed = folders.value(session().filePath(), usual).toString();
    const QSignalBlocker blocker(m_folder);
    m_folder->setText(m_proposed);
}

void FolderTarget::showRows()
{
    QList<DeployRow> planned = rows();
    for (DeployRow &row : planned)
        row.text = placeText(QFileInfo(folder() + u'/' + row.name));
    m_model->setRows(planned);
}

void FolderTarget::finishWork(const Result<QStringList> &paths)
{
    m_fields->setEnabled(true);
    if (paths) {
        DeployMessage message = showWritten();
        if (std::ranges::any_of(
                *paths, [](const QString &path) { return path.endsWith(kBackupCopySuffix); }))
            message.detail +=
                u' ' + tr("Replaced files are kept, with ~ at the end of their names.");
        return emit finished(DeployPhase::Written, message);
    }
    showRows();
    if (isStopAsked())
        return emit finished(DeployPhase::Stopped, {u"hint"_s, tr("Stopped. Nothing was created"),
                                                    tr("The folder has not changed.")});
    m_model->setAll(DeployState::Failed);
    emit finished(DeployPhase::Failed, {u"error"_s, m_names.failure, paths.error().text()});
}

DeployMessage FolderTarget::showWritten()
{
    QList<DeployRow> done = m_model->rows();
    qint64 sum = 0;
    for (DeployRow &row : done) {
        const qint64 size = sizeOf(folder() + u'/' + row.name);
        row.state = DeployState::Done;
        row.text.clear();
        row.last = sizeText(size);
        sum += size;
    }
    m_model->setRows(done);
    return written(QLocale().formattedDataSize(sum, 1, QLocale::DataSizeSIFormat));
}

} // namespace das
