#include "base/pack/drivers.h"
#include "base/pack/vaultinspection.h"
#include "base/plan/databases.h"
#include "base/plan/databaseservers.h"
#include "base/profile/profilecatalog.h"
#include "base/support/text.h"
#include "setup/change/baseline.h"
#include "setup/change/vaultnotes.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

#include <algorithm>
#include <vector>

namespace das {

namespace {

/// The contents of a product pack or installation folder, together with the name and the setting
/// path (such as "nodes/1/home") to use when reporting its issues.
struct InspectedProductFiles {
    const PackInspectionResult &contents;
    QString planKey;
    /// The name to use in messages, such as "The product pack" or "The installation folder of
    /// receiver1".
    QString name;
    /// The index of the node that owns the installation folder, or -1 for the product pack.
    qsizetype nodeIndex = -1;

    bool isInstallationFolder() const { return nodeIndex >= 0; }
};

/// Returns the inspected contents of the product pack and of each node's installation folder. A
/// pack or folder is omitted if it is unusable, or if its product is not the one in the plan.
std::vector<InspectedProductFiles> allInspectedProductFiles(const RuleInput &input)
{
    std::vector<InspectedProductFiles> packs;
    if (input.profile == nullptr)
        return packs;
    const auto addIfMatchesProduct = [&](const PackInspectionResult &inspectionResult,
                                         const QString &planKey, const QString &name,
                                         qsizetype nodeIndex) {
        if (inspectionResult.isUsable() && inspectionResult.productId == input.profile->id)
            packs.push_back({inspectionResult, planKey, name, nodeIndex});
    };
    if (input.packs.source)
        addIfMatchesProduct(*input.packs.source, u"source"_s, Text::tr("The product pack"), -1);
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        if (const PackInspectionResult *home = input.home(input.plan.nodes[i]))
            addIfMatchesProduct(
                *home, nodePlanKey(i, "home"_L1),
                Text::tr("The installation folder of %1").arg(nodeLabel(input.plan, i)), i);
    }
    return packs;
}

QString displayNameForProductId(const QString &productId)
{
    const ProductProfile *profile = profileById(productId);
    return profile == nullptr ? productId : profile->title;
}

void checkUnusableProductPack(const RuleInput &input, Issues &issues)
{
    if (input.packs.source && !input.packs.source->isUsable())
        issues.add(u"source"_s, Text::tr("The product pack cannot be used"),
                   input.packs.source->problem,
                   manualFix(Text::tr("Choose the pack of a supported product")),
                   input.packs.source->isUnreadable ? IssueFlag::UnreadableFile : IssueFlags());
}

void checkPackMatchesProduct(const RuleInput &input, Issues &issues)
{
    const std::optional<PackInspectionResult> &source = input.packs.source;
    if (!source || !source->isUsable() || source->productId == input.plan.product ||
        input.plan.product.isEmpty())
        return;
    issues.add(u"source"_s,
               Text::tr("The product pack is %1, but the plan is for %2")
                   .arg(displayNameForProductId(source->productId),
                        displayNameForProductId(input.plan.product)),
               Text::tr("The files differ between versions."),
               {Text::tr("Change the plan to %1").arg(displayNameForProductId(source->productId)),
                [id = source->productId](ClusterPlan &plan) { plan.product = id; }});
}

void checkIncompleteProductPack(const RuleInput &input, Issues &issues)
{
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input))
        if (!pack.isInstallationFolder() && !pack.contents.missingFiles.isEmpty())
            issues.add(pack.planKey,
                       Text::tr("%1 is missing in the product pack")
                           .arg(joinFirstFewNames(pack.contents.missingFiles)),
                       Text::tr("The nodes need this file."),
                       manualFix(Text::tr("Use the original pack, as downloaded")));
}

void checkUnreadableFiles(const RuleInput &input, Issues &issues)
{
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input))
        for (const Error &error : pack.contents.unreadableFiles)
            issues.add(pack.planKey, Text::tr("%1 has a file that cannot be read").arg(pack.name),
                       error.text(),
                       manualFix(Text::tr("Correct the file, or copy it from the original pack")));
}

