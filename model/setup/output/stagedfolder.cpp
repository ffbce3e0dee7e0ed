#include "setup/output/stagedfolder.h"

#include "base/support/fileio.h"
#include "base/support/posixfile.h"
#include "base/support/sha256.h"
#include "base/support/text.h"
#include "setup/output/filemoves.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <unistd.h>

#include <algorithm>
#include <list>
#include <utility>

namespace das {

namespace {

/// The file in which an export lists the files that it wrote, in the format of sha256sum. The next
/// export uses the hashes to detect edits by the user. Node bundles can be large, so they are
/// listed with a # instead of a hash.
const QString kExportFileListName = u".das-setup-files"_s;
/// Each export stores a list of its files in the output folder. The line with this prefix
/// identifies the plan that was exported.
const QByteArray kPlanIdentityLinePrefix = "#plan ";
const QByteArray kExportNoteLinePrefix = "#note ";
const QString kMoveJournalName = u"moves"_s; ///< A file in the temporary folder.

/// Returns the text that follows the hash in a line of the list of exported files: two spaces, the
/// file `name` and a line break.
QByteArray checksumLineSuffix(const QString &name)
{
    return "  " + name.toUtf8() + '\n';
}

QByteArray checksumLineForFile(const QString &name, const QByteArray &bytes)
{
    return sha256HexDigest(bytes).toLatin1() + checksumLineSuffix(name);
}

QJsonObject planIdentity(const DeploymentInput &input)
{
    QJsonArray addresses;
    for (const NodePlan &node : input.plan.nodes)
        addresses.append(node.ip);
    QJsonObject owner{{u"domain"_s, input.plan.cluster.domain}, {u"nodes"_s, addresses}};
    if (input.planFile.isEmpty())
        owner.insert(u"draft"_s, input.unsavedPlanId);
    else
        owner.insert(u"file"_s, QFileInfo(input.planFile).absoluteFilePath());
    return owner;
}

/// Removes the temporary folders that killed exports have left in `target`, because they contain
/// passwords, after taking back their moves. A folder may belong to a running export if it is
/// locked or still empty. Such a folder is kept.
void takeBackKilledExports(const QString &target)
{
    for (const QFileInfo &info :
         QDir(target).entryInfoList({u".das-setup-??????"_s}, QDir::Dirs | QDir::Hidden)) {
        QDir folder(info.filePath());
        if (const FolderLock lock(folder.path());
            lock.isHeld() && info.ownerId() == ::geteuid() && !folder.isEmpty() &&
            takeBackMoves(target, folder.filePath(kMoveJournalName)))
            folder.removeRecursively();
    }
}

/// Returns the list of the last complete export. Whatever reads an export begins here, and so never
/// sees files of two exports together.
QByteArray readExportFileList(const QString &folder)
{
    takeBackKilledExports(folder);
    return readFile(folder + u'/' + kExportFileListName).value_or(QByteArray());
}

/// Returns the text that follows `prefix` in a line of the list of the files exported to `folder`.
QByteArray readExportedLine(const QString &folder, const QByteArray &prefix)
{
    for (const QByteArray &line : readExportFileList(folder).split('\n')) {
        if (line.startsWith(prefix))
            return line.sliced(prefix.size());
    }
    return {};
}

QJsonObject readExportedPlanIdentity(const QString &folder)
{
    return QJsonDocument::fromJson(readExportedLine(folder, kPlanIdentityLinePrefix)).object();
}

/// Returns true if the plan being exported (`current`) is the one that was last exported to the
/// output folder (`recorded`).
///
/// A saved plan matches if its file path is the same. If the recorded file no longer exists, it may
/// have been moved. The plan then also matches if its cluster domain and at least one node address
/// are the same. An unsaved plan matches only by its draft ID.
bool isSamePlan(const QJsonObject &current, const QJsonObject &recorded)
{
    if (current.contains(u"draft"_s))
        return current[u"draft"_s] == recorded[u"draft"_s];
    if (current[u"file"_s] == recorded[u"file"_s])
        return true;
    if (QFileInfo::exists(recorded[u"file"_s].toString()))
        return false;
    const QJsonArray nodes = recorded[u"nodes"_s].toArray();
    return current[u"domain"_s] == recorded[u"domain"_s] &&
           std::ranges::any_of(current[u"nodes"_s].toArray(),
                               [&nodes](const QJsonValue &node) { return nodes.contains(node); });
}

} // namespace

Result<> refuseFolderOfOtherPlan(const QString &folder, const DeploymentInput &input)
{
    const QJsonObject recorded = readExportedPlanIdentity(folder);
    if (recorded.isEmpty() || isSamePlan(planIdentity(input), recorded))
        return {};
    const QString file = recorded[u"file"_s].toString();
    return fail(Text::tr("contains the files of another plan, %1; choose another folder")
                    .arg(file.isEmpty() ? recorded[u"domain"_s].toString() : file),
                folder);
}

bool belongsToOtherPlan(const QString &folder, const DeploymentInput &input)
{
    return !refuseFolderOfOtherPlan(folder, input).has_value();
}

bool containsForeignFiles(const QString &folder, const QStringList &names)
{
    return readExportedPlanIdentity(folder).isEmpty() &&
           std::ranges::any_of(names, [&folder](const QString &name) {
               return QFileInfo::exists(folder + u'/' + name);
           });
}

QDateTime lastExportTime(const QString &folder)
{
    return QFileInfo(folder + u'/' + kExportFileListName).lastModified();
}

QByteArray readExportNote(const QString &folder)
{
    return readExportedLine(folder, kExportNoteLinePrefix);
}

FolderCreationGuard::FolderCreationGuard(const QString &path)
{
    for (QString folder = path; !QFileInfo::exists(folder); folder = QFileInfo(folder).path())
        m_createdFolderPaths.append(folder);
    m_folderExists = QDir().mkpath(path);
}

FolderCreationGuard::~FolderCreationGuard()
{
    for (const QString &folder : m_createdFolderPaths) // Innermost first. A non-empty folder stays.
        QDir().rmdir(folder);
}

StagedFolder::StagedFolder(const QString &target, const DeploymentInput &input)
    : m_targetFolder(QDir::cleanPath(QFileInfo(target).absoluteFilePath())),
      m_targetFolderGuard(m_targetFolder),
      m_stagingFolder(m_targetFolder + u"/.das-setup-XXXXXX"_s),
      m_stagingLock(m_stagingFolder.path())
{
    if (!m_targetFolderGuard.exists() || !m_stagingFolder.isValid() ||
        !QDir().mkpath(stagedFilesFolder()) || !QDir().mkpath(replacedFilesFolder()))
        m_state = fail(Text::tr("cannot be written to: %1; choose another folder")
                           .arg(m_targetFolderGuard.exists() ? m_stagingFolder.errorString()
                                                             : Text::tr("it cannot be created")),
                       m_targetFolder);
    const QJsonObject owner = planIdentity(input);
    m_fileListLinesWithoutHash =
        kPlanIdentityLinePrefix + QJsonDocument(owner).toJson(QJsonDocument::Compact) + '\n';
    if (m_state)
        m_state = refuseFolderOfOtherPlan(m_targetFolder, input);
}

QString StagedFolder::stage(const QString &name)
{
    m_fileListLinesWithoutHash += "#" + checksumLineSuffix(name);
    return addStagingPath(name);
}

QString StagedFolder::addStagingPath(const QString &name)
{
    m_stagedFileNames.append(name);
    m_stagedFileNameSet.insert(name);
    const QString path = stagedFilesFolder() + u'/' + name;
    QDir().mkpath(QFileInfo(path).path()); // If this fails, writing the file reports the reason.
    return path;
}

void StagedFolder::add(const QString &name, const QByteArray &bytes)
{
    if (!m_state)
        return;
    m_fileListLinesWithHash += checksumLineForFile(name, bytes);
    m_state = writeFile(addStagingPath(name), bytes, kPublicFileMode);
}

void StagedFolder::addNote(const QJsonObject &note)
{
    m_fileListLinesWithoutHash +=
        kExportNoteLinePrefix + QJsonDocument(note).toJson(QJsonDocument::Compact) + '\n';
}

void StagedFolder::markFilesAsOutdated(const QString &folder, const QString &pattern)
{
    for (const QString &name :
         QDir(m_targetFolder + u'/' + folder).entryList({pattern}, QDir::Files)) {
        if (!isStaged(folder + name))
            m_outdatedFileNames.append(folder + name);
    }
}

/// Fails if something in the output folder is in the way of the export: a folder or symbolic link
/// where a file must be written, or a file where a folder is needed.
Result<> StagedFolder::checkTargetPaths() const
{
    for (const QString &name : subfolders()) {
        const QFileInfo info(m_targetFolder + u'/' + name);
        if (info.exists() && !info.isDir())
            return fail(Text::tr("is not a folder; remove it, or choose another folder"),
                        info.filePath());
    }
    for (const QString &name : m_stagedFileNames) {
        const QFileInfo info(m_targetFolder + u'/' + name);
        if (info.isSymLink() || (info.exists() && !info.isFile()))
            return fail(Text::tr("is not a file; remove it, or choose another folder"),
                        info.filePath());
    }
    return {};
}

/// Returns true if the export must back up the existing file `name` before replacing it. That is
/// necessary if the user has edited the file, or if no earlier export of this plan wrote it.
bool StagedFolder::mustPreserveExistingFile(const QString &name,
                                            const QByteArray &previousFileList) const
{
    if (name == kExportFileListName)
        return false;
    // Node bundles are recorded without a hash, so edits to them cannot be detected. Preserve an
    // existing bundle file only if the previous export did not write it.
    if (!m_fileListLinesWithHash.contains(checksumLineSuffix(name)))
        return QFileInfo::exists(m_targetFolder + u'/' + name) &&
               !previousFileList.contains(checksumLineSuffix(name));
    const Result<QByteArray> existingBytes = readFile(m_targetFolder + u'/' + name);
    const QByteArray line = checksumLineForFile(name, existingBytes.value_or(QByteArray()));
    return existingBytes && !m_fileListLinesWithHash.contains(line) &&
           !previousFileList.contains(line);
}

/// Returns the folders of the staged files, with each parent before its children.
QStringList StagedFolder::subfolders() const
{
    QSet<QString> folders;
    for (const QString &name : m_stagedFileNames) {
        for (qsizetype end = name.lastIndexOf(u'/'); end > 0; end = name.lastIndexOf(u'/', end - 1))
            folders.insert(name.first(end));
    }
    QStringList sortedFolders(folders.cbegin(), folders.cend());
    sortedFolders.sort();
    return sortedFolders;
}

Result<QStringList> StagedFolder::place()
{
    if (m_state)
        m_state = writeFile(addStagingPath(kExportFileListName),
                            m_fileListLinesWithHash + m_fileListLinesWithoutHash, kPublicFileMode);
    if (!m_state)
        return std::unexpected(m_state.error());
    if (const Result<> pathCheck = checkTargetPaths(); !pathCheck)
        return std::unexpected(pathCheck.error());
    const QByteArray previousFileList = readExportFileList(m_targetFolder);
    // Inner folders come first, so they are removed first.
    std::list<FolderCreationGuard> createdFolders;
    for (const QString &folder : subfolders()) {
        createdFolders.emplace_front(m_targetFolder + u'/' + folder);
        QDir().mkpath(replacedFilesFolder() + u'/' + folder);
    }
    const QString staging = QFileInfo(m_stagingFolder.path()).fileName();
    QList<FileMove> moves;
    QStringList paths;
    const auto discard = [&](const QString &name) {
        if (QFileInfo(m_targetFolder + u'/' + name).isFile())
            moves.append({.from = name, .to = staging + u"/old/"_s + name});
    };
    const auto keepAsBackupCopy = [&](const QString &name) {
        discard(name + kBackupCopySuffix);
        moves.append({.from = name, .to = name + kBackupCopySuffix});
        paths.append(m_targetFolder + u'/' + name + kBackupCopySuffix);
    };
    for (const QString &name : std::as_const(m_stagedFileNames)) {
        if (name != kExportFileListName)
            paths.append(m_targetFolder + u'/' + name);
        if (mustPreserveExistingFile(name, previousFileList))
            keepAsBackupCopy(name);
        else
            discard(name);
        moves.append({.from = staging + u"/new/"_s + name, .to = name});
    }
    for (const QString &name : std::as_const(m_outdatedFileNames)) {
        if (previousFileList.contains(checksumLineSuffix(name))) // Other files are the user's.
            keepAsBackupCopy(name);
    }
    const QString journal = m_stagingFolder.filePath(kMoveJournalName);
    const Result<> moved = moveFiles(m_targetFolder, moves, journal);
    // The folder then has files that could not be moved back, which the next export tries again.
    m_stagingFolder.setAutoRemove(!QFileInfo::exists(journal));
    return moved.transform([&paths] { return paths; });
}

} // namespace das
