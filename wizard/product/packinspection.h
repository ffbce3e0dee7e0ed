#pragma once

#include "pack/packsurvey.h"
#include "plan/issue.h"
#include "profile/productprofile.h"
#include "steps/stepstatus.h"

#include <QStringList>

#include <optional>

namespace das {

/// What was found at the path of a stock pack.
struct PackInspection {
    const ProductProfile *profile = nullptr; ///< nullptr: it is not recognised
    /// What the rules judge, or why the pack is of no use; none if nothing is there.
    std::optional<PackSurvey> survey = {};

    // Of a pack that is not recognised:
    Issue problem = {};
    StepStatus status = {};
    QString reasonNotReady = {};
    QStringList candidates = {}; ///< ids of the versions that it may be
};

/// Opens the pack at `path`, recognises it and looks through it. `product`: which it is, where it
/// does not tell; may be empty. It reads files: not for the GUI thread.
PackInspection inspectPack(const QString &path, const QString &product);

/// "WSO2 Data Analytics Server" of "WSO2 Data Analytics Server v3.0.0".
QString productName(const ProductProfile &profile);
/// "3.0.0"
QString productVersion(const ProductProfile &profile);

} // namespace das
