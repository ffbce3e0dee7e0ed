#include "base/profile/purging.h"

#include <QRegularExpression>

namespace das {

QStringList plannedPurgedTables(const ProductProfile &profile)
{
    static const QRegularExpression tableElementPattern(u"<table>([^<]+)</table>"_s);
    QStringList tables;
    for (const EditRule &rule : profile.settingRules) {
        if (rule.op.id != "purging.tables"_L1)
            continue;
        for (const QRegularExpressionMatch &match : tableElementPattern.globalMatch(rule.op.value))
            tables.append(match.captured(1));
    }
    return tables;
}

bool isCustomPurgedTableList(const QStringList &tables)
{
    return !tables.isEmpty() && tables != kPurgeAllTablesPatterns;
}

} // namespace das
