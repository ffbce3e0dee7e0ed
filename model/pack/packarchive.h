#pragma once

#include "support/inputstream.h"

#include <QMap>

namespace das {

/// Returns the product pack `zip` as a tar archive without the zip's top folder, because hosts have
/// tar but often no unzip. The zip is converted while the stream is sent.
///
/// bin/version.txt is the last entry, so that the receiver can tell a complete archive from one
/// that was cut off between two entries. Fails if the zip cannot be opened or is not a product
/// pack. Damaged contents make the stream fail when it is sent.
Result<InputStream> packAsTarArchive(const QString &zip);

/// Returns a tar archive of `files`, which maps each name to its contents. Only their owner may
/// read the files. The same input always gives the same bytes.
QByteArray tarArchiveOf(const QMap<QString, QByteArray> &files);

} // namespace das