void checkWindowsLineEnds(const RuleInput &input, Issues &issues)
{
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input))
        for (const QString &path : pack.contents.scriptsWithWindowsLineEnds)
            issues.add(pack.planKey,
                       Text::tr("%1 has the line ends of Windows in %2").arg(pack.name, path),
                       Text::tr("The shell cannot run that script, so the server does not start."),
                       manualFix(Text::tr(
                           "Convert the file with dos2unix, or copy it from the original pack")));
}

/// Says that the files of imported nodes were not checked, because they are not at hand.
void checkUnseenImportedNodes(const RuleInput &input, Issues &issues)
{
    QStringList nodes;
    for (const NodePlan &node : input.plan.nodes) {
        if (node.wasImported() && input.home(node) == nullptr)
            nodes.append(node.id);
    }
    if (!nodes.isEmpty())
        issues.add(
            u"nodes"_s,
            Text::tr("Only the plan's own values were checked, and not the files of %1")
                .arg(joinFirstFewNames(nodes)),
            Text::tr("Their files are not on this computer. An import over SSH saves none."),
            manualFix(Text::tr(
                "Compare the plan with the nodes on the Review page, or run `das-setup diff`")));
}

/// Returns true if the folder that the user has chosen for `node` contains another product.
bool isChosenFolderOfOtherProduct(const RuleInput &input, const NodePlan &node)
{
    const PackInspectionResult *home = input.home(node);
    return !node.localFolder.isEmpty() && !node.wasImported() && home != nullptr &&
           home->isUsable() && home->productId != input.plan.product;
}

void checkProductOfChosenFolders(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const NodePlan &node = input.plan.nodes[i];
        if (isChosenFolderOfOtherProduct(input, node))
            issues.add(
                nodePlanKey(i, "localFolder"_L1),
                Text::tr("The installation folder of %1 does not contain %2")
                    .arg(nodeLabel(input.plan, i), displayNameForProductId(input.plan.product)),
                Text::tr("It contains %1.")
                    .arg(displayNameForProductId(input.home(node)->productId)),
                manualFix(Text::tr("Choose another folder")));
    }
}

/// Reports installation folders in which the plan's product is missing or incomplete. This is only
/// a warning, because node bundles can still be created without the folder.
void checkProductIsInstalled(const RuleInput &input, Issues &issues)
{
    for (qsizetype i = 0; i < input.plan.nodes.size(); ++i) {
        const PackInspectionResult *home = input.home(input.plan.nodes[i]);
        if (home == nullptr || isChosenFolderOfOtherProduct(input, input.plan.nodes[i]))
            continue;
        const bool differsFromPlannedProduct =
            home->isUsable() && home->productId != input.plan.product;
        if (home->isUsable() && !differsFromPlannedProduct && home->missingFiles.isEmpty())
            continue;
        if (needsUnpacking(input.plan.nodes[i]))
            continue;
        const QString reason =
            !home->isUsable() ? home->problem
            : differsFromPlannedProduct
                ? Text::tr("It contains %1.").arg(displayNameForProductId(home->productId))
                : Text::tr("%1 is missing.").arg(joinFirstFewNames(home->missingFiles));
        // Unpacking would overwrite the files that were imported.
        const QString remedy =
            input.plan.nodes[i].wasImported()
                ? Text::tr("Before you deploy, enter the node's installation folder in the plan")
                : Text::tr("Unpack the product pack there");
        issues.add(nodePlanKey(i, input.plan.nodes[i].localFolder.isEmpty() ? "home"_L1
                                                                            : "localFolder"_L1),
                   Text::tr("The installation folder of %1 does not contain %2")
                       .arg(nodeLabel(input.plan, i), displayNameForProductId(input.plan.product)),
                   reason, manualFix(remedy));
    }
}

