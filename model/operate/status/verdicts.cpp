#include "operate/status/verdicts.h"

#include "base/support/text.h"
#include "operate/status/servicechecks.h"

#include <algorithm>

namespace das {

namespace {

/// Describes what a job of the cluster depends on. The sets apply only to errors.
struct FunctionRule {
    ClusterFunction function;
    const char *title;
    const char *failure;
    const char *evidence; ///< Says what was observed if the verdict is ok.
    Role role;
    IssueSet failsWith;      ///< These errors count on any node.
    IssueSet isDoubtfulWith; ///< These errors count on a node with the role.
};

constexpr FunctionRule kFunctionRules[] = {
    {ClusterFunction::Receiving, QT_TRANSLATE_NOOP("das", "Receiving"),
     QT_TRANSLATE_NOOP("das", "Events are refused or dropped."),
     QT_TRANSLATE_NOOP("das", "The event ports are open"), Role::Receiver,
     "events.dispatcher events.denied events.no-stream events.dropped events.unreadable"_L1,
     IssueSet("receiver.errors"_L1, ErrorSubject::Port | ErrorSubject::UserStore)},
    {ClusterFunction::Storing, QT_TRANSLATE_NOOP("das", "Storing"),
     QT_TRANSLATE_NOOP("das", "Events are not being stored."),
     QT_TRANSLATE_NOOP("das", "The event store responds"), Role::Receiver,
     "events.dispatcher events.not-processed events.no-store events.table-race events.on-standby store.hbase-log ha.disconnected ha.none-stores"_L1,
     IssueSet("ha.two-active ha.missing index.sender-dead"_L1, ErrorSubject::EventStore)},
    {ClusterFunction::Searching, QT_TRANSLATE_NOOP("das", "Searching"),
     QT_TRANSLATE_NOOP("das", "Searches miss events."),
     QT_TRANSLATE_NOOP("das", "An indexer runs. No search was tried"), Role::Indexer,
     "index.shards index.not-indexed index.outdated index.lock index.writer-closed index.sender-dead"_L1,
     IssueSet("index.role index.errors cluster.member-gone"_L1, ErrorSubject::EventStore)},
    {ClusterFunction::Summaries, QT_TRANSLATE_NOOP("das", "Summaries"),
     QT_TRANSLATE_NOOP("das", "Summaries are not being updated."),
     QT_TRANSLATE_NOOP("das", "Spark has a leader"), Role::Analyzer,
     IssueSet(
         "spark.script spark.stopped spark.no-application spark.no-master spark.unusable spark.executors spark.truststore spark.configuration-folder"_L1,
         ErrorSubject::Statistics),
     IssueSet("cluster.member-gone"_L1, ErrorSubject::EventStore | ErrorSubject::Spark |
                                            ErrorSubject::EventProcessor | ErrorSubject::Registry)},
    {ClusterFunction::Dashboards, QT_TRANSLATE_NOOP("das", "Dashboards"),
     QT_TRANSLATE_NOOP("das", "Dashboards are not working."),
     QT_TRANSLATE_NOOP("das", "The portal is deployed. No page was opened"), Role::Dashboard,
     IssueSet({}, ErrorSubject::Dashboard),
     IssueSet({}, ErrorSubject::Port | ErrorSubject::UserStore | ErrorSubject::Registry |
                      ErrorSubject::EventStore)},
};

/// With one of these errors, a server does none of its jobs.
constexpr auto kOutOfServiceIssues =
    "node.not-installed start.stopped start.aborted start.stuck start.suspended member.down"_L1;
/// Lucene closes an index that it could not write (facts: event store, outages).
constexpr auto kIssuesThatCloseIndex = "server.disk"_L1;
/// These errors make every job of their node doubtful.
constexpr IssueSet kGeneralIssues{"host.disk start.several"_L1, ErrorSubject::Process |
                                                                    ErrorSubject::Database |
                                                                    ErrorSubject::Datasource};

const FunctionRule &ruleFor(ClusterFunction function)
{
    return *std::ranges::find(kFunctionRules, function, &FunctionRule::function);
}

bool isOutOfService(const NodeDiagnosis &node)
{
    return std::ranges::any_of(
        node.issues, [](const ClusterIssue &issue) { return issue.isIn(kOutOfServiceIssues); });
}

void assessHarmToFunction(const FunctionRule &rule, QList<NodeDiagnosis> &nodes,
                          const ClusterPlan &plan)
{
    const auto hasRole = [&](const NodeDiagnosis &node) {
        return plan.node(node.node)->roles.testFlag(rule.role);
    };
    const bool isAnyNodeLeft = std::ranges::any_of(
        nodes, [&](const NodeDiagnosis &node) { return hasRole(node) && !isOutOfService(node); });
    for (NodeDiagnosis &node : nodes) {
        const bool isInService = !isOutOfService(node);
        for (ClusterIssue &issue : node.issues) {
            if (!issue.isError())
                continue;
            const bool breaksIndex =
                rule.role == Role::Indexer && hasRole(node) && issue.isIn(kIssuesThatCloseIndex);
            if (issue.isIn(rule.failsWith) || breaksIndex ||
                (hasRole(node) && !isAnyNodeLeft && issue.isIn(kOutOfServiceIssues)))
                issue.failingFunctions |= rule.function;
            else if (hasRole(node) && isInService &&
                     (issue.isIn(rule.isDoubtfulWith) || issue.isIn(kGeneralIssues)))
                issue.doubtfulFunctions |= rule.function;
        }
    }
}

/// Returns true if nodes were inspected, and none of them has a portal.
bool lacksPortal(const ClusterState &state)
{
    return std::ranges::any_of(state.nodes, &NodeState::isInstalled) &&
           std::ranges::none_of(state.nodes, &NodeState::hasPortal);
}

/// Judges the summaries of a cluster whose analyzers run the Spark masters, and show no error.
FunctionVerdict judgeSparkMasters(SparkMasterState masters)
{
    constexpr ClusterFunction kJob = ClusterFunction::Summaries;
    if (masters == SparkMasterState::WithApplication)
        return {kJob, Verdict::Ok, Text::tr("Spark's master has the application")};
    return {kJob, Verdict::Unknown,
            masters == SparkMasterState::Recovering
                ? Text::tr("A Spark master is taking over")
                : Text::tr("Spark's master could not be asked for its application")};
}

/// Returns why the services that `function` needs are not known to work, or an empty string.
QString doubtAboutServices(ClusterFunction function, const ClusterState &state)
{
    if (!state.services)
        return Text::tr("The services were not asked");
    for (const ServiceState &service : *state.services) {
        if (functionsThatNeed(service).testFlag(function) &&
            healthWithReplacements(service, *state.services) != ServiceHealth::Up)
            return Text::tr("It is unknown whether %1 works").arg(service.displayName());
    }
    return {};
}

FunctionVerdict judgeFunction(ClusterFunction function, const ClusterDiagnosis &diagnosis,
                              const ClusterPlan &plan, const ClusterState &state)
{
    if (function == ClusterFunction::Dashboards && lacksPortal(state))
        return {function, Verdict::Unknown, Text::tr("This product pack has no portal")};
    const QList<ClusterIssue> causes = diagnosis.causes();
    for (const ClusterIssue &cause : causes) {
        if (cause.failingFunctions.testFlag(function))
            return {function, Verdict::Failing, cause.messageWithNode()};
    }
    for (const ClusterIssue &cause : causes) {
        if (cause.doubtfulFunctions.testFlag(function))
            return {function, Verdict::Unknown, cause.messageWithNode()};
    }
    // A fresh event proves both jobs, even if a log is missing or a service could not be asked.
    if ((function == ClusterFunction::Receiving || function == ClusterFunction::Storing) &&
        state.tables.newestAge(TableKind::Events) == RecordAge::UnderMinute)
        return {function, Verdict::Ok,
                function == ClusterFunction::Receiving ? Text::tr("Events are arriving")
                                                       : QString()};
    if (std::ranges::none_of(diagnosis.nodes, [function](const NodeDiagnosis &node) {
            return node.functions.testFlag(function);
        }))
        return {function, Verdict::Unknown,
                Text::tr("No server with this job is known to be running")};
    if (const QString doubt = doubtAboutServices(function, state); !doubt.isEmpty())
        return {function, Verdict::Unknown, doubt};
    if (function == ClusterFunction::Summaries && !isStandalone(plan) &&
        plan.spark.master.isEmpty())
        return judgeSparkMasters(stateOfSparkMasters(plan, state));
    return {function, Verdict::Ok, Text::tr(ruleFor(function).evidence)};
}

/// Adds the age of the newest record to the verdicts about tables. An old record is no error,
/// because there may be no traffic.
FunctionVerdict withRecordAge(FunctionVerdict job, const TableMeasurement &tables)
{
    const bool isStoring = job.function == ClusterFunction::Storing;
    const TableKind kind = isStoring ? TableKind::Events : TableKind::Summaries;
    if ((!isStoring && job.function != ClusterFunction::Summaries) ||
        job.verdict == Verdict::Failing || !tables.time.isValid() ||
        (job.verdict == Verdict::Unknown && !tables.newestAge(kind)))
        return job;
    job.reason += (job.reason.isEmpty() ? QString() : u". "_s) + tables.describeNewest(kind);
    return job;
}

} // namespace

void assessHarm(QList<NodeDiagnosis> &nodes, const ClusterPlan &plan)
{
    for (const FunctionRule &rule : kFunctionRules) {
        assessHarmToFunction(rule, nodes, plan);
        for (NodeDiagnosis &node : nodes) {
            if (isOutOfService(node) || !plan.node(node.node)->roles.testFlag(rule.role))
                node.functions.setFlag(rule.function, false);
        }
    }
}

QList<FunctionVerdict> judgeFunctions(const ClusterDiagnosis &diagnosis, const ClusterPlan &plan,
                                      const ClusterState &state)
{
    QList<FunctionVerdict> verdicts;
    for (const FunctionRule &rule : kFunctionRules) {
        if (!plan.nodesWith(rule.role).isEmpty())
            verdicts.append(
                withRecordAge(judgeFunction(rule.function, diagnosis, plan, state), state.tables));
    }
    return verdicts;
}

ClusterDiagnosis withTestEvent(ClusterDiagnosis diagnosis, const QList<TestEventStep> &steps)
{
    static const QMap<TestEventStepKind, ClusterFunction> functionByStep{
        {TestEventStepKind::Send, ClusterFunction::Receiving},
        {TestEventStepKind::Store, ClusterFunction::Storing},
        {TestEventStepKind::Index, ClusterFunction::Searching},
        {TestEventStepKind::Query, ClusterFunction::Summaries}};
    for (const TestEventStep &step : steps) {
        for (FunctionVerdict &job : diagnosis.verdicts) {
            if (step.outcome == TestEventStepOutcome::Failed && job.verdict != Verdict::Failing &&
                functionByStep.contains(step.kind) && functionByStep[step.kind] == job.function)
                job = {job.function, Verdict::Failing,
                       Text::tr("Test event: %1").arg(step.message)};
        }
    }
    return diagnosis;
}

QString verdictName(Verdict verdict)
{
    static const QStringList names{u"unknown"_s, u"ok"_s, u"failing"_s};
    return names[qsizetype(verdict)];
}

QString FunctionVerdict::name() const
{
    return QString::fromLatin1(ruleFor(function).title).toLower();
}

QString FunctionVerdict::title() const
{
    return Text::tr(ruleFor(function).title);
}

QString FunctionVerdict::failureSentence() const
{
    return Text::tr(ruleFor(function).failure);
}

} // namespace das
