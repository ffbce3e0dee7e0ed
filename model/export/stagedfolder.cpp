#include "export/stagedfolder.h"

#include "support/fileio.h"
#include "support/posixfile.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <list>
#include <utility>

namespace das {

namespace {

/// The name of the record file. It lists each exported file with its hash, in the format of
/// sha256sum, so that the next export can detect edits. Bundles can be large, so they are listed
/// with a # instead of a hash.
const QString kExportRecordFile = u".das-setup-files"_s;
/// The prefix of the record line that identifies the plan that created the files.
const QByteArray kPlanLinePrefix = "#plan ";

/// Returns the part of a record line that follows the hash: two spaces, `name` and a line break.
QByteArray recordedName(const QString &name)
{
    return "  " + name.toUtf8() + '\n';
}

QByteArray recordLine(const QString &name, const QByteArray &bytes)
{
    return sha256Of(bytes).toLatin1() + recordedName(name);
}

QJsonObject planIdentity(const DeploymentInput &work)
{
    QJsonArray addresses;
    for (const NodePlan &node : work.plan.nodes)
        addresses.append(node.ip);
    QJsonObject owner{{u"domain"_s, work.plan.cluster.domain}, {u"nodes"_s, addresses}};
    if (work.planFile.isEmpty())
        owner.insert(u"draft"_s, work.draftId);
    else
        owner.insert(u"file"_s, QFileInfo(work.planFile).absoluteFilePath());
    return owner;
}

QByteArray readExportRecord(const QString &folder)
{
    return readFile(folder + u'/' + kExportRecordFile).value_or(QByteArray());
}

QJsonObject recordedPlanIdentity(const QByteArray &record)
{
    const qsizetype lineStart = record.indexOf(kPlanLinePrefix);
    return lineStart < 0
               ? QJsonObject()
               : QJsonDocument::fromJson(
                     record.sliced(lineStart + kPlanLinePrefix.size()).split('\n').first())
                     .object();
}

/// Returns whether the plan `current` is the plan `recorded`, which wrote a folder earlier.
///
/// A saved plan may have been moved, or saved only after the export, so its domain and addresses
/// also identify it. That does not work for an unsaved plan: all of those start with one domain.
bool isSamePlan(const QJsonObject &current, const QJsonObject &recorded)
{
    if (current.contains(u"draft"_s))
        return current[u"draft"_s] == recorded[u"draft"_s];
    if (current[u"file"_s] == recorded[u"file"_s])
        return true;
    const QJsonArray nodes = recorded[u"nodes"_s].toArray();
    return current[u"domain"_s] == recorded[u"domain"_s] &&
           std::ranges::any_of(current[u"nodes"_s].toArray(),
                               [&nodes](const QJsonValue &node) { return nodes.contains(node); });
}

/// Moves staged files into a folder: all of them or, when destroyed before keep(), none.
class Placement {
public:
    Placement(QString staged, QString replaced, QString folder)
        : m_stagedFolder(std::move(staged)),
          m_replacedFolder(std::move(replaced)),
          m_folder(std::move(folder))
    {
    }
    ~Placement()
    {
        if (m_isKept)
            return;
        for (const QString &name : m_placed)
            QFile::remove(m_folder + u'/' + name);
        while (!m_movedFiles.isEmpty()) {
            const MovedFile moved = m_movedFiles.takeLast();
            QFile::rename(moved.currentPath, moved.originalPath);
        }
    }
    Q_DISABLE_COPY_MOVE(Placement)

    /// Moves the staged file `name` into the folder. If `keepsExisting` is true, an existing file
    /// of that name is kept with kBackupCopySuffix.
    Result<> place(const QString &name, bool keepsExisting)
    {
        const QString target = m_folder + u'/' + name;
        if (QFileInfo::exists(target)) {
            if (Result<> movedAside =
                    moveAside(target, keepsExisting ? target + kBackupCopySuffix
                                                    : m_replacedFolder + u'/' + name);
                !movedAside)
                return movedAside;
        }
        if (Result<> placed = renameFile(m_stagedFolder + u'/' + name, target); !placed)
            return placed;
        m_placed.append(name);
        return {};
    }
    /// Renames the file `target` to `destination`, replacing a copy that an earlier export left
    /// there.
    Result<> moveAside(const QString &target, const QString &destination)
    {
        if (QFileInfo(destination).isFile()) {
            if (Result<> movedAside =
                    moveAside(destination, m_replacedFolder + destination.sliced(m_folder.size()));
                !movedAside)
                return movedAside;
        }
        return renameFile(target, destination).map([&] {
            m_movedFiles.append({destination, target});
        });
    }
    void keep() { m_isKept = true; }

private:
    /// A file that was moved out of the way, and is moved back unless keep() is called.
    struct MovedFile {
        QString currentPath;
        QString originalPath;
    };