/// Reports nodes that have the same indexer ID. A server generates this ID at its first start, so
/// all copies of an already started product pack share it (facts: event store, node id).
void checkDuplicateIndexNodeIds(const RuleInput &input, Issues &issues)
{
    QHash<QByteArray, qsizetype> nodeIndexByIndexerId;
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input)) {
        if (!pack.contents.nodeId)
            continue;
        const QString detail = Text::tr("Indexers treat nodes with the same ID as one node.");
        if (!pack.isInstallationFolder()) {
            issues.add(
                pack.planKey,
                Text::tr("The product pack has been started: every node would get its node ID, %1")
                    .arg(pack.contents.nodeId.value().path),
                detail,
                manualFix(Text::tr("Use a pack that was never started, or delete the file")));
            continue;
        }
        const auto firstNodeWithIndexerId =
            nodeIndexByIndexerId.constFind(pack.contents.nodeId.value().id);
        if (firstNodeWithIndexerId == nodeIndexByIndexerId.constEnd())
            nodeIndexByIndexerId.insert(pack.contents.nodeId.value().id, pack.nodeIndex);
        else
            issues.add(
                pack.planKey,
                Text::tr("%1 and %2 have the same node ID")
                    .arg(nodeLabel(input.plan, *firstNodeWithIndexerId),
                         nodeLabel(input.plan, pack.nodeIndex)),
                detail,
                manualFix(Text::tr("Delete %1 in the installation folder of %2 before it starts")
                              .arg(pack.contents.nodeId.value().path,
                                   nodeLabel(input.plan, pack.nodeIndex))));
    }
}

/// Reports a wso2carbon.pid file, which the server creates when it starts. The file indicates a
/// running server, or a product pack that is no longer freshly unpacked.
void checkForServerPidFile(const RuleInput &input, Issues &issues)
{
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input)) {
        if (!pack.contents.processId || (pack.isInstallationFolder() && !pack.contents.isRunning))
            continue;
        if (pack.contents.isRunning)
            issues.add(pack.planKey,
                       Text::tr("%1 has a running server: process %2")
                           .arg(pack.name, QString::number(pack.contents.processId.value())),
                       Text::tr("A server reads its files only when it starts."),
                       manualFix(Text::tr("Stop it before its files change")));
        else
            issues.add(pack.planKey,
                       Text::tr("%1 has been started: it contains a wso2carbon.pid").arg(pack.name),
                       Text::tr("It may contain data of that run."),
                       manualFix(Text::tr("Use a pack that was never started")));
    }
}

/// Reports a hazelcast.xml file, which overrides the cluster members in axis2.xml
/// (facts: clustering, hazelcast.xml).
void checkHazelcastXmlOverridesPlan(const RuleInput &input, Issues &issues)
{
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input))
        if (!pack.contents.hazelcastConfigPath.isEmpty())
            issues.add(pack.planKey,
                       Text::tr("%1 has a hazelcast.xml, which overrides the members of this plan")
                           .arg(pack.name),
                       Text::tr("The server then ignores the network settings in axis2.xml."),
                       manualFix(Text::tr("Remove %1").arg(pack.contents.hazelcastConfigPath)));
}

/// Reports invalid or duplicate datasource files. The WSO2 server loads every *-datasources.xml,
/// and each datasource name may occur only once (facts: files, datasource files).
void checkConflictingDatasourceFiles(const RuleInput &input, Issues &issues)
{
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input))
        for (const InvalidDatasourceFile &invalidFile : pack.contents.invalidDatasourceFiles)
            issues.add(
                pack.planKey,
                invalidFile.duplicateDatasourceNames.isEmpty()
                    ? Text::tr("%1: the server also loads %2, which is not valid XML")
                          .arg(pack.name, invalidFile.file)
                    : Text::tr("%1: the server also loads %2, which defines %3 again")
                          .arg(pack.name, invalidFile.file,
                               joinFirstFewNames(invalidFile.duplicateDatasourceNames)),
                Text::tr("The server loads every *-datasources.xml in that folder, and no further "
                         "datasource after such an error."),
                manualFix(Text::tr(
                    "Remove it, or rename it so that it does not end in -datasources.xml")));
}

