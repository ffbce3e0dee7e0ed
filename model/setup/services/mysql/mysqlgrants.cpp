#include "setup/services/mysql/mysqlgrants.h"

#include "base/support/literals.h"

#include <QSet>

#include <algorithm>
#include <limits>
#include <optional>

namespace das {

namespace {

const QLatin1StringView kAllPrivileges{"ALL PRIVILEGES"};

/// Reads the quoted or unquoted identifier at `position`, and advances `position` past it.
QString readIdentifier(QStringView text, qsizetype &position)
{
    if (position >= text.size())
        return {};
    const QChar quote = text.at(position);
    QString name;
    if (quote != u'`' && quote != u'"' && quote != u'\'') {
        while (position < text.size() && text.at(position) != u'.' && !text.at(position).isSpace())
            name += text.at(position++);
        return name;
    }
    for (++position; position < text.size(); ++position) {
        if (text.at(position) == quote) {
            if (position + 1 >= text.size() || text.at(position + 1) != quote)
                break;
            ++position;
        }
        name += text.at(position);
    }
    ++position;
    return name;
}

/// Calls `visit(index)` for each character outside quotes and parentheses. Stops when `visit`
/// returns false.
template <typename CharVisitor>
void forEachCharOutsideQuotesAndParentheses(QStringView text, CharVisitor visit)
{
    QChar quote;
    int parenthesisDepth = 0;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar c = text.at(i);
        if (!quote.isNull()) {
            if (c == quote)
                quote = QChar();
            continue;
        }
        if (c == u'`' || c == u'"' || c == u'\'')
            quote = c;
        parenthesisDepth += c == u'(' ? 1 : c == u')' ? -1 : 0;
        if (quote.isNull() && parenthesisDepth == 0 && !visit(i))
            return;
    }
}

/// Returns the privilege names in a comma-separated list, without column privileges. For example,
/// "SELECT, INSERT (`a`, `b`)" yields only "SELECT".
QStringList parsePrivileges(QStringView text)
{
    QStringList privileges;
    const auto addPrivilege = [&privileges](QStringView privilegeText) {
        const QString name = privilegeText.toString().simplified().toUpper();
        if (!name.isEmpty() && !name.contains(u'('))
            privileges.append(name == "ALL"_L1 ? QString(kAllPrivileges) : name);
    };
    qsizetype begin = 0;
    forEachCharOutsideQuotesAndParentheses(text, [&](qsizetype i) {
        if (text.at(i) == u',') {
            addPrivilege(text.sliced(begin, i - begin));
            begin = i + 1;
        }
        return true;
    });
    addPrivilege(text.sliced(begin));
    return privileges;
}

/// Returns the index of the keyword " ON " in a GRANT statement, or -1 if there is none.
qsizetype indexOfOnKeyword(QStringView line)
{
    qsizetype onKeywordIndex = -1;
    forEachCharOutsideQuotesAndParentheses(line, [&](qsizetype i) {
        if (line.sliced(i).startsWith(" ON "_L1, Qt::CaseInsensitive))
            onKeywordIndex = i;
        return onKeywordIndex < 0;
    });
    return onKeywordIndex;
}

std::optional<MySqlGrant> parseGrant(const QString &text)
{
    constexpr QLatin1StringView kOnKeyword{" ON "};
    constexpr QLatin1StringView kGrantPrefix{"GRANT "};
    constexpr QLatin1StringView kRevokePrefix{"REVOKE "};
    const QStringView line(text);
    MySqlGrant grant;
    grant.isRevoked = line.startsWith(kRevokePrefix, Qt::CaseInsensitive);
    const qsizetype onKeywordIndex = indexOfOnKeyword(line);
    if (onKeywordIndex < 0 ||
        (!grant.isRevoked && !line.startsWith(kGrantPrefix, Qt::CaseInsensitive)))
        return {};
    const qsizetype begin =
        std::min(onKeywordIndex, grant.isRevoked ? kRevokePrefix.size() : kGrantPrefix.size());
    grant.privileges = parsePrivileges(line.sliced(begin, onKeywordIndex - begin));
    qsizetype position = onKeywordIndex + kOnKeyword.size();
    grant.database = readIdentifier(line, position);
    // Only grants on a whole database end in ".*". Grants on tables and routines are ignored.
    if (!line.sliced(std::min(position, line.size())).startsWith(".* "_L1))
        return {};
    // The rest of the statement has the form "TO `das`@`%` WITH GRANT OPTION".
    grant.grantee =
        line.sliced(position + 3).toString().section(u' ', 1, 1, QString::SectionSkipEmpty);
    return grant;
}

bool matchesLikePattern(QStringView pattern, QStringView name, bool areWildcardsDisabled)
{
    if (areWildcardsDisabled)
        return pattern == name;
    // Compare `name` with the SQL LIKE pattern from left to right. When a character does not match,
    // go back to the most recent % wildcard, let it cover one more character of `name`, and try
    // again.
    qsizetype patternIndex = 0;
    qsizetype nameIndex = 0;
    qsizetype lastWildcardIndex = -1;
    qsizetype backtrackNameIndex = 0;
    while (nameIndex < name.size()) {
        const bool isEscaped =
            patternIndex + 1 < pattern.size() && pattern.at(patternIndex) == u'\\';
        const qsizetype patternTokenLength = isEscaped ? 2 : 1;
        if (patternIndex < pattern.size() && !isEscaped && pattern.at(patternIndex) == u'%') {
            lastWildcardIndex = patternIndex++;
            backtrackNameIndex = nameIndex;
        } else if (patternIndex < pattern.size() &&
                   ((!isEscaped && pattern.at(patternIndex) == u'_') ||
                    pattern.at(patternIndex + patternTokenLength - 1) == name.at(nameIndex))) {
            patternIndex += patternTokenLength;
            ++nameIndex;
        } else if (lastWildcardIndex >= 0) {
            patternIndex = lastWildcardIndex + 1;
            nameIndex = ++backtrackNameIndex;
        } else {
            return false;
        }
    }
    while (patternIndex < pattern.size() && pattern.at(patternIndex) == u'%')
        ++patternIndex;
    return patternIndex == pattern.size();
}

/// Ranks the database name pattern of a MySQL grant by the position of its first wildcard. A higher
/// number is more specific: "das%" gives 3 and "d%" gives 1. A pattern without wildcards gets the
/// highest possible number.
qsizetype patternSpecificity(const QString &pattern, const GrantMatchRules &matchRules)
{
    if (matchRules.areWildcardsDisabled)
        return std::numeric_limits<qsizetype>::max();
    for (qsizetype i = 0; i < pattern.size(); ++i) {
        if (pattern.at(i) == u'\\')
            ++i;
        else if (pattern.at(i) == u'_' || pattern.at(i) == u'%')
            return i;
    }
    return std::numeric_limits<qsizetype>::max();
}

/// Returns the privileges that one user or role has on `database`.
QSet<QString> granteePrivileges(const QList<MySqlGrant> &grants, const QString &grantee,
                                const QString &database, const GrantMatchRules &matchRules)
{
    QSet<QString> privileges;
    const MySqlGrant *mostSpecificGrant = nullptr;
    for (const MySqlGrant &grant : grants) {
        if (grant.grantee != grantee || grant.isRevoked)
            continue;
        if (grant.database == "*"_L1)
            privileges.unite({grant.privileges.cbegin(), grant.privileges.cend()});
        else if (grantPatternMatchesDatabase(grant.database, database, matchRules) &&
                 (mostSpecificGrant == nullptr ||
                  patternSpecificity(grant.database, matchRules) >
                      patternSpecificity(mostSpecificGrant->database, matchRules)))
            mostSpecificGrant = &grant;
    }
    if (privileges.contains(kAllPrivileges)) {
        privileges.remove(kAllPrivileges);
        privileges.unite({requiredTablePrivileges().cbegin(), requiredTablePrivileges().cend()});
    }
    for (const MySqlGrant &grant : grants) {
        if (grant.grantee == grantee && grant.isRevoked &&
            grantPatternMatchesDatabase(grant.database, database, {matchRules.ignoreCase, true}))
            privileges.subtract({grant.privileges.cbegin(), grant.privileges.cend()});
    }
    if (mostSpecificGrant != nullptr)
        privileges.unite(
            {mostSpecificGrant->privileges.cbegin(), mostSpecificGrant->privileges.cend()});
    return privileges;
}

} // namespace

