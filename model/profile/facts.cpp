#include "profile/facts.h"

#include "plan/planvalues.h"
#include "profile/databasefacts.h"
#include "profile/startline.h"

#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

using Items = QList<QMap<QString, QString>>;

/// What a fact may look at.
struct Source {
    const ProductProfile &profile;
    const ClusterPlan &plan;
    const NodePlan &node;
    const Secrets &secrets;
    const HomeNames &names;
    const Items &members; ///< an item for each node
};

QString trueOrFalse(bool value)
{
    return value ? u"true"_s : u"false"_s;
}

bool isOnly(const NodePlan &node, Role role)
{
    return node.roles == Roles(role);
}

/// A start ends only when this many nodes that run such tasks are up: 2, the stock value, where
/// they start together, else 1 (facts: clustering, task servers). Receivers are the first step of
/// startOrder(); an analyzer that is a receiver starts in that step too, and must not wait for one
/// of the next.
int taskServerCount(const ClusterPlan &plan)
{
    const auto count = [&plan](Roles roles) {
        return std::ranges::count_if(
            plan.nodes, [roles](const NodePlan &node) { return node.roles.testFlags(roles); });
    };
    const bool startInPairs = count(Role::Receiver) >= 2 && count(Role::Analyzer) >= 2 &&
                              count(Role::Receiver | Role::Analyzer) != 1;
    return startInPairs ? 2 : 1;
}

/// Spark's executors of most versions read the analytics datasources without the vault, on nodes
/// with the analytics engine (facts: vault, spark).
bool vaultCoversStores(const Source &from)
{
    return from.plan.cluster.secureVault &&
           (from.profile.traits.executorsReadVault || !from.node.roles.testFlag(Role::Analyzer));
}

/// Spark hands the statistics' datasource to its executors with the password, but not in AM
/// Analytics 2.0.0 (facts: vault, spark).
bool vaultCoversStatistics(const Source &from)
{
    return vaultCoversStores(from) ||
           (from.plan.cluster.secureVault && from.profile.traits.statisticsInVault);
}

bool isSvnInVault(const Source &from)
{
    return from.plan.cluster.secureVault &&
           (!from.names.isVaultEncrypted || from.names.hasSvnAlias);
}

QString svnPassword(const Source &from)
{
    return from.secrets.value(kSvnPasswordName);
}

/// Relative to the folder of the analytics server, as cipher-tool.properties names files.
QString vaultConfiguration(const Source &from)
{
    const QString folder = from.profile.analyticsFolder();
    return folder.isEmpty() ? from.profile.configuration
                            : from.profile.configuration.mid(folder.size() + 1);
}

struct TextFact {
    QLatin1StringView name;
    QString (*value)(const Source &from);
};

// What a profile may use beside the settings of the plan: what is computed.
const TextFact kTexts[] = {
    {"product.singleMode"_L1, [](const Source &from) { return from.profile.traits.singleMode; }},
    {"node.httpsPort"_L1,
     [](const Source &from) { return QString::number(9443 + from.node.portOffset); }},
    {"hbase.source"_L1, [](const Source &from) { return from.names.hbaseSource; }},
    {"svn.password"_L1,
     [](const Source &from) { return isSvnInVault(from) ? kInVault : svnPassword(from); }},
    {"vault.svnPassword"_L1, svnPassword},
    {"vault.configuration"_L1, vaultConfiguration},
    {"sync.enabled"_L1,
     [](const Source &from) {
         return trueOrFalse(from.plan.deploymentSync.kind == SyncKind::Svn);
     }},
    {"sync.autoCommit"_L1,
     [](const Source &from) {
         return trueOrFalse(from.plan.deploymentSync.kind == SyncKind::Svn &&
                            from.plan.deploymentSync.autoCommitNode == from.node.id);
     }},
    {"spark.effectiveMaster"_L1,
     [](const Source &from) {
         if (!from.plan.spark.master.isEmpty())
             return from.plan.spark.master;
         return from.names.hasLocalSpark ? u"local"_s : from.profile.traits.sparkMaster;
     }},
    {"tasks.serverCount"_L1,
     [](const Source &from) { return QString::number(taskServerCount(from.plan)); }},
};

