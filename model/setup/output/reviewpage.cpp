#include "setup/output/reviewpage.h"

#include "base/support/languages.h"
#include "setup/drawing/networkcards.h"
#include "setup/drawing/networklayout.h"
#include "setup/drawing/topologysvg.h"
#include "setup/output/clientsteps.h"
#include "setup/output/documenttemplate.h"
#include "setup/output/firewall.h"
#include "setup/output/nodebundles.h"
#include "setup/output/runbook.h"
#include "setup/topology/hostfailures.h"
#include "setup/topology/protection.h"

namespace das {

namespace {

QVariantMap rowWithState(State state, const QString &title, const QString &description)
{
    static const QMap<State, QString> words{{State::Passed, u"ok"_s},
                                            {State::Warning, u"warning"_s},
                                            {State::Error, u"error"_s},
                                            {State::Hint, u"hint"_s}};
    return {{u"state"_s, words.value(state, u"not known"_s)},
            {u"title"_s, title},
            {u"description"_s, description}};
}

QVariantList connectionValues(const ClusterPlan &plan, const QList<Connection> &connections)
{
    static const QStringList names =
        u"from to port why fromAddresses toAddresses encryption"_s.split(u' ');
    QVariantList rows;
    for (const QStringList &cells : firewallTable(plan, connections)) {
        QVariantMap row;
        for (qsizetype i = 0; i < names.size(); ++i)
            row.insert(names[i], cells[i]);
        if (row[u"toAddresses"_s] == row[u"to"_s])
            row.remove(u"toAddresses"_s);
        rows.append(row);
    }
    return rows;
}

QVariantList issueValues(const ClusterPlan &plan, const QList<Issue> &issues)
{
    QVariantList rows;
    for (const Issue &issue : issues)
        rows.append(rowWithState(stateForSeverity(issue.severity), issue.message, issue.detail));
    for (const Deviation &deviation : findDeviations(plan))
        rows.append(rowWithState(State::Hint, deviation.summary, deviation.explanation));
    return rows;
}

} // namespace

QByteArray reviewPage(const ProductProfile &profile, const ClusterPlan &plan,
                      const ReviewPageDetails &details)
{
    const EnglishTextScope english;
    const TopologyState state = drawingState(profile, plan, details.handover.readiness);
    const QList<Connection> connections = testedConnections(profile, plan, state);
    QVariantList failures;
    for (const HostFailure &failure : describeHostFailures(profile, plan))
        failures.append(rowWithState(failure.state, failure.subject, failure.effect));
    QVariantList protection;
    for (const ProtectionRow &row :
         describeProtection(plan, connections, details.keystore, details.time))
        protection.append(rowWithState(row.state, row.title, row.detail));
    const RemainingWork work = remainingWork(profile, plan, details.handover);
    QVariantMap values = runbookValues(profile, plan, {}, details.handover);
    values.insert(
        {{u"isReview"_s, true},
         {u"changedRules"_s,
          QString::fromUtf8(work.changedPorts).remove(u'"').split(u'\n', Qt::SkipEmptyParts)},
         {u"copiesData"_s, work.pause.copiesData()},
         {u"author"_s, details.author},
         {u"exportTime"_s, details.time.toUTC().toString(kDocumentTimeFormat)},
         {u"network"_s, QString::fromUtf8(topologyInlineSvg(layoutNetwork(plan, &profile, state)))},
         {u"connections"_s, connectionValues(plan, connections)},
         {u"failures"_s, failures},
         {u"protection"_s, protection},
         {u"issues"_s, issueValues(plan, details.issues)},
         {u"unknowns"_s, details.unknowns},
         {u"isRun"_s, !details.linesOfRun.isEmpty()},
         {u"linesOfRun"_s, details.linesOfRun}});
    return renderDocument(kRunbookFileName, values);
}

} // namespace das
