#include "cli/operate/statusreport.h"

#include "base/support/text.h"
#include "cli/frame/commandcontext.h"

namespace das {

namespace {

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
        !node.hasIssue(kUnreachableNodeIssues))
        details.append(
            Text::tr("the log ends at %1").arg(node.observedAt.toString(u"yyyy-MM-dd HH:mm:ss"_s)));
    return details;
}

/// Returns one item for each distinct consequence of `cause`, with the nodes that have it. A short
/// report has only the first few, without their quotations.
QStringList formatConsequences(const ClusterIssue &cause, ReportLength length)
{
    constexpr qsizetype kMaxInShortReport = 4;
    const QList<ClusterIssue> consequences = withEqualIssuesMerged(cause.consequences);
    const bool isShort = length == ReportLength::Short;
    QStringList lines;
    for (const ClusterIssue &consequence : consequences) {
        if (isShort && lines.size() == kMaxInShortReport - 1 &&
            consequences.size() > kMaxInShortReport)
            return lines << Text::tr("- %n further consequences", nullptr,
                                     int(consequences.size() - lines.size()));
        lines.append(u"- %1 [%2]"_s.arg(consequence.messageWithNode(), consequence.id));
        if (consequence.detail.isEmpty())
            continue;
        if (!isShort)
            lines.append(u"  "_s + consequence.detail);
        else if (consequence.isLoss())
            lines.last() += u' ' + consequence.detail;
    }
    return lines;
}

QString headlineOf(const ClusterIssue &cause)
{
    const QString headline = u"%1 [%2]"_s.arg(cause.messageWithNode(), cause.id);
    return cause.count > 1 ? headline + Text::tr(" (at least %n times)", nullptr, cause.count)
                           : headline;
}

Row formatInFull(const ClusterIssue &cause, const ClusterDiagnosis &diagnosis, ReportLength length)
{
    QStringList texts{cause.detail, cause.place.line > 0 ? cause.place.text() : QString(),
                      diagnosis.failuresCausedBy(cause).join(u' ')};
    return {severityName(cause.severity),
            {},
            headlineOf(cause),
            texts << formatConsequences(cause, length) << cause.fix.label};
}

Row formatBriefly(const ClusterIssue &cause)
{
    QStringList parts{headlineOf(cause), cause.detail,
                      cause.place.line > 0 ? u"(%1)"_s.arg(cause.place.text()) : QString()};
    parts.removeAll(QString());
    return {severityName(cause.severity), {}, parts.join(u' '), {cause.fix.label}};
}

/// Returns a row for each verdict. A reason for which several are unknown is not repeated.
QList<Row> formatVerdicts(const QList<FunctionVerdict> &verdicts)
{
    qsizetype titleWidth = 0;
    for (const FunctionVerdict &job : verdicts)
        titleWidth = std::max(titleWidth, job.title().size());
    QList<Row> rows;
    QString previousReason;
    for (const FunctionVerdict &job : verdicts) {
        const bool isRepeated = std::exchange(previousReason, job.reason) == job.reason &&
                                job.verdict == Verdict::Unknown;
        rows.append({verdictName(job.verdict), job.title().leftJustified(titleWidth),
                     isRepeated ? Text::tr("For the same reason") : job.reason});
    }
    return rows;
}

/// Returns the causes about which the user can do something. Equal ones of several nodes become
/// one.
QList<ClusterIssue> causesOfShortReport(const ClusterDiagnosis &diagnosis)
{
    QList<ClusterIssue> causes = diagnosis.causes();
    causes.removeIf([](const ClusterIssue &cause) {
        return cause.severity == Severity::Hint && (cause.isPast || cause.fix.label.isEmpty());
    });
    return withEqualIssuesMerged(causes);
}

QList<Row> formatServices(const QList<ServiceState> &services, ReportLength length)
{
    QStringList working;
    QList<Row> rows;
    for (const ServiceState &service : services) {
        // A service with a remedy has its message among the causes.
        const QString message = service.remedy.isEmpty() ? service.message : QString();
        if (length == ReportLength::Short && service.health == ServiceHealth::Up &&
            message.isEmpty())
            working.append(service.displayName());
        else
            rows.append({serviceHealthName(service.health), service.displayName(), message});
    }
    if (!working.isEmpty())
        rows.prepend({serviceHealthName(ServiceHealth::Up), {}, working.join(u", "_s)});
    return rows;
}

Row formatNode(const NodeDiagnosis &node, qsizetype nodeCount)
{
    QStringList details = detailsWithLogTime(node);
    if (!node.members.isEmpty())
        details.prepend(
            Text::tr("sees %1 of %2 peers").arg(node.members.size()).arg(nodeCount - 1));
    return {serverStateName(node.state), node.node, details.join(u", "_s)};
}

QJsonObject loggedIssueToJson(const Issue &issue)
{
    QJsonObject object = issueToJson(issue);
    object.insert(u"message"_s, messageWithDetail(issue));
    object.insert(u"file"_s, issue.place.file);
    object.insert(u"line"_s, issue.place.line);
    object.insert(u"count"_s, issue.count);
    return object;
}

