#pragma once

#include "support/posixfile.h"
#include "support/result.h"
#include "work/clusterwork.h"

#include <QByteArray>
#include <QFileDevice>
#include <QSet>
#include <QString>
#include <QStringList>
#include <QTemporaryDir>

namespace das {

/// Selects how an export treats a folder that already contains the export of another plan.
enum class OtherPlanFiles : quint8 {
    Refuse,
    Replace, ///< Replaced files are kept, with kBackupCopySuffix at the end of their names.
};

/// Returns whether an export of `work` to `folder` would replace files that this plan did not
/// create.
///
/// `names` are the files and folders that the export writes. They decide only if `folder` has no
/// record of the plan that created its contents.
bool containsForeignFiles(const QString &folder, const ClusterWork &work, const QStringList &names);

/// Makes a folder and those above it that are missing; removes them again unless kept.
class CreatedFolder {
public:
    explicit CreatedFolder(const QString &path);
    ~CreatedFolder();
    Q_DISABLE_COPY_MOVE(CreatedFolder)

    bool exists() const { return m_exists; }
    void keep() { m_kept = true; }

private:
    QStringList m_made;
    bool m_exists = false;
    bool m_kept = false;
};

/// Files that appear in a folder and in folders below it together, or not at all. They are written
/// into a hidden folder inside it, which only its owner may enter; until place() nothing is seen,
/// and without it nothing stays.
class StagedFolder {
public:
    /// The target is made if absent.
    StagedFolder(const QString &target, const ClusterWork &work,
                 OtherPlanFiles otherPlan = OtherPlanFiles::Refuse);

    /// Whether files can be staged, and all that add() was given are written.
    const Result<> &check() const { return m_state; }
    QString target() const { return m_target; }
    bool replacesOtherPlan() const { return m_replacesOtherPlan; }
    bool holds(const QString &name) const { return m_held.contains(name); }
    /// Where to write the file of that name, which may lie below folders.
    QString stage(const QString &name);
    /// Writes a file there. After a failure, which check() and place() tell, nothing is written.
    void add(const QString &name, const QByteArray &bytes, QFileDevice::Permissions permissions);
    /// Lets place() rename the files like `pattern` that an earlier write left there, and that are
    /// not staged: nobody may take them for a part of this one. `folder` is "" or "cluster/".
    void setAside(const QString &folder, const QString &pattern);
    /// Moves every staged file to its place, over an older one; on failure the older ones are back.
    /// One that was edited, or that this plan did not create, is kept beside it, with
    /// kBackupCopySuffix, which those that are set aside get too. Returns the paths, in the order
    /// in which they were staged, those of kept ones too.
    Result<QStringList> place();

private:
    QString newPath(const QString &name);
    Result<> checkPlaces() const;
    bool mustKeep(const QString &name, const QByteArray &olderRecord) const;
    QStringList subfolders() const;
    QString newFolder() const { return m_hidden.filePath(u"new"_s); }
    QString oldFolder() const { return m_hidden.filePath(u"old"_s); }

    QString m_target;
    CreatedFolder m_made;
    QTemporaryDir m_hidden; ///< inside the target, so that the last step only renames
    FolderLock m_hold;      ///< of that one
    Result<> m_state;
    bool m_replacesOtherPlan = false;
    QStringList m_names;
    QSet<QString> m_held; ///< the same, to look up
    QStringList m_outdated;
    QByteArray m_record; ///< a line for each file of add()
    QByteArray m_others; ///< one for each of the others
};

} // namespace das
