#pragma once

#include "pack/packsurvey.h"
#include "plan/issue.h"
#include "profile/productprofile.h"
#include "steps/stepstatus.h"

#include <QStringList>

#include <optional>

namespace das {

/// The result of inspecting the path of a product pack.
struct PackInspection {
    /// The profile of the product version found in the pack, or nullptr if it is not recognised.
    const ProductProfile *profile = nullptr;
    /// A summary of the pack's files, which plan validation needs, or the reason why the pack is
    /// unusable. It is std::nullopt if the path does not exist.
    std::optional<PackSurvey> survey = {};

    // The following members are set only if the pack is not recognised.
    Issue problem = {};
    StepStatus status = {};
    QString reasonNotReady = {};
    QStringList candidateProductIds =
        {}; ///< The IDs of the product versions that match the pack's files.
};

/// Opens the product pack at `path`, detects its product version and summarizes its files.
///
/// `assumedProductId` is the product ID to assume if the version is ambiguous; it may be empty. A
/// failure is reported in PackInspection::problem. The function reads files, so call it in a worker
/// thread.
PackInspection inspectPack(const QString &path, const QString &assumedProductId);

/// Returns the product name without the version, such as "WSO2 Data Analytics Server".
QString productName(const ProductProfile &profile);
/// Returns the product's version number, such as "3.0.0".
QString productVersion(const ProductProfile &profile);

} // namespace das
