#include "plan/databases.h"
#include "plan/databaseservers.h"
#include "profile/profilecatalog.h"
#include "support/text.h"
#include "validate/rules.h"
#include "validate/ruletools.h"

#include <algorithm>
#include <vector>

namespace das {

namespace {

/// A pack or home that the plan starts from, and how texts call it.
struct SurveyedPack {
    const PackSurvey &survey;
    QString where;
    QString name;        ///< "the pack", "receiver1's home"
    qsizetype node = -1; ///< index of the home's node; -1: the stock pack

    bool isHome() const { return node >= 0; }
};

/// The packs of the plan's product.
std::vector<SurveyedPack> packsOf(const RuleInput &input)
{
    std::vector<SurveyedPack> packs;
    if (input.profile == nullptr)
        return packs;
    const auto add = [&](const PackSurvey &survey, const QString &where, const QString &name,
                         qsizetype node) {
        if (survey.isUsable() && survey.productId == input.profile->id)
            packs.push_back({survey, where, name, node});
    };
    if (input.packs.source)
        add(*input.packs.source, u"source"_s, Text::tr("The product pack"), -1);
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const auto home = input.packs.homes.constFind(input.plan.nodes[i].filesPath());
        if (home != input.packs.homes.constEnd())
            add(*home, nodeKey(i, "home"_L1),
                Text::tr("The installation folder of %1").arg(nodeLabel(input.plan, i)), i);
    }
    return packs;
}

QString titleOf(const QString &productId)
{
    const ProductProfile *profile = profileById(productId);
    return profile == nullptr ? productId : profile->title;
}

void sourceUnusable(const RuleInput &input, Issues &issues)
{
    if (input.packs.source && !input.packs.source->isUsable())
        issues.add(u"source"_s, Text::tr("The product pack cannot be used"),
                   input.packs.source->problem,
                   byHand(Text::tr("Choose the pack of a supported product")));
}

void sourceOfOther(const RuleInput &input, Issues &issues)
{
    const std::optional<PackSurvey> &source = input.packs.source;
    if (!source || !source->isUsable() || source->productId == input.plan.product ||
        input.plan.product.isEmpty())
        return;
    issues.add(u"source"_s,
               Text::tr("The product pack is %1, but the plan is for %2")
                   .arg(titleOf(source->productId), titleOf(input.plan.product)),
               Text::tr("The files differ between versions."),
               {Text::tr("Change the plan to %1").arg(titleOf(source->productId)),
                [id = source->productId](ClusterPlan &plan) { plan.product = id; }});
}

void sourceIncomplete(const RuleInput &input, Issues &issues)
{
    for (const SurveyedPack &pack : packsOf(input))
        if (!pack.isHome() && !pack.survey.missing.isEmpty())
            issues.add(
                pack.where,
                Text::tr("%1 is missing in the product pack").arg(someOf(pack.survey.missing)),
                Text::tr("The nodes need this file."),
                byHand(Text::tr("Use the original pack, as downloaded")));
}

/// Nothing can be written there; bundles do not need the home.
void homeUnusable(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const auto home = input.packs.homes.constFind(input.plan.nodes[i].filesPath());
        if (home == input.packs.homes.constEnd())
            continue;
        const bool isOther = home->isUsable() && home->productId != input.plan.product;
        if (home->isUsable() && !isOther && home->missing.isEmpty())
            continue;
        const QString reason = !home->isUsable() ? home->problem
                               : isOther ? Text::tr("It contains %1.").arg(titleOf(home->productId))
                                         : Text::tr("%1 is missing.").arg(someOf(home->missing));
        issues.add(nodeKey(i, "home"_L1),
                   Text::tr("The installation folder of %1 does not contain %2")
                       .arg(nodeLabel(input.plan, i), titleOf(input.plan.product)),
                   reason, byHand(Text::tr("Unpack the product pack there")));
    }
}

