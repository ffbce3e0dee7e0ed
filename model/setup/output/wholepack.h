#pragma once

/// \file
/// Opens and verifies the product pack for bundles that contain all of it (`bundle --full`).

#include "base/support/progresscallbacks.h"
#include "base/support/result.h"

#include <QHash>

namespace das {

/// The zip of a product pack that is copied into each bundle.
struct ProductPackZip {
    QString zip;
    QString topFolder; ///< The folder that contains all entries, or empty if there is none.
    qint64 size = 0;
};

/// Fails if the product pack at `source` is an unpacked folder. Bundles that contain the whole
/// product are made by copying the pack's zip, so they need the zip file.
Result<> checkPackIsNotFolder(const QString &source);

/// Returns the size and the top-level folder of the product pack's zip at `source`. Fails if
/// `source` is a folder or cannot be read as a zip.
Result<ProductPackZip> openProductPackZip(const QString &source);

/// Fails if the product pack was modified during the export. `originalFiles` maps paths in the pack
/// to the contents that were read from them earlier.
Result<> checkPackUnchanged(const ProductPackZip &pack,
                            const QHash<QString, QByteArray> &originalFiles);

/// Fails if an entry of the pack is damaged. The check takes as long as unpacking, so it is skipped
/// if the same unchanged zip was the last one to pass it.
Result<> checkPackIntegrity(const ProductPackZip &pack, const CancelCheck &isCancelled);

} // namespace das