void checkMissingRecordInsertSql(const RuleInput &input, Issues &issues)
{
    const QString server =
        input.plan.connectionForDatabase(input.plan.databases.processedData).type->title;
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input))
        if (!pack.contents.databaseTypesLackingInsertQuery.filter(server, Qt::CaseInsensitive)
                 .isEmpty())
            issues.add(
                pack.planKey,
                u"%1: %2"_s.arg(
                    pack.name,
                    Text::tr(
                        "recordMergeQuery and recordInsertQuery are missing in rdbms-config.xml")),
                {},
                manualFix(
                    Text::tr("Compare rdbms-config.xml with the original file. It may be from "
                             "an older version")));
}

/// Reports nodes that would not join the cluster because their axis2.xml is still WSO2's default
/// file. The rule applies only if the plan tells DAS Setup to leave the membership settings in
/// axis2.xml unchanged (facts: clustering, members).
void checkMissingMembershipSettings(const RuleInput &input, Issues &issues)
{
    if (input.plan.cluster.membership != Membership::KeepExisting)
        return;
    const auto startsFromProductPack = [&input](const NodePlan &node) {
        return !node.wasImported() && node.templateNodeId.isEmpty() &&
               input.packs.homes.value(node.folderOnThisComputer()).editedFiles.isEmpty();
    };
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input)) {
        const bool providesNodeConfiguration =
            pack.isInstallationFolder()
                ? input.plan.nodes[pack.nodeIndex].templateNodeId.isEmpty()
                : std::ranges::any_of(input.plan.nodes, startsFromProductPack);
        if (providesNodeConfiguration && pack.contents.editedFiles.filter(u"axis2.xml"_s).isEmpty())
            issues.add(
                pack.planKey,
                Text::tr("%1 lacks the cluster's membership settings in axis2.xml").arg(pack.name),
                Text::tr("The plan keeps those of each node. A new node would not join."),
                manualFix(Text::tr("On the Nodes page, let each new node take the settings of a "
                                   "running node (\"like\" in the plan file)")));
    }
}

/// Reports a plan that describes a Secure Vault which its nodes do not have. A new node needs none
/// yet if it can copy that of another node.
void checkMissingSecureVault(const RuleInput &input, Issues &issues)
{
    if (!input.plan.cluster.usesSecureVault)
        return;
    const std::vector<InspectedProductFiles> packs = allInspectedProductFiles(input);
    const bool mayHaveVault =
        std::ranges::any_of(input.plan.nodes, &NodePlan::wasImportedFromElsewhere) ||
        std::ranges::any_of(
            packs, [](const InspectedProductFiles &pack) { return pack.contents.hasSecureVault; });
    for (const InspectedProductFiles &pack : packs) {
        const bool isConfiguredNode =
            pack.isInstallationFolder() && !pack.contents.editedFiles.isEmpty();
        if (pack.contents.hasSecureVault || (mayHaveVault && !isConfiguredNode))
            continue;
        issues.add(u"cluster/secureVault"_s,
                   Text::tr("%1 has no Secure Vault").arg(pack.name) + u". "_s + vaultSetupAdvice(),
                   {}, {Text::tr("Remove Secure Vault from the plan"), [](ClusterPlan &plan) {
                            plan.cluster.usesSecureVault = false;
                        }});
        return;
    }
}

/// Reports a two-node cluster that has a quorum enabled. The quorum relies on a third server to
/// prevent split brain. DAS Setup does not configure that server, so the user must update it by
/// hand if the cluster domain or a node address changes (facts: clustering, split brain).
void checkQuorumServerMissingFromPlan(const RuleInput &input, Issues &issues)
{
    if (input.plan.nodes.size() == 2 &&
        std::ranges::any_of(input.packs.homes, &PackInspectionResult::isQuorumEnabled))
        issues.add(
            u"cluster/domain"_s,
            Text::tr("The server that counts for the quorum is not in the plan"), {},
            manualFix(Text::tr("If you change the domain or an address, change it there too")));
}

