#include "import/homereading.h"

#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns the IDs of the nodes that have the value `text`.
QStringList nodeIdsWithValue(const QString &text, const NodeValues &nodeValues)
{
    QStringList nodeIds;
    for (const NodeValue &nodeValue : nodeValues) {
        if (nodeValue.value.text == text)
            nodeIds.append(nodeValue.home->id);
    }
    return nodeIds;
}

/// Returns true if applying the configuration file edit `op` would change the node's current
/// `value`. Surrounding whitespace and cluster member lists are ignored, because other steps of the
/// import check them.
bool wouldChange(const ConfigValue &value, const EditOp &op, const QString &plannedValue)
{
    if (op.verb == EditVerb::Ensure)
        return !value.exists;
    // A Set edit of a missing value does not count as a change, because the XML element that would
    // contain the value is missing too.
    return value.text.trimmed() != plannedValue.trimmed() &&
           (op.verb == EditVerb::Uncomment || (op.verb == EditVerb::Set && value.exists));
}

IssueDraft differenceIssue(const EditTemplate &place, const HomeReading &home,
                           const QString &current, const QString &plannedValue)
{
    const QString reason = profileText(place.op.reason);
    const bool isGuess = place.op.id == "tasks.serverCount"_L1 && !home.rolesAreKnown;
    if (!place.issueId.isEmpty() && place.displayName.isEmpty() && !isGuess)
        return {
            place.issueId,
            current.isEmpty()
                ? Text::tr("%1 has no %2").arg(home.id, place.op.location.section(u'/', -1))
                : Text::tr("%1 has \"%2\", but needs \"%3\"").arg(home.id, current, plannedValue),
            reason + u'.', Text::tr("Set \"%1\" there").arg(plannedValue)};
    return {u"import.change"_s,
            current.isEmpty()
                ? Text::tr("%1: `das-setup apply` would write \"%2\"").arg(home.id, plannedValue)
                : Text::tr("%1: `das-setup apply` would change \"%2\" to \"%3\"")
                      .arg(home.id, current, plannedValue),
            Text::tr("%1. Without this change, the node keeps working as now.").arg(reason),
            Text::tr("Deploy the plan, or leave the node unchanged"), Severity::Hint};
}

} // namespace

ConfigValue majorityOf(const NodeValues &nodeValues)
{
    QHash<QString, qsizetype> counts;
    for (const NodeValue &nodeValue : nodeValues)
        ++counts[nodeValue.value.text];
    const auto mostFrequent =
        std::ranges::max_element(nodeValues, {}, [&counts](const NodeValue &nodeValue) {
            return counts.value(nodeValue.value.text);
        });
    return mostFrequent == nodeValues.end() ? ConfigValue() : mostFrequent->value;
}

bool isUnanimous(const NodeValues &nodeValues)
{
    return !nodeValues.isEmpty() &&
           nodeIdsWithValue(nodeValues.first().value.text, nodeValues).size() == nodeValues.size();
}

void ImportState::addIssue(const HomeReading &home, const Place &place, const IssueDraft &draft)
{
    issues.append({draft.id, draft.severity, home.nodeKey(), draft.message, draft.detail,
                   Fix{draft.fix}, place});
}

bool ImportState::isReported(const Place &place) const
{
    return placesMergedIntoIssues.contains(place) ||
           std::ranges::count(issues, place, &Issue::place) > 0;
}

NodeValues ImportState::collectNodeValues(const QString &editId) const
{
    NodeValues nodeValues;
    for (const HomeReading &home : homes) {
        ConfigValue value = home.valueFor(editId);
        value.text = withoutUrlPassword(value.text);
        if (!home.ignoresSetting(editId))
            nodeValues.append({&home, value});
    }
    return nodeValues;
}