QJsonArray causesToJson(const QList<ClusterIssue> &causes)
{
    QJsonArray objects;
    for (const ClusterIssue &cause : causes) {
        QJsonArray consequences;
        for (const ClusterIssue &consequence : cause.consequences) {
            QJsonObject object = loggedIssueToJson(consequence);
            object.insert(u"node"_s, consequence.node);
            object.remove(u"fix"_s); // Only the remedy of the cause helps.
            consequences.append(object);
        }
        QJsonObject object = loggedIssueToJson(cause);
        object.insert(u"consequences"_s, consequences);
        objects.append(object);
    }
    return objects;
}

/// Returns the steps of the test event that ran on `node`, for the output of --json.
QJsonArray testEventStepsToJson(const TestEventResult &result, const QString &node)
{
    QJsonArray eventSteps;
    for (const TestEventStep &eventStep : result.eventSteps) {
        if (eventStep.node == node)
            eventSteps.append(QJsonObject{{u"step"_s, eventStepKindName(eventStep.kind)},
                                          {u"receiver"_s, eventStep.receiver},
                                          {u"outcome"_s, eventStepOutcomeName(eventStep.outcome)},
                                          {u"milliseconds"_s, eventStep.milliseconds},
                                          {u"message"_s, eventStep.message},
                                          {u"remedy"_s, eventStep.remedy}});
    }
    return eventSteps;
}

QJsonObject nodeToJson(const NodeDiagnosis &node, const TestEventResult *event)
{
    // If the status was read from a log file (--logs), the timestamp has no time zone, because the
    // server logs none.
    const QString time = node.observedAt.toString(Qt::ISODate);
    QJsonObject object{{u"node"_s, node.node},
                       {u"state"_s, serverStateName(node.state)},
                       {u"observedAt"_s, time.isEmpty() ? QJsonValue() : QJsonValue(time)},
                       {u"members"_s, QJsonArray::fromStringList(node.members)},
                       {u"issues"_s, causesToJson(node.issues)}};
    if (event != nullptr)
        object.insert(u"event"_s, testEventStepsToJson(*event, node.node));
    return object;
}

QJsonArray tablesToJson(const TableMeasurement &measurement)
{
    QJsonArray tables;
    for (const MeasuredTable &table : measurement.tables) {
        const RecordAge age = measurement.ageOf(table);
        tables.append(QJsonObject{
            {u"name"_s, table.name},
            {u"kind"_s, table.kind == TableKind::Events ? u"events"_s : u"summaries"_s},
            {u"maxAgeSeconds"_s, age == RecordAge::NoneInLastDay
                                     ? QJsonValue()
                                     : qint64(kRecordAgeLimits.at(size_t(age)).count())}});
    }
    return tables;
}

} // namespace

QList<Row> formatCauses(const ClusterDiagnosis &diagnosis, ReportLength length)
{
    const bool isShort = length == ReportLength::Short;
    QList<Row> rows;
    for (const ClusterIssue &cause :
         isShort ? causesOfShortReport(diagnosis) : diagnosis.causes()) {
        const bool isInFull = !isShort || (rows.isEmpty() && cause.isError());
        rows.append(isInFull ? formatInFull(cause, diagnosis, length) : formatBriefly(cause));
    }
    return rows;
}

QList<Row> formatClusterStatus(const ClusterDiagnosis &diagnosis, ReportLength length)
{
    QList<Row> rows = formatVerdicts(diagnosis.verdicts);
    if (diagnosis.isObserved())
        rows.append({u"tables"_s, {}, diagnosis.tables.summary()});
    for (const MeasuredTable &table :
         length == ReportLength::Verbose ? diagnosis.tables.tables : QList<MeasuredTable>())
        rows.append({{}, table.name, diagnosis.tables.describeTable(table)});
    if (const QList<Row> causes = formatCauses(diagnosis, length); !causes.isEmpty())
        rows << Row() << causes;
    rows << Row();
    for (const NodeDiagnosis &node : diagnosis.nodes)
        rows.append(formatNode(node, diagnosis.nodes.size()));
    return rows << formatServices(diagnosis.services, length);
}

QJsonObject clusterStatusToJson(const ClusterDiagnosis &diagnosis, const TestEventResult *event)
{
    QJsonObject verdicts;
    QJsonObject evidence;
    for (const FunctionVerdict &job : diagnosis.verdicts) {
        verdicts.insert(job.name(), verdictName(job.verdict));
        evidence.insert(job.name(), job.reason);
    }
    QJsonArray services;
    for (const ServiceState &service : diagnosis.services)
        services.append(QJsonObject{{u"service"_s, serviceKindName(service.kind)},
                                    {u"address"_s, service.address()},
                                    {u"state"_s, serviceHealthName(service.health)},
                                    {u"message"_s, service.message}});
    QJsonArray nodes;
    for (const NodeDiagnosis &node : diagnosis.nodes)
        nodes.append(nodeToJson(node, event));
    return {{u"verdicts"_s, verdicts},
            {u"evidence"_s, evidence},
            {u"tables"_s, tablesToJson(diagnosis.tables)},
            {u"services"_s, services},
            {u"nodes"_s, nodes},
            {u"issues"_s, causesToJson(diagnosis.issues)}};
}

} // namespace das