    QString m_stagedFolder;
    QString m_replacedFolder;
    QString m_folder;
    QStringList m_placed;
    QList<MovedFile> m_movedFiles;
    bool m_isKept = false;
};

/// Removes the staging folders of killed exports, because they may contain passwords. A staging
/// folder without the subfolder "new" is skipped, because it is empty or still being created.
void removeAbandoned(const QString &target)
{
    for (const QString &name :
         QDir(target).entryList({u".das-setup-??????"_s}, QDir::Dirs | QDir::Hidden)) {
        QDir folder(target + u'/' + name);
        if (const FolderLock lock(folder.path()); lock.isHeld() && folder.exists(u"new"_s))
            folder.removeRecursively();
    }
}

} // namespace

bool containsForeignFiles(const QString &folder, const DeploymentInput &work,
                          const QStringList &names)
{
    if (const QJsonObject recorded = recordedPlanIdentity(readExportRecord(folder));
        !recorded.isEmpty())
        return !isSamePlan(planIdentity(work), recorded);
    return std::ranges::any_of(
        names, [&folder](const QString &name) { return QFileInfo::exists(folder + u'/' + name); });
}

CreatedFolder::CreatedFolder(const QString &path)
{
    for (QString folder = path; !QFileInfo::exists(folder); folder = QFileInfo(folder).path())
        m_createdPaths.append(folder);
    m_exists = QDir().mkpath(path);
}

CreatedFolder::~CreatedFolder()
{
    if (m_isKept)
        return;
    for (const QString &folder : m_createdPaths) // Innermost first. A non-empty folder stays.
        QDir().rmdir(folder);
}

StagedFolder::StagedFolder(const QString &target, const DeploymentInput &work,
                           OtherPlanFiles otherPlan)
    : m_target(QDir::cleanPath(QFileInfo(target).absoluteFilePath())),
      m_createdTarget(m_target),
      m_stagingFolder(m_target + u"/.das-setup-XXXXXX"_s),
      m_stagingLock(m_stagingFolder.path())
{
    removeAbandoned(m_target);
    if (!m_createdTarget.exists() || !m_stagingFolder.isValid() || !QDir().mkpath(newFolder()) ||
        !QDir().mkpath(oldFolder()))
        m_state = fail(Text::tr("cannot be written to: %1; choose another folder")
                           .arg(m_createdTarget.exists() ? m_stagingFolder.errorString()
                                                         : Text::tr("it cannot be created")),
                       m_target);
    const QJsonObject owner = planIdentity(work);
    m_unhashedRecord = kPlanLinePrefix + QJsonDocument(owner).toJson(QJsonDocument::Compact) + '\n';
    const QJsonObject recordedOwner = recordedPlanIdentity(readExportRecord(m_target));
    if (!m_state || recordedOwner.isEmpty() || isSamePlan(owner, recordedOwner))
        return;
    m_replacesOtherPlan = otherPlan == OtherPlanFiles::Replace;
    if (m_replacesOtherPlan)
        return;
    const QString file = recordedOwner[u"file"_s].toString();
    m_state = fail(Text::tr("contains the files of another plan, %1; choose another folder")
                       .arg(file.isEmpty() ? recordedOwner[u"domain"_s].toString() : file),
                   m_target);
}

QString StagedFolder::stage(const QString &name)
{
    m_unhashedRecord += "#" + recordedName(name);
    return addStagingPath(name);
}

QString StagedFolder::addStagingPath(const QString &name)
{
    m_names.append(name);
    m_nameSet.insert(name);
    const QString path = newFolder() + u'/' + name;
    QDir().mkpath(QFileInfo(path).path()); // If this fails, writing the file reports the reason.
    return path;
}

void StagedFolder::add(const QString &name, const QByteArray &bytes,
                       QFileDevice::Permissions permissions)
{
    if (!m_state)
        return;
    m_hashedRecord += recordLine(name, bytes);
    m_state = writeFile(addStagingPath(name), bytes, permissions);
}

void StagedFolder::markOutdated(const QString &folder, const QString &pattern)
{
    for (const QString &name : QDir(m_target + u'/' + folder).entryList({pattern}, QDir::Files)) {
        if (!isStaged(folder + name))
            m_outdated.append(folder + name);
    }
}

/// Fails if the path of a staged file or of its folder is taken by something of another type.
Result<> StagedFolder::checkTargetPaths() const
{
    for (const QString &name : subfolders()) {
        const QFileInfo info(m_target + u'/' + name);
        if (info.exists() && !info.isDir())
            return fail(Text::tr("is not a folder; remove it, or choose another folder"),
                        info.filePath());
    }
    for (const QString &name : m_names) {
        const QFileInfo info(m_target + u'/' + name);
        if (info.isSymLink() || (info.exists() && !info.isFile()))
            return fail(Text::tr("is not a file; remove it, or choose another folder"),
                        info.filePath());
    }
    return {};
}

/// Returns whether the existing file `name` was edited, or was not created by this plan.
bool StagedFolder::mustKeep(const QString &name, const QByteArray &olderRecord) const
{
    if (name == kExportRecordFile)
        return false;
    // Bundles have no hash, because they can be very large.
    if (!m_hashedRecord.contains(recordedName(name)))
        return QFileInfo::exists(m_target + u'/' + name) &&
               !olderRecord.contains(recordedName(name));
    const Result<QByteArray> existingBytes = readFile(m_target + u'/' + name);
    const QByteArray line = recordLine(name, existingBytes.value_or(QByteArray()));
    return existingBytes && !m_hashedRecord.contains(line) && !olderRecord.contains(line);
}

/// Returns the folders of the staged files, with each parent before its children.
QStringList StagedFolder::subfolders() const
{
    QSet<QString> folders;
    for (const QString &name : m_names) {
        for (qsizetype end = name.lastIndexOf(u'/'); end > 0; end = name.lastIndexOf(u'/', end - 1))
            folders.insert(name.first(end));
    }
    QStringList sorted(folders.cbegin(), folders.cend());
    sorted.sort();
    return sorted;
}

Result<QStringList> StagedFolder::place()
{
    if (m_state)
        m_state = writeFile(addStagingPath(kExportRecordFile), m_hashedRecord + m_unhashedRecord,
                            kPublicFileMode);
    if (!m_state)
        return tl::unexpected(m_state.error());
    if (const Result<> pathCheck = checkTargetPaths(); !pathCheck)
        return tl::unexpected(pathCheck.error());
    const QByteArray olderRecord = readExportRecord(m_target);
    std::list<CreatedFolder> createdFolders; // Inner folders come first, so they are removed first.
    for (const QString &folder : subfolders()) {
        createdFolders.emplace_front(m_target + u'/' + folder);
        QDir().mkpath(oldFolder() + u'/' + folder);
    }
    Placement placement(newFolder(), oldFolder(), m_target);
    QStringList paths;
    for (const QString &name : std::as_const(m_names)) {
        const bool keepsExisting = mustKeep(name, m_replacesOtherPlan ? QByteArray() : olderRecord);
        if (const Result<> placed = placement.place(name, keepsExisting); !placed)
            return tl::unexpected(placed.error());
        paths.append(m_target + u'/' + name);
        if (keepsExisting)
            paths.append(paths.last() + kBackupCopySuffix);
    }
    paths.removeLast(); // The last path is the record file, which only the next export reads.
    for (const QString &name : std::as_const(m_outdated)) {
        const QString path = m_target + u'/' + name;
        if (!olderRecord.contains(recordedName(name)))
            continue; // No earlier export created this file.
        paths.append(path + kBackupCopySuffix);
        if (const Result<> movedAside = placement.moveAside(path, paths.last()); !movedAside)
            return tl::unexpected(movedAside.error());
    }
    placement.keep();
    for (CreatedFolder &folder : createdFolders)
        folder.keep();
    m_createdTarget.keep();
    return paths;
}

} // namespace das
