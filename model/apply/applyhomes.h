#pragma once

#include "apply/backupset.h"
#include "change/nodechanges.h"
#include "support/longwork.h"
#include "support/result.h"

#include <QList>
#include <QString>

namespace das {

/// What is needed of a FileChange to write it: little, since those of all homes wait for the last
/// one.
struct PendingFile {
    SavedFile saved;
    int mode = 0;
    QByteArray compressed; ///< what it becomes, by qCompress()
};

/// What one home becomes.
struct HomeChanges {
    HomeChanges() = default;
    HomeChanges(QString node, QString folder, const QList<FileChange> &changes);

    QString nodeId;
    QString home;
    QList<PendingFile> files;
};

/// What was done to one home.
struct AppliedHome {
    QString nodeId;
    QString home;
    QStringList files; ///< below the home
    QString backup;    ///< the folder of what was there before
};

/// Writes into all homes, or into none. Refuses, touching nothing, a home that is not there, that
/// an interrupted run left half written, or that another run is writing; two nodes with one home;
/// and a file that is no longer as its FileChange saw it. Every file is staged beside its place
/// and on the disk before the first one is renamed; a failure after that puts all back. What was
/// there goes into a backup set in each home, `planJson` with it. Homes without changes are left
/// alone and do not appear in the answer.
///
/// Owner, group, mode and access lists stay; a file that is a symbolic link is written where it
/// leads. A hard link is cut: the other name may belong to another node's home.
Result<QList<AppliedHome>> applyToHomes(const QList<HomeChanges> &homes, const QByteArray &planJson,
                                        const Progress &progress = {});

} // namespace das
