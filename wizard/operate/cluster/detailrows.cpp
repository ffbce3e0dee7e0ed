#include "operate/cluster/detailrows.h"

#include "base/support/text.h"
#include "frame/steps/stepstatus.h"
#include "operate/status/diagnosismarks.h"
#include "setup/drawing/primitives.h"
#include "setup/output/clientsteps.h"

#include <algorithm>

namespace das {

namespace {

IssueRow createIssueRow(const QString &icon, const QString &title, const QString &detail = {})
{
    return {.icon = icon,
            .title = title,
            .detail = detail,
            .clipboardText = (title + u' ' + detail).trimmed()};
}

/// Appends a paragraph with the heading `title`, unless `text` is empty. Ctrl+C copies only `text`.
void appendSection(QList<IssueRow> &rows, const QString &title, const QString &text)
{
    if (!text.isEmpty())
        rows.append({.title = title, .detail = text, .clipboardText = text});
}

/// Returns the rows for `cause`. They name their node unless it is `shownNode`.
QList<IssueRow> rowsForCause(const ClusterIssue &cause, const ClusterDiagnosis &cluster,
                             const QString &shownNode)
{
    const auto titleOf = [&shownNode](const ClusterIssue &shown) {
        return shown.node == shownNode ? shown.message : shown.messageWithNode();
    };
    QList<IssueRow> rows{toIssueRow(cause)};
    rows.first().title = titleOf(cause);
    rows.first().detail = cause.detail;
    QStringList consequences = cluster.failuresCausedBy(cause);
    for (const ClusterIssue &consequence : withEqualIssuesMerged(cause.consequences))
        consequences.append(withFixInstructions(titleOf(consequence), {consequence.detail}));
    for (QString &consequence : consequences)
        consequence.prepend(u"\u2022 "_s);
    appendSection(rows, Text::tr("Remedy"), cause.fix.label);
    appendSection(rows, Text::tr("Consequences"), consequences.join(QChar::LineSeparator));
    return rows;
}

QList<IssueRow> rowsForUnobservedNodes(const QList<NodeDiagnosis> &nodes)
{
    QList<IssueRow> rows;
    for (const NodeDiagnosis &node : nodes) {
        for (const ClusterIssue &issue : node.issues) {
            const auto same = std::ranges::find(rows, issue.message, &IssueRow::title);
            if (same != rows.end()) {
                same->location += u", "_s + node.node;
                continue;
            }
            rows.append(createIssueRow(statusMarkIconName(StatusMark::Unknown), issue.message,
                                       toIssueRow(issue).detail));
            rows.last().location = node.node;
        }
    }
    return rows;
}

} // namespace

QList<IssueRow> rowsForCluster(const ClusterDiagnosis &cluster)
{
    if (!cluster.isObserved())
        return rowsForUnobservedNodes(cluster.nodes);
    QList<IssueRow> rows;
    for (const ClusterIssue &cause : withEqualIssuesMerged(cluster.causes())) {
        if (cause.severity != Severity::Hint)
            rows += rowsForCause(cause, cluster, {});
    }
    if (cluster.lacksFirstStart())
        return rows << createIssueRow(
                   u"hint"_s, cluster.headline(),
                   Text::tr("Click \"Start and stop\", and choose \"Start all\"."));
    return rows;
}

QList<IssueRow> rowsForTables(const ClusterDiagnosis &cluster)
{
    if (!cluster.isObserved() || cluster.lacksFirstStart())
        return {};
    QList<IssueRow> rows;
    appendSection(rows, Text::tr("Tables"), cluster.tables.summary());
    for (const MeasuredTable &table : cluster.tables.tables)
        rows.append(createIssueRow(u"database"_s, table.name, cluster.tables.describeTable(table)));
    return rows;
}

QList<IssueRow> rowsForNode(const NodeDiagnosis &node, const ClusterDiagnosis &cluster)
{
    if (!cluster.isObserved() && !node.issues.isEmpty())
        return rowsForUnobservedNodes({node});
    QList<IssueRow> rows;
    for (const ClusterIssue &cause : cluster.causes()) {
        if (cause.node == node.node || (cause.node.isEmpty() && cause.isError()) ||
            std::ranges::count(cause.consequences, node.node, &ClusterIssue::node) > 0)
            rows += rowsForCause(cause, cluster, node.node);
    }
    if (node.state == ServerState::Unknown && rows.isEmpty())
        return {createIssueRow(statusMarkIconName(StatusMark::Unknown),
                               Text::tr("The state is not known"))};
    const QString details = node.details.join(u" · "_s);
    if (rows.isEmpty())
        rows.append(createIssueRow(statusMarkIconName(diagramStateForDiagnosis(node).mark),
                                   Text::tr("No issues were found"), details));
    else if (!details.isEmpty())
        rows.append(createIssueRow(u"hint"_s, Text::tr("Details"), details));
    return rows;
}

QList<IssueRow> rowsForServices(const QString &cardId, const ClusterDiagnosis &cluster,
                                const ClusterPlan &plan)
{
    QList<IssueRow> rows;
    for (const ServiceState &service : cluster.services) {
        if (cardIdOfService(service, plan) != cardId)
            continue;
        const DiagramElementState state = diagramStateForService(service, {service});
        rows.append(
            createIssueRow(statusMarkIconName(state.mark), service.displayName(), state.status));
        rows.last().location = service.message;
        appendSection(rows, Text::tr("Remedy"), service.remedy);
    }
    return rows;
}

QList<IssueRow> rowsForTestEventSteps(QList<TestEventStep> eventSteps)
{
    std::ranges::reverse(eventSteps);
    std::ranges::stable_sort(eventSteps, {}, [](const TestEventStep &eventStep) {
        return std::pair(eventStep.outcome == TestEventStepOutcome::Passed,
                         eventStep.kind == TestEventStepKind::CleanUp);
    });
    QList<IssueRow> rows;
    for (const TestEventStep &eventStep : std::as_const(eventSteps)) {
        rows.append(createIssueRow(statusMarkIconName(markForEventStepOutcome(eventStep.outcome)),
                                   u"%1 (%2)"_s.arg(eventStepTitle(eventStep.kind), eventStep.node),
                                   withFixInstructions(eventStep.message, {eventStep.remedy})));
    }
    return rows;
}

QList<IssueRow> rowsForAddresses(const ProductProfile &profile, const ClusterPlan &plan)
{
    QList<IssueRow> rows;
    appendSection(rows, Text::tr("Dashboard"), dashboardUrl(profile, plan));
    appendSection(rows, Text::tr("Management console"), consoleUrl(profile, plan));
    appendSection(rows, Text::tr("Administrator"),
                  plan.security.hasCustomAdminPassword
                      ? Text::tr("The user is usually admin. The password is on the Security page.")
                      : Text::tr("The plan does not set the password. In a new product pack, the "
                                 "user and the password are both admin."));
    return rows;
}

} // namespace das