/// Reports a plan that gives the config registry a separate database although the nodes have
/// already run. Such nodes ignore the new database and keep using the old one
/// (facts: registry, changed mounts).
void checkIgnoredConfigRegistryDatabase(const RuleInput &input, Issues &issues)
{
    const auto hasRunWithCombinedRegistries = [](const PackInspectionResult &home) {
        return home.usesOneRemoteInstanceForBothRegistries && home.hasRun;
    };
    if (input.plan.databases.configRegistry.isPlanned() &&
        std::ranges::any_of(input.packs.homes, hasRunWithCombinedRegistries))
        issues.add(u"databases/configRegistry/name"_s,
                   Text::tr("Nodes that have run keep their config registry in the old database"),
                   Text::tr("The local registry remembers the mount."),
                   manualFix(Text::tr("Use separate databases only for a new cluster")));
}

/// Reports a new target for a virtual mount that a server has already recorded, and will not change
/// (facts: registry, shared registry).
void checkIgnoredConfigMountTarget(const RuleInput &input, Issues &issues)
{
    const QString &plannedTarget = input.plan.registry.configPath;
    if (plannedTarget.isEmpty() || input.plan.registry.mount == RegistryMountMode::DiscardExisting)
        return;
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input)) {
        const QString &target = pack.contents.virtualConfigMountTarget;
        if (!pack.isInstallationFolder() || !pack.contents.hasRun || target.isEmpty() ||
            target == plannedTarget)
            continue;
        issues.add(u"registry/configPath"_s,
                   Text::tr("Nodes that have run keep the path %1").arg(target),
                   Text::tr("They ignore the new path, so they would not share their settings and "
                            "dashboards with a new node."),
                   {Text::tr("Use %1").arg(target),
                    [target](ClusterPlan &plan) { plan.registry.configPath = target; }});
        return;
    }
}

/// Reports a server that has run on its local registry and now gets the shared one. Its dashboards
/// are not copied there (facts: registry, shared registry).
void checkLocalRegistryIsLeftBehind(const RuleInput &input, Issues &issues)
{
    if (!input.plan.databases.registry.isPlanned())
        return;
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input)) {
        if (pack.isInstallationFolder() && pack.contents.hasRun &&
            !pack.contents.mountsConfigRegistry)
            issues.add(
                pack.planKey,
                Text::tr("%1 has run before: its dashboards will not appear in the shared registry")
                    .arg(nodeLabel(input.plan, pack.nodeIndex)),
                Text::tr("The server has stored its dashboards and some settings in its local "
                         "registry. They are not copied."),
                manualFix(Text::tr("To take them along, follow the page \"From one server to a "
                                   "cluster\" of the guide")));
    }
}

/// Reports that nothing limits the size of the event store, if neither the plan nor any inspected
/// configuration turns purging on.
void checkEventsAreNeverPurged(const RuleInput &input, Issues &issues)
{
    const std::vector<InspectedProductFiles> packs = allInspectedProductFiles(input);
    const auto isPurgingOff = [](const InspectedProductFiles &pack) {
        return pack.contents.isPurgingOff;
    };
    if (input.plan.eventStore.eventRetentionDays == 0 && !packs.empty() &&
        std::ranges::all_of(packs, isPurgingOff))
        issues.add(u"eventStore/keepDays"_s,
                   Text::tr("The plan does not turn on purging, without which the event store "
                            "grows without limit"),
                   Text::tr("Turn it on early, because purging a very large table can hang."),
                   manualFix(Text::tr("Enter the number of days to keep events")));
}

