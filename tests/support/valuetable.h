#pragma once

#include "support/result.h"

#include <QByteArray>
#include <QList>
#include <QString>
#include <QStringList>

namespace das::test {

/// An expected setting in the generated configuration files. It is read from one line of a table in
/// tests/data/values, in the format "NODES | FILE | PLACE | VALUES".
struct ExpectedValue {
    QStringList nodes; ///< The node IDs; "*" selects all nodes.
    /// The path relative to the installation folder. It names a folder if `place` is
    /// kChangedFilesMarker.
    QString file;
    /// The XML path, property key or Java option to look up (see valuesAt()), or
    /// kChangedFilesMarker.
    QString place;
    QStringList values;
    QString where; ///< The source of the line for failure messages, such as "table.txt:12".
};

/// Marks a row of an expected-values table that lists file names instead of configuration values.
/// The node bundle must contain these files in the folder that the row names.
inline constexpr QStringView kChangedFilesMarker = u"(changed files)";

/// Reads tests/data/values/NAME.txt. Fails if it is unreadable or a line lacks four columns.
///
/// Lines that start with "#" are comments. VALUES has one value for each match of PLACE, separated
/// by " ; ". The value "(none)" means that PLACE must not match.
Result<QList<ExpectedValue>> readValueTable(const QString &name);

/// Returns all values at `place` in a file, using parsers that are independent of the program.
///
/// For XML, `place` is a path such as "/a/b[@name='x']/c[id='y']/@z". For a properties file, it is
/// a key. For a launcher script, it is a "-Dname" option or an environment variable that java gets.
/// Fails if the XML or the path is malformed, or if the launcher fails.
Result<QStringList> valuesAt(const QString &file, const QByteArray &bytes, const QString &place);

/// Fails if an XML file is not well-formed or a shell script fails "sh -n". Other files always
/// pass.
Result<> checkSyntax(const QString &file, const QByteArray &bytes);

} // namespace das::test
