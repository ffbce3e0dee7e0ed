#include "cli/commands.h"

#include "support/text.h"
#include "verify/clusterverdict.h"
#include "verify/nodelog.h"
#include "verify/verdicttext.h"

#include <QJsonObject>

#include <algorithm>

namespace das {

namespace {

using FilesByNode = QHash<QString, QStringList>;

/// The files that --logs names, each with what was rotated beside it.
Result<FilesByNode> givenLogs(const QStringList &values, const ClusterWork &work)
{
    FilesByNode given;
    for (const QString &value : values) {
        const auto node = std::ranges::find_if(work.plan.nodes, [&value](const NodePlan &any) {
            return value.startsWith(any.id + u'=');
        });
        if (node == work.plan.nodes.end())
            return fail(
                Text::tr("--logs: \"%1\" is not valid; use NODE=FILE with a node of the plan")
                    .arg(value),
                work.planFile);
        const QString file = value.mid(node->id.size() + 1);
        if (file.isEmpty())
            return fail(Text::tr("--logs: the file is missing in \"%1\"").arg(value),
                        work.planFile);
        const QStringList files = logFilesOf(file);
        given[node->id] += files.isEmpty() ? QStringList{file} : files;
        given[node->id].removeDuplicates();
    }
    return given;
}

/// What the log of a node tells, or why there is none; one that cannot be read leaves ExitFailure.
Result<LogFacts> evidenceOf(const NodePlan &node, const ProductProfile &profile,
                            const QStringList &given, CommandContext &context)
{
    if (given.isEmpty() && node.home.isEmpty())
        return fail(noLogText({}));
    const QString current = homeLogOf(profile, node);
    const QStringList files = given.isEmpty() ? logFilesOf(current) : given;
    if (files.isEmpty())
        return fail(noLogText(current));
    Result<LogFacts> facts = readLog(files);
    if (!facts)
        context.exitCode = ExitFailure;
    return facts;
}

/// With the line of the log that shows it.
QJsonObject loggedObjectOf(const Issue &issue)
{
    return {{u"id"_s, issue.id},           {u"severity"_s, severityName(issue.severity)},
            {u"file"_s, issue.place.file}, {u"line"_s, issue.place.line},
            {u"count"_s, issue.count},     {u"message"_s, messageOf(issue)},
            {u"fix"_s, issue.fix.label}};
}

QJsonObject objectOf(const NodeVerdict &verdict)
{
    QJsonArray errors;
    QJsonArray others;
    for (const Issue &issue : verdict.issues)
        (issue.severity == Severity::Error ? errors : others).append(loggedObjectOf(issue));
    return {{u"node"_s, verdict.node},
            {u"state"_s, verdict.state},
            {u"members"_s, QJsonArray::fromStringList(verdict.members)},
            {u"missing"_s, QJsonArray::fromStringList(verdict.missing)},
            {u"errors"_s, errors},
            {u"warnings"_s, others}};
}

void report(const QList<NodeVerdict> &verdicts, CommandContext &context)
{
    for (const NodeVerdict &verdict : verdicts) {
        context.printListItem(lineOf(verdict), objectOf(verdict));
        if (context.wantsJson())
            continue;
        for (const Issue &issue : verdict.issues)
            context.printMessage(lineOf(issue, verdict.node));
    }
    context.printJsonItems();
}

void runVerify(CommandContext &context)
{
    const std::optional<ClusterWork> work = loadSupportedPlan(context.planFile(), context);
    if (!work)
        return;
    if (work->plan.nodes.isEmpty())
        return context.reportError(ExitUsage, {Text::tr("the plan has no nodes"), work->planFile});
    const Result<FilesByNode> given = givenLogs(context.optionValues(u"--logs"_s), *work);
    if (!given)
        return context.reportError(ExitUsage, given.error());

    QList<Result<LogFacts>> nodes;
    for (const NodePlan &node : work->plan.nodes)
        nodes.append(evidenceOf(node, *work->profile, given->value(node.id), context));
    const QList<NodeVerdict> verdicts = judgeCluster(*work->profile, work->plan, nodes);
    report(verdicts, context);

    const auto hasLog = [](const Result<LogFacts> &node) { return node.has_value(); };
    if (std::ranges::none_of(nodes, hasLog))
        context.exitCode = ExitFailure;
    if (context.exitCode == ExitDone && !std::ranges::all_of(verdicts, &NodeVerdict::isFine))
        context.exitCode = ExitIssuesFound;
}

} // namespace

Command verifyCommand()
{
    return {
        u"verify"_s,
        Text::tr("Verifies from the logs that all nodes have joined the cluster"),
        Text::tr("Exit code 1: a node is missing, or a log contains errors. Exit code 3: a log "
                 "cannot be read, or all logs are missing."),
        {u"das-setup verify orders.dasplan"_s,
         u"das-setup verify orders.dasplan --logs receiver1=receiver1.log analyzer1=analyzer1.log"_s},
        {planOption(),
         {u"--logs"_s, OptionKind::Repeatable,
          Text::tr("Reads this log instead of the one in the installation folder"), u"NODE=FILE"_s,
          Completion::nodeEqualsFile()},
         jsonOption(u"node, state, members, missing, errors, warnings"_s)},
        runVerify};
}

} // namespace das
