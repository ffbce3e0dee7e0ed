#include "operate/import/importedhome.h"

#include "base/support/text.h"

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

/// Returns true if the edit operation `op` would change `value` in the node's configuration file.
/// Differences in surrounding whitespace and in cluster member lists do not count.
bool wouldEditChangeValue(const ConfigValue &value, const EditOp &op, const QString &plannedValue)
{
    if (op.verb == EditVerb::Ensure)
        return !value.exists;
    // A setting that is missing from the file is added by EditVerb::Uncomment, but not by
    // EditVerb::Set.
    return value.text.trimmed() != plannedValue.trimmed() &&
           (op.verb == EditVerb::Uncomment || (op.verb == EditVerb::Set && value.exists));
}

IssueDraft issueForPlannedChange(const EditRule &editRule, const ImportedInstallation &home,
                                 const QString &currentValue, const QString &plannedValue)
{
    const QString reason = translateProfileText(editRule.op.reason);
    const bool dependsOnGuessedRoles =
        editRule.op.id == "tasks.serverCount"_L1 && !home.rolesAreKnown;
    if (!editRule.issueId.isEmpty() && editRule.displayName.isEmpty() && !dependsOnGuessedRoles)
        return {editRule.issueId,
                currentValue.isEmpty()
                    ? Text::tr("%1 has no %2").arg(home.id, editRule.op.location.section(u'/', -1))
                    : Text::tr(R"(%1 has "%2", but needs "%3")")
                          .arg(home.id, currentValue, plannedValue),
                reason + u'.', Text::tr("Set \"%1\" there").arg(plannedValue)};
    return {u"import.change"_s,
            currentValue.isEmpty()
                ? Text::tr("%1: a deployment would write \"%2\"").arg(home.id, plannedValue)
                : Text::tr(R"(%1: a deployment would change "%2" to "%3")")
                      .arg(home.id, currentValue, plannedValue),
            Text::tr("%1. Without this change, the node keeps working as now.").arg(reason),
            Text::tr("Deploy the plan, or leave the node unchanged"), Severity::Hint};
}

} // namespace

ConfigValue mostCommonValue(const NodeValues &nodeValues)
{
    QHash<QString, qsizetype> nodeCountByValue;
    for (const NodeValue &nodeValue : nodeValues)
        ++nodeCountByValue[nodeValue.value.text];
    const auto mostFrequentValue =
        std::ranges::max_element(nodeValues, {}, [&nodeCountByValue](const NodeValue &nodeValue) {
            return nodeCountByValue.value(nodeValue.value.text);
        });
    return mostFrequentValue == nodeValues.end() ? ConfigValue() : mostFrequentValue->value;
}

bool haveAllNodesSameValue(const NodeValues &nodeValues)
{
    return !nodeValues.isEmpty() &&
           nodeIdsWithValue(nodeValues.first().value.text, nodeValues).size() == nodeValues.size();
}

void ImportState::addIssue(const ImportedInstallation &home, const FileLocation &place,
                           const IssueDraft &draft)
{
    issues.append({.id = draft.id,
                   .severity = draft.severity,
                   .where = home.nodePlanKey(),
                   .message = draft.message,
                   .detail = draft.detail,
                   .fix = {.label = draft.fix},
                   .place = place,
                   .flags = draft.flags});
}

bool ImportState::hasIssueAt(const FileLocation &place) const
{
    return additionalIssueLocations.contains(place) ||
           std::ranges::count(issues, place, &Issue::place) > 0;
}

NodeValues ImportState::collectNodeValues(const QString &settingId) const
{
    const auto rule = std::ranges::find(profile.settingRules, settingId,
                                        [](const EditRule &candidate) { return candidate.op.id; });
    NodeValues nodeValues;
    for (const ImportedInstallation &home : homes) {
        ConfigValue value = home.settingValue(settingId);
        value.text = withoutUrlPassword(value.text);
        if (rule == profile.settingRules.end() || !home.isSettingUnused(*rule))
            nodeValues.append({&home, value});
    }
    return nodeValues;
}

