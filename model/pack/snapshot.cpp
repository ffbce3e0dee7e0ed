#include "pack/snapshot.h"

#include "pack/packsource.h"
#include "support/fileio.h"
#include "support/text.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

namespace das {

namespace {

const QByteArray kSnapshotHead = "das-setup-snapshot 1\n";

/// Takes the file that `line`, "SIZE PATH", announces at `at`, and moves `at` behind it.
bool takeFile(const QByteArray &bytes, const QString &line, qsizetype &at, Snapshot &snapshot)
{
    bool isNumber = false;
    const qsizetype size = line.section(u' ', 0, 0).toLongLong(&isNumber);
    if (!isNumber || size < 0 || size >= bytes.size() - at || bytes[at + size] != '\n')
        return false;
    if (const QString path = line.section(u' ', 1); isPathBelow(path))
        snapshot.files.insert(path, bytes.sliced(at, size));
    at += size + 1;
    return true;
}

/// The one that begins at `at`, which is moved behind it.
std::optional<Snapshot> takeSnapshot(const QByteArray &bytes, qsizetype &at)
{
    Snapshot snapshot;
    const qsizetype begin = at;
    for (qsizetype end = 0; (end = bytes.indexOf('\n', at)) >= 0;) {
        const QString line = QString::fromUtf8(bytes.sliced(at, end - at));
        const QString key = line.section(u' ', 0, 0);
        const QString value = line.section(u' ', 1);
        at = end + 1;
        if (key == "end"_L1) {
            snapshot.bytes = bytes.sliced(begin, at - begin);
            return snapshot;
        }
        if (key == "file"_L1 && !takeFile(bytes, value, at, snapshot))
            break;
        if (key == "host"_L1)
            snapshot.host = value;
        else if (key == "home"_L1)
            snapshot.home = value;
        else if (key == "secrets"_L1)
            snapshot.hasSecrets = value == "sent"_L1;
        else if (key == "running"_L1)
            snapshot.isRunning = true;
        else if (key == "option"_L1)
            snapshot.options.append(value);
        else if (key == "certificates"_L1 && isPathBelow(value.section(u' ', 1)))
            snapshot.files.insert(value.section(u' ', 1),
                                  QByteArray::fromHex(value.section(u' ', 0, 0).toLatin1()));
        else if (key == "name"_L1)
            snapshot.jars.append(value);
    }
    return std::nullopt;
}

} // namespace

Result<std::optional<PackFile>> Snapshot::read(const QString &path) const
{
    const auto file = files.constFind(path);
    return file == files.cend() ? std::nullopt : std::optional(PackFile{*file});
}

QStringList Snapshot::fileNames(const QString &folder) const
{
    QStringList names;
    for (const QString &path : files.keys() + jars) {
        if (path.section(u'/', 0, -2) == folder)
            names.append(path.section(u'/', -1));
    }
    names.sort();
    names.removeDuplicates();
    return names;
}

QString Snapshot::describe(const QString &path) const
{
    return host + u':' + home + u'/' + path;
}

Result<QList<Snapshot>> readSnapshots(const QByteArray &bytes, const QString &file)
{
    QList<Snapshot> snapshots;
    for (qsizetype at = 0; (at = bytes.indexOf(kSnapshotHead, at)) >= 0;) {
        std::optional<Snapshot> snapshot = takeSnapshot(bytes, at);
        if (!snapshot)
            return fail(Text::tr("the snapshot is incomplete or was edited; create it again"),
                        file);
        snapshots.append(std::move(*snapshot));
    }
    return snapshots;
}

bool isSnapshotFile(const QString &path)
{
    QFile file(path);
    // Without its line end: one that a mail program has changed is a damaged snapshot.
    return QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) &&
           file.read(kSnapshotHead.size() - 1) == kSnapshotHead.chopped(1);
}

Result<Snapshot> openSnapshot(const QString &path)
{
    const Result<QList<Snapshot>> all = readRegularFile(path).and_then(
        [&path](const QByteArray &bytes) { return readSnapshots(bytes, path); });
    if (!all)
        return tl::unexpected(all.error());
    if (all->size() == 1)
        return all->first();
    return fail(all->isEmpty()
                    ? Text::tr("the snapshot is incomplete or was edited; create it again")
                    : Text::tr("contains several servers; give snapshot.sh the folder of one"),
                path);
}

QSet<QString> placesOfSecrets(const QByteArray &file)
{
    static const QRegularExpression place(u"__kept_\\d+_\\d+__"_s);
    QSet<QString> places;
    if (file.contains("__kept_")) {
        for (const QRegularExpressionMatch &match : place.globalMatch(QString::fromLatin1(file)))
            places.insert(match.captured());
    }
    return places;
}

} // namespace das