/// Nodes that are not in the list of members become known through one that is (facts: clustering,
/// members).
bool isWellKnown(const ClusterPlan &plan, const NodePlan &node)
{
    const std::optional<Role> only = plan.cluster.wellKnownMembers;
    return !only || node.roles.testFlag(*only);
}

/// Whether the home lists all that it has to, and nobody whom the plan does not know.
bool listsMembers(const Source &from)
{
    const QSet<QString> &members = from.names.members;
    const auto endpoint = [](const NodePlan &node) {
        return node.ip + u':' + QString::number(node.port);
    };
    const auto isListed = [&](const NodePlan &node) {
        return !isWellKnown(from.plan, node) || node.id == from.node.id ||
               members.contains(endpoint(node));
    };
    if (members.isEmpty() || !std::ranges::all_of(from.plan.nodes, isListed))
        return false;
    QSet<QString> known;
    for (const NodePlan &node : from.plan.nodes)
        known.insert(endpoint(node));
    return known.contains(members);
}

struct FlagFact {
    QLatin1StringView name;
    bool (*value)(const Source &from);
};

const FlagFact kFlags[] = {
    {"product.hasFileSystem"_L1,
     [](const Source &from) { return from.profile.traits.analyticsFileSystem; }},
    {"product.hasWriteOptimizedStore"_L1,
     [](const Source &from) { return from.profile.traits.writeOptimizedStore; }},
    {"product.hasSingleMode"_L1,
     [](const Source &from) { return !from.profile.traits.singleMode.isEmpty(); }},
    {"product.hasHaPersistence"_L1,
     [](const Source &from) { return from.profile.traits.haPersistence; }},
    {"product.haPortsFollowOffset"_L1,
     [](const Source &from) { return from.profile.traits.haPortsFollowOffset; }},
    {"node.isReceiver"_L1,
     [](const Source &from) { return from.node.roles.testFlag(Role::Receiver); }},
    // Only nodes with the analytics engine read spark-defaults.conf (facts: spark, settings).
    {"node.runsSpark"_L1,
     [](const Source &from) { return from.node.roles.testFlag(Role::Analyzer); }},
    {"node.isHaWorker"_L1, [](const Source &from) { return isHaWorker(from.plan, from.node); }},
    // A dashboard node of a version without -dashboardNode (facts: launcher, role options).
    {"node.needsLauncherFlags"_L1,
     [](const Source &from) {
         return isOnly(from.node, Role::Dashboard) && !from.profile.traits.dashboardOption;
     }},
    {"eventStore.isHBase"_L1,
     [](const Source &from) { return from.plan.eventStore.kind == EventStoreKind::HBase; }},
    {"eventStore.isDatabase"_L1,
     [](const Source &from) { return from.plan.eventStore.kind == EventStoreKind::Database; }},
    {"cluster.isStandalone"_L1, [](const Source &from) { return isStandalone(from.plan); }},
    {"cluster.isMinimumHa"_L1,
     [](const Source &from) { return from.plan.pattern == Pattern::MinimumHa; }},
    {"sync.isSvn"_L1,
     [](const Source &from) { return from.plan.deploymentSync.kind == SyncKind::Svn; }},
    {"svn.hasPassword"_L1,
     [](const Source &from) { return from.secrets.contains(kSvnPasswordName); }},
    {"vault.isOn"_L1, [](const Source &from) { return from.plan.cluster.secureVault; }},
    {"vault.isEncrypted"_L1, [](const Source &from) { return from.names.isVaultEncrypted; }},
    {"svn.isInVault"_L1, isSvnInVault},
    {"vault.coversStores"_L1, vaultCoversStores},
    {"vault.coversStatistics"_L1, vaultCoversStatistics},
    // What the plan does not say, or what the home has already, stays as it is.
    {"cluster.isWka"_L1,
     [](const Source &from) { return from.plan.cluster.membership == Membership::Wka; }},
    {"cluster.listsMembers"_L1, listsMembers},
    {"node.hasAddressOfStart"_L1, [](const Source &from) { return from.names.hasAddressOfStart; }},
    {"node.isPresenter"_L1, [](const Source &from) { return from.names.isPresenter; }},
    {"node.isInHa"_L1, [](const Source &from) { return from.names.isInHa; }},
    {"eventsWo.isOpen"_L1,
     [](const Source &from) { return !from.names.settledStores.contains(u"EVENT_STORE_WO"_s); }},
    {"indexStaging.isOpen"_L1,
     [](const Source &from) {
         return !from.names.settledStores.contains(u"INDEX_STAGING_STORE"_s);
     }},
    {"fileSystem.isOpen"_L1,
     [](const Source &from) {
         return !from.names.settledStores.contains(u"analytics-file-system"_s);
     }},
    {"tasks.isTooHigh"_L1,
     [](const Source &from) {
         return from.names.taskServerCount < 0 ||
                from.names.taskServerCount > taskServerCount(from.plan);
     }},
};

