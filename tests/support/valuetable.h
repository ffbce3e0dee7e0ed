#pragma once

#include "base/support/result.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

namespace das::test {

/// A setting that a test expects in a generated configuration file. Each instance is one row of a
/// table in tests/data/values.
struct ExpectedValue {
    QStringList nodes; ///< The node IDs; "*" selects all nodes.
    /// The configuration file to check, relative to the installation folder. In a "(changed files)"
    /// row, this is instead the folder in which the listed files must change.
    QString file;
    /// The XML path, property key or Java option to look up. The special value "(changed files)"
    /// means that the row lists the files that must change, not the values of a setting.
    QString place;
    QStringList values;
    QString where; ///< The row's location for failure messages, such as "table.txt:12".
};

/// A keyword for the tables of expected values in tests/data/values. A row with this keyword lists
/// the files that must change in a folder, instead of the values of a setting.
inline constexpr QStringView kChangedFilesKeyword = u"(changed files)";

/// Reads the expected settings from tests/data/values/NAME.txt. Fails if the file is unreadable or
/// a row is malformed.
///
/// Each row has the format "NODES | FILE | PLACE | VALUES", where PLACE is an XML path, a property
/// key or a Java option. Values are separated by " ; ", and "(none)" means that the setting must be
/// absent. Lines that start with "#" are comments.
Result<QList<ExpectedValue>> readValueTable(const QString &name);

/// Returns all values of the setting `place` in a configuration file. The function does not use DAS
/// Setup's own parsers. The form of `place` depends on the file type:
///
/// - XML: a path such as "/a/b[@name='x']/c[id='y']/@z".
/// - Properties file: a key.
/// - Start script: a "-Dname" option or an environment variable that the script passes to Java.
///
/// Fails if the XML or the path is malformed, or if the start script fails.
Result<QStringList> settingValuesInFile(const QString &file, const QByteArray &bytes,
                                        const QString &place);

/// Fails if an XML file is not well-formed or a shell script fails "sh -n". Other files always
/// pass.
Result<> checkSyntax(const QString &file, const QByteArray &bytes);

} // namespace das::test
