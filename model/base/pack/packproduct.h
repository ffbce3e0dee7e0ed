#pragma once

#include "base/pack/packsource.h"
#include "base/profile/productprofile.h"

#include <QStringList>

namespace das {

/// The product and version that were detected in a pack (facts: versions, recognition).
struct RecognisedPack {
    /// The first line of bin/version.txt.
    QString versionLine;
    /// The description of the detected product, or nullptr if the product is unsupported or cannot
    /// be told apart from another one.
    const ProductProfile *profile = nullptr;
    /// The IDs of all products that the pack could be, if its files match more than one supported
    /// product.
    QStringList candidateProductIds;
    /// A short message that explains why `profile` is nullptr.
    QString unsupportedReason;
    /// The full error message for an unsupported product. It gives the reason and lists the
    /// supported products.
    QString errorMessage;
};

/// Detects the product and version from bin/version.txt. Fails if that file is missing or a needed
/// file cannot be read. An unsupported product is not a failure.
///
/// If the file has no usable release number, the product is identified by the Carbon kernel
/// version, carbon.xml and the folder name. Among several matches, the profile `preferredProfileId`
/// wins.
Result<RecognisedPack> recognisePack(const PackSource &pack,
                                     const QString &preferredProfileId = {});

} // namespace das
