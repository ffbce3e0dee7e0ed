#include "import/homereading.h"

#include "plan/planvalues.h"
#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Stores a value in the plan. A value that the plan cannot hold, such as a non-numeric port, is
/// reported as an issue instead.
void importValue(ImportState &state, const QString &planKey, const HomeValue &found)
{
    state.places.insert(planKey, found.place);
    const PlanValue currentPlanValue = *valueAt(state.plan, planKey);
    if (const QVariant value = valueFromText(found.text, currentPlanValue); value.isValid())
        return setValueAt(state.plan, planKey, value);
    // Validation rejects -1, which prevents the default value from being deployed unnoticed.
    if (currentPlanValue.value.typeId() == QMetaType::Int)
        setValueAt(state.plan, planKey, -1);
    state.issues.append(
        {u"import.value"_s, Severity::Error, planKey,
         Text::tr("A plan cannot contain the value \"%1\"").arg(found.text),
         Text::tr("The product does not accept it either, or replaces it at the start."),
         Fix{Text::tr("Correct it there, or enter it in the plan")}, found.place});
}

void importMajorityValue(ImportState &state, const QString &planKey,
                         const Observations &observations, const QString &issueId,
                         const QString &settingName)
{
    state.addToSummary(settingName, observations, true);
    if (!observations.isEmpty())
        importValue(state, planKey,
                    state.resolveByMajority(observations, issueId, settingName, planKey));
}

void importPerNodeValue(ImportState &state, const QString &key, const QString &editId)
{
    for (const Observation &observation : state.observe(editId)) {
        const QString planKey = observation.home->nodeKey() + u'/' + key;
        const std::optional<PlanValue> planValue = valueAt(state.plan, planKey);
        if (planValue && !state.places.contains(planKey)) {
            importValue(state, planKey, observation.value);
            state.addToSummary(Text::tr(planValue->setting->label), {observation}, true);
        }
    }
}

/// Imports the value at one place of the profile. An edit that writes "${spark.masterCount}"
/// supplies the setting "spark/masterCount", and the first such edit wins. Any other place is
/// listed in the summary if it has a display name, and compared across nodes if it also has an
/// issue ID.
void importPlace(ImportState &state, const EditTemplate &place)
{
    static const QRegularExpression setting(uR"(\A\$\{(\w+)\.(\w+)\}\z)"_s);
    const QRegularExpressionMatch name = setting.match(place.op.value);
    const QString key = name.captured(1) + u'/' + name.captured(2);
    const QString settingName = place.what.isEmpty() ? key : profileText(place.what);
    const QString issueId = place.issue.isEmpty() ? u"import.setting"_s : place.issue;
    if (key.startsWith("node/"_L1))
        return importPerNodeValue(state, name.captured(2), place.op.id);
    if (valueAt(state.plan, key) && !state.places.contains(key))
        return importMajorityValue(state, key, state.observe(place.op.id), issueId, settingName);
    const Observations observations =
        place.what.isEmpty() ? Observations() : state.observe(place.op.id);
    state.addToSummary(settingName, observations, !place.op.reason.isEmpty(),
                       place.op.defaultValue.value_or(QString()));
    if (!place.issue.isEmpty())
        state.resolveByMajority(observations, issueId, settingName);
}