/// Reports receivers with different mail settings. The settings must match, because either receiver
/// may send the alert emails after a failover (facts: event processing, alerts).
void checkReceiverMailSettingsMatch(const RuleInput &input, Issues &issues)
{
    const InspectedProductFiles *firstReceiver = nullptr;
    const std::vector<InspectedProductFiles> packs = allInspectedProductFiles(input);
    for (const InspectedProductFiles &pack : packs) {
        if (!pack.isInstallationFolder() ||
            !input.plan.nodes[pack.nodeIndex].roles.testFlag(Role::Receiver))
            continue;
        if (firstReceiver == nullptr)
            firstReceiver = &pack;
        else if (pack.contents.mailSenderAndHost != firstReceiver->contents.mailSenderAndHost)
            issues.add(pack.planKey,
                       Text::tr("%1 and %2 have different mail settings")
                           .arg(nodeLabel(input.plan, firstReceiver->nodeIndex),
                                nodeLabel(input.plan, pack.nodeIndex)),
                       Text::tr("Either of them may send the alerts."),
                       manualFix(Text::tr(
                           "Enter the same mail server in output-event-adapters.xml of both")));
    }
}

/// Returns true if the product pack is the folder of a node, and no node is still to be made from
/// it. Its configuration is then that of its node, and reaches no other one.
bool isPackOnlyFolderOfNode(const RuleInput &input)
{
    const QString pack = input.realPath(input.plan.source);
    return std::ranges::any_of(input.plan.nodes,
                               [&](const NodePlan &node) {
                                   return input.realPath(node.folderOnThisComputer()) == pack;
                               }) &&
           std::ranges::all_of(input.plan.nodes, [&input](const NodePlan &node) {
               const PackInspectionResult *home = input.homeWithProduct(node);
               return home != nullptr && home->wasDeployed;
           });
}

/// Reports a product pack whose configuration files somebody has already edited. Every node would
/// inherit those edits. Installation folders are not checked, because edits are normal there.
void checkPreconfiguredProductPack(const RuleInput &input, Issues &issues)
{
    if (isPackOnlyFolderOfNode(input))
        return;
    for (const InspectedProductFiles &pack : allInspectedProductFiles(input)) {
        if (pack.isInstallationFolder() ||
            (pack.contents.editedFiles.isEmpty() && !pack.contents.wasDeployed))
            continue;
        const QString packModificationsText = pack.contents.editedFiles.isEmpty()
                                                  ? Text::tr("it contains a das-setup folder")
                                                  : joinFirstFewNames(pack.contents.editedFiles);
        issues.add(
            pack.planKey,
            Text::tr("The product pack was configured before: %1").arg(packModificationsText),
            Text::tr("Every node can get these settings, unless the plan changes them."),
            manualFix(Text::tr("Use the original pack. To change installed nodes, import them")));
    }
}

/// Returns true if at least one node gets its jar files from `pack`, which is a product pack or an
/// installation folder. If no node does, jars that are missing from `pack` do not matter. For
/// example, a new node that is a copy of an existing node gets the existing node's jars.
bool suppliesJarsToNode(const RuleInput &input, const InspectedProductFiles &pack)
{
    const auto isSourceOf = [&](const NodePlan &node) {
        return jarSourceOf(input.plan, node, input.packs) == &pack.contents;
    };
    if (pack.isInstallationFolder())
        return isSourceOf(input.plan.nodes[pack.nodeIndex]);
    return std::ranges::any_of(input.plan.nodes, [&](const NodePlan &node) {
        return !node.wasImported() && isSourceOf(node);
    });
}

/// A group of product packs or installation folders that lack the same jars.
struct PacksLackingSameJars {
    QString missingJarsText;
    QList<const InspectedProductFiles *> packs;

    bool hasSinglePack() const { return packs.size() == 1; }
    /// Returns the path of the plan setting to which the issue about the missing jars is attached.
    /// If the group is a single installation folder, the path is that folder's, such as
    /// "nodes/1/home". Otherwise the function returns `fallbackPlanKey`.
    QString planKey(const QString &fallbackPlanKey) const
    {
        return hasSinglePack() && packs.first()->isInstallationFolder() ? packs.first()->planKey
                                                                        : fallbackPlanKey;
    }
    /// Returns the words that name this group in an issue's message, such as "The installation
    /// folder of receiver1".
    QString describePacks(const ClusterPlan &plan) const
    {
        QStringList nodes;
        for (const InspectedProductFiles *pack : packs)
            nodes.append(pack->isInstallationFolder() ? nodeLabel(plan, pack->nodeIndex)
                                                      : pack->name);
        return hasSinglePack()
                   ? packs.first()->name
                   : Text::tr("The installation folders of %1").arg(joinFirstFewNames(nodes));
    }
};

