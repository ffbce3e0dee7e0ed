#include "operate/cluster/detailrows.h"

#include "base/support/text.h"
#include "frame/session/plansession.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/passwordfield.h"
#include "frame/widgets/planissuelist.h"
#include "operate/status/diagnosismarks.h"
#include "setup/drawing/primitives.h"
#include "setup/output/clientsteps.h"

#include <QAbstractButton>
#include <QDesktopServices>
#include <QUrl>

#include <algorithm>

namespace das {

namespace {

/// Returns a row that is not highlighted as a warning or an error, whatever its icon is.
CheckRow rowWithIcon(const QString &icon, const QString &title, const QString &detail = {})
{
    return {.id = {}, .title = title, .detail = detail, .icon = icon};
}

/// Appends a row of information, unless `text` is empty.
void appendInformation(QList<CheckRow> &rows, const QString &title, const QString &text)
{
    if (!text.isEmpty())
        rows.append(rowWithIcon(u"hint"_s, title, text));
}

QString joinNonEmptyTexts(QStringList texts, const QString &separator)
{
    texts.removeAll({});
    return texts.join(separator);
}

/// Returns the row for `cause`. It names its node unless that is `shownNode`.
CheckRow rowForCause(const ClusterIssue &cause, const QString &shownNode,
                     const FieldOpener &openField)
{
    const QString title = cause.node == shownNode ? cause.message : cause.messageWithNode();
    // The verdicts above the drawing show what fails. A node only adds how it is affected itself.
    QStringList consequences;
    for (const ClusterIssue &consequence : cause.consequences) {
        if (!shownNode.isEmpty() && consequence.node == shownNode)
            consequences.append(withFixInstructions(consequence.message, {consequence.detail}));
    }
    const QStringList paragraphs{
        joinNonEmptyTexts({cause.detail, describeIssueLocation(cause)}, u"\n"_s),
        withFullStop(cause.fix.label), consequences.join(u'\n')};
    CheckRow row{
        {}, stateForSeverity(cause.severity), title, joinNonEmptyTexts(paragraphs, u"\n\n"_s)};
    if (!cause.where.isEmpty())
        row.actions = {goToFieldAction([openField, planKey = cause.where] { openField(planKey); })};
    return row;
}

/// Returns a row for each reason why `nodes` were not observed. Its last line lists the nodes.
QList<CheckRow> rowsForUnobservedNodes(const QList<NodeDiagnosis> &nodes)
{
    QList<CheckRow> rows;
    for (const NodeDiagnosis &node : nodes) {
        for (const ClusterIssue &issue : node.issues) {
            const auto same = std::ranges::find(rows, issue.message, &CheckRow::title);
            if (same != rows.end()) {
                same->detail += u", "_s + node.node;
                continue;
            }
            const QString advice = withFixInstructions(issue.detail, {issue.fix.label});
            rows.append(rowWithIcon(stateIconName(State::NotChecked), issue.message,
                                    joinNonEmptyTexts({advice, node.node}, u"\n"_s)));
        }
    }
    return rows;
}

CheckRow rowForUrl(const QString &title, const QString &url, const QString &buttonName)
{
    CheckRow row = rowWithIcon(u"server"_s, title, url);
    row.actions = {{Text::tr("Open"), buttonName, [url] { QDesktopServices::openUrl(QUrl(url)); }}};
    return row;
}

CheckRow rowForAdministrator(const ClusterPlan &plan, const PlanSession &session,
                             const CheckList &list)
{
    CheckRow row = rowWithIcon(
        u"locked"_s, Text::tr("Administrator"),
        plan.security.hasCustomAdminPassword
            ? Text::tr("The user is usually admin. The password is on the Security page.")
            : Text::tr("The plan does not set the password. In a new product pack, the "
                       "user and the password are both admin."));
    const QString name = u"copyAdminPasswordButton"_s;
    if (session.passwords().all().contains(kAdminPasswordName))
        row.actions = {
            {Text::tr("Copy password"), name, [&session, &list, name] {
                 copyPasswordToClipboard(session.passwords().all().value(kAdminPasswordName));
                 showFeedback(Text::tr("Copied"), *list.findChild<QAbstractButton *>(name));
             }}};
    return row;
}

CheckRow rowForPublishers(const ProductProfile &profile, const ClusterPlan &plan,
                          const CheckList &list)
{
    QStringList addresses;
    for (const NodePlan &receiver : plan.nodesWith(Role::Receiver))
        addresses.append(receiver.ip);
    CheckRow row = rowWithIcon(u"plug"_s, Text::tr("Receivers"), addresses.join(u", "_s));
    const QString name = u"copyPublishersButton"_s;
    row.actions = {{Text::tr("Copy settings for publishers"), name, [&profile, plan, &list, name] {
                        QStringList parts;
                        for (const ClientStep &step : publisherSetupSteps(profile, plan))
                            parts += {step.title, step.note, step.text};
                        copyToClipboardWithFeedback(parts.join(u"\n\n"_s),
                                                    *list.findChild<QAbstractButton *>(name));
                    }}};
    return row;
}

} // namespace

QList<CheckRow> rowsForCluster(const ClusterDiagnosis &cluster, const FieldOpener &openField)
{
    if (!cluster.isObserved())
        return rowsForUnobservedNodes(cluster.nodes);
    QList<CheckRow> rows;
    for (const ClusterIssue &cause : withEqualIssuesMerged(cluster.causes())) {
        if (cause.severity != Severity::Hint)
            rows.append(rowForCause(cause, {}, openField));
    }
    if (cluster.lacksFirstStart())
        appendInformation(rows, cluster.headline(),
                          Text::tr(R"(Click "Start and stop", and choose "Start all".)"));
    return rows;
}

QList<CheckRow> rowsForTables(const ClusterDiagnosis &cluster)
{
    if (!cluster.isObserved() || cluster.lacksFirstStart())
        return {};
    QList<CheckRow> rows;
    appendInformation(rows, Text::tr("Tables"), cluster.tables.summary());
    for (const MeasuredTable &table : cluster.tables.tables) {
        // The zero-width spaces let a long name continue on the next line.
        const QString name = QString(table.name).replace(u'_', u"_\u200B"_s);
        rows.append(rowWithIcon(u"database"_s, name, cluster.tables.describeTable(table)));
    }
    return rows;
}

QList<CheckRow> rowsForNode(const NodeDiagnosis &node, const ClusterDiagnosis &cluster,
                            const FieldOpener &openField)
{
    if (!cluster.isObserved() && !node.issues.isEmpty())
        return rowsForUnobservedNodes({node});
    QList<CheckRow> rows;
    for (const ClusterIssue &cause : cluster.causes()) {
        if (cause.node == node.node || (cause.node.isEmpty() && cause.isError()) ||
            std::ranges::count(cause.consequences, node.node, &ClusterIssue::node) > 0)
            rows.append(rowForCause(cause, node.node, openField));
    }
    if (node.state == ServerState::Unknown && rows.isEmpty())
        return {rowWithIcon(stateIconName(State::NotChecked), Text::tr("The state is not known"))};
    const QString details = node.details.join(u" · "_s);
    if (rows.isEmpty())
        rows.append(rowWithIcon(stateIconName(diagramStateForDiagnosis(node).mark),
                                Text::tr("No issues were found"), details));
    else
        appendInformation(rows, Text::tr("Details"), details);
    return rows;
}

QList<CheckRow> rowsForServices(const QString &cardId, const ClusterDiagnosis &cluster,
                                const ClusterPlan &plan)
{
    QList<CheckRow> rows;
    for (const ServiceState &service : cluster.services) {
        if (cardIdOfService(service, plan) != cardId)
            continue;
        const DiagramElementState state = diagramStateForService(service, {service});
        const QStringList lines{state.status, service.message, withFullStop(service.remedy)};
        rows.append(rowWithIcon(stateIconName(state.mark), service.displayName(),
                                joinNonEmptyTexts(lines, u"\n"_s)));
    }
    return rows;
}

QList<CheckRow> rowsForTestEventSteps(QList<TestEventStep> eventSteps)
{
    std::ranges::reverse(eventSteps);
    std::ranges::stable_sort(eventSteps, {}, [](const TestEventStep &eventStep) {
        return std::pair(eventStep.outcome == TestEventStepOutcome::Passed,
                         eventStep.kind == TestEventStepKind::CleanUp);
    });
    QList<CheckRow> rows;
    for (const TestEventStep &eventStep : std::as_const(eventSteps)) {
        rows.append(rowWithIcon(stateIconName(markForEventStepOutcome(eventStep.outcome)),
                                u"%1 (%2)"_s.arg(eventStepTitle(eventStep.kind), eventStep.node),
                                withFixInstructions(eventStep.message, {eventStep.remedy})));
    }
    return rows;
}

QList<CheckRow> rowsForAddresses(const ProductProfile &profile, const ClusterPlan &plan,
                                 const PlanSession &session, const CheckList &list)
{
    QList<CheckRow> rows{
        rowForUrl(Text::tr("Dashboard"), dashboardUrl(profile, plan), u"openDashboardLink"_s),
        rowForUrl(Text::tr("Management console"), consoleUrl(profile, plan),
                  u"openConsoleButton"_s)};
    rows.removeIf([](const CheckRow &row) { return row.detail.isEmpty(); });
    rows.append(rowForAdministrator(plan, session, list));
    if (!plan.nodesWith(Role::Receiver).isEmpty())
        rows.append(rowForPublishers(profile, plan, list));
    return rows;
}

QList<CheckRow> withIdsByPosition(QList<CheckRow> rows)
{
    for (qsizetype i = 0; i < rows.size(); ++i)
        rows[i].id = u"detail%1"_s.arg(i);
    return rows;
}

} // namespace das
