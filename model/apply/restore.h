#pragma once

#include "apply/backupset.h"
#include "change/nodechanges.h"
#include "support/longwork.h"

#include <QDateTime>

namespace das {

/// A time that homes can go back to: the moment before a write that stands.
struct BackupTime {
    QString name; ///< of the write; the sets of later ones sort behind it
    QDateTime time;
    QList<BackupSet> sets; ///< what it wrote, one for each of its homes

    bool operator==(const BackupTime &other) const { return name == other.name; }
};

/// The times of these homes, newest first. What apply.sh wrote into several homes within a quarter
/// of an hour counts as one write.
Result<QList<BackupTime>> backupTimes(const QStringList &homes);

/// A file that going back changes.
struct RestoredFile {
    SavedFile file;        ///< `before`: as it is; `after`: as it was then
    QString copy;          ///< of the file as it was then; empty: there was none
    bool isEdited = false; ///< since the last write, by somebody else

    bool operator==(const RestoredFile &) const = default;
};

/// What going back to the time of that name changes in a home; nothing where it was not written
/// since.
Result<QList<RestoredFile>> filesToRestore(const QString &name, const QString &home);

/// The same of one file with its bytes, to be shown.
Result<FileChange> restoredFileChange(const QString &home, const RestoredFile &file);

/// Makes the homes what they were at that time, all of them or none, with modes, owners and times.
/// This is a write of its own, so one can go back behind it too. Edited files go into its backup.
/// Returns the homes that were changed.
Result<QStringList> restoreBackup(const QString &name, const QStringList &homes,
                                  const Progress &progress = {});

} // namespace das
