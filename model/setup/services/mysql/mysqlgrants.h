#pragma once

/// \file
/// Parses the output of SHOW GRANTS, so that the MySQL connection test can find missing privileges.

#include <QList>
#include <QString>
#include <QStringList>

namespace das {

/// A line of SHOW GRANTS that applies to the whole server or to a whole database. Grants on tables,
/// columns and routines are not represented, because they do not allow creating tables.
struct MySqlGrant {
    /// The user or role that has the privileges, quoted as in the server's output.
    QString grantee;
    /// "*" for all databases, or a database name pattern in which _ and % are wildcards.
    QString database;
    /// The privilege names in upper case, such as "SELECT" or "ALL PRIVILEGES".
    QStringList privileges;
    /// True for a MySQL 8 partial revoke, which removes global privileges from one database.
    bool isRevoked = false;
};

/// The server settings that decide how database names in grants are matched.
struct GrantMatchRules {
    /// True if database names are case-insensitive (lower_case_table_names is not 0).
    bool ignoreCase = false;
    /// True if MySQL 8 has partial_revokes on, which makes _ and % ordinary characters.
    bool areWildcardsDisabled = false;
};

/// Parses the lines of SHOW GRANTS. Skips lines that apply to neither a database nor the server.
QList<MySqlGrant> parseGrants(const QStringList &lines);

/// Returns whether the database pattern of a grant matches `database`. In the pattern, a backslash
/// escapes the wildcards _ and %.
bool grantPatternMatchesDatabase(const QString &pattern, const QString &database,
                                 const GrantMatchRules &matchRules);

/// Returns the required privileges that the user lacks on the database. As in MySQL, only the most
/// specific grant counts if several database name patterns match.
QStringList missingPrivileges(const QList<MySqlGrant> &grants, const QString &database,
                              const QStringList &requiredPrivileges,
                              const GrantMatchRules &matchRules);

/// Returns the privileges needed to create and use the product's tables, indexes and foreign keys.
const QStringList &requiredTablePrivileges();

} // namespace das
