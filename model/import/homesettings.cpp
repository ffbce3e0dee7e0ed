#include "import/homereading.h"

#include "plan/planvalues.h"
#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// One that the plan cannot hold, such as a port that is not a number, is an issue.
void take(ImportNotes &notes, const QString &where, const HomeValue &found)
{
    notes.places.insert(where, found.place);
    const PlanValue like = *valueAt(notes.plan, where);
    if (const QVariant value = valueOfText(found.text, like); value.isValid())
        return setValueAt(notes.plan, where, value);
    if (like.value.typeId() == QMetaType::Int) // no rule takes it: the usual one would be written
        setValueAt(notes.plan, where, -1);
    notes.issues.append(
        {u"import.value"_s, Severity::Error, where,
         Text::tr("A plan cannot contain the value \"%1\"").arg(found.text),
         Text::tr("The product does not accept it either, or replaces it at the start."),
         Fix{Text::tr("Correct it there, or enter it in the plan")}, found.place});
}

void takeAgreed(ImportNotes &notes, const QString &where, const Observations &seen,
                const QString &id, const QString &what)
{
    notes.list(what, seen, true);
    if (!seen.isEmpty())
        take(notes, where, notes.agreeOn(seen, id, what, where));
}

void takeOfNodes(ImportNotes &notes, const QString &key, const QString &place)
{
    for (const Observation &each : notes.observe(place)) {
        const QString where = each.home->key() + u'/' + key;
        const std::optional<PlanValue> known = valueAt(notes.plan, where);
        if (known && !notes.places.contains(where)) {
            take(notes, where, each.value);
            notes.list(Text::tr(known->setting->label), {each}, true);
        }
    }
}

/// An edit whose value is "${spark.masterCount}" tells the setting "spark/masterCount"; of several
/// the first. Other places with a `what` are listed, and with an `issue` compared.
void takePlace(ImportNotes &notes, const EditTemplate &place)
{
    static const QRegularExpression setting(uR"(\A\$\{(\w+)\.(\w+)\}\z)"_s);
    const QRegularExpressionMatch name = setting.match(place.op.value);
    const QString key = name.captured(1) + u'/' + name.captured(2);
    const QString what = place.what.isEmpty() ? key : profileText(place.what);
    const QString id = place.issue.isEmpty() ? u"import.setting"_s : place.issue;
    if (key.startsWith("node/"_L1))
        return takeOfNodes(notes, name.captured(2), place.op.id);
    if (valueAt(notes.plan, key) && !notes.places.contains(key))
        return takeAgreed(notes, key, notes.observe(place.op.id), id, what);
    const Observations seen = place.what.isEmpty() ? Observations() : notes.observe(place.op.id);
    notes.list(what, seen, !place.op.reason.isEmpty(), place.op.defaultValue.value_or(QString()));
    if (!place.issue.isEmpty())
        notes.agreeOn(seen, id, what);
}

/// Those that no edit writes as they are.
void takeKinds(ImportNotes &notes)
{
    const auto most = [&notes](const QString &place) { return majorityOf(notes.observe(place)); };
    const HomeValue sync = most(u"sync.enabled"_s);
    take(notes, u"deploymentSync/kind"_s,
         {kSyncWords[sync.text == "true"_L1 ? 0 : 1].word, sync.place});
    if (const HomeValue store = most(u"store.events.hbase"_s); store.isThere)
        take(notes, u"eventStore/kind"_s, {recordStoreKind(store.text), store.place});
    const QString target = most(u"registry.mount.config.target"_s).text;
    if (target != kConfigMount || !usualConfigPath(notes.plan.product).isEmpty())
        notes.plan.registry.configPath = target;
    const Observations kinds = notes.observe(u"registry.mount.governance.kind"_s) +
                               notes.observe(u"registry.mount.config.kind"_s);
    if (isUnanimous(kinds) && kinds.first().value.text == "virtual"_L1)
        notes.plan.registry.mount = MountKind::Virtual;
    Observations masters = notes.observe(u"spark.master"_s);
    for (Observation &each : masters)
        each.value.text = isExternalSpark(each.value.text) ? each.value.text : QString();
    takeAgreed(notes, u"spark/master"_s, masters, u"import.spark.external"_s,
               Text::tr("the external Spark master"));
}

/// Which passwords go into the vault depends on the plan, so any that is in it tells.
void takeOfSources(ImportNotes &notes)
{
    Observations vaults;
    QMap<QString, Observations> pools;
    for (const HomeReading &home : std::as_const(notes.homes)) {
        HomeValue isUsed{textOf(false), home.sources.value(0).place};
        for (const DataSource &source : home.sources) {
            pools[source.name].append(
                {&home, {source.maxPoolSize.text.trimmed(), source.maxPoolSize.place}});
            if (!source.alias.isEmpty())
                isUsed = {textOf(true), source.place};
        }
        vaults.append({&home, isUsed});
    }
    takeAgreed(notes, u"cluster/secureVault"_s, vaults, u"import.vault.use"_s,
               Text::tr("the use of Secure Vault"));
    for (const auto &[name, seen] : pools.asKeyValueRange())
        notes.list(Text::tr("the largest pool of %1").arg(name), seen, false, u"50"_s);
}

/// Exactly one node commits (facts: subversion, synchronizer).
void takeCommitter(ImportNotes &notes)
{
    QString &committer = notes.plan.deploymentSync.autoCommitNode;
    const QString key = u"deploymentSync/autoCommitNode"_s;
    for (const auto &[home, commits] : notes.observe(u"sync.autoCommit"_s)) {
        if (commits.text == "true"_L1 && !committer.isEmpty())
            notes.add(*home, commits.place,
                      {u"import.sync.commit"_s,
                       Text::tr("%1 and %2 both commit").arg(home->id, committer),
                       Text::tr("Two nodes that commit overwrite each other's artifacts."),
                       Text::tr("Set AutoCommit to false on all but one")});
        else if (commits.text == "true"_L1 || !notes.places.contains(key))
            take(notes, key, {commits.text == "true"_L1 ? home->id : QString(), commits.place});
    }
}

} // namespace

void takeSettings(ImportNotes &notes)
{
    const Facts product = flagFactsFor(notes.profile, {}, {});
    for (const EditTemplate &place : notes.profile.places) {
        if (product.hold(place.when.split(u' ').filter(u"product."_s).join(u' ')))
            takePlace(notes, place);
    }
    takeKinds(notes);
    takeOfSources(notes);
    takeCommitter(notes);
    for (const HomeReading &home : std::as_const(notes.homes)) {
        NodePlan &node = notes.plan.nodes[home.index];
        if (node.heapSize == notes.profile.traits.heapSize || megabytesOf(node.heapSize) < 256)
            node.heapSize.clear(); // nobody chose it, or it is less than a plan may have
        // Until it starts, only HA mode tells how the others find it.
        if (home.names.hasAddressOfStart && home.isHaWorker)
            node.ip = home.at(u"ha.eventSync"_s).text;
    }
}

} // namespace das
