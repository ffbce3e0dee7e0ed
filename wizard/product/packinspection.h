#pragma once

#include "pack/packsurvey.h"
#include "plan/issue.h"
#include "profile/productprofile.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace das {

enum class PackOutcome : quint8 { Recognised, Unclear, NotSupported, Missing, Unreadable };

/// What was found at the path of a stock pack.
struct PackInspection {
    QString path;
    PackOutcome outcome = PackOutcome::Missing;
    QString productId;      ///< of the recognised profile
    QStringList candidates; ///< ids of those that an unclear pack may be
    Issue problem;          ///< why it is not recognised
    PackSurvey survey;      ///< what the rules judge, or why the pack is of no use
};

/// Opens the pack at `path`, recognises it and looks through it. `product`: which it is, where it
/// does not tell; may be empty. It reads files: not for the GUI thread.
PackInspection inspectPack(const QString &path, const QString &product);

/// "WSO2 Data Analytics Server" of "WSO2 Data Analytics Server v3.0.0".
QString productName(const ProductProfile &profile);
/// "3.0.0"
QString productVersion(const ProductProfile &profile);

} // namespace das
