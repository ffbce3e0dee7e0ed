#include "import/homereading.h"

#include "import/planneddatabases.h"
#include "plan/planvalues.h"
#include "support/text.h"

#include <QFileInfo>
#include <QHash>

#include <algorithm>
#include <array>

namespace das {

namespace {

/// Which of the homes say something by a value: the others do not read it.
enum class AppliesTo : quint8 {
    All,
    HaWorkers,
    Analyzers,   ///< only they read spark-defaults.conf (facts: spark, settings)
    Synchronized ///< where the deployment synchronizer is on
};

/// A value of the plan that all homes share, databases apart.
struct SharedRow {
    QLatin1StringView key; ///< of the plan
    const char *id;
    const char *what;            ///< to be translated
    QLatin1StringView edit = {}; ///< that writes it; empty: the stores' datasources tell it
    AppliesTo appliesTo = AppliesTo::All;
    bool isTrimmed = false; ///< by the product
};
constexpr std::array kSharedRows{
    SharedRow{"cluster/domain"_L1, "import.domain", QT_TRANSLATE_NOOP("das", "the cluster domain"),
              "clustering.domain"_L1},
    SharedRow{"eventStore/kind"_L1, "import.store.kind",
              QT_TRANSLATE_NOOP("das", "the kind of store")},
    SharedRow{"eventStore/hbaseMaster"_L1, "import.hbase.master",
              QT_TRANSLATE_NOOP("das", "the HBase master")},
    SharedRow{"eventStore/zookeeperQuorum"_L1, "import.hbase.quorum",
              QT_TRANSLATE_NOOP("das", "the ZooKeeper quorum")},
    SharedRow{"eventStore/zookeeperPort"_L1, "import.hbase.port",
              QT_TRANSLATE_NOOP("das", "the ZooKeeper port")},
    SharedRow{"eventStore/znodeParent"_L1, "import.hbase.znode",
              QT_TRANSLATE_NOOP("das", "the ZooKeeper node of HBase")},
    SharedRow{"eventStore/hdfs"_L1, "import.hdfs.url",
              QT_TRANSLATE_NOOP("das", "the HDFS address")},
    SharedRow{"eventStore/dfsDataDir"_L1, "import.hdfs.folder",
              QT_TRANSLATE_NOOP("das", "the HDFS data folder")},
    SharedRow{"deploymentSync/kind"_L1, "import.sync",
              QT_TRANSLATE_NOOP("das", "the use of the deployment synchronizer"),
              "sync.enabled"_L1},
    SharedRow{"deploymentSync/url"_L1, "import.sync.url",
              QT_TRANSLATE_NOOP("das", "the Subversion repository"), "sync.url"_L1,
              AppliesTo::Synchronized},
    SharedRow{"deploymentSync/user"_L1, "import.sync.user",
              QT_TRANSLATE_NOOP("das", "the Subversion user"), "sync.user"_L1,
              AppliesTo::Synchronized},
    SharedRow{"deploymentSync/appendTenantId"_L1, "import.sync.tenant",
              QT_TRANSLATE_NOOP("das", "the use of a folder for each tenant"),
              "sync.appendTenantId"_L1, AppliesTo::Synchronized},
    SharedRow{"cluster/secureVault"_L1, "import.vault.use",
              QT_TRANSLATE_NOOP("das", "the use of Secure Vault")},
    SharedRow{"spark/master"_L1, "import.spark.external",
              QT_TRANSLATE_NOOP("das", "the external Spark master"), "spark.master"_L1,
              AppliesTo::Analyzers, true},
    SharedRow{"spark/masterCount"_L1, "import.spark.master-count",
              QT_TRANSLATE_NOOP("das", "the number of Spark masters"), "spark.masterCount"_L1,
              AppliesTo::Analyzers, true},
    SharedRow{"spark/symbolicLink"_L1, "import.spark.link",
              QT_TRANSLATE_NOOP("das", "the symbolic link"), "spark.symbolicLink"_L1,
              AppliesTo::Analyzers},
    SharedRow{"eventProcessor/persistence"_L1, "import.ha.persistence",
              QT_TRANSLATE_NOOP("das", "the persistence of HA mode"), "ha.persistence"_L1,
              AppliesTo::HaWorkers, true},
};

bool speaks(const HomeReading &home, AppliesTo appliesTo, const ProductTraits &traits)
{
    switch (appliesTo) {
    case AppliesTo::All:
        return true;
    case AppliesTo::HaWorkers:
        return traits.haPersistence && home.isHaWorker;
    case AppliesTo::Analyzers:
        return home.roles.testFlag(Role::Analyzer);
    case AppliesTo::Synchronized:
        return home.isSynchronized();
    }
    return false;
}

HomeValue valueOf(const HomeReading &home, const SharedRow &row)
{
    HomeValue value = home.at(row.edit);
    if (row.isTrimmed)
        value.text = value.text.trimmed();
    value.text = withoutUrlPassword(value.text);
    // Any other word means the analyzers' own cluster (facts: spark, master setting).
    if (row.key == "spark/master"_L1 && !value.text.startsWith("spark://"_L1))
        value.text.clear();
    return value;
}

/// Which passwords are there to go into the vault depends on the plan, so any that is in it tells.
void seeVault(qsizetype node, ImportNotes &notes)
{
    const QList<DataSource> &sources = notes.homes[node].sources;
    if (sources.isEmpty())
        return;
    const auto aliased = std::ranges::find_if_not(sources, &QString::isEmpty, &DataSource::alias);
    const bool isInUse = aliased != sources.end();
    notes.see(
        node, u"cluster/secureVault"_s,
        {isInUse ? u"true"_s : u"false"_s, isInUse ? aliased->place : sources.first().place, true});
}

void seeSharedValues(ImportNotes &notes)
{
    for (const qsizetype node : notes.configured()) {
        const HomeReading &home = notes.homes[node];
        for (const SharedRow &row : kSharedRows) {
            if (!row.edit.isEmpty() && speaks(home, row.appliesTo, notes.profile.traits))
                notes.see(node, row.key, valueOf(home, row));
        }
        seeVault(node, notes);
    }
}

/// The plan's word for what Enabled of the deployment synchronizer says.
QString syncKindOf(const QString &enabled)
{
    return kSyncWords[enabled == "true"_L1 ? 0 : 1].word;
}

/// "the driver class of WSO2_DAS_REG"
QString nameOf(const SharedValue &value, const Observation &observation)
{
    return observation.of.isEmpty() ? value.what
                                    : Text::tr("%1 of %2").arg(value.what, observation.of);
}

/// The nodes that say `value`, by name where they are few.
QString nodesWithValue(const QList<Observation> &observations, const QString &value,
                       qsizetype without, const QList<HomeReading> &homes)
{
    QStringList ids;
    for (const Observation &observation : observations) {
        if (observation.value.text == value && observation.node != without &&
            !ids.contains(homes[observation.node].id))
            ids.append(homes[observation.node].id);
    }
    if (ids.isEmpty())
        return Text::tr("elsewhere on the node");
    constexpr qsizetype kNamed = 2;
    return ids.size() <= kNamed ? Text::tr("on %1").arg(ids.join(u", "_s))
                                : Text::tr("on %1 others").arg(ids.size());
}

Issue disagreement(const SharedValue &row, const Observation &observation, const QString &agreed,
                   const ImportNotes &notes)
{
    const QString others =
        nodesWithValue(notes.observations.value(row.key), agreed, observation.node, notes.homes);
    const QString message = Text::tr(R"(%1: %2 is "%3", but "%4" %5)")
                                .arg(notes.homes[observation.node].id, nameOf(row, observation),
                                     observation.value.text, agreed, others);
    const QString label = Text::tr("Set \"%1\" there, or this value on all others").arg(agreed);
    const QString where = row.where.isEmpty() ? nodeWhere(observation.node) : row.where;
    return {QString::fromLatin1(row.id),
            Severity::Error,
            where,
            message,
            Text::tr("All nodes must have the same."),
            {label},
            observation.value.place};
}

} // namespace

void takeValue(ClusterPlan &plan, const QString &where, const HomeValue &found, ImportNotes &notes)
{
    notes.places.insert(where, found.place);
    if (const QVariant value = valueOfText(found.text, *valueAt(plan, where)); value.isValid())
        return setValueAt(plan, where, value);
    if (valueAt(plan, where)->value.typeId() == QMetaType::Int)
        setValueAt(plan, where, -1); // which no rule takes: the usual number would be written there
    notes.find({u"import.value"_s,
                Severity::Error,
                where,
                Text::tr("A plan cannot contain the value \"%1\"").arg(found.text),
                Text::tr("The product does not accept it either, or replaces it at the start."),
                {Text::tr("Correct it there, or enter it in the plan")},
                found.place});
}

QString majorityOf(const QList<Observation> &observations)
{
    QHash<QString, qsizetype> counts;
    for (const Observation &observation : observations)
        ++counts[observation.value.text];
    const auto best =
        std::ranges::max_element(observations, {}, [&counts](const Observation &observation) {
            return counts.value(observation.value.text);
        });
    return best == observations.end() ? QString() : best->value.text;
}

std::optional<QString> agreeOn(const SharedValue &value, ImportNotes &notes)
{
    const QList<Observation> observations = notes.observations.value(value.key);
    if (observations.isEmpty())
        return std::nullopt;
    QString agreed = majorityOf(observations);
    const auto first =
        std::ranges::find_if(observations, [&agreed](const Observation &observation) {
            return observation.value.text == agreed;
        });
    notes.places.insert(value.key, first->value.place);
    QList<Observation> agreeing = observations;
    agreeing.removeIf([&agreed](const Observation &each) { return each.value.text != agreed; });
    if (!agreed.isEmpty() && value.key != "mount"_L1 + agreed) // onto its own path is no news
        notes.settings.append(
            settingOf(nameOf(value, *first), agreeing, notes, !value.where.isEmpty()));
    for (const Observation &observation : observations) {
        // The same slip in several places of a home has one cause.
        const QStringList cause{QString::fromLatin1(value.id), observation.value.text, agreed,
                                QString::number(observation.node)};
        if (observation.value.text == agreed || value.mayDiffer)
            continue;
        const Place &place = observation.value.place;
        if (const auto told = notes.causes.constFind(cause); told == notes.causes.cend()) {
            notes.causes.insert(cause, notes.issues.size());
            notes.find(disagreement(value, observation, agreed, notes));
        } else if (!notes.isTold(place)) {
            notes.issues[*told].fix.label += u". "_s + Text::tr("Also in %1, line %2")
                                                           .arg(QFileInfo(place.file).fileName())
                                                           .arg(place.line);
            notes.alsoTold.append(place);
        }
    }
    return agreed;
}

void agreeOnPlan(ClusterPlan &plan, ImportNotes &notes)
{
    seeSharedValues(notes);
    for (const SharedRow &row : kSharedRows) {
        const auto agreed = agreeOn({row.key, row.id, Text::tr(row.what), row.key}, notes);
        if (agreed)
            takeValue(plan, row.key,
                      {row.key == "deploymentSync/kind"_L1 ? syncKindOf(*agreed) : *agreed,
                       notes.places.value(row.key)},
                      notes);
    }
    // What plans do not speak of must be the same on all nodes too.
    for (const QString &name : {u"shardCount"_s, u"indexReplicationFactor"_s}) {
        const QString key = u"index."_s + name; // (facts: event store, shards)
        for (const qsizetype node : notes.configured()) {
            HomeValue value = notes.homes[node].at(key);
            value.text = value.text.trimmed();
            if (value.isThere)
                notes.see(node, key, value);
        }
        const QList<HomeSetting> settings = notes.settings; // no news where all agree
        agreeOn({key, "import.index", name, {}}, notes);
        notes.settings = settings;
    }
    for (const QString &key : notes.observations.keys()) {
        if (key.startsWith(kStoreKey))
            agreeOn({key, "import.store.kind", Text::tr("the kind of store"), {}}, notes);
        else if (key.startsWith("mount/"_L1))
            agreeOn({key, "import.mount.target", Text::tr("the target of %1").arg(key.mid(5)), {}},
                    notes);
    }
}

} // namespace das
