#include "base/pack/laterfiles.h"

#include <QDirIterator>

#include <algorithm>

namespace das {

namespace {

struct ChangedFile {
    qint64 timeMs = 0;
    QString path;
};

} // namespace

QStringList findFilesAddedToPack(const QString &folder, const QDateTime &since)
{
    constexpr qint64 kLongestPauseOfUnpackingMs = 5000;
    QList<ChangedFile> files;
    for (QDirIterator entries(folder, QDir::Files, QDirIterator::Subdirectories);
         entries.hasNext();) {
        const QFileInfo file = entries.nextFileInfo();
        files.append({.timeMs = file.metadataChangeTime().toMSecsSinceEpoch(),
                      .path = file.filePath().sliced(folder.size() + 1)});
    }
    if (files.isEmpty())
        return {};
    std::ranges::sort(files, {}, &ChangedFile::timeMs);
    // Most files are original ones, so the one in the middle was written by the unpacking.
    const auto middle = files.cbegin() + files.size() / 2;
    const auto isPause = [](const ChangedFile &earlier, const ChangedFile &later) {
        return later.timeMs - earlier.timeMs > kLongestPauseOfUnpackingMs;
    };
    const auto lastUnpacked =
        std::min(std::adjacent_find(middle, files.cend(), isPause), files.cend() - 1);
    const qint64 limitMs = since.isValid() && since.toMSecsSinceEpoch() >= middle->timeMs
                               ? since.toMSecsSinceEpoch()
                               : lastUnpacked->timeMs;
    QStringList paths;
    for (const ChangedFile &file : std::as_const(files)) {
        if (file.timeMs > limitMs)
            paths.append(file.path);
    }
    paths.sort();
    return paths;
}

} // namespace das
