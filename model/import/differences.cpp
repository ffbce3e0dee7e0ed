#include "import/homereading.h"

#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns the IDs of the nodes whose observed value is `text`.
QStringList nodesWith(const QString &text, const Observations &observations)
{
    QStringList ids;
    for (const Observation &observation : observations) {
        if (observation.value.text == text)
            ids.append(observation.home->id);
    }
    return ids;
}

/// Returns true if `op` would change the value. Surrounding whitespace is ignored, because other
/// steps report it where it matters. Member lists are compared by importMembers() instead.
bool wouldChange(const HomeValue &value, const EditOp &op, const QString &wanted)
{
    if (op.verb == EditVerb::Ensure)
        return !value.isThere;
    // If the target of a Set edit is missing, its enclosing element is missing too.
    return value.text.trimmed() != wanted.trimmed() &&
           (op.verb == EditVerb::Uncomment || (op.verb == EditVerb::Set && value.isThere));
}

IssueDraft differenceIssue(const EditTemplate &place, const HomeReading &home,
                           const QString &current, const QString &wanted)
{
    const QString reason = profileText(place.op.reason);
    const bool isGuess = place.op.id == "tasks.serverCount"_L1 && !home.rolesAreKnown;
    if (!place.issue.isEmpty() && place.what.isEmpty() && !isGuess)
        return {place.issue,
                current.isEmpty()
                    ? Text::tr("%1 has no %2").arg(home.id, place.op.location.section(u'/', -1))
                    : Text::tr("%1 has \"%2\", but needs \"%3\"").arg(home.id, current, wanted),
                reason + u'.', Text::tr("Set \"%1\" there").arg(wanted)};
    return {u"import.change"_s,
            current.isEmpty()
                ? Text::tr("%1: `das-setup apply` would write \"%2\"").arg(home.id, wanted)
                : Text::tr("%1: `das-setup apply` would change \"%2\" to \"%3\"")
                      .arg(home.id, current, wanted),
            Text::tr("%1. Without this change, the node keeps working as now.").arg(reason),
            Text::tr("Deploy the plan, or leave the node unchanged"), Severity::Hint};
}

} // namespace

HomeValue majorityOf(const Observations &observations)
{
    QHash<QString, qsizetype> counts;
    for (const Observation &observation : observations)
        ++counts[observation.value.text];
    const auto mostFrequent =
        std::ranges::max_element(observations, {}, [&counts](const Observation &observation) {
            return counts.value(observation.value.text);
        });
    return mostFrequent == observations.end() ? HomeValue() : mostFrequent->value;
}

bool isUnanimous(const Observations &observations)
{
    return !observations.isEmpty() &&
           nodesWith(observations.first().value.text, observations).size() == observations.size();
}

void ImportState::addIssue(const HomeReading &home, const Place &place, const IssueDraft &draft)
{
    issues.append({draft.id, draft.severity, home.nodeKey(), draft.message, draft.detail,
                   Fix{draft.fix}, place});
}

bool ImportState::isReported(const Place &place) const
{
    return mergedPlaces.contains(place) || std::ranges::count(issues, place, &Issue::place) > 0;
}

Observations ImportState::observe(const QString &editId) const
{
    Observations observations;
    for (const HomeReading &home : homes) {
        HomeValue value = home.valueFor(editId);
        value.text = withoutUrlPassword(value.text);
        if (!home.ignoresSetting(editId))
            observations.append({&home, value});
    }
    return observations;
}

HomeValue ImportState::resolveByMajority(const Observations &observations, const QString &issueId,
                                         const QString &settingName, const QString &planKey)
{
    HomeValue agreed = majorityOf(observations);
    const QStringList ids = nodesWith(agreed.text, observations);
    const QString majorityNodesText = ids.size() <= 2 ? Text::tr("on %1").arg(ids.join(u", "_s))
                                                      : Text::tr("on %1 others").arg(ids.size());
    for (const Observation &observation : observations) {
        const HomeValue &value = observation.value;
        // The same wrong value in several places of one node is reported as a single issue.
        const QStringList mismatchKey{issueId, value.text, agreed.text, observation.home->id};
        if (value.text == agreed.text ||
            (issueIndexByMismatch.contains(mismatchKey) && isReported(value.place)))
            continue;
        if (issueIndexByMismatch.contains(mismatchKey)) {
            const QString file = QFileInfo(value.place.file).fileName();
            issues[issueIndexByMismatch[mismatchKey]].fix.label +=
                u". "_s + Text::tr("Also in %1, line %2").arg(file).arg(value.place.line);
            mergedPlaces.append(value.place);
            continue;
        }
        issueIndexByMismatch.insert(mismatchKey, issues.size());
        addIssue(*observation.home, value.place,
                 {issueId,
                  Text::tr(R"(%1: %2 is "%3", but "%4" %5)")
                      .arg(observation.home->id, settingName, value.text, agreed.text,
                           majorityNodesText),
                  Text::tr("All nodes must have the same."),
                  Text::tr("Set \"%1\" there, or this value on all others").arg(agreed.text)});
        if (!planKey.isEmpty())
            issues.last().where = planKey;
    }
    return agreed;
}

void ImportState::addToSummary(const QString &settingName, const Observations &observations,
                               bool isPlanned, const QString &defaultValue)
{
    QSet<QString> listed{defaultValue, {}};
    for (const Observation &observation : observations) {
        if (listed.contains(observation.value.text))
            continue;
        listed.insert(observation.value.text);
        const QStringList ids = nodesWith(observation.value.text, observations);
        const QString nodesText = ids.size() == plan.nodes.size()
                                      ? Text::tr("all %1").arg(ids.size())
                                  : ids.size() <= 3 ? ids.join(u", "_s)
                                                    : Text::tr("%1 nodes").arg(ids.size());
        settings.append({settingName, observation.value.text, nodesText,
                         QFileInfo(observation.value.place.file).fileName(), isPlanned});
    }
}

void reportPlannedChanges(ImportState &state)
{
    for (const HomeReading &home : std::as_const(state.homes)) {
        const Facts facts = NodeFactsBuilder(state.profile, state.plan, {}, home.names)
                                .forNode(state.plan.nodes[home.nodeIndex]);
        for (const EditTemplate &place : state.profile.places) {
            const QString &id = place.op.id;
            const HomeValue value = home.valueFor(id);
            const bool isUnusedClusterSetting = !home.isClustered &&
                                                id.startsWith("clustering."_L1) &&
                                                id != "clustering.enable"_L1;
            if (place.op.reason.isEmpty() || value.place.line == 0 || !value.alias.isEmpty() ||
                isUnusedClusterSetting || home.ignoresSetting(id) || !facts.satisfies(place.when))
                continue;
            const QString wanted = fillPlaceholders(place.op.value, facts);
            if (wouldChange(value, place.op, wanted) && !state.isReported(value.place))
                state.addIssue(home, value.place,
                               differenceIssue(place, home, withoutUrlPassword(value.text),
                                               withoutUrlPassword(wanted).simplified()));
        }
    }
}

} // namespace das
