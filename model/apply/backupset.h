#pragma once

#include "support/result.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace das {

/// One write into one home: HOME/das-setup-backup/TIME-N/. The scripts of a bundle make and read
/// the same folders; resources/scripts/common.sh says what lies in them. This program adds
///     run.json      the homes of the run
///     plan.dasplan  the plan it came from
/// and puts a word into `open` where files are being put back.
struct SavedFile {
    QString before; ///< SHA-256; empty: there was no such file
    QString after;  ///< the same; empty: it was removed
    QString path;   ///< below the home

    bool operator==(const SavedFile &) const = default;
};

/// The symbolic link to the home that Spark needs. apply.sh records that it made the link. Backups
/// in which the window of version 1.0.0 restored an earlier state can record that it was removed.
struct SavedLink {
    QString path; ///< empty: none
    QString target;
    bool goes = false;

    bool operator==(const SavedLink &) const = default;
};

enum class BackupState : quint8 {
    Interrupted, ///< the run began to write, or to put back, and did not come to its end
    Applied,
    Restored,
};

struct BackupSet {
    QString home;
    QString name; ///< "20261122T101500Z-101"; empty: it is being made, and means nothing yet
    BackupState state = BackupState::Applied;
    bool isGoingBack = false; ///< where interrupted: it was being put back
    QStringList homes;        ///< of the whole run; empty if unknown
    QList<SavedFile> files;
    QStringList folders; ///< made for new files, below the home, outer ones first
    SavedLink link;

    QString folder() const;
    QString saved(const SavedFile &file) const;   ///< the file as it was
    QString written(const SavedFile &file) const; ///< the file as it was written
};

/// In the folder of a set: the plan that it came from.
inline const QString kSetPlan = u"plan.dasplan"_s;

/// The folder of a home's backups.
QString backupFolder(const QString &home);

/// The file that lends its owner to the files of the backup and to new files of the home: one that
/// every pack has.
QString ownerModel(const QString &home);

/// The sets of a home, oldest first. It is an error if they cannot be read.
Result<QList<BackupSet>> backupSets(const QString &home);

/// A name that sorts after those of all sets of these homes: the time in UTC, and a number.
QString newSetName(const QStringList &homes);

/// Gives the set its name, in one step. From then on whoever finds it open puts it back first.
Result<> renameSet(BackupSet &set, const QString &name);

/// Waits until the sets are on the disk as they are now.
Result<> syncSets(const QList<BackupSet> &sets);

/// Ends the run of these sets, on the disk: they count as applied.
Result<> closeSets(const QList<BackupSet> &sets);

/// Writes `name` into the folder of a set that is being made, readable to the owner of the home
/// only.
Result<> writeSetText(const BackupSet &set, const QString &name, const QByteArray &text);

/// The same into a set that has its name: a crash leaves the old text or the new one.
Result<> replaceSetText(const BackupSet &set, const QString &name, const QByteArray &text);

/// The text of `list`. A path with a line break is an error.
Result<QByteArray> savedFilesList(const QList<SavedFile> &files);

} // namespace das
