#pragma once

#include "support/result.h"

#include <QByteArray>
#include <QList>
#include <QString>

namespace das {

/// The three sides of a file that was written into a home.
struct WrittenFile {
    QString path; ///< below the home
    /// Before the first run that is not restored, or as somebody edited it between two runs; empty
    /// where it was not there.
    QByteArray stock;
    int stockMode = 0644;  ///< Unix permission bits
    QByteArray written;    ///< By the newest such run. Empty if that run removed the file.
    QByteArray now;        ///< empty where it was removed
    bool isNew = false;    ///< there was no such file before
    bool isThere = true;   ///< there is one now
    bool isEdited = false; ///< what is there was written by none of the runs
};

/// The files of a home that apply, or apply.sh of a bundle, wrote and that were not put back; by
/// path.
Result<QList<WrittenFile>> writtenFiles(const QString &home);

} // namespace das