/// Imports the settings that no edit writes literally, such as the kind of event store.
void importDerivedSettings(ImportState &state)
{
    const auto majorityValue = [&state](const QString &editId) {
        return majorityOf(state.observe(editId));
    };
    const HomeValue sync = majorityValue(u"sync.enabled"_s);
    importValue(state, u"deploymentSync/kind"_s,
                {kSyncWords[sync.text == "true"_L1 ? 0 : 1].word, sync.place});
    if (const HomeValue store = majorityValue(u"store.events.hbase"_s); store.isThere)
        importValue(state, u"eventStore/kind"_s, {recordStoreKind(store.text), store.place});
    const QString target = majorityValue(u"registry.mount.config.target"_s).text;
    if (target != kConfigMount || !defaultConfigPath(state.plan.product).isEmpty())
        state.plan.registry.configPath = target;
    const Observations kinds = state.observe(u"registry.mount.governance.kind"_s) +
                               state.observe(u"registry.mount.config.kind"_s);
    if (isUnanimous(kinds) && kinds.first().value.text == "virtual"_L1)
        state.plan.registry.mount = MountKind::Virtual;
    Observations masters = state.observe(u"spark.master"_s);
    for (Observation &observation : masters)
        observation.value.text =
            isExternalSpark(observation.value.text) ? observation.value.text : QString();
    importMajorityValue(state, u"spark/master"_s, masters, u"import.spark.external"_s,
                        Text::tr("the external Spark master"));
}

/// Imports the use of Secure Vault and lists non-default pool sizes. One aliased password is enough
/// to detect the vault, because the plan determines which passwords go into it.
void importDatasourceSettings(ImportState &state)
{
    Observations vaultUsage;
    QMap<QString, Observations> pools;
    for (const HomeReading &home : std::as_const(state.homes)) {
        HomeValue usesVault{valueToText(false), home.sources.value(0).place};
        for (const DataSource &source : home.sources) {
            pools[source.name].append(
                {&home, {source.maxPoolSize.text.trimmed(), source.maxPoolSize.place}});
            if (!source.alias.isEmpty())
                usesVault = {valueToText(true), source.place};
        }
        vaultUsage.append({&home, usesVault});
    }
    importMajorityValue(state, u"cluster/secureVault"_s, vaultUsage, u"import.vault.use"_s,
                        Text::tr("the use of Secure Vault"));
    for (const auto &[name, observations] : pools.asKeyValueRange())
        state.addToSummary(Text::tr("the largest pool of %1").arg(name), observations, false,
                           u"50"_s);
}

/// Imports the node that commits artifacts to Subversion, and reports any further one. Exactly one
/// node may commit (facts: subversion, synchronizer).
void importCommitterNode(ImportState &state)
{
    QString &committer = state.plan.deploymentSync.autoCommitNode;
    const QString key = u"deploymentSync/autoCommitNode"_s;
    for (const auto &[home, commits] : state.observe(u"sync.autoCommit"_s)) {
        if (commits.text == "true"_L1 && !committer.isEmpty())
            state.addIssue(*home, commits.place,
                           {u"import.sync.commit"_s,
                            Text::tr("%1 and %2 both commit").arg(home->id, committer),
                            Text::tr("Two nodes that commit overwrite each other's artifacts."),
                            Text::tr("Set AutoCommit to false on all but one")});
        else if (commits.text == "true"_L1 || !state.places.contains(key))
            importValue(state, key,
                        {commits.text == "true"_L1 ? home->id : QString(), commits.place});
    }
}

} // namespace

void importSettings(ImportState &state)
{
    const Facts product = flagFactsFor(state.profile, {}, {});
    for (const EditTemplate &place : state.profile.places) {
        if (product.satisfies(place.when.split(u' ').filter(u"product."_s).join(u' ')))
            importPlace(state, place);
    }
    importDerivedSettings(state);
    importDatasourceSettings(state);
    importCommitterNode(state);
    for (const HomeReading &home : std::as_const(state.homes)) {
        NodePlan &node = state.plan.nodes[home.nodeIndex];
        // Ignore the product's default heap size and any size below the plan's minimum.
        if (node.heapSize == state.profile.traits.heapSize || megabytesOf(node.heapSize) < 256)
            node.heapSize.clear();
        // Before a container starts, only its HA settings contain the node's real address.
        if (home.names.setsAddressAtStartup && home.isHaWorker)
            node.ip = home.valueFor(u"ha.eventSync"_s).text;
    }
}

} // namespace das
