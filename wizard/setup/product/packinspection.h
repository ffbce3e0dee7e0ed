#pragma once

#include "base/pack/packinspection.h"
#include "base/plan/issue.h"
#include "base/profile/productprofile.h"
#include "frame/steps/stepstatus.h"

#include <QStringList>

#include <optional>

namespace das {

/// The result of inspecting the path of a product pack.
struct PackInspection {
    /// The profile of the product version found in the pack, or nullptr if it is not recognised.
    const ProductProfile *profile = nullptr;
    /// Information about the files in the product pack, which is used to validate the plan. It is
    /// std::nullopt if the pack's path does not exist.
    std::optional<PackInspectionResult> result = {};

    /// Explains why the product pack (the zip from WSO2) is missing, unreadable or unsupported. The
    /// issue is empty if the pack was recognised.
    Issue problem = {};
    StepStatus status = {};
    QString reasonNotReady = {};
    /// The IDs of the product versions that match the pack's files.
    QStringList candidateProductIds = {};
};

/// Opens the product pack at `path`, detects its product version and summarizes its files. Call
/// this function in a worker thread, because it reads files.
///
/// If the files match several versions, a non-empty `assumedProductId` selects one. If the pack is
/// missing, unreadable or not recognised, PackInspection::problem says so.
PackInspection inspectPack(const QString &path, const QString &assumedProductId);

/// Returns the product name without the version, such as "WSO2 Data Analytics Server".
QString productNameWithoutVersion(const ProductProfile &profile);
/// Returns the product's version number, such as "3.0.0".
QString productVersion(const ProductProfile &profile);

} // namespace das
