#include "operate/import/importedhome.h"

#include "base/plan/planvalues.h"
#include "base/plan/timezones.h"
#include "base/support/text.h"
#include "setup/change/timezonesettings.h"
#include "setup/change/vaultnotes.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Stores a value in the plan. A value that the plan cannot hold, such as a non-numeric port, is
/// reported as an issue instead.
void storeValueInPlan(ImportState &state, const QString &planKey,
                      const ConfigValue &configuredValue)
{
    state.fileLocationByPlanKey.insert(planKey, configuredValue.place);
    const PlanValue currentPlanValue = valueAt(state.plan, planKey).value();
    if (const QVariant value = valueFromText(configuredValue.text, currentPlanValue);
        value.isValid())
        return setValueAt(state.plan, planKey, value);
    // Store -1 for an unreadable number, so that validation fails. Otherwise the plan would keep
    // its default value and deploy it unnoticed.
    if (currentPlanValue.value.typeId() == QMetaType::Int)
        setValueAt(state.plan, planKey, -1);
    state.issues.append(
        {.id = u"import.value"_s,
         .where = planKey,
         .message = Text::tr("A plan cannot contain the value \"%1\"").arg(configuredValue.text),
         .detail = Text::tr("The product does not accept it either, or replaces it at the start."),
         .fix = {.label = Text::tr("Correct it there, or enter it in the plan")},
         .place = configuredValue.place,
         .flags = IssueFlag::ExplainsOthers | IssueFlag::AlsoWithoutCluster});
}

void importMajorityValue(ImportState &state, const QString &planKey, const NodeValues &nodeValues,
                         const QString &issueId, const QString &settingName)
{
    state.addImportSummaryRows(settingName, nodeValues, true);
    if (!nodeValues.isEmpty())
        storeValueInPlan(state, planKey,
                         state.resolveByMajority(nodeValues, issueId, settingName, planKey));
}

void importSettingForEachNode(ImportState &state, const QString &key, const QString &settingId)
{
    for (const NodeValue &nodeValue : state.collectNodeValues(settingId)) {
        const QString planKey = nodeValue.home->nodePlanKey() + u'/' + key;
        const std::optional<PlanValue> planValue = valueAt(state.plan, planKey);
        if (planValue && !state.fileLocationByPlanKey.contains(planKey)) {
            storeValueInPlan(state, planKey, nodeValue.value);
            state.addImportSummaryRows(Text::tr(planValue->setting->label), {nodeValue}, true);
        }
    }
}

/// Imports one setting from the nodes' files into the plan. The value of `editRule` says where to
/// store the setting. For example, "${spark.masterCount}" selects the plan's field
/// "spark/masterCount".
///
/// If the plan has no field for the setting, the setting may still appear in the import summary and
/// be compared across the nodes.
void importSettingOfEditRule(ImportState &state, const EditRule &editRule)
{
    static const QRegularExpression placeholderRegex(uR"(\A\$\{(\w+)\.(\w+)\}\z)"_s);
    const QRegularExpressionMatch placeholderMatch = placeholderRegex.match(editRule.op.value);
    const QString key = placeholderMatch.captured(1) + u'/' + placeholderMatch.captured(2);
    const QString settingName =
        editRule.displayName.isEmpty() ? key : translateProfileText(editRule.displayName);
    const QString issueId = editRule.issueId.isEmpty() ? u"import.setting"_s : editRule.issueId;
    if (key.startsWith("node/"_L1))
        return importSettingForEachNode(state, placeholderMatch.captured(2), editRule.op.id);
    if (valueAt(state.plan, key) && !state.fileLocationByPlanKey.contains(key))
        return importMajorityValue(state, key, state.collectNodeValues(editRule.op.id), issueId,
                                   settingName);
    const NodeValues nodeValues =
        editRule.displayName.isEmpty() ? NodeValues() : state.collectNodeValues(editRule.op.id);
    state.addImportSummaryRows(settingName, nodeValues, !editRule.op.reason.isEmpty(),
                               editRule.op.defaultValue.value_or(QString()));
    if (!editRule.issueId.isEmpty())
        state.resolveByMajority(nodeValues, issueId, settingName);
}

/// Imports the plan settings that do not appear literally in the configuration files and must be
/// inferred, such as the kind of event store.
void inferImplicitPlanSettings(ImportState &state)
{
    const auto majorityValue = [&state](const QString &settingId) {
        return mostCommonValue(state.collectNodeValues(settingId));
    };
    const ConfigValue syncEnabledValue = majorityValue(u"sync.enabled"_s);
    storeValueInPlan(state, u"deploymentSync/kind"_s,
                     {kSyncKindKeywords[syncEnabledValue.text == "true"_L1 ? 0 : 1].word,
                      syncEnabledValue.place});
    if (const ConfigValue store = majorityValue(u"store.events.hbase"_s); store.exists)
        storeValueInPlan(state, u"eventStore/kind"_s, {recordStoreKind(store.text), store.place});
    const QString configMountTarget = majorityValue(u"registry.mount.config.target"_s).text;
    if (configMountTarget != kConfigMountPath ||
        !defaultConfigRegistryPath(state.plan.product).isEmpty())
        state.plan.registry.configPath = configMountTarget;
    NodeValues sparkMasterValues = state.collectNodeValues(u"spark.master"_s);
    for (NodeValue &nodeValue : sparkMasterValues)
        nodeValue.value.text =
            isExternalSparkUrl(nodeValue.value.text) ? nodeValue.value.text : QString();
    importMajorityValue(state, u"spark/master"_s, sparkMasterValues, u"import.spark.external"_s,
                        Text::tr("the external Spark master"));
}

