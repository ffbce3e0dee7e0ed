#include "operate/import/importedhome.h"

#include "base/profile/purging.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the values of a setting on the nodes that periodically delete old events. These are the
/// receivers, and nodes whose roles are unknown (facts: event store, purging).
NodeValues settingValuesOnPurgingNodes(const ImportState &state, const QString &settingId)
{
    NodeValues values = state.collectNodeValues(settingId);
    values.removeIf([](const NodeValue &value) {
        return value.home->rolesAreKnown && !value.home->roles.testFlag(Role::Receiver);
    });
    return values;
}

/// Checks the list of tables from which a node periodically deletes old events. Warns if the list
/// is empty, or if it covers all tables and so includes the product's summary tables.
void checkPurgedTables(ImportState &state, const ImportedInstallation &home)
{
    const QStringList &tables = home.names.purgedTables;
    const FileLocation place = home.settingValue(u"purging.tables"_s).place;
    if (tables.isEmpty())
        state.addIssue(
            home, place,
            {u"import.purging.no-table"_s,
             Text::tr("Purging is on at %1, but names no table").arg(home.id),
             Text::tr("The server reads only the tables in purge-include-tables, so it "
                      "deletes nothing."),
             Text::tr("List the tables in purge-include-tables, or enter the days to keep events "
                      "on the Event store page (eventStore.keepDays in the plan file)"),
             Severity::Warning, IssueFlag::AlsoWithoutCluster});
    else if (tables == kPurgeAllTablesPatterns &&
             plannedPurgedTables(state.profile) != kPurgeAllTablesPatterns)
        state.addIssue(
            home, place,
            {u"import.purging.all-tables"_s,
             Text::tr("%1 purges all tables, including the summaries").arg(home.id),
             Text::tr("The dashboards lose their history together with the raw events."),
             Text::tr("Enter the days to keep events on the Event store page (eventStore.keepDays "
                      "in the plan file). That purges only the tables of raw events"),
             Severity::Warning, IssueFlag::AlsoWithoutCluster});
}

} // namespace

void importEventPurgingSettings(ImportState &state)
{
    const QString issueId = u"import.purging.differs"_s;
    const NodeValues purgingEnabledValues =
        settingValuesOnPurgingNodes(state, u"purging.enabled"_s);
    state.resolveByMajority(purgingEnabledValues, issueId, Text::tr("the use of purging"));
    NodeValues retentionDays = settingValuesOnPurgingNodes(state, u"purging.days"_s);
    retentionDays.removeIf(
        [](const NodeValue &value) { return !value.home->names.isEventPurgingEnabled; });
    const QString retentionSettingName = Text::tr("the number of days to keep events");
    const ConfigValue majorityRetentionDays =
        state.resolveByMajority(retentionDays, issueId, retentionSettingName);
    for (const NodeValue &value : std::as_const(retentionDays))
        checkPurgedTables(state, *value.home);
    // Import the number of days to keep events only if all nodes already have the purging settings
    // that DAS Setup would write. Otherwise a deployment could delete more events than the nodes do
    // now.
    const QStringList tablesToPurge = plannedPurgedTables(state.profile);
    const auto hasPlannedPurgingSettings = [&](const ImportedInstallation &home) {
        return home.names.isEventPurgingEnabled && home.names.purgedTables == tablesToPurge &&
               home.settingValue(u"purging.days"_s).text == majorityRetentionDays.text &&
               home.settingValue(u"purging.schedule"_s).exists;
    };
    if (majorityRetentionDays.text.toInt() > 0 &&
        std::ranges::all_of(state.homes, hasPlannedPurgingSettings)) {
        state.plan.eventStore.eventRetentionDays = majorityRetentionDays.text.toInt();
        state.fileLocationByPlanKey.insert(u"eventStore/keepDays"_s, majorityRetentionDays.place);
    }
    state.addImportSummaryRows(retentionSettingName, retentionDays,
                               state.plan.eventStore.eventRetentionDays > 0);
}

} // namespace das
