#pragma once

#include "support/result.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

namespace das::test {

/// A setting that a test expects in a generated configuration file. Each instance is one row of a
/// table in tests/data/values.
struct ExpectedValue {
    QStringList nodes; ///< The node IDs; "*" selects all nodes.
    /// The configuration file to check, relative to the installation folder. If the row lists the
    /// files that must change (see kChangedFilesKeyword), this is the folder of those files.
    QString file;
    /// The XML path, property key or Java option to look up. If this is kChangedFilesKeyword,
    /// `values` lists the names of the files that must change.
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

/// Returns all values at `place` in a file, using parsers that are independent of the program.
///
/// For XML, `place` is a path such as "/a/b[@name='x']/c[id='y']/@z". For a properties file, it is
/// a key. For a launcher script, it is a "-Dname" option or an environment variable that java gets.
/// Fails if the XML or the path is malformed, or if the launcher fails.
Result<QStringList> settingValuesInFile(const QString &file, const QByteArray &bytes,
                                        const QString &place);

/// Fails if an XML file is not well-formed or a shell script fails "sh -n". Other files always
/// pass.
Result<> checkSyntax(const QString &file, const QByteArray &bytes);

} // namespace das::test
