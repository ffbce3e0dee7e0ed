#pragma once

/// \file
/// Renames several files in one transaction, which can be taken back after the program was killed.

#include "base/support/result.h"

#include <QList>

namespace das {

/// The renaming of one file. Both paths are relative to the folder of the transaction.
struct FileMove {
    QString from;
    QString to; ///< No file may have this path when it is the turn of the move.
};

/// Carries out the `moves` in `folder`. They are listed in the file `journal` until all are done.
/// Fails if that file cannot be written or a move fails, and then calls takeBackMoves().
Result<> moveFiles(const QString &folder, const QList<FileMove> &moves, const QString &journal);

/// Reverses those moves of `journal` that were carried out in `folder`, and deletes that file. It
/// may be missing. Returns false, and keeps it, if a file cannot be moved.
bool takeBackMoves(const QString &folder, const QString &journal);

} // namespace das
