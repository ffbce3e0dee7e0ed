#pragma once

#include <QDateTime>
#include <QStringList>

namespace das {

/// Returns the sorted paths of the files that somebody has added to the unpacked product pack in
/// `folder`, or has edited there, after `since`. If the pack was unpacked later or `since` is
/// invalid, returns those that have changed after the unpacking. Hidden files do not count.
///
/// The original files are unknown, so the function goes by the times of the last status change,
/// which copying or moving a file cannot set back.
QStringList findFilesAddedToPack(const QString &folder, const QDateTime &since);

} // namespace das
