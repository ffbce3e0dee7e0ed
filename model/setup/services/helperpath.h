#pragma once

#include <QString>

namespace das {

/// Returns the absolute path of a helper program that is installed with DAS Setup, such as
/// /usr/libexec/das-setup/das-sql. Does not check that the file exists.
QString helperProgramPath(const QString &fileName);

} // namespace das
