#include "operate/status/clusterissue.h"

#include "base/support/text.h"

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

bool ClusterIssue::concernsServerItself() const
{
    return matches(
               "start.aborted start.outside-unit start.restart-open start.several start.stopped start.stuck start.suspended start.unfinished"_L1) ||
           matches(
               "node.missed-deployment node.not-installed node.other-cluster node.unreachable"_L1);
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

QList<ClusterIssue> withEqualIssuesMerged(const QList<ClusterIssue> &issues)
{
    const QString separator = u", "_s;
    QList<ClusterIssue> distinct;
    for (const ClusterIssue &issue : issues) {
        const auto same = std::ranges::find_if(distinct, [&issue](const ClusterIssue &other) {
            return other.message == issue.message && other.severity == issue.severity;
        });
        if (same == distinct.end() || issue.isLoss() || issue.isUnknownError()) {
            distinct.append(issue);
            continue;
        }
        same->consequences += issue.consequences;
        if (!same->node.split(separator).contains(issue.node))
            same->node += separator + issue.node;
    }
    return distinct;
}

} // namespace das