ConfigValue ImportState::resolveByMajority(const NodeValues &nodeValues, const QString &issueId,
                                           const QString &settingName, const QString &planKey)
{
    ConfigValue majorityValue = majorityOf(nodeValues);
    const QStringList nodeIds = nodeIdsWithValue(majorityValue.text, nodeValues);
    const QString majorityNodesText = nodeIds.size() <= 2
                                          ? Text::tr("on %1").arg(nodeIds.join(u", "_s))
                                          : Text::tr("on %1 others").arg(nodeIds.size());
    for (const NodeValue &nodeValue : nodeValues) {
        const ConfigValue &value = nodeValue.value;
        // The same wrong value in several places of one node is reported as a single issue.
        const QStringList mismatchKey{issueId, value.text, majorityValue.text, nodeValue.home->id};
        if (value.text == majorityValue.text ||
            (issueIndexByMismatch.contains(mismatchKey) && isReported(value.place)))
            continue;
        if (issueIndexByMismatch.contains(mismatchKey)) {
            const QString file = QFileInfo(value.place.file).fileName();
            issues[issueIndexByMismatch[mismatchKey]].fix.label +=
                u". "_s + Text::tr("Also in %1, line %2").arg(file).arg(value.place.line);
            placesMergedIntoIssues.append(value.place);
            continue;
        }
        issueIndexByMismatch.insert(mismatchKey, issues.size());
        addIssue(
            *nodeValue.home, value.place,
            {issueId,
             Text::tr(R"(%1: %2 is "%3", but "%4" %5)")
                 .arg(nodeValue.home->id, settingName, value.text, majorityValue.text,
                      majorityNodesText),
             Text::tr("All nodes must have the same."),
             Text::tr("Set \"%1\" there, or this value on all others").arg(majorityValue.text)});
        if (!planKey.isEmpty())
            issues.last().where = planKey;
    }
    return majorityValue;
}

void ImportState::addToSummary(const QString &settingName, const NodeValues &nodeValues,
                               bool isPlanned, const QString &defaultValue)
{
    QSet<QString> listedValues{defaultValue, {}};
    for (const NodeValue &nodeValue : nodeValues) {
        if (listedValues.contains(nodeValue.value.text))
            continue;
        listedValues.insert(nodeValue.value.text);
        const QStringList nodeIds = nodeIdsWithValue(nodeValue.value.text, nodeValues);
        const QString nodesText = nodeIds.size() == plan.nodes.size()
                                      ? Text::tr("all %1").arg(nodeIds.size())
                                  : nodeIds.size() <= 3 ? nodeIds.join(u", "_s)
                                                        : Text::tr("%1 nodes").arg(nodeIds.size());
        settings.append({settingName, nodeValue.value.text, nodesText,
                         QFileInfo(nodeValue.value.place.file).fileName(), isPlanned});
    }
}

void reportPlannedChanges(ImportState &state)
{
    for (const HomeReading &home : std::as_const(state.homes)) {
        const Facts facts = NodeFactsBuilder(state.profile, state.plan, {}, home.names)
                                .forNode(state.plan.nodes[home.nodeIndex]);
        for (const EditTemplate &place : state.profile.settings) {
            const QString &id = place.op.id;
            const ConfigValue value = home.valueFor(id);
            const bool isUnusedClusterSetting = !home.isClustered &&
                                                id.startsWith("clustering."_L1) &&
                                                id != "clustering.enable"_L1;
            if (place.op.reason.isEmpty() || value.place.line == 0 || !value.alias.isEmpty() ||
                isUnusedClusterSetting || home.ignoresSetting(id) ||
                !facts.satisfies(place.condition))
                continue;
            const QString plannedValue = fillPlaceholders(place.op.value, facts);
            if (wouldChange(value, place.op, plannedValue) && !state.isReported(value.place))
                state.addIssue(home, value.place,
                               differenceIssue(place, home, withoutUrlPassword(value.text),
                                               withoutUrlPassword(plannedValue).simplified()));
        }
    }
}

} // namespace das