struct ListFact {
    QLatin1StringView name;
    QStringList keys;
    Items (*items)(const Source &from);
};

/// `where`: the key of the plan that names them.
Items filesToCopy(const QStringList &paths, const QString &where)
{
    Items items;
    for (const QString &path : paths)
        items.append(
            {{u"path"_s, path}, {u"fileName"_s, QFileInfo(path).fileName()}, {u"where"_s, where}});
    return items;
}

/// The server makes bundles of plain libraries itself (facts: subversion, client libraries).
Items syncJars(const Source &from, bool bundles)
{
    if (from.plan.deploymentSync.kind != SyncKind::Svn)
        return {};
    QStringList paths;
    for (const QString &path : from.plan.deploymentSync.clientJars) {
        if (isSvnKitBundle(path) == bundles)
            paths.append(path);
    }
    return filesToCopy(paths, u"deploymentSync/clientJars"_s);
}

/// The well-known members as a node lists them: a pair names both, others leave themselves out.
Items members(const Source &from)
{
    const bool isPair = from.plan.pattern == Pattern::MinimumHa;
    Items items;
    for (qsizetype i = 0; i < from.members.size(); ++i) {
        const NodePlan &node = from.plan.nodes[i];
        if (isWellKnown(from.plan, node) && (isPair || node.id != from.node.id))
            items.append(from.members[i]);
    }
    return items;
}

const QList<ListFact> &listFacts()
{
    static const QList<ListFact> facts{
        {"cluster.members"_L1, {u"ip"_s, u"port"_s}, members},
        {"launcher.flags"_L1,
         {u"name"_s, u"value"_s},
         [](const Source &from) {
             Items items;
             for (const StartFlag &flag : startFlags(from.profile, from.node.roles))
                 items.append({{u"name"_s, flag.name}, {u"value"_s, flag.value}});
             return items;
         }},
        {"database.driverJars"_L1,
         {u"path"_s, u"fileName"_s},
         [](const Source &from) {
             QStringList jars;
             for (const DatabaseConnection &connection : from.plan.connections) {
                 if (!connection.driverJar.isEmpty() && !jars.contains(connection.driverJar))
                     jars.append(connection.driverJar);
             }
             return filesToCopy(jars, connectionKey("driverJar"_L1));
         }},
        {"eventProcessor.modesBeforeHa"_L1,
         {u"name"_s},
         [](const Source &from) {
             Items items;
             for (const QString &mode : from.names.modesBeforeHa)
                 items.append({{u"name"_s, mode}});
             return items;
         }},
        {"svn.bundles"_L1,
         {u"path"_s, u"fileName"_s},
         [](const Source &from) { return syncJars(from, true); }},
        {"svn.libraries"_L1,
         {u"path"_s, u"fileName"_s},
         [](const Source &from) { return syncJars(from, false); }},
    };
    return facts;
}

