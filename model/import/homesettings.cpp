#include "import/homereading.h"

#include "plan/planvalues.h"
#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// One that the plan cannot hold, such as a port that is not a number, is an issue.
void take(Import &import, const QString &where, const HomeValue &found)
{
    import.places.insert(where, found.place);
    const PlanValue like = *valueAt(import.plan, where);
    if (const QVariant value = valueOfText(found.text, like); value.isValid())
        return setValueAt(import.plan, where, value);
    if (like.value.typeId() == QMetaType::Int) // no rule takes it: the usual one would be written
        setValueAt(import.plan, where, -1);
    import.issues.append(
        {u"import.value"_s, Severity::Error, where,
         Text::tr("A plan cannot contain the value \"%1\"").arg(found.text),
         Text::tr("The product does not accept it either, or replaces it at the start."),
         Fix{Text::tr("Correct it there, or enter it in the plan")}, found.place});
}

void takeAgreed(Import &import, const QString &where, const Observations &seen, const QString &id,
                const QString &what)
{
    if (!seen.isEmpty())
        take(import, where, import.agreeOn(seen, id, what, where));
}

/// An edit whose value is "${spark.masterCount}" tells the setting "spark/masterCount"; of several
/// the first.
void takeWritten(Import &import, const EditTemplate &edit)
{
    static const QRegularExpression setting(uR"(\A\$\{(\w+)\.(\w+)\}\z)"_s);
    const QRegularExpressionMatch name = setting.match(edit.op.value);
    const QString key = name.captured(1) + u'/' + name.captured(2);
    if (valueAt(import.plan, key) && !import.places.contains(key))
        takeAgreed(import, key, import.observe(edit.op.id),
                   edit.issue.isEmpty() ? u"import.setting"_s : edit.issue,
                   edit.what.isEmpty() ? key : profileText(edit.what));
    if (!key.startsWith("node/"_L1))
        return;
    for (const Observation &each : import.observe(edit.op.id)) {
        const QString where = u"nodes/%1/%2"_s.arg(each.home->index).arg(name.captured(2));
        if (const auto known = valueAt(import.plan, where);
            known && !import.places.contains(where)) {
            take(import, where, each.value);
            import.list(Text::tr(known->setting->label), {each}, true);
        }
    }
}

void takeRead(Import &import, const EditTemplate &place)
{
    Observations seen = import.observe(place.op.id);
    seen.removeIf([](const Observation &each) { return !each.value.isThere; });
    if (!place.issue.isEmpty())
        import.agreeOn(seen, place.issue, place.op.at.section(u'/', -1));
    else if (!place.what.isEmpty())
        import.list(profileText(place.what), seen, false, place.op.preset.value_or(QString()));
}

/// Those that no edit writes as they are.
void takeKinds(Import &import)
{
    Observations sync = import.observe(u"sync.enabled"_s);
    if (!sync.isEmpty()) {
        const QString key = u"deploymentSync/kind"_s;
        const HomeValue isOn = import.agreeOn(
            sync, u"import.sync"_s, Text::tr("the use of the deployment synchronizer"), key);
        take(import, key, {kSyncWords[isOn.text == "true"_L1 ? 0 : 1].word, isOn.place});
    }
    // Any other word means the analyzers' own cluster (facts: spark, master setting).
    Observations masters = import.observe(u"spark.master"_s);
    for (Observation &each : masters) {
        if (!isExternalSpark(each.value.text))
            each.value.text.clear();
    }
    takeAgreed(import, u"spark/master"_s, masters, u"import.spark.external"_s,
               Text::tr("the external Spark master"));
    // Which passwords go into the vault depends on the plan, so any that is in it tells.
    Observations vaults;
    for (const HomeReading &home : std::as_const(import.homes)) {
        const auto aliased =
            std::ranges::find_if_not(home.sources, &QString::isEmpty, &DataSource::alias);
        const bool isUsed = aliased != home.sources.end();
        if (!home.sources.isEmpty())
            vaults.append(
                {&home, {textOf(isUsed), (isUsed ? *aliased : home.sources.first()).place}});
    }
    takeAgreed(import, u"cluster/secureVault"_s, vaults, u"import.vault.use"_s,
               Text::tr("the use of Secure Vault"));
}

