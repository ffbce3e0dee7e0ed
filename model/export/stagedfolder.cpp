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

/// Names each file with its hash as it was written, as sha256sum does: one that differs from it was
/// edited by somebody. Bundles, which may be long, stand there without one, behind a #.
const QString kRecord = u".das-setup-files"_s;
/// Begins its line that says whose files these are.
const QByteArray kOwner = "#plan ";

/// The end of its line.
QByteArray recordedName(const QString &name)
{
    return "  " + name.toUtf8() + '\n';
}

QByteArray recordLine(const QString &name, const QByteArray &bytes)
{
    return sha256Of(bytes).toLatin1() + recordedName(name);
}

QJsonObject ownerOf(const ClusterWork &work)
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

QByteArray recordIn(const QString &folder)
{
    return readFile(folder + u'/' + kRecord).value_or(QByteArray());
}

QJsonObject ownerIn(const QByteArray &record)
{
    const qsizetype at = record.indexOf(kOwner);
    return at < 0 ? QJsonObject()
                  : QJsonDocument::fromJson(record.sliced(at + kOwner.size()).split('\n').first())
                        .object();
}

/// Returns whether the plan `current` is the plan `recorded`, which wrote a folder earlier.
///
/// A saved plan may have been moved, or saved only after the export, so its domain and addresses
/// also identify it. That does not work for an unsaved plan: all of those start with one domain.
bool areOnePlan(const QJsonObject &current, const QJsonObject &recorded)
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
        : m_staged(std::move(staged)),
          m_replaced(std::move(replaced)),
          m_folder(std::move(folder))
    {
    }
    ~Placement()
    {
        if (m_kept)
            return;
        for (const QString &name : m_placed)
            QFile::remove(m_folder + u'/' + name);
        while (!m_saved.isEmpty()) {
            const MovedFile moved = m_saved.takeLast();
            QFile::rename(moved.currentPath, moved.originalPath);
        }
    }
    Q_DISABLE_COPY_MOVE(Placement)

    /// What was there goes to `name` with kBackupCopySuffix if it is `edited`.
    Result<> place(const QString &name, bool edited)
    {
        const QString target = m_folder + u'/' + name;
        if (QFileInfo::exists(target)) {
            if (Result<> saved =
                    save(target, edited ? target + kBackupCopySuffix : m_replaced + u'/' + name);
                !saved)
                return saved;
        }
        if (Result<> placed = renameFile(m_staged + u'/' + name, target); !placed)
            return placed;
        m_placed.append(name);
        return {};
    }
    /// Moves what is there out of the way, over what an earlier write moved there.
    Result<> save(const QString &target, const QString &place)
    {
        if (QFileInfo(place).isFile()) {
            if (Result<> saved = save(place, m_replaced + place.sliced(m_folder.size())); !saved)
                return saved;
        }
        return renameFile(target, place).map([&] { m_saved.append({place, target}); });
    }
    void keep() { m_kept = true; }

private:
    /// A file that was moved out of the way, and is moved back unless keep() is called.
    struct MovedFile {
        QString currentPath;
        QString originalPath;
    };

    QString m_staged;
    QString m_replaced;
    QString m_folder;
    QStringList m_placed;
    QList<MovedFile> m_saved;
    bool m_kept = false;
};

/// Removes what runs that were killed have left there: it may hold passwords. One that has no
/// folder "new" yet is just being made, or empty.
void removeAbandoned(const QString &target)
{
    for (const QString &name :
         QDir(target).entryList({u".das-setup-??????"_s}, QDir::Dirs | QDir::Hidden)) {
        QDir folder(target + u'/' + name);
        if (const FolderLock hold(folder.path()); hold.isHeld() && folder.exists(u"new"_s))
            folder.removeRecursively();
    }
}

} // namespace

bool containsForeignFiles(const QString &folder, const ClusterWork &work, const QStringList &names)
{
    if (const QJsonObject recorded = ownerIn(recordIn(folder)); !recorded.isEmpty())
        return !areOnePlan(ownerOf(work), recorded);
    return std::ranges::any_of(
        names, [&folder](const QString &name) { return QFileInfo::exists(folder + u'/' + name); });
}

CreatedFolder::CreatedFolder(const QString &path)
{
    for (QString at = path; !QFileInfo::exists(at); at = QFileInfo(at).path())
        m_made.append(at);
    m_exists = QDir().mkpath(path);
}

CreatedFolder::~CreatedFolder()
{
    if (m_kept)
        return;
    for (const QString &folder : m_made) // the innermost first; one that is in use stays
        QDir().rmdir(folder);
}

