#include "verify/clusterverdict.h"

#include "support/text.h"
#include "verify/verdictchecks.h"

namespace das {

namespace {

/// Of errors that the table does not know.
constexpr const char *kOtherErrors = "log.errors";

void addKnownErrors(const LogFacts &facts, QList<Issue> &issues)
{
    for (const LoggedError &error : facts.errors)
        issues.append({.id = error.known->id,
                       .severity = error.known->severity,
                       .message = error.known->translatedMeaning(),
                       .detail = u"\"%1\""_s.arg(error.text()),
                       .fix = {error.known->translatedFix()},
                       .place = error.place,
                       .count = error.count});
}

void addOtherErrors(const LogFacts &facts, QList<Issue> &issues)
{
    if (facts.others.count > 0)
        issues.append({.id = QString::fromLatin1(kOtherErrors),
                       .severity = Severity::Warning,
                       .message = Text::tr("Other errors"),
                       .detail = u"\"%1\""_s.arg(facts.others.text()),
                       .fix = {Text::tr("Read the log from this line")},
                       .place = facts.others.place,
                       .count = facts.others.count});
}

QString stateOf(const VerdictInput &c)
{
    if (!c.hasFacts())
        return Text::tr("no log");
    const LogFacts &facts = c.facts();
    QStringList parts;
    if (facts.stopped.isKnown())
        parts.append(Text::tr("stopped"));
    else if (facts.started.isKnown())
        parts.append(Text::tr("started in %1 s").arg(facts.started.value));
    else if (facts.run.isKnown())
        parts.append(Text::tr("not started"));
    if (facts.coordinator.isKnown())
        parts.append(Text::tr("coordinator"));
    if (facts.storesUp.isKnown())
        parts.append(Text::tr("stores running"));
    if (facts.sparkMaster.isKnown())
        parts.append(Text::tr("Spark master"));
    if (facts.sparkWorker.isKnown())
        parts.append(Text::tr("Spark worker"));
    if (facts.sparkClient.isKnown())
        parts.append(Text::tr("Spark client"));
    if (facts.haRole.isKnown())
        parts.append(Text::tr("HA %1").arg(facts.haRole.value.toLower()));
    if (facts.eventSink.isKnown())
        parts.append(storesEvents(facts) ? Text::tr("stores events")
                                         : Text::tr("does not store events"));
    if (facts.commit.isKnown())
        parts.append(Text::tr("commits artifacts"));
    return parts.join(u", "_s);
}

NodeVerdict judge(const ProductProfile &profile, const ClusterPlan &plan,
                  const QList<Result<LogFacts>> &nodes, const ClusterLinks &links, qsizetype index)
{
    NodeVerdict verdict;
    VerdictInput c{profile, plan, nodes, links, verdict.issues, index};
    verdict.node = c.node().id;
    verdict.state = stateOf(c);
    for (qsizetype other = 0; other < c.nodes.size(); ++other) {
        if (other != c.index)
            (c.links.areJoined(c.index, other) ? verdict.members : verdict.missing)
                .append(c.plan.nodes[other].id);
    }
    addKnownErrors(c.facts(), verdict.issues); // causes stand before what follows from them
    for (const std::span<const Check> checks : {memberChecks(), roleChecks()}) {
        for (const Check &check : checks) {
            c.check = &check;
            check.judge(c);
        }
    }
    addOtherErrors(c.facts(), verdict.issues);
    std::ranges::stable_sort(verdict.issues, std::greater{}, &Issue::severity);
    return verdict;
}

} // namespace

const LogFacts &VerdictInput::facts() const
{
    static const LogFacts none;
    return nodes[index] ? *nodes[index] : none;
}

QStringList VerdictInput::others(const std::function<bool(const VerdictInput &)> &isSo) const
{
    QStringList ids;
    for (qsizetype other = 0; other < nodes.size(); ++other) {
        if (other != index && isSo(at(other)))
            ids.append(plan.nodes[other].id);
    }
    return ids;
}

void VerdictInput::add(const FileLocation &place, const QString &message, const QString &fix) const
{
    issues.append({.id = QString::fromLatin1(check->id),
                   .severity = check->severity,
                   .message = message,
                   .fix = {fix},
                   .place = place});
}

bool NodeVerdict::isFine() const
{
    return missing.isEmpty() &&
           std::ranges::find(issues, Severity::Error, &Issue::severity) == issues.end();
}

QList<NodeVerdict> judgeCluster(const ProductProfile &profile, const ClusterPlan &plan,
                                const QList<Result<LogFacts>> &nodes)
{
    Q_ASSERT(nodes.size() == plan.nodes.size());
    const ClusterLinks links(plan, nodes);
    QList<NodeVerdict> verdicts;
    for (qsizetype index = 0; index < nodes.size(); ++index)
        verdicts.append(judge(profile, plan, nodes, links, index));
    return verdicts;
}

QStringList verdictIds()
{
    QStringList ids{QString::fromLatin1(kOtherErrors)};
    for (const std::span<const Check> checks : {memberChecks(), roleChecks()}) {
        for (const Check &check : checks)
            ids.append(QString::fromLatin1(check.id));
    }
    return ids;
}

} // namespace das
