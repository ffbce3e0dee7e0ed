#pragma once

#include "apply/backupset.h"

#include <functional>

namespace das {

/// Makes both copies of each file of a set, saved and written, and names the files in it. `index`:
/// of its home.
using FillSet = std::function<Result<>(BackupSet &set, qsizetype index)>;

/// A metadata file that is stored in every backup of one deployment.
struct SetText {
    QString fileName;
    QByteArray content;
};

/// One write into all of these homes, without symbolic links, or into none: fills a backup set in
/// each, then puts what is written there in place. A failure puts all back. Refuses homes that an
/// interrupted run left half written, or that another run is writing.
Result<QList<BackupSet>> writeSets(const QStringList &homes, const QList<SetText> &texts,
                                   const FillSet &fill);

/// Makes the folders for the saved and the written copy of a file.
Result<> makeCopyFolders(const BackupSet &set, const SavedFile &file);

} // namespace das
