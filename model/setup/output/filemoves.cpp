#include "setup/output/filemoves.h"

#include "base/support/fileio.h"
#include "base/support/posixfile.h"
#include "base/support/text.h"

#include <QDir>

namespace das {

Result<> moveFiles(const QString &folder, const QList<FileMove> &moves, const QString &journal)
{
    QStringList paths;
    for (const FileMove &move : moves)
        paths << move.from << move.to;
    Result<> result = writeFile(journal, paths.join(QChar::Null).toUtf8(), kPublicFileMode);
    const QDir root(folder);
    for (const FileMove &move : moves)
        result = result.and_then(
            [&] { return renameFile(root.filePath(move.from), root.filePath(move.to)); });
    if (QFile file(journal); result && !file.remove())
        result = fail(Text::tr("cannot be written: %1").arg(file.errorString()), journal);
    if (!result)
        takeBackMoves(folder, journal);
    return result;
}

bool takeBackMoves(const QString &folder, const QString &journal)
{
    const Result<QByteArray> bytes = readRegularFile(journal);
    if (!bytes)
        return !QFileInfo::exists(journal);
    const QDir root(folder);
    for (QStringList paths = QString::fromUtf8(*bytes).split(QChar::Null); paths.size() >= 2;) {
        const QString to = root.filePath(paths.takeLast());
        const QString from = root.filePath(paths.takeLast());
        if (QFileInfo::exists(to) && !QFileInfo::exists(from) && !renameFile(to, from))
            return false;
    }
    return QFile::remove(journal);
}

} // namespace das
