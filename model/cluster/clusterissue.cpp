#include "cluster/clusterissue.h"

#include "support/text.h"

#include <QStringTokenizer>

#include <algorithm>

namespace das {

bool ClusterIssue::matches(QLatin1StringView patterns) const
{
    for (const QLatin1StringView pattern : patterns.tokenize(u' ')) {
        if (id == pattern || (pattern.endsWith(u'*') && id.startsWith(pattern.chopped(1))) ||
            (pattern.startsWith(u'*') && id.endsWith(pattern.sliced(1))))
            return true;
    }
    return false;
}

QString ClusterIssue::messageWithNode() const
{
    return node.isEmpty() ? message : Text::tr("%1: %2").arg(node, message);
}

void sortByHarm(QList<ClusterIssue> &issues)
{
    std::ranges::stable_sort(issues, std::greater{}, [](const ClusterIssue &issue) {
        return std::tuple(issue.severity, issue.failingFunctions.toInt(), !issue.isUnknownError());
    });
}

QList<ClusterIssue> distinctConsequences(const ClusterIssue &cause)
{
    const QString separator = u", "_s;
    QList<ClusterIssue> distinct;
    for (const ClusterIssue &issue : cause.consequences) {
        const auto same = std::ranges::find(distinct, issue.message, &Issue::message);
        if (same == distinct.end() || issue.matches("events.*"_L1))
            distinct.append(issue);
        else if (!same->node.split(separator).contains(issue.node))
            same->node += separator + issue.node;
    }
    return distinct;
}

} // namespace das
