#pragma once

#include "apply/backupset.h"
#include "support/result.h"

namespace das {

/// The two copies that a backup set keeps of each file.
enum class FileVersion : quint8 { Saved, Written };

/// Puts the files of the sets into their homes, as they were or as they were written: the one way
/// in which a home changes. Every file is copied beside its place, compared with its SHA-256 and on
/// the disk before the first one is moved. On failure some may be moved; turning to the other
/// version takes them back. A file that is on neither version was edited a moment ago: it is an
/// error to write it, and stays as it is where the others go back.
Result<> switchFiles(const QList<BackupSet> &sets, FileVersion version);

/// The file of the home, where its symbolic links lead.
Result<QString> targetOf(const QString &home, const QString &path);

/// The SHA-256 of a file; empty where there is none.
Result<QString> hashOfFile(const QString &path);

} // namespace das