/// A pack that was copied after it ran carries its id along (facts: event store, node id).
void nodeId(const RuleInput &input, Issues &issues)
{
    QHash<QByteArray, qsizetype> owners;
    for (const SurveyedPack &pack : packsOf(input)) {
        if (!pack.survey.nodeId)
            continue;
        const QString detail = Text::tr("Indexers treat nodes with the same ID as one node.");
        if (!pack.isHome()) {
            issues.add(
                pack.where,
                Text::tr("The product pack has been started: every node would get its node ID, %1")
                    .arg(pack.survey.nodeId->path),
                detail, byHand(Text::tr("Use a pack that was never started, or delete the file")));
            continue;
        }
        const auto owner = owners.constFind(pack.survey.nodeId->id);
        if (owner == owners.constEnd())
            owners.insert(pack.survey.nodeId->id, pack.node);
        else
            issues.add(
                pack.where,
                Text::tr("%1 and %2 have the same node ID")
                    .arg(nodeLabel(input.plan, *owner), nodeLabel(input.plan, pack.node)),
                detail,
                byHand(Text::tr("Delete %1 in the installation folder of %2 before it starts")
                           .arg(pack.survey.nodeId->path, nodeLabel(input.plan, pack.node))));
    }
}

/// A stock pack has no wso2carbon.pid; in a home the process may be alive.
void processId(const RuleInput &input, Issues &issues)
{
    for (const SurveyedPack &pack : packsOf(input)) {
        if (!pack.survey.processId || (pack.isHome() && !pack.survey.isRunning))
            continue;
        if (pack.survey.isRunning)
            issues.add(pack.where,
                       Text::tr("%1 has a running server: process %2")
                           .arg(pack.name, QString::number(*pack.survey.processId)),
                       Text::tr("A server reads its files only when it starts."),
                       byHand(Text::tr("Stop it before its files change")));
        else
            issues.add(pack.where,
                       Text::tr("%1 has been started: it contains a wso2carbon.pid").arg(pack.name),
                       Text::tr("It may contain data of that run."),
                       byHand(Text::tr("Use a pack that was never started")));
    }
}

/// It replaces the members of axis2.xml (facts: clustering, hazelcast.xml).
void hazelcastXml(const RuleInput &input, Issues &issues)
{
    for (const SurveyedPack &pack : packsOf(input))
        if (!pack.survey.hazelcastXml.isEmpty())
            issues.add(pack.where,
                       Text::tr("%1 has a hazelcast.xml, which overrides the members of this plan")
                           .arg(pack.name),
                       Text::tr("The server then ignores the network settings in axis2.xml."),
                       byHand(Text::tr("Remove %1").arg(pack.survey.hazelcastXml)));
}

/// Every *-datasources.xml is loaded, and a name may occur once (facts: files, datasource files).
void copiesOfDataSources(const RuleInput &input, Issues &issues)
{
    for (const SurveyedPack &pack : packsOf(input))
        for (const DataSourcesCopy &copy : pack.survey.copies)
            issues.add(
                pack.where,
                copy.repeated.isEmpty()
                    ? Text::tr("%1: the server also loads %2, which is not valid XML")
                          .arg(pack.name, copy.file)
                    : Text::tr("%1: the server also loads %2, which defines %3 again")
                          .arg(pack.name, copy.file, someOf(copy.repeated)),
                Text::tr("The server loads every *-datasources.xml in that folder, and no further "
                         "datasource after such an error."),
                byHand(Text::tr(
                    "Remove it, or rename it so that it does not end in -datasources.xml")));
}

void storeQueriesMissing(const RuleInput &input, Issues &issues)
{
    const QString server = input.plan.connectionOf(input.plan.databases.processedData).type->title;
    for (const SurveyedPack &pack : packsOf(input))
        if (!pack.survey.withoutInsert.filter(server, Qt::CaseInsensitive).isEmpty())
            issues.add(
                pack.where,
                u"%1: %2"_s.arg(
                    pack.name,
                    Text::tr(
                        "recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml")),
                {},
                byHand(Text::tr("Compare rdbms-config.xml with the original file. It may be from "
                                "an older version")));
}

/// A pack has the scheme multicast and the one member 127.0.0.1 (facts: clustering, members).
void membershipUnknown(const RuleInput &input, Issues &issues)
{
    if (input.plan.cluster.membership != Membership::Keep)
        return;
    const auto startsFromPack = [&input](const NodePlan &node) {
        return node.snapshot.isEmpty() && node.templateNodeId.isEmpty() &&
               input.packs.homes.value(node.home).edited.isEmpty();
    };
    for (const SurveyedPack &pack : packsOf(input)) {
        const bool isUsed = pack.isHome() ? input.plan.nodes[pack.node].templateNodeId.isEmpty()
                                          : std::ranges::any_of(input.plan.nodes, startsFromPack);
        if (isUsed && pack.survey.edited.filter(u"axis2.xml"_s).isEmpty())
            issues.add(
                pack.where,
                Text::tr("%1 lacks the cluster's membership settings in axis2.xml").arg(pack.name),
                Text::tr("The plan keeps those of each node. A new node would not join."),
                byHand(
                    Text::tr("Let each new node take the settings of a running node (\"like\")")));
    }
}

