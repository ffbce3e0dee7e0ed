#include "deploy/backupsmodel.h"

#include "support/oneline.h"

#include <QFileInfo>

namespace das {

namespace {

QString countOf(const BackupHome &home)
{
    return home.files.isEmpty() ? QString() : QString::number(home.files.size());
}

QString whatOf(const BackupHome &home)
{
    return home.files.isEmpty() ? BackupsModel::tr("all deployed files") : namesOf(home.files);
}

QString editedText(const BackupHome &home)
{
    if (home.files.isEmpty())
        return BackupsModel::tr("checked before restoring");
    const QString names = namesOf(editedFiles(home));
    return names.isEmpty() ? BackupsModel::tr("No")
                           : BackupsModel::tr("%1, %2").arg(names, home.editedAt);
}

QString editedIcon(const BackupHome &home)
{
    return home.files.isEmpty() ? u"todo"_s : home.editedAt.isEmpty() ? u"ok"_s : u"warning"_s;
}

QString pathsOf(const QList<RestoredFile> &files)
{
    QStringList paths;
    for (const RestoredFile &file : files)
        paths.append(file.file.path);
    return paths.join(u'\n');
}

} // namespace

QString namesOf(const QList<RestoredFile> &files)
{
    QStringList names;
    for (const RestoredFile &file : files)
        names.append(QFileInfo(file.file.path).fileName());
    return joinNamesUpTo(names, 3);
}

QList<RestoredFile> editedFiles(const BackupHome &home)
{
    QList<RestoredFile> files = home.files;
    files.removeIf([](const RestoredFile &file) { return !file.isEdited; });
    return files;
}

BackupsModel::BackupsModel(QObject *parent)
    : RowsModel({{.title = tr("Node"), .text = &BackupHome::node},
                 {.title = tr("Files to restore"),
                  .text = whatOf,
                  .toolTip = [](const BackupHome &home) { return pathsOf(home.files); }},
                 {.title = tr("Files"), .text = countOf},
                 {.title = tr("Modified since"),
                  .text = editedText,
                  .icon = editedIcon,
                  .toolTip = [](const BackupHome &home) { return pathsOf(editedFiles(home)); }}},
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
    const BackupHome &home = rows()[index.row()];
    if (role == Qt::CheckStateRole && index.column() == NodeColumn)
        return home.isChosen ? Qt::Checked : Qt::Unchecked;
    return RowsModel::data(index, role);
}

bool BackupsModel::setData(const QModelIndex &index, const QVariant &value, int role)
{
    if (role != Qt::CheckStateRole || !index.isValid())
        return false;
    QList<BackupHome> changed = rows();
    changed[index.row()].isChosen = value.toInt() == Qt::Checked;
    setRows(changed);
    return true;
}

} // namespace das
