#include "pack/snapshot.h"

#include "document/planedit.h"
#include "document/xmlescape.h"
#include "pack/packsource.h"
#include "support/fileio.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

namespace das {

namespace {

const QByteArray kSnapshotHeader = "das-setup-snapshot 1\n";

const QRegularExpression &placeholderPattern()
{
    static const QRegularExpression pattern(uR"(__kept_\d+_\d+__)"_s);
    return pattern;
}

/// Reads one file from `bytes`, the text of a saved node configuration, and adds it to `files`.
/// `line` gives the file's size and path as "SIZE PATH". The content starts at `offset`, which is
/// advanced past it. Returns false if the size does not match the data.
bool parseFileEntry(const QByteArray &bytes, const QString &line, qsizetype &offset,
                    QMap<QString, QByteArray> &files)
{
    bool isNumber = false;
    const qsizetype size = line.section(u' ', 0, 0).toLongLong(&isNumber);
    if (!isNumber || size < 0 || size >= bytes.size() - offset || bytes[offset + size] != '\n')
        return false;
    if (const QString path = line.section(u' ', 1); isSafeRelativePath(path))
        files.insert(path, bytes.sliced(offset, size));
    offset += size + 1;
    return true;
}

/// Parses one line of a snapshot (a saved node configuration) if the line is about deployed
/// artifacts. `key` is the first word of the line, and `value` is the rest.
///
/// The line "applications" starts the list of artifacts. The line "application HASH PATH" adds one
/// file to the list. Other lines are ignored.
void parseDeployedArtifactLine(const QString &key, const QString &value, Snapshot &snapshot)
{
    if (key == "applications"_L1)
        snapshot.applications.emplace();
    else if (key == "application"_L1 && snapshot.applications &&
             isSafeRelativePath(value.section(u' ', 1)))
        snapshot.applications->insert(value.section(u' ', 1),
                                      value.section(u' ', 0, 0).remove(u'-').toLatin1());
}

/// Parses the "comparable" entries that may follow a snapshot (a saved node configuration). Each
/// entry is a copy of a configuration file that is used only to find differences between nodes.
///
/// Stores the copies in Snapshot::filesForNodeComparison and advances `offset` past them. Returns
/// false if a copy is truncated.
bool parseFilesForNodeComparison(const QByteArray &bytes, qsizetype &offset, Snapshot &snapshot)
{
    while (QByteArrayView(bytes).sliced(offset).startsWith("comparable ")) {
        const qsizetype end = bytes.indexOf('\n', offset);
        if (end < 0)
            return false;
        const QString line = QString::fromUtf8(bytes.sliced(offset, end - offset));
        offset = end + 1;
        if (!parseFileEntry(bytes, line.section(u' ', 1), offset, snapshot.filesForNodeComparison))
            return false;
    }
    return true;
}

/// Parses one saved node configuration (snapshot) that starts at `offset` in `bytes`, and advances
/// `offset` past it. Returns std::nullopt if the data is truncated or damaged.
std::optional<Snapshot> parseSnapshot(const QByteArray &bytes, qsizetype &offset)
{
    Snapshot snapshot;
    const qsizetype begin = offset;
    for (qsizetype end = 0; (end = bytes.indexOf('\n', offset)) >= 0;) {
        const QString line = QString::fromUtf8(bytes.sliced(offset, end - offset));
        const QString key = line.section(u' ', 0, 0);
        const QString value = line.section(u' ', 1);
        offset = end + 1;
        if (key == "end"_L1) {
            snapshot.bytes = bytes.sliced(begin, offset - begin);
            return snapshot;
        }
        if (key == "file"_L1 && !parseFileEntry(bytes, value, offset, snapshot.files))
            break;
        if (key == "host"_L1)
            snapshot.host = value;
        else if (key == "home"_L1)
            snapshot.home = value;
        else if (key == "owner"_L1)
            snapshot.owner = value;
        else if (key == "secrets"_L1)
            snapshot.hasSecrets = value == "sent"_L1;
        else if (key == "running"_L1)
            snapshot.isRunning = true;
        else if (key == "option"_L1)
            snapshot.javaOptions.append(value);
        else if (key == "certificates"_L1 && isSafeRelativePath(value.section(u' ', 1)))
            snapshot.files.insert(value.section(u' ', 1),
                                  QByteArray::fromHex(value.section(u' ', 0, 0).toLatin1()));
        else if (key == "digest"_L1)
            snapshot.passwordHashByPlaceholder.insert(value.section(u' ', 0, 0),
                                                      value.section(u' ', 1).toLatin1());
        else if (key == "name"_L1)
            snapshot.jars.append(value);
        parseDeployedArtifactLine(key, value, snapshot);
    }
    return std::nullopt;
}

/// Returns the ways in which a configuration file could spell the passwords in `secrets`. For
/// example, "a&b" may be written as "a&amp;b". `bytes` is the content of the file.
QList<QByteArray> encodedPasswordVariants(const QByteArray &bytes, const Secrets &secrets)
{
    const Result<SourceText> xml = decodeDocument(DocumentKind::Xml, bytes, {});
    QList<QByteArray> encodedPasswords;
    for (const QString &password : secrets) {
        const QString xmlEscapedPassword =
            xml ? escapedXmlText(*xml, password).value_or(password) : password;
        for (const QString &text : {xmlEscapedPassword, password.toHtmlEscaped(), password})
            encodedPasswords << text.toUtf8() << text.toLatin1();
    }
    return encodedPasswords;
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

Result<QStringList> Snapshot::folderNames(const QString &folder) const
{
    QStringList names;
    for (const QString &path : files.keys()) {
        const QString rest = path.mid(folder.size() + 1);
        if (path.startsWith(folder + u'/') && rest.contains(u'/'))
            names.append(rest.section(u'/', 0, 0));
    }
    names.removeDuplicates();
    return names;
}

Result<QList<Snapshot>> readSnapshots(const QByteArray &bytes, const QString &file)
{
    QList<Snapshot> snapshots;
    for (qsizetype offset = 0; (offset = bytes.indexOf(kSnapshotHeader, offset)) >= 0;) {
        std::optional<Snapshot> snapshot = parseSnapshot(bytes, offset);
        if (!snapshot || !parseFilesForNodeComparison(bytes, offset, *snapshot))
            return fail(Text::tr("the snapshot is incomplete or was edited; create it again"),
                        file);
        snapshots.append(std::move(*snapshot));
    }
    return snapshots;
}

bool isSnapshotFile(const QString &path)
{
    QFile file(path);
    // Compare the first line without its line ending. If an editor has converted a snapshot to
    // CRLF, the file is still recognized. The user is then told that the snapshot is damaged, not
    // that the file type is unknown.
    return QFileInfo(path).isFile() && file.open(QIODevice::ReadOnly) &&
           file.read(kSnapshotHeader.size() - 1) == kSnapshotHeader.chopped(1);
}

Result<Snapshot> openSnapshot(const QString &path)
{
    const Result<QList<Snapshot>> snapshots = readRegularFile(path).and_then(
        [&path](const QByteArray &bytes) { return readSnapshots(bytes, path); });
    if (!snapshots)
        return tl::unexpected(snapshots.error());
    if (snapshots->size() == 1)
        return snapshots->first();
    return fail(snapshots->isEmpty()
                    ? Text::tr("the snapshot is incomplete or was edited; create it again")
                    : Text::tr("contains several servers; give snapshot.sh the folder of one"),
                path);
}

Snapshot withKnownPasswordsUnmasked(Snapshot snapshot, const Secrets &secrets)
{
    const QSet<QString> placeholdersWithKnownHash(snapshot.passwordHashByPlaceholder.keyBegin(),
                                                  snapshot.passwordHashByPlaceholder.keyEnd());
    for (QByteArray &file : snapshot.files) {
        const QSet<QString> placeholders = secretPlaceholdersIn(file) & placeholdersWithKnownHash;
        if (placeholders.isEmpty())
            continue;
        for (const QByteArray &encodedPassword : encodedPasswordVariants(file, secrets)) {
            // The script snapshot.sh trims each password on the node before hashing it. Trim the
            // password here too, so that the hashes can be compared.
            const QByteArray text = encodedPassword.trimmed();
            const QByteArray digest = sha256HexDigest(snapshot.salt + text).toLatin1();
            for (const QString &placeholder : placeholders) {
                if (snapshot.passwordHashByPlaceholder.value(placeholder) == digest)
                    file.replace(placeholder.toLatin1(), text);
            }
        }
    }
    return snapshot;
}

QString withUniformPlaceholders(QString text)
{
    return text.replace(placeholderPattern(), u"[...]"_s);
}

QSet<QString> secretPlaceholdersIn(const QByteArray &file)
{
    QSet<QString> placeholders;
    if (file.contains("__kept_")) {
        for (const QRegularExpressionMatch &match :
             placeholderPattern().globalMatch(QString::fromLatin1(file)))
            placeholders.insert(match.captured());
    }
    return placeholders;
}

} // namespace das
