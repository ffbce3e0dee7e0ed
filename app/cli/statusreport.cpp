#include "cli/statusreport.h"

#include "cli/commandcontext.h"
#include "support/text.h"

namespace das {

namespace {

constexpr int kStatusColumnWidth = 13;

QString messageWithDetail(const Issue &issue)
{
    return issue.detail.isEmpty() ? issue.message : u"%1: %2"_s.arg(issue.message, issue.detail);
}

/// Returns the status details to print for a node, such as "started in 40 s". If the status was
/// read from a log file alone, the time of the log's last line is appended to show how old the
/// status is.
QStringList detailsWithLogTime(const NodeDiagnosis &node)
{
    QStringList details = node.details;
    if (node.state == ServerState::Unknown && node.observedAt.isValid() &&
        !node.hasIssue("node.unreachable"_L1))
        details.append(
            Text::tr("the log ends at %1").arg(node.observedAt.toString(u"yyyy-MM-dd HH:mm:ss"_s)));
    return details;
}

QJsonObject withLogLocation(QJsonObject object, const Issue &issue)
{
    object.insert(u"message"_s, messageWithDetail(issue));
    object.insert(u"file"_s, issue.place.file);
    object.insert(u"line"_s, issue.place.line);
    object.insert(u"count"_s, issue.count);
    return object;
}

/// Returns the indented lines that describe `issue`: its message, its evidence and its remedy.
QStringList formatIssueLines(const Issue &issue)
{
    const QString indent(kStatusColumnWidth, u' ');
    QString summary =
        QString(u"  "_s + severityName(issue.severity)).leftJustified(kStatusColumnWidth) +
        u"%1 [%2]"_s.arg(issue.message, issue.id);
    if (issue.count > 1)
        summary += Text::tr(" (%n times)", nullptr, issue.count);
    QStringList lines{summary};
    const QString place = issue.place.line > 0 ? issue.place.text() : QString();
    for (const QString &text : {issue.detail, place, issue.fix.label}) {
        if (!text.isEmpty())
            lines.append(indent + text);
    }
    return lines;
}

} // namespace

QStringList formatNodeStatus(const NodeDiagnosis &node, qsizetype nodeCount)
{
    QStringList details = detailsWithLogTime(node);
    if (!node.members.isEmpty())
        details.prepend(
            Text::tr("sees %1 of %2 peers").arg(node.members.size()).arg(nodeCount - 1));
    QString line = serverStateName(node.state).leftJustified(kStatusColumnWidth) + node.node;
    if (!details.isEmpty())
        line += u"  "_s + details.join(u", "_s);
    QStringList lines{line};
    for (const Issue &issue : node.issues)
        lines += formatIssueLines(issue);
    return lines;
}

QJsonObject nodeStatusToJson(const NodeDiagnosis &node)
{
    QJsonArray issues;
    for (const Issue &issue : node.issues)
        issues.append(withLogLocation(issueToJson(issue), issue));
    // If the status was read from a log file (--logs), the timestamp has no time zone, because the
    // server logs none.
    const QString time = node.observedAt.toString(Qt::ISODate);
    return {{u"node"_s, node.node},
            {u"state"_s, serverStateName(node.state)},
            {u"observedAt"_s, time.isEmpty() ? QJsonValue() : QJsonValue(time)},
            {u"members"_s, QJsonArray::fromStringList(node.members)},
            {u"issues"_s, issues}};
}

} // namespace das