QList<MySqlGrant> parseGrants(const QStringList &lines)
{
    QList<MySqlGrant> grants;
    for (const QString &line : lines) {
        if (const std::optional<MySqlGrant> grant = parseGrant(line))
            grants.append(*grant);
    }
    return grants;
}

bool grantPatternMatchesDatabase(const QString &pattern, const QString &database,
                                 const GrantMatchRules &matchRules)
{
    return matchRules.ignoreCase
               ? matchesLikePattern(pattern.toLower(), database.toLower(),
                                    matchRules.areWildcardsDisabled)
               : matchesLikePattern(pattern, database, matchRules.areWildcardsDisabled);
}

QStringList missingPrivileges(const QList<MySqlGrant> &grants, const QString &database,
                              const QStringList &requiredPrivileges,
                              const GrantMatchRules &matchRules)
{
    QSet<QString> privileges;
    QSet<QString> grantees;
    for (const MySqlGrant &grant : grants)
        grantees.insert(grant.grantee);
    for (const QString &grantee : std::as_const(grantees))
        privileges.unite(granteePrivileges(grants, grantee, database, matchRules));
    if (privileges.contains(kAllPrivileges))
        return {};
    QStringList missing = requiredPrivileges;
    missing.removeIf(
        [&privileges](const QString &privilege) { return privileges.contains(privilege); });
    return missing;
}

const QStringList &requiredTablePrivileges()
{
    static const QStringList privileges{u"SELECT"_s, u"INSERT"_s, u"UPDATE"_s,
                                        u"DELETE"_s, u"CREATE"_s, u"ALTER"_s,
                                        u"INDEX"_s,  u"DROP"_s,   u"REFERENCES"_s};
    return privileges;
}

} // namespace das
