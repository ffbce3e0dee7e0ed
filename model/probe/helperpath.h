#pragma once

#include <QString>

namespace das {

/// Returns the absolute path of a file in the private folder of DAS Setup, such as
/// /usr/libexec/das-setup/das-sql. Does not check that the file exists.
QString helperPath(const QString &fileName);

} // namespace das
