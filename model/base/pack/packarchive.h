#pragma once

#include "base/pack/packsource.h"
#include "base/support/inputstream.h"

#include <QMap>

namespace das {

struct ProductProfile;

/// Returns the product pack `source`, which is a zip or a folder, as a tar archive without the
/// pack's top folder, because hosts have tar but often no unzip. The pack is read while the stream
/// is sent. The backups that an undone deployment has left in a folder are omitted.
///
/// bin/version.txt is the last entry, so that the receiver can tell a complete archive from one
/// that was cut off between two entries. Fails if `source` cannot be opened, is not a product pack
/// or contains a symbolic link. A file that is damaged, or whose size has changed since this call,
/// makes the stream fail when it is sent.
Result<InputStream> packAsTarArchive(const QString &source);

/// Fails if `source` is a folder that must not be copied into new installation folders: if a server
/// has run in it, if it was deployed as a node, or if it is or contains one of `targets`, the
/// folders on this computer that the deployment changes. Succeeds for anything but a folder.
Result<> checkPackFolderCanBeCopied(const QString &source, const ProductProfile &profile,
                                    const QStringList &targets);

/// Returns a tar archive of `files`, whose keys are their paths. The same input always gives the
/// same bytes. The stream shares the files' contents, so the nodes' jars are in memory only once.
InputStream tarArchiveOf(const QMap<QString, PackFile> &files);

} // namespace das
