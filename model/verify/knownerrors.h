#pragma once

#include "plan/issue.h"
#include "support/result.h"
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

/// Reads a table in the format of knownerrors.xml. Fails with `file` and the line if the XML is not
/// well-formed, or if an element, attribute or severity is unknown or an attribute is missing.
Result<QList<KnownError>> readKnownErrors(const QByteArray &bytes, const QString &file);

/// Returns the table that is built into the program.
const QList<KnownError> &knownErrors();

/// The first row that fits an event, before or after the start is complete; nullptr if there is
/// none.
const KnownError *knownErrorOf(const LogEvent &event, bool isStarted);

} // namespace das
