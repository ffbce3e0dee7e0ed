#include "setup/review/risk.h"

#include "base/support/text.h"
#include "setup/change/settingrisks.h"

#include <algorithm>
#include <span>

namespace das {

RiskTexts riskTexts(Risk risk)
{
    switch (risk) {
    case Risk::RegistryLoss:
        return {
            kRegistryLossRisk,
            Text::tr(
                "The plan replaces the local registries with the shared one. A server that has run "
                "without the shared registry then deletes its dashboards and settings, and no undo "
                "restores them. To keep them, change the registry mount on the Databases page "
                "(registry/mount)."),
            Text::tr("Delete the dashboards and settings in the local registries?"),
            Text::tr("Delete the dashboards and settings in the local registries")};
    case Risk::OtherCluster:
        return {
            u"other-cluster"_s,
            Text::tr("A node of the plan belongs to another cluster, which would lose that "
                     "node. To avoid this, remove the node from the plan. If you have only changed "
                     "the name or the domain of the cluster, deploy that change without adding or "
                     "removing nodes."),
            Text::tr("Take the node away from the other cluster?"),
            Text::tr("Take nodes away from another cluster")};
    case Risk::OtherNode:
        return {u"other-node"_s,
                Text::tr("An installation folder was deployed as another node, and would lose that "
                         "node's roles and settings. Check the addresses and the folders in the "
                         "plan."),
                Text::tr("Turn the folder into another node?"),
                Text::tr("Turn folders into other nodes")};
    case Risk::KeyChange:
        return {
            kKeyRisk,
            Text::tr("The nodes would lose their key, and get another one. Publishers that trust "
                     "only the current certificate could no longer connect. To save the key first, "
                     "copy the keystore from a node, or run `das-setup keys --from-nodes`."),
            Text::tr("Replace the key of the nodes?"), Text::tr("Replace the key of the nodes")};
    case Risk::DataLeftBehind:
        return {kDataLeftBehindRisk,
                Text::tr("A server that has run gets other databases, and shows only the events, "
                         "users and dashboards that are copied there. The section \"Move a "
                         "database\" of the guide has the steps."),
                Text::tr("Switch to the other databases?"),
                Text::tr("Switch to the other databases")};
    case Risk::OlderDriver:
        return {
            u"older-driver"_s,
            Text::tr("The plan's JDBC driver or SVN client library replaces one that is newer, "
                     "or whose version cannot be compared with it. An older jar may be unable "
                     "to connect. To keep the jar of the nodes, remove the other from the plan."),
            Text::tr("Replace the jar with one that may be older?"),
            Text::tr("Replace the jar with one that may be older")};
    case Risk::SharedDriver:
        return {
            u"shared-driver"_s,
            Text::tr("The plan's JDBC driver or SVN client library replaces one that all "
                     "servers of Enterprise Integrator in that folder share. Restart the others "
                     "too, if they use it. To keep the jar, remove the other from the plan."),
            Text::tr("Replace the jar for the other servers too?"),
            Text::tr("Replace the jar for the other servers too")};
    case Risk::RemoveCluster:
        return {
            u"remove-cluster"_s,
            Text::tr("This undoes the first deployment of at least one node. That node loses the "
                     "settings, the passwords and the key that DAS Setup wrote. If it was set up "
                     "from the product pack, it leaves the cluster. To save the key first, copy "
                     "the keystore from a node, or run `das-setup keys --from-nodes`."),
            Text::tr("Undo the first deployment of these nodes?"),
            Text::tr("Undo the first deployment of nodes")};
    case Risk::FailedTest:
        return {u"failed-test"_s,
                Text::tr("The servers may fail to start, or may lose events. To avoid this, "
                         "correct the cause and test again."),
                Text::tr("Continue although a test has failed?"),
                Text::tr("Continue although a test has failed")};
    case Risk::EventLoss:
        return {
            u"event-loss"_s,
            Text::tr("The event ports cannot be closed, so the receivers would accept events "
                     "and lose them. To avoid this, pause the publishers until the end, or give "
                     "DAS Setup root privileges on the receivers, and install nft there."),
            Text::tr("Are the publishers paused, or may events be lost?"),
            Text::tr("The publishers are paused, or events may be lost")};
    case Risk::Purging:
        return {.name = kPurgingRisk, .question = Text::tr("Delete older events from now on?")};
    case Risk::AdminPassword:
        return {.name = kAdminPasswordRisk,
                .question = Text::tr("Change the administrator's password?")};
    case Risk::ServicePassword:
        return {.name = kServicePasswordRisk,
                .question = Text::tr("Change the password of a database or of Subversion?")};
    case Risk::ClusterPassword:
        return {.name = kClusterPasswordRisk,
                .question =
                    Text::tr("Change the cluster password, which needs a stop of all nodes?")};
    case Risk::OtherJar:
        return {.name = kJarRisk,
                .question = Text::tr("Change the JDBC driver or the SVN client libraries?")};
    case Risk::OtherRepository:
        return {.name = kRepositoryRisk, .question = Text::tr("Change the Subversion URL?")};
    case Risk::TimeZone:
        return {.name = kTimeZoneRisk, .question = Text::tr("Change the time zone?")};
    case Risk::EditedFile:
        return {.name = u"edited-file"_s, .question = Text::tr("Overwrite the edited values?")};
    case Risk::RootServer:
        break;
    }
    return {u"root"_s,
            Text::tr("A server would run as root, so anyone who can deploy a script to it controls "
                     "its host. To avoid this, let another user own the installation folder and "
                     "run the server."),
            Text::tr("Run servers as root?"), Text::tr("Run servers as root")};
}

std::optional<Risk> riskNamed(const QString &name)
{
    if (name == "removal"_L1) // The ID of node.sh's refusal.
        return Risk::RemoveCluster;
    for (const std::span<const Risk> risks :
         {std::span<const Risk>(kDeploymentRisks), std::span<const Risk>(kUndoRisks)}) {
        const auto risk =
            std::ranges::find(risks, name, [](Risk each) { return riskTexts(each).name; });
        if (risk != risks.end())
            return *risk;
    }
    return std::nullopt;
}

QList<Risk> risksOfPlan(const ClusterPlan &plan)
{
    // Such a mount deletes the content that it covers (facts: registry, shared registry).
    if (plan.databases.registry.isPlanned() &&
        plan.registry.mount == RegistryMountMode::DiscardExisting)
        return {Risk::RegistryLoss};
    return {};
}

} // namespace das
