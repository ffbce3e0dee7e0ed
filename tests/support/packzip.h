#pragma once

#include <QString>
#include <QStringList>

namespace das::test {

/// Writes a zip of the sample product files to `path` by running packzip.py with `options`. Returns
/// false if the script fails.
bool makePackZip(const QString &path, const QStringList &options);

} // namespace das::test