/// Each setting is a text, "spark.masterCount", and a flag of that name, which holds unless it is
/// empty or false.
void addSettings(Facts &facts, QLatin1StringView name, const auto &part)
{
    for (const Setting &setting : settingsOf(part)) {
        const QString key = name + u'.' + setting.key;
        const QVariant value = setting.of.read(&part);
        const QString text = textOf(value);
        facts.texts.insert(key, text);
        facts.flags.insert(key,
                           value.typeId() == QMetaType::Bool ? value.toBool() : !text.isEmpty());
    }
}

Facts factsOfCluster(const ClusterPlan &plan)
{
    Facts facts;
    addSettings(facts, "eventStore"_L1, plan.eventStore);
    addSettings(facts, "deploymentSync"_L1, plan.deploymentSync);
    addSettings(facts, "cluster"_L1, plan.cluster);
    addSettings(facts, "spark"_L1, plan.spark);
    addSettings(facts, "eventProcessor"_L1, plan.eventProcessor);
    return facts;
}

Facts flagsFrom(const Source &from, Facts facts = {})
{
    for (const FlagFact &fact : kFlags)
        facts.flags.insert(fact.name, fact.value(from));
    return facts;
}

} // namespace

bool Facts::hold(const QString &when) const
{
    const QStringList words = when.split(u' ', Qt::SkipEmptyParts);
    return std::ranges::all_of(words, [this](const QString &word) {
        return word.startsWith(u'!') ? !flags.value(word.mid(1)) : flags.value(word);
    });
}

bool isHaWorker(const ClusterPlan &plan, const NodePlan &node)
{
    int receivers = 0;
    bool isAmongFirstTwo = false;
    for (const NodePlan &other : plan.nodes) {
        if (!other.roles.testFlag(Role::Receiver))
            continue;
        isAmongFirstTwo = isAmongFirstTwo || other.id == node.id;
        if (++receivers == 2)
            return isAmongFirstTwo;
    }
    return false;
}

bool isSvnKitBundle(const QString &path)
{
    static const QRegularExpression bundle(u"(\\A|/)svnkit[^/]*(all|bundle|wso2)[^/]*\\z"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    return bundle.match(path).hasMatch();
}

Facts flagFactsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node)
{
    static const Secrets none;
    static const HomeNames names;
    return flagsFrom({profile, plan, node, none, names, {}});
}

FactsOfNodes::FactsOfNodes(const ProductProfile &profile, const ClusterPlan &plan,
                           const Secrets &secrets, const HomeNames &names)
    : m_profile(profile),
      m_plan(plan),
      m_secrets(secrets),
      m_names(names),
      m_cluster(factsOfCluster(plan))
{
    for (const NodePlan &node : plan.nodes)
        m_members.append({{u"ip"_s, node.ip}, {u"port"_s, QString::number(node.port)}});
}

Facts FactsOfNodes::of(const NodePlan &node) const
{
    const Source from{m_profile, m_plan, node, m_secrets, m_names, m_members};
    Facts facts = flagsFrom(from, m_cluster);
    addSettings(facts, "node"_L1, node);
    for (const TextFact &fact : kTexts)
        facts.texts.insert(fact.name, fact.value(from));
    addDatabaseFacts(facts, m_plan, node, m_secrets, m_names);
    for (const ListFact &fact : listFacts())
        facts.lists.insert(fact.name, fact.items(from));
    return facts;
}

Facts factsFor(const ProductProfile &profile, const ClusterPlan &plan, const NodePlan &node,
               const Secrets &secrets)
{
    const HomeNames names = stockNames(profile);
    return FactsOfNodes(profile, plan, secrets, names).of(node);
}

const FactNames &factNames()
{
    static const FactNames known = [] {
        Facts settings = factsOfCluster({});
        addSettings(settings, "node"_L1, NodePlan());
        FactNames names{settings.texts.keys(), settings.flags.keys(), {}};
        for (const TextFact &fact : kTexts)
            names.texts.append(fact.name);
        for (const FlagFact &fact : kFlags)
            names.flags.append(fact.name);
        for (const ListFact &fact : listFacts())
            names.lists.insert(fact.name, fact.keys);
        addDatabaseFactNames(names);
        return names;
    }();
    return known;
}

} // namespace das
