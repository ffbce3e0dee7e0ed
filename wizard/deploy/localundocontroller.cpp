#include "deploy/localundocontroller.h"

#include "deploy/localdeployment.h"

#include <QSettings>
#include <QtConcurrentRun>

namespace das {

namespace {

constexpr int kMaxFileNamesInMessage = 8;
const QString kFoldersBeingWrittenSettingsKey = u"write/underWay"_s;

QString truncatedNameList(const QStringList &names)
{
    QStringList listedNames = names.mid(0, kMaxFileNamesInMessage);
    if (names.size() > kMaxFileNamesInMessage)
        listedNames.append(
            LocalUndoController::tr("and %1 more").arg(names.size() - kMaxFileNamesInMessage));
    return listedNames.join(u'\n');
}

} // namespace

LocalUndoController::LocalUndoController(QObject *parent) : QObject(parent)
{
    connect(&m_watcher, &QFutureWatcherBase::finished, this,
            [this] { handleRestoreOutcome(m_watcher.result()); });
}

void LocalUndoController::start(const QStringList &homes, Dialogs &dialogs)
{
    m_foldersToRestore = homes;
    m_dialogs = &dialogs;
    run(EditedFilePolicy::Refuse);
}

void LocalUndoController::offerRestoreAfterInterruption(Dialogs &dialogs)
{
    const QStringList foldersBeingDeployed =
        QSettings().value(kFoldersBeingWrittenSettingsKey).toStringList();
    const QStringList homes =
        foldersWithInterruptedDeployment(foldersBeingDeployed).value_or(foldersBeingDeployed);
    if (homes.isEmpty())
        return clearFoldersBeingDeployed();
    dialogs.confirm(
        tr("The deployment to %n nodes was interrupted", nullptr, static_cast<int>(homes.size())),
        tr("They may have both old and new files. Restore the previous files.") + u"\n\n"_s +
            truncatedNameList(homes),
        tr("&Restore"), tr("&Later"), [this, homes, &dialogs](bool isConfirmed) {
            if (isConfirmed)
                start(homes, dialogs);
        });
}

void LocalUndoController::run(EditedFilePolicy edited)
{
    m_watcher.setFuture(QtConcurrent::run(undoLocally, m_foldersToRestore, edited));
}

void LocalUndoController::handleRestoreOutcome(const Result<RestoreOutcome> &outcome)
{
    if (outcome && !outcome->edited.isEmpty())
        return confirmReplacingEditedFiles(outcome->edited);
    QStringList homes;
    if (!outcome && m_dialogs != nullptr)
        m_dialogs->showError(tr("The files were not restored"), outcome.error());
    if (outcome) {
        for (const RestoredHome &home : outcome->homes)
            homes.append(home.home);
    }
    emit finished(homes);
}

void LocalUndoController::confirmReplacingEditedFiles(const QList<EditedFile> &files)
{
    if (m_dialogs == nullptr)
        return emit finished({});
    QStringList names;
    for (const EditedFile &file : files)
        names.append(file.home + u'/' + file.path);
    m_dialogs->confirm(
        tr("%n files were edited after the deployment", nullptr, static_cast<int>(files.size())),
        tr("If you restore the previous files, the edited ones are kept in the backup.") +
            u"\n\n"_s + truncatedNameList(names),
        tr("&Restore anyway"), tr("Cancel"), [this](bool isConfirmed) {
            if (isConfirmed)
                run(EditedFilePolicy::Replace);
            else
                emit finished({});
        });
}

void recordFoldersBeingDeployed(const QStringList &homes)
{
    QSettings settings;
    settings.setValue(kFoldersBeingWrittenSettingsKey, homes);
    // Save the list of folders before any of them is changed, so that it survives a crash.
    settings.sync();
}

void clearFoldersBeingDeployed()
{
    QSettings().remove(kFoldersBeingWrittenSettingsKey);
}

} // namespace das
