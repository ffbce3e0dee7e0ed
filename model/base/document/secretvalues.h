#pragma once

/// \file
/// Detects and masks passwords in configuration text. setup/change/ uses these functions to keep
/// passwords out of diffs and to find the files that contain passwords.
#include "base/support/literals.h"

#include <QString>
#include <QStringList>

namespace das {

/// The placeholder that is displayed instead of a password, whatever the password's length.
inline const QString kMaskedPassword = u"********"_s;

/// Returns `text` with every password and other secret replaced by kMaskedPassword, including
/// secrets in comments and URLs. Line breaks are preserved, so line numbers stay valid.
QString withPasswordsMasked(const QString &text);

/// Returns the range [begin, end) of `text` with its secrets masked. The range must consist of
/// whole lines, and may begin inside a multi-line password.
QString withPasswordsMasked(QStringView text, qsizetype begin, qsizetype end);

/// Returns the names of the secrets in the file contents, using "URL" for a password inside a URL.
/// Secrets in comments and the publicly known default passwords are ignored.
QStringList secretNamesIn(const QByteArray &fileContents);

} // namespace das
