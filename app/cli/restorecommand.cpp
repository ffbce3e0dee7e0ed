#include "cli/commands.h"

#include "apply/restorehomes.h"
#include "change/linediff.h"
#include "deploy/localdeployment.h"
#include "support/text.h"

#include <QFileInfo>
#include <QJsonObject>

namespace das {

namespace {

QString backupStateName(BackupState state)
{
    switch (state) {
    case BackupState::Interrupted:
        return u"interrupted"_s;
    case BackupState::Applied:
        return u"applied"_s;
    case BackupState::Restored:
        break;
    }
    return u"restored"_s;
}

QJsonObject backupToJson(const BackupSet &backup)
{
    QJsonArray files;
    for (const BackupFileRecord &file : backup.files)
        files.append(file.path);
    return {{u"home"_s, backup.home},
            {u"backup"_s, backup.folder()},
            {u"state"_s, backupStateName(backup.state)},
            {u"files"_s, files}};
}

void printBackupList(const QStringList &homes, CommandContext &context)
{
    for (const QString &home : homes) {
        const Result<QList<BackupSet>> backups = listBackups(home);
        if (!backups)
            return context.reportError(ExitFailure, backups.error());
        for (const BackupSet &backup : *backups)
            context.printListItem(Text::tr("%1  %2  %n files", nullptr, int(backup.files.size()))
                                      .arg(backupStateName(backup.state), backup.folder()),
                                  backupToJson(backup));
    }
    context.printJsonItems();
}

/// Refuses to restore edited files, and prints a diff of what restoring each of them would change.
void refuseToRestoreEditedFiles(const QList<EditedFile> &edited, CommandContext &context)
{
    for (const EditedFile &file : edited) {
        const FileChange change{
            file.path, file.currentContent, file.contentToRestore, 0644, false, false, {}};
        context.printMultilineText(
            unifiedDiff(file.home, change, PasswordVisibility::Masked).unified);
        context.printMessage(file.home + u'/' + file.path + u": "_s +
                             Text::tr("was edited after the last deployment"));
    }
    context.reportError(ExitIssuesFound,
                        {Text::tr("nothing was changed; --force restores the files and keeps a "
                                  "backup of the edited ones")});
}

void deleteRestoredBackups(const QStringList &homes, CommandContext &context)
{
    const Result<QStringList> removedBackupPaths = removeRestoredBackups(homes);
    if (!removedBackupPaths)
        return context.reportError(ExitFailure, removedBackupPaths.error());
    for (const QString &folder : *removedBackupPaths)
        context.print(folder);
}

} // namespace

void runLocalUndo(const QStringList &homes, CommandContext &context)
{
    for (const QString &home : homes) {
        if (!QFileInfo(home).isDir())
            return context.reportError(
                ExitUsage,
                {Text::tr("is not a folder; choose the installation folder of a node"), home});
    }
    if (context.hasFlag(u"--list"_s))
        return printBackupList(homes, context);
    if (context.hasFlag(u"--remove-restored"_s))
        return deleteRestoredBackups(homes, context);
    const Result<RestoreOutcome> outcome =
        undoLocally(homes, context.hasFlag(u"--force"_s) ? EditedFilePolicy::Replace
                                                         : EditedFilePolicy::Refuse);
    if (!outcome)
        return context.reportError(ExitFailure, outcome.error());
    if (!outcome->edited.isEmpty())
        return refuseToRestoreEditedFiles(outcome->edited, context);
    for (const RestoredHome &home : outcome->homes) {
        for (const QString &path : home.files)
            context.print(home.home + u'/' + path);
        if (!home.folderMovedBackFrom.isEmpty())
            context.print(
                Text::tr("The node has returned from %1 to %2. Enter that folder in the plan")
                    .arg(home.folderMovedBackFrom, home.home));
        else if (home.files.isEmpty())
            context.printMessage(Text::tr("%1: only its symbolic link changed").arg(home.home));
        if (home.wasInterrupted)
            context.printMessage(
                Text::tr("%1: restored after an interrupted deployment").arg(home.home));
    }
    if (outcome->homes.isEmpty())
        context.printMessage(Text::tr("Nothing to restore"));
}

} // namespace das