/// Import leaves such a member out of the plan (facts: clustering, split brain).
void quorumMember(const RuleInput &input, Issues &issues)
{
    if (input.plan.nodes.size() == 2 &&
        std::ranges::any_of(input.packs.homes, &PackSurvey::hasQuorum))
        issues.add(u"cluster/domain"_s,
                   Text::tr("The server that counts for the quorum is not in the plan"), {},
                   byHand(Text::tr("If you change the domain or an address, change it there too")));
}

/// (facts: registry, changed mounts)
void mountMoves(const RuleInput &input, Issues &issues)
{
    const auto keepsMount = [](const PackSurvey &home) {
        return home.hasOneRegistry && (home.nodeId || home.processId);
    };
    if (input.plan.databases.configRegistry.isPlanned() &&
        std::ranges::any_of(input.packs.homes, keepsMount))
        issues.add(u"databases/configRegistry/name"_s,
                   Text::tr("Nodes that have run keep their config registry in the old database"),
                   Text::tr("The local registry remembers the mount."),
                   byHand(Text::tr("Use separate databases only for a new cluster")));
}

/// Either receiver may become the active one, which sends the alerts (facts: event processing,
/// alerts).
void mailDiffers(const RuleInput &input, Issues &issues)
{
    const SurveyedPack *first = nullptr;
    const std::vector<SurveyedPack> packs = packsOf(input);
    for (const SurveyedPack &pack : packs) {
        if (!pack.isHome() || !input.plan.nodes[pack.node].roles.testFlag(Role::Receiver))
            continue;
        if (first == nullptr)
            first = &pack;
        else if (pack.survey.mail != first->survey.mail)
            issues.add(
                pack.where,
                Text::tr("%1 and %2 have different mail settings")
                    .arg(nodeLabel(input.plan, first->node), nodeLabel(input.plan, pack.node)),
                Text::tr("Either of them may send the alerts."),
                byHand(
                    Text::tr("Enter the same mail server in output-event-adapters.xml of both")));
    }
}

/// What every stock pack says at the places that setting up a cluster changes. A home is there to
/// be changed.
void configured(const RuleInput &input, Issues &issues)
{
    for (const SurveyedPack &pack : packsOf(input)) {
        if (pack.isHome() || (pack.survey.edited.isEmpty() && !pack.survey.holdsBundle))
            continue;
        const QString what = pack.survey.edited.isEmpty()
                                 ? Text::tr("it contains a das-setup folder")
                                 : someOf(pack.survey.edited);
        issues.add(
            pack.where, Text::tr("The product pack was configured before: %1").arg(what),
            Text::tr("Every node would get these settings, unless the plan changes them."),
            byHand(Text::tr("Use the original pack. For installed nodes, import their snapshots")));
    }
}

/// Whether bundles are all that a node gets its jars from.
bool needsJarsOf(const RuleInput &input, const SurveyedPack &pack)
{
    if (pack.isHome())
        return input.plan.nodes[pack.node].templateNodeId.isEmpty() ||
               !pack.survey.edited.isEmpty();
    return std::ranges::any_of(input.plan.nodes, [&input](const NodePlan &node) {
        return !input.packs.homes.contains(node.filesPath()) && node.templateNodeId.isEmpty();
    });
}

/// Packs that lack the same.
struct Lack {
    QString what;
    QList<const SurveyedPack *> packs;

    bool isOfOne() const { return packs.size() == 1; }
    /// The home, or `shared` where several or the stock pack lack it: one cause is told once.
    QString where(const QString &shared) const
    {
        return isOfOne() && packs.first()->isHome() ? packs.first()->where : shared;
    }
    /// "The home of receiver1", "The homes of receiver1, receiver2 and analyzer1"
    QString who(const ClusterPlan &plan) const
    {
        QStringList nodes;
        for (const SurveyedPack *pack : packs)
            nodes.append(pack->isHome() ? nodeLabel(plan, pack->node) : pack->name);
        return isOfOne() ? packs.first()->name
                         : Text::tr("The installation folders of %1").arg(someOf(nodes));
    }
};

