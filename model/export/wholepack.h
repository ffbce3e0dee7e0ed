#pragma once

/// \file
/// Opens and verifies the product pack for bundles that contain all of it (`bundle --full`).

#include "support/longwork.h"
#include "support/result.h"

#include <QHash>

namespace das {

/// The zip of a product pack that is copied into each bundle.
struct WholePack {
    QString zip;
    QString topFolder; ///< The folder that contains all entries, or empty if there is none.
    qint64 size = 0;
};

/// Fails if `source` is a folder. A whole pack needs a zip, whose compressed entries are copied.
Result<> checkSourceIsNotFolder(const QString &source);

Result<WholePack> openWholePack(const QString &source);

/// Fails if the pack no longer contains `originalFiles`, the contents by path that were read
/// earlier.
Result<> checkPackUnchanged(const WholePack &pack, const QHash<QString, QByteArray> &originalFiles);

/// Fails if an entry of the pack is damaged. The check takes as long as unpacking, so it is skipped
/// if the same unchanged zip was the last one to pass it.
Result<> checkPackIntegrity(const WholePack &pack, const CancelCheck &isCancelled);

} // namespace das
