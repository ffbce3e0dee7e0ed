#include "verify/verdicttext.h"

#include "support/oneline.h"
#include "support/text.h"

namespace das {

QString lineOf(const Issue &issue, const QString &node)
{
    QString line = severityName(issue.severity) + u"  "_s + issue.id + u"  "_s + node + u"  "_s;
    if (issue.place.line > 0)
        line += issue.place.text() + u"  "_s;
    line += messageOf(issue) + u". "_s + issue.fix.label;
    if (issue.count > 1)
        line += Text::tr(" (%n times)", nullptr, issue.count);
    return oneLine(line);
}

QString messageOf(const Issue &issue)
{
    return issue.detail.isEmpty() ? issue.message : u"%1: %2"_s.arg(issue.message, issue.detail);
}

QString reportOf(const QList<NodeVerdict> &verdicts)
{
    QString report;
    for (const NodeVerdict &verdict : verdicts) {
        for (const Issue &issue : verdict.issues)
            report += lineOf(issue, verdict.node) + u'\n';
    }
    return report;
}

} // namespace das
