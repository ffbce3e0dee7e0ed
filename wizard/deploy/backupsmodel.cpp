#include "deploy/backupsmodel.h"

#include "support/oneline.h"

#include <QFileInfo>

namespace das {

namespace {

QString fileCountText(const BackupRow &home)
{
    return QString::number(home.files.size());
}

QString restoredFilesText(const BackupRow &home)
{
    return abbreviatedFileListText(home.files);
}

QString editedText(const BackupRow &home)
{
    const QString names = abbreviatedFileListText(editedFiles(home));
    return names.isEmpty() ? BackupsModel::tr("No")
                           : BackupsModel::tr("%1, %2").arg(names, home.firstManualEditTimeText);
}

QString editedFilesStatusIcon(const BackupRow &home)
{
    return home.firstManualEditTimeText.isEmpty() ? u"ok"_s : u"warning"_s;
}

QString restoredPathsText(const QList<FileToRestore> &files)
{
    QStringList paths;
    for (const FileToRestore &file : files)
        paths.append(file.file.path);
    return paths.join(u'\n');
}

} // namespace

QString abbreviatedFileListText(const QList<FileToRestore> &files)
{
    QStringList names;
    for (const FileToRestore &file : files)
        names.append(QFileInfo(file.file.path).fileName());
    return joinNamesUpTo(names, 3);
}

QList<FileToRestore> editedFiles(const BackupRow &home)
{
    QList<FileToRestore> files = home.files;
    files.removeIf([](const FileToRestore &file) { return !file.isEdited; });
    return files;
}

BackupsModel::BackupsModel(QObject *parent)
    : RowsModel(
          {{.title = tr("Node"), .text = &BackupRow::node},
           {.title = tr("Files to restore"),
            .text = restoredFilesText,
            .toolTip = [](const BackupRow &home) { return restoredPathsText(home.files); }},
           {.title = tr("Files"), .text = fileCountText},
           {.title = tr("Modified since"),
            .text = editedText,
            .icon = editedFilesStatusIcon,
            .toolTip = [](const BackupRow &home) { return restoredPathsText(editedFiles(home)); }}},
          parent)
{
}

Qt::ItemFlags BackupsModel::flags(const QModelIndex &index) const
{
    const Qt::ItemFlags flags = RowsModel::flags(index);
    return index.column() == NodeColumn ? flags | Qt::ItemIsUserCheckable : flags;
}

QVariant BackupsModel::data(const QModelIndex &index, int role) const
{
    if (!index.isValid())
        return {};
    const BackupRow &home = rows()[index.row()];
    if (role == Qt::CheckStateRole && index.column() == NodeColumn)
        return home.isChosen ? Qt::Checked : Qt::Unchecked;
    return RowsModel::data(index, role);
}

bool BackupsModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || !index.isValid())
        return false;
    QList<BackupRow> changed = rows();
    changed[index.row()].isChosen = value.toInt() == Qt::Checked;
    setRows(changed);
    return true;
}

} // namespace das
