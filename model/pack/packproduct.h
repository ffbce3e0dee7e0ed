#pragma once

#include "pack/packsource.h"
#include "profile/productprofile.h"

#include <QStringList>

namespace das {

/// What a pack says of itself (facts: versions, recognition).
struct RecognisedPack {
    QString versionLine;                     ///< first line of bin/version.txt
    const ProductProfile *profile = nullptr; ///< nullptr: not supported, or not known which
    QStringList candidates; ///< ids of the products that it may be, where it does not say which
    QString cause;          ///< why there is no profile
    QString reason;         ///< the cause, and what is supported
};

/// Recognises the product and version by bin/version.txt; where the build left its placeholders or
/// a SNAPSHOT there, by the kernel's version, the name in carbon.xml and the folder's name. Of
/// several that it may be then, `told` is taken, the id of a profile. Fails where there is no
/// bin/version.txt or it cannot be read.
Result<RecognisedPack> recognisePack(const PackSource &pack, const QString &told = {});

} // namespace das