/// `whatLacks` says what a pack lacks; empty: nothing. Homes and stock pack are told of apart.
QList<Lack> lacksOf(const RuleInput &input, const std::vector<SurveyedPack> &packs,
                    const std::function<QString(const SurveyedPack &)> &whatLacks)
{
    QList<Lack> lacks;
    for (const SurveyedPack &pack : packs) {
        const QString what = needsJarsOf(input, pack) ? whatLacks(pack) : QString();
        const auto same = std::ranges::find_if(lacks, [&](const Lack &lack) {
            return lack.what == what && lack.packs.first()->isHome() == pack.isHome();
        });
        if (what.isEmpty())
            continue;
        if (same == lacks.end())
            lacks.append({what, {&pack}});
        else
            same->packs.append(&pack);
    }
    return lacks;
}

void driversMissing(const RuleInput &input, Issues &issues)
{
    for (const DatabaseConnection &connection : connectionsWithoutDriver(input.plan)) {
        const std::vector<SurveyedPack> packs = packsOf(input);
        const auto driverOf = [&](const SurveyedPack &pack) {
            const bool isThere = pack.survey.drivers.contains(connection.type->name);
            return isThere ? QString() : QString(connection.type->title);
        };
        for (const Lack &lack : lacksOf(input, packs, driverOf)) {
            issues.add(
                lack.where(connectionKey(connection, "driverJar"_L1)),
                (lack.isOfOne() ? Text::tr("%1 has no %2 driver")
                                : Text::tr("%1 have no %2 driver"))
                    .arg(lack.who(input.plan), lack.what),
                Text::tr(
                    "This version loads the %1 driver from %2. Without it, no datasource connects.")
                    .arg(connection.type->jarPrefix, input.profile->driverFolder),
                driverFix(input, connection));
        }
    }
}

/// An `svn` on the PATH is no way out: of 1.10 or newer it makes a committing node that commits no
/// new file and reports success (facts: subversion, client libraries).
void svnClientMissing(const RuleInput &input, Issues &issues)
{
    if (input.plan.deploymentSync.kind != SyncKind::Svn)
        return;
    const QStringList &jars = input.plan.deploymentSync.clientJars;
    const std::vector<SurveyedPack> packs = packsOf(input);
    const auto clientOf = [&](const SurveyedPack &pack) {
        return namesOf(missingSvnJars(jars + pack.survey.libraries)).join(u", "_s);
    };
    for (const Lack &lack : lacksOf(input, packs, clientOf)) {
        issues.add(lack.where(u"deploymentSync/clientJars"_s),
                   (lack.isOfOne() ? Text::tr("%1 needs SVN client libraries")
                                   : Text::tr("%1 need SVN client libraries"))
                       .arg(lack.who(input.plan)),
                   Text::tr("Without them, nothing is synchronized.") + u' ' + lack.what,
                   svnClientFix(input));
    }
}

constexpr Rule kPackRules[] = {
    {"pack.unusable", Severity::Error, sourceUnusable, "versions, product packs"},
    {"pack.product", Severity::Error, sourceOfOther, "versions, product packs"},
    {"pack.incomplete", Severity::Error, sourceIncomplete, "versions, product packs"},
    {"pack.home", Severity::Warning, homeUnusable, "versions, product packs"},
    {"pack.node-id", Severity::Warning, nodeId, "event store, node id"},
    {"pack.pid", Severity::Warning, processId, "launcher, process id"},
    {"pack.hazelcast", Severity::Warning, hazelcastXml, "clustering, hazelcast.xml"},
    {"pack.datasources", Severity::Warning, copiesOfDataSources, "files, datasource files"},
    {"pack.store-queries", Severity::Warning, storeQueriesMissing, "databases, older settings"},
    {"pack.membership", Severity::Warning, membershipUnknown, "clustering, members"},
    {"pack.quorum", Severity::Hint, quorumMember, "clustering, split brain"},
    {"pack.mount", Severity::Warning, mountMoves, "registry, changed mounts"},
    {"pack.mail", Severity::Warning, mailDiffers, "event processing, alerts"},
    {"pack.configured", Severity::Warning, configured, "versions, product packs"},
    {"pack.driver", Severity::Warning, driversMissing, "databases, drivers"},
    {"pack.svn-client", Severity::Warning, svnClientMissing, "subversion, client libraries"},
};

} // namespace

bool isPackRule(const QString &ruleId)
{
    return ruleId.startsWith("pack."_L1);
}

std::span<const Rule> packRules()
{
    return kPackRules;
}

} // namespace das