void importNameNodes(ImportState &state)
{
    NodeValues values;
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        if (const QStringList nameNodes = nameNodesIn(home.names.hdfsProperties);
            !nameNodes.isEmpty())
            values.append(
                {&home, {nameNodes.join(u','), home.settingValue(u"hdfsFs.url"_s).place}});
    }
    importMajorityValue(state, u"eventStore/nameNodes"_s, values, u"import.hdfs.url"_s,
                        Text::tr("the NameNodes"));
}

/// Returns true if all nodes are already configured to store events with MySQL's InnoDB engine.
/// Returns false if the InnoDB option (eventStore/innoDb) does not apply to this cluster.
bool allNodesStoreEventsInInnoDb(const ImportState &state)
{
    ClusterPlan plan = state.plan;
    plan.eventStore.innoDb = true;
    const InstalledSettings names = state.homes.value(0).names;
    const TemplateVariables variables =
        TemplateVariableBuilder(state.profile, plan, {}, names).forNode({});
    bool hasEffect = false;
    for (const EditRule &editRule : state.profile.settingRules) {
        if (!editRule.condition.split(u' ').contains("eventStore.innoDb"_L1) ||
            !variables.satisfies(editRule.condition))
            continue;
        const NodeValues storageEngineValues = state.collectNodeValues(editRule.op.id);
        if (!haveAllNodesSameValue(storageEngineValues) ||
            storageEngineValues.first().value.text != editRule.op.value)
            return false;
        hasEffect = true;
    }
    return hasEffect;
}

/// Returns true if all nodes have the fixed values of the edits that the plan's `key` asks for, or
/// if all have stored a plan with that key. Without it, a deployment would take those edits back.
bool haveAllNodesClosed(const ImportState &state, const QString &key)
{
    const auto hasStoredKey = [&key](const ImportedInstallation &home) {
        return home.storedPlan && valueAt(*home.storedPlan, key).value().value.toBool();
    };
    if (std::ranges::all_of(state.homes, hasStoredKey))
        return true;
    const QString flag = QString(key).replace(u'/', u'.');
    bool hasEffect = false;
    for (const EditRule &rule : state.profile.settingRules) {
        if (!rule.condition.split(u' ').contains(flag))
            continue;
        for (const NodeValue &nodeValue : state.collectNodeValues(rule.op.id)) {
            if (nodeValue.value.text != rule.op.value)
                return false;
            hasEffect = true;
        }
    }
    return hasEffect;
}

/// Gives the plan the safe values that the nodes have. The guard is only in what DAS Setup writes.
void importSafeValues(ImportState &state)
{
    for (const QString &key : {u"security/closeSparkPage"_s, u"security/closeUnusedServers"_s,
                               u"security/closeJmx"_s, u"security/closePlainHttp"_s})
        setValueAt(state.plan, key, haveAllNodesClosed(state, key));
    SecurityPlan &security = state.plan.security;
    // The filter for Spark's pages would be a change, unless a deployment has written it.
    const auto filtersPages = [](const NodeValue &filter) { return !filter.value.text.isEmpty(); };
    if (conditionFlagsFor(state.profile, state.plan, {}).satisfies(u"spark.filtersPages"_s))
        security.closesUnusedServers =
            std::ranges::all_of(state.collectNodeValues(u"closed.sparkFilter"_s), filtersPages);
    security.hasClusterPassword = security.clusterPasswordExists =
        std::ranges::any_of(state.homes, [](const ImportedInstallation &home) {
            return home.settingValue(u"members.password"_s).exists;
        });
    state.plan.cluster.closesEventPorts = true;
}

/// Imports the time zone if all servers and all of Spark's executors have the same one. Otherwise
/// the plan gets none, so that it changes no node.
void importTimeZone(ImportState &state)
{
    NodeValues values = state.collectNodeValues(kServerTimeZoneEditId);
    values.removeIf([&state](const NodeValue &value) {
        return bytesOrEmpty(*value.home->pack, state.profile.launcher).isEmpty();
    });
    values += state.collectNodeValues(kExecutorTimeZoneEditId);
    const auto named = std::ranges::find_if(
        values, [](const NodeValue &value) { return !value.value.text.isEmpty(); });
    if (named == values.end())
        return;
    if (haveAllNodesSameValue(values) && javaTimeZoneNames().contains(named->value.text))
        return importMajorityValue(state, u"cluster/timeZone"_s, {*named}, {},
                                   Text::tr("the time zone"));
    state.addIssue(
        *named->home, named->value.place,
        {u"import.time-zone"_s,
         Text::tr("%1 sets the time zone %2, which the plan does not take over")
             .arg(named->home->id, named->value.text),
         Text::tr("A plan has a time zone only if the files give the same valid name to all "
                  "servers and to Spark's executors. Different zones destroy the daily sums."),
         Text::tr("Enter the time zone in the plan, unless all hosts have it"), Severity::Warning});
}