/// Groups the installation folders that lack the same jars, so that one issue can name them all. A
/// product pack that lacks jars gets a group of its own.
QList<PacksLackingSameJars>
groupByMissingJars(const RuleInput &input, const std::vector<InspectedProductFiles> &packs,
                   const std::function<QString(const InspectedProductFiles &)> &describeMissingJars)
{
    QList<PacksLackingSameJars> groups;
    for (const InspectedProductFiles &pack : packs) {
        const QString missingJarsText =
            suppliesJarsToNode(input, pack) ? describeMissingJars(pack) : QString();
        const auto existingGroup =
            std::ranges::find_if(groups, [&](const PacksLackingSameJars &group) {
                return group.missingJarsText == missingJarsText &&
                       group.packs.first()->isInstallationFolder() == pack.isInstallationFolder();
            });
        if (missingJarsText.isEmpty())
            continue;
        if (existingGroup == groups.end())
            groups.append({missingJarsText, {&pack}});
        else
            existingGroup->packs.append(&pack);
    }
    return groups;
}

void checkDriversMissingFromPacks(const RuleInput &input, Issues &issues)
{
    for (const DatabaseConnection &connection : connectionsWithoutDriver(input.plan)) {
        const std::vector<InspectedProductFiles> packs = allInspectedProductFiles(input);
        const auto describeMissingDriver = [&](const InspectedProductFiles &pack) {
            const auto own = loadedDrivers(input.plan, *connection.type, pack.contents.driverPaths);
            return own.isEmpty() ? QString(connection.type->title) : QString();
        };
        for (const PacksLackingSameJars &group :
             groupByMissingJars(input, packs, describeMissingDriver)) {
            issues.add(
                group.planKey(connectionPlanKey(connection, "driverJar"_L1)),
                (group.hasSinglePack() ? Text::tr("%1 has no %2 driver")
                                       : Text::tr("%1 have no %2 driver"))
                    .arg(group.describePacks(input.plan), group.missingJarsText),
                Text::tr(
                    "This version loads the %1 driver from %2. Without it, no datasource connects.")
                    .arg(connection.type->title, input.profile->driverFolder),
                missingDriverFix(input, connection));
        }
    }
}

/// Reports missing SVN client libraries. Without them, the WSO2 server falls back to the `svn`
/// program. With Subversion 1.10 or later, new files are then never committed, and no error is
/// shown (facts: subversion, client libraries).
void checkSvnClientMissingFromPacks(const RuleInput &input, Issues &issues)
{
    if (input.plan.deploymentSync.kind != DeploymentSyncKind::Svn)
        return;
    const QStringList &jars = input.plan.deploymentSync.clientJars;
    const std::vector<InspectedProductFiles> packs = allInspectedProductFiles(input);
    const auto describeMissingSvnJars = [&](const InspectedProductFiles &pack) {
        return jarFileNames(missingSvnJars(jars + pack.contents.installedJarNames)).join(u", "_s);
    };
    for (const PacksLackingSameJars &group :
         groupByMissingJars(input, packs, describeMissingSvnJars)) {
        issues.add(group.planKey(u"deploymentSync/clientJars"_s),
                   (group.hasSinglePack() ? Text::tr("%1 needs SVN client libraries")
                                          : Text::tr("%1 need SVN client libraries"))
                       .arg(group.describePacks(input.plan)),
                   Text::tr("Without them, nothing is synchronized. These files are missing: %1.")
                       .arg(group.missingJarsText),
                   missingSvnClientFix(input));
    }
}