StagedFolder::StagedFolder(const QString &target, const ClusterWork &work, OtherPlanFiles otherPlan)
    : m_target(QDir::cleanPath(QFileInfo(target).absoluteFilePath())),
      m_made(m_target),
      m_hidden(m_target + u"/.das-setup-XXXXXX"_s),
      m_hold(m_hidden.path())
{
    removeAbandoned(m_target);
    if (!m_made.exists() || !m_hidden.isValid() || !QDir().mkpath(newFolder()) ||
        !QDir().mkpath(oldFolder()))
        m_state = fail(
            Text::tr("cannot be written to: %1; choose another folder")
                .arg(m_made.exists() ? m_hidden.errorString() : Text::tr("it cannot be created")),
            m_target);
    const QJsonObject owner = ownerOf(work);
    m_others = kOwner + QJsonDocument(owner).toJson(QJsonDocument::Compact) + '\n';
    const QJsonObject other = ownerIn(recordIn(m_target));
    if (!m_state || other.isEmpty() || areOnePlan(owner, other))
        return;
    m_replacesOtherPlan = otherPlan == OtherPlanFiles::Replace;
    if (m_replacesOtherPlan)
        return;
    const QString file = other[u"file"_s].toString();
    m_state = fail(Text::tr("contains the files of another plan, %1; choose another folder")
                       .arg(file.isEmpty() ? other[u"domain"_s].toString() : file),
                   m_target);
}

QString StagedFolder::stage(const QString &name)
{
    m_others += "#" + recordedName(name);
    return newPath(name);
}

QString StagedFolder::newPath(const QString &name)
{
    m_names.append(name);
    m_held.insert(name);
    const QString path = newFolder() + u'/' + name;
    QDir().mkpath(QFileInfo(path).path()); // where that fails, writing fails and says why
    return path;
}

void StagedFolder::add(const QString &name, const QByteArray &bytes,
                       QFileDevice::Permissions permissions)
{
    if (!m_state)
        return;
    m_record += recordLine(name, bytes);
    m_state = writeFile(newPath(name), bytes, permissions);
}

void StagedFolder::setAside(const QString &folder, const QString &pattern)
{
    for (const QString &name : QDir(m_target + u'/' + folder).entryList({pattern}, QDir::Files)) {
        if (!holds(folder + name))
            m_outdated.append(folder + name);
    }
}

/// What stands where a file has to go is a file that may be replaced.
Result<> StagedFolder::checkPlaces() const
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
    if (name == kRecord)
        return false;
    if (!m_record.contains(recordedName(name))) // Bundles have no hash: they can be very large.
        return QFileInfo::exists(m_target + u'/' + name) &&
               !olderRecord.contains(recordedName(name));
    const Result<QByteArray> there = readFile(m_target + u'/' + name);
    const QByteArray line = recordLine(name, there.value_or(QByteArray()));
    return there && !m_record.contains(line) && !olderRecord.contains(line);
}

/// The folders of the staged files, outer ones first.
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
        m_state = writeFile(newPath(kRecord), m_record + m_others, kPublicFileMode);
    if (!m_state)
        return tl::unexpected(m_state.error());
    if (const Result<> free = checkPlaces(); !free)
        return tl::unexpected(free.error());
    const QByteArray older = recordIn(m_target);
    std::list<CreatedFolder> made; // the inner ones go first
    for (const QString &folder : subfolders()) {
        made.emplace_front(m_target + u'/' + folder);
        QDir().mkpath(oldFolder() + u'/' + folder);
    }
    Placement placement(newFolder(), oldFolder(), m_target);
    QStringList paths;
    for (const QString &name : std::as_const(m_names)) {
        const bool edited = mustKeep(name, m_replacesOtherPlan ? QByteArray() : older);
        if (const Result<> placed = placement.place(name, edited); !placed)
            return tl::unexpected(placed.error());
        paths.append(m_target + u'/' + name);
        if (edited)
            paths.append(paths.last() + kBackupCopySuffix);
    }
    paths.removeLast(); // the record, which is for the next time only
    for (const QString &name : std::as_const(m_outdated)) {
        const QString path = m_target + u'/' + name;
        if (!older.contains(recordedName(name)))
            continue; // somebody else's
        paths.append(path + kBackupCopySuffix);
        if (const Result<> saved = placement.save(path, paths.last()); !saved)
            return tl::unexpected(saved.error());
    }
    placement.keep();
    for (CreatedFolder &folder : made)
        folder.keep();
    m_made.keep();
    return paths;
}

} // namespace das