const QString kSparkCodecEditId = u"spark.compressionCodec"_s;

/// Imports Spark's codec if all nodes have the same one. Different codecs are no fault,
/// because the executors use that of Spark's leader. In that case the plan names no codec, so that
/// a deployment changes no node.
void importSparkCodec(ImportState &state)
{
    NodeValues values;
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        if (home.plannedRoles().testFlag(Role::Analyzer))
            values.append({&home, home.settingValue(kSparkCodecEditId)});
    }
    if (haveAllNodesSameValue(values))
        importMajorityValue(state, u"spark/compressionCodec"_s, values, {},
                            Text::tr("the compression codec of Spark"));
}

/// Detects whether the nodes use Secure Vault, and adds non-default connection pool sizes to the
/// import summary. Warns of backups that have the vault's passwords in plain text.
void importDatasourceSettings(ImportState &state)
{
    NodeValues secureVaultSettingOfEachNode;
    QMap<QString, NodeValues> poolSizesByDatasource;
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        for (const InstalledDatasource &source : home.datasources)
            poolSizesByDatasource[source.name].append(
                {&home, {source.maxPoolSize.text.trimmed(), source.maxPoolSize.place}});
        const bool hasVault = home.inspection.hasSecureVault;
        secureVaultSettingOfEachNode.append(
            {&home, {valueToText(hasVault), home.datasources.value(0).place}});
        if (hasVault && doBackupsRevealVault(state.profile, *home.pack))
            state.addIssue(home, {home.path},
                           {u"import.vault.backups"_s,
                            Text::tr("%1 has backups from before Secure Vault").arg(home.id),
                            QString(), plainBackupsAdvice(), Severity::Warning});
    }
    importMajorityValue(state, u"cluster/secureVault"_s, secureVaultSettingOfEachNode,
                        u"import.vault.use"_s, Text::tr("the use of Secure Vault"));
    for (const auto &[name, nodeValues] : poolSizesByDatasource.asKeyValueRange())
        state.addImportSummaryRows(Text::tr("maxActive (%1)").arg(name), nodeValues, false,
                                   u"50"_s);
}

/// Imports the first node that commits artifacts to Subversion. Other committing nodes are
/// reported, because exactly one node may commit (facts: subversion, synchronizer).
void importSvnCommitterNode(ImportState &state)
{
    QString &committerNodeId = state.plan.deploymentSync.autoCommitNodeId;
    const QString key = u"deploymentSync/autoCommitNode"_s;
    for (const auto &[home, autoCommitValue] : state.collectNodeValues(u"sync.autoCommit"_s)) {
        if (autoCommitValue.text == "true"_L1 && !committerNodeId.isEmpty())
            state.addIssue(*home, autoCommitValue.place,
                           {u"import.sync.commit"_s,
                            Text::tr("%1 and %2 both commit").arg(home->id, committerNodeId),
                            Text::tr("Two nodes that commit overwrite each other's artifacts."),
                            Text::tr("Set AutoCommit to false on all but one")});
        else if (autoCommitValue.text == "true"_L1 || !state.fileLocationByPlanKey.contains(key))
            storeValueInPlan(
                state, key,
                {autoCommitValue.text == "true"_L1 ? home->id : QString(), autoCommitValue.place});
    }
}

} // namespace

void importSettings(ImportState &state)
{
    const TemplateVariables productFeatureFlags = conditionFlagsFor(state.profile, {}, {});
    const QStringList idsImportedOnlyIfEqual{kServerTimeZoneEditId, kExecutorTimeZoneEditId,
                                             kSparkCodecEditId};
    for (const EditRule &editRule : state.profile.settingRules) {
        if (!idsImportedOnlyIfEqual.contains(editRule.op.id) &&
            productFeatureFlags.satisfies(
                editRule.condition.split(u' ').filter(u"product."_s).join(u' ')))
            importSettingOfEditRule(state, editRule);
    }
    inferImplicitPlanSettings(state);
    importNameNodes(state);
    importTimeZone(state);
    importSparkCodec(state);
    state.plan.eventStore.innoDb = allNodesStoreEventsInInnoDb(state);
    importSafeValues(state);
    importDatasourceSettings(state);
    importSvnCommitterNode(state);
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        NodePlan &node = state.plan.nodes[home.nodeIndex];
        // Ignore the product's default heap size and any size below the plan's minimum.
        if (node.heapSize == state.profile.traits.heapSize ||
            heapSizeInMegabytes(node.heapSize) < 256)
            node.heapSize.clear();
        // Some container images set the cluster address only at startup. In that case, take the
        // node's IP address from its high-availability settings.
        if (home.names.isLocalMemberHostPlaceholder && home.isHaWorker)
            node.ip = home.settingValue(u"ha.eventSync"_s).text;
    }
}

} // namespace das
