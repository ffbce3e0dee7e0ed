#pragma once

#include "support/longwork.h"
#include "support/result.h"

#include <QHash>

namespace das {

/// A stock zip that whole packs are made from.
struct WholePack {
    QString zip;
    QString topFolder; ///< empty: the files stand at the top
    qint64 size = 0;
};

/// Refuses a folder: there is nothing in it that could be copied compressed as it is.
Result<> checkIsNoFolder(const QString &source);

Result<WholePack> openWholePack(const QString &source);

/// Whether the pack still holds these files, by path, as they were read.
Result<> checkUnchanged(const WholePack &pack, const QHash<QString, QByteArray> &read);

/// Whether no entry of the pack is damaged. That takes as long as unpacking it, so the pack that
/// was last found sound is not read again while it stays as it is.
Result<> checkEntries(const WholePack &pack, const CancelCheck &isCancelled);

} // namespace das
