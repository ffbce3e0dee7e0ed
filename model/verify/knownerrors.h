#pragma once

#include "plan/issue.h"
#include "verify/logreader.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

namespace das {

/// What a server writes when something well known is wrong, and what that means: a row of
/// resources/verify/knownerrors.xml, which says how it is read.
struct KnownError {
    QString id;
    Severity severity = Severity::Error;
    QString logger; ///< without its package; empty: any
    QStringList signs;
    QString also;
    QByteArray meaning;     ///< untranslated
    QByteArray fix;         ///< untranslated
    bool isOfStart = false; ///< it fits only until the start is complete

    QString translatedMeaning() const;
    QString translatedFix() const;
};

const QList<KnownError> &knownErrors();

/// The first row that fits an event, before or after the start is complete; nullptr if there is
/// none.
const KnownError *knownErrorOf(const LogEvent &event, bool isStarted);

} // namespace das