ConfigValue ImportState::resolveByMajority(const NodeValues &nodeValues, const QString &issueId,
                                           const QString &settingName, const QString &planKey)
{
    ConfigValue majorityValue = mostCommonValue(nodeValues);
    const QStringList nodeIds = nodeIdsWithValue(majorityValue.text, nodeValues);
    const QString majorityNodesText = nodeIds.size() <= 2
                                          ? Text::tr("on %1").arg(nodeIds.join(u", "_s))
                                          : Text::tr("on %1 others").arg(nodeIds.size());
    for (const NodeValue &nodeValue : nodeValues) {
        const ConfigValue &value = nodeValue.value;
        // The same wrong value in several places of one node is reported as a single issue.
        const QStringList mismatchKey{issueId, value.text, majorityValue.text, nodeValue.home->id};
        if (value.text == majorityValue.text ||
            (issueIndexByMismatch.contains(mismatchKey) && hasIssueAt(value.place)))
            continue;
        if (issueIndexByMismatch.contains(mismatchKey)) {
            const QString file = QFileInfo(value.place.file).fileName();
            issues[issueIndexByMismatch[mismatchKey]].fix.label +=
                u". "_s + Text::tr("Also in %1, line %2").arg(file).arg(value.place.line);
            additionalIssueLocations.append(value.place);
            continue;
        }
        issueIndexByMismatch.insert(mismatchKey, issues.size());
        addIssue(
            *nodeValue.home, value.place,
            {issueId,
             Text::tr(R"(%1: %2 is "%3", but "%4" %5)")
                 .arg(nodeValue.home->id, settingName, value.text, majorityValue.text,
                      majorityNodesText),
             Text::tr("All nodes must use the same value."),
             Text::tr("Set \"%1\" there, or this value on all others").arg(majorityValue.text)});
        if (!planKey.isEmpty())
            issues.last().where = planKey;
    }
    return majorityValue;
}

void ImportState::addImportSummaryRows(const QString &settingName, const NodeValues &nodeValues,
                                       bool isPlanned, const QString &defaultValue)
{
    QSet<QString> valuesToSkip{defaultValue, {}};
    for (const NodeValue &nodeValue : nodeValues) {
        const bool isZeroByDefault = !nodeValue.value.exists && nodeValue.value.text == "0"_L1;
        if (isZeroByDefault || valuesToSkip.contains(nodeValue.value.text))
            continue;
        valuesToSkip.insert(nodeValue.value.text);
        const QStringList nodeIds = nodeIdsWithValue(nodeValue.value.text, nodeValues);
        const QString affectedNodesText =
            nodeIds.size() == plan.nodes.size() ? Text::tr("all %1").arg(nodeIds.size())
            : nodeIds.size() <= 3 ? nodeIds.join(u", "_s)
                                  : Text::tr("%n nodes", nullptr, int(nodeIds.size()));
        settings.append({settingName, nodeValue.value.text, affectedNodesText,
                         QFileInfo(nodeValue.value.place.file).fileName(), isPlanned});
    }
}

void reportPlannedChanges(ImportState &state)
{
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        const TemplateVariables templateVariables =
            TemplateVariableBuilder(state.profile, state.plan, {}, home.names)
                .forNode(state.plan.nodes[home.nodeIndex]);
        for (const EditRule &editRule : state.profile.settingRules) {
            const ConfigValue value = home.settingValue(editRule.op.id);
            const bool isUnusedClusterSetting =
                !home.isClustered && editRule.feature == Feature::Clustering;
            if (editRule.op.reason.isEmpty() || value.place.line == 0 || !value.alias.isEmpty() ||
                isUnusedClusterSetting || home.isSettingUnused(editRule) ||
                !templateVariables.satisfies(editRule.condition))
                continue;
            const QString plannedValue = fillPlaceholders(editRule.op.value, templateVariables);
            if (wouldEditChangeValue(value, editRule.op, plannedValue) &&
                !state.hasIssueAt(value.place))
                state.addIssue(
                    home, value.place,
                    issueForPlannedChange(editRule, home, withoutUrlPassword(value.text),
                                          withoutUrlPassword(plannedValue).simplified()));
        }
    }
}

} // namespace das