void takeStores(Import &import)
{
    QMap<QString, Observations> stores;
    QMap<QString, Observations> pools;
    for (const HomeReading &home : std::as_const(import.homes)) {
        for (const Store &store : home.stores)
            stores[store.name].append({&home, store.kind, store.name});
        for (const DataSource &source : home.sources)
            pools[source.name].append({&home, {source.pool.text.trimmed(), source.pool.place}});
    }
    const QString what = Text::tr("the kind of store");
    const Observations events = stores.take(u"EVENT_STORE"_s);
    takeAgreed(import, u"eventStore/kind"_s, events, u"import.store.kind"_s, what);
    for (const Observations &seen : std::as_const(stores)) {
        import.agreeOn(seen, u"import.store.kind"_s, what);
        import.list(what, seen, false, majorityOf(events).text);
    }
    for (const auto &[name, seen] : pools.asKeyValueRange())
        import.list(Text::tr("the largest pool of %1").arg(name), seen, false, u"50"_s);
}

/// Where the configuration registry lies, and how all mounts are made, where that is not as usual.
void takeMounts(Import &import)
{
    QSet<QString> kinds;
    for (const QString &path : {kGovernanceMount, kConfigMount}) {
        Observations targets;
        for (const HomeReading &home : std::as_const(import.homes)) {
            if (const Mount mount = home.mountAt(path); mount.path.isThere) {
                targets.append({&home, mount.target});
                kinds.insert(mount.overwrite.text);
            }
        }
        const QString what = Text::tr("the target of %1").arg(path);
        const QString target = import.agreeOn(targets, u"import.mount.target"_s, what).text;
        import.list(what, targets, path == kConfigMount, path);
        if (path == kConfigMount &&
            (target != path || !usualConfigPath(import.plan.product).isEmpty()))
            import.plan.registry.configPath = target;
    }
    if (kinds == QSet{u"virtual"_s})
        import.plan.registry.mount = MountKind::Virtual;
}

/// Exactly one node commits (facts: subversion, synchronizer).
void takeCommitter(Import &import)
{
    QString &committer = import.plan.deploymentSync.autoCommitNode;
    const QString key = u"deploymentSync/autoCommitNode"_s;
    for (const auto &[home, commits, of] : import.observe(u"sync.autoCommit"_s)) {
        if (commits.text == "true"_L1 && !committer.isEmpty())
            import.add(*home, commits.place,
                       {u"import.sync.commit"_s,
                        Text::tr("%1 and %2 both commit").arg(home->id, committer),
                        Text::tr("Two nodes that commit overwrite each other's artifacts."),
                        Text::tr("Set AutoCommit to false on all but one")});
        else if (commits.text == "true"_L1 || !import.places.contains(key))
            take(import, key, {commits.text == "true"_L1 ? home->id : QString(), commits.place});
    }
}

} // namespace

void takeSettings(Import &import)
{
    const Facts product = flagFactsFor(import.profile, {}, {});
    for (const EditTemplate &place : import.profile.places) {
        if (place.op.why.isEmpty())
            takeRead(import, place);
        else if (product.hold(place.when.split(u' ').filter(u"product."_s).join(u' ')))
            takeWritten(import, place);
    }
    takeKinds(import);
    takeStores(import);
    takeMounts(import);
    takeCommitter(import);
    for (const HomeReading &home : std::as_const(import.homes)) {
        NodePlan &node = import.plan.nodes[home.index];
        if (node.heapSize == import.profile.traits.heapSize || megabytesOf(node.heapSize) < 256)
            node.heapSize.clear(); // nobody chose it, or it is less than a plan may have
        // Until it starts, only HA mode tells how the others find it.
        if (home.names.hasAddressOfStart && home.isHaWorker)
            node.ip = home.at(u"ha.eventSync"_s).text;
    }
}

} // namespace das