constexpr Rule kPackRules[] = {
    {"pack.unusable", Severity::Error, checkUnusableProductPack, "versions, product packs",
     kBlocksWriting, IssueFlag::AboutFiles},
    {"pack.product", Severity::Error, checkPackMatchesProduct, "versions, product packs",
     kBlocksWriting, IssueFlag::AboutFiles | IssueFlag::OtherProduct},
    {"pack.incomplete", Severity::Error, checkIncompleteProductPack, "versions, product packs",
     kBlocksWriting, IssueFlag::AboutFiles | IssueFlag::UnreadableFile},
    {"pack.unreadable", Severity::Error, checkUnreadableFiles, "files, bytes", kBlocksWriting,
     IssueFlag::AboutFiles | IssueFlag::UnreadableFile},
    {"pack.line-ends", Severity::Error, checkWindowsLineEnds, "launcher, line ends", kBlocksWriting,
     IssueFlag::AboutFiles | IssueFlag::UnreadableFile},
    {"pack.vault", Severity::Error, checkMissingSecureVault, "vault, secure vault", kBlocksOffline,
     IssueFlag::AboutFiles},
    {"pack.home.product", Severity::Error, checkProductOfChosenFolders, "versions, product packs",
     PlanUse::Folders, IssueFlag::AboutFiles},
    {"pack.home", Severity::Warning, checkProductIsInstalled, "versions, product packs",
     kBlocksNothing, IssueFlag::AboutFiles | IssueFlag::OtherProduct},
    {"pack.unseen", Severity::Hint, checkUnseenImportedNodes, "files, own files of a node",
     kBlocksNothing, IssueFlag::AboutFiles | IssueFlag::LeftToImport},
    {"pack.node-id", Severity::Warning, checkDuplicateIndexNodeIds, "event store, node id",
     kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.pid", Severity::Warning, checkForServerPidFile, "launcher, process id", kBlocksNothing,
     IssueFlag::AboutFiles},
    {"pack.hazelcast", Severity::Warning, checkHazelcastXmlOverridesPlan,
     "clustering, hazelcast.xml", kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.datasources", Severity::Warning, checkConflictingDatasourceFiles,
     "files, datasource files", kBlocksNothing, IssueFlag::AboutFiles | IssueFlag::LeftToImport},
    {"pack.store-queries", Severity::Warning, checkMissingRecordInsertSql,
     "databases, older settings", kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.membership", Severity::Warning, checkMissingMembershipSettings, "clustering, members",
     kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.quorum", Severity::Hint, checkQuorumServerMissingFromPlan, "clustering, split brain",
     kBlocksNothing, IssueFlag::AboutFiles | IssueFlag::AboutQuorum},
    {"pack.mount", Severity::Warning, checkIgnoredConfigRegistryDatabase,
     "registry, changed mounts", kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.mount-target", Severity::Warning, checkIgnoredConfigMountTarget,
     "registry, shared registry", kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.local-registry", Severity::Warning, checkLocalRegistryIsLeftBehind,
     "registry, shared registry", kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.purging", Severity::Hint, checkEventsAreNeverPurged, "event store, purging",
     kBlocksNothing,
     IssueFlag::AboutFiles | IssueFlag::FollowsFromChoice | IssueFlag::LeftToImport},
    {"pack.mail", Severity::Warning, checkReceiverMailSettingsMatch, "event processing, alerts",
     kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.configured", Severity::Warning, checkPreconfiguredProductPack, "versions, product packs",
     kBlocksNothing, IssueFlag::AboutFiles},
    {"pack.driver", Severity::Warning, checkDriversMissingFromPacks, "databases, drivers",
     kBlocksNothing, IssueFlag::AboutFiles | IssueFlag::MissingJar},
    {"pack.svn-client", Severity::Warning, checkSvnClientMissingFromPacks,
     "subversion, client libraries", kBlocksNothing, IssueFlag::AboutFiles | IssueFlag::MissingJar},
};

} // namespace

std::span<const Rule> packRules()
{
    return kPackRules;
}

} // namespace das
