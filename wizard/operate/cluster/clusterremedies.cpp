#include "operate/cluster/clusterremedies.h"

#include "base/support/text.h"

namespace das {

QString wordClusterRemedyForWindow(ClusterRemedy remedy, const QString &first,
                                   const QString &second)
{
    using enum ClusterRemedy;
    switch (remedy) {
    case AddDriver:
        return Text::tr("Download or choose its jar on the Review page");
    case EnterSudoPassword:
        return Text::tr("Enter the password");
    case DeployStandaloneWithoutSsh:
        return Text::tr("%1 is a standalone server without an address; create a bundle, or deploy "
                        "into its folder on its host")
            .arg(first);
    case DeployVaultWithoutSsh:
        return Text::tr("A deployment over SSH does not support Secure Vault, which asks for the "
                        "keystore password on each host. If the nodes have a vault, create "
                        "bundles, or deploy into the folder on each host.");
    case StartPartner:
        return Text::tr("%1 was not restarted, because %2 has to take over in the meantime and is "
                        "not known to be running. Start that node first, or stop and start all "
                        "servers")
            .arg(first, second);
    case IndexLater:
        return Text::tr("To index them later, click Index again on the Cluster page.");
    case ImportWholeFolder:
        return Text::tr("Choose the whole installation folder");
    case NameDatasource:
    case AddMount:
    case ReviewChange:
    case DeployOrKeepValue:
    case ReviewDifferences:
    case CompareFiles:
    case CompareEventProcessor:
    case CompareWithPlan:
        return Text::tr("Click Review and deploy on a page with settings, which compares the "
                        "nodes' files with the plan");
    case CheckAddresses:
        return Text::tr("Check their addresses, and review the cluster when they respond");
    case UseJumpHost:
        return Text::tr("Use this jump host");
    case UseSshUser:
        return Text::tr("Use this SSH user");
    case ListPurgedTables:
    case PurgeOnlyRawEvents:
        return Text::tr("Enter the days to keep events on the Event store page");
    case TurnOffAutoCommit:
    case DeployAgain:
        return Text::tr("Deploy the cluster again. Its review names any line that you must add "
                        "yourself");
    case FreeClusterPort:
        return Text::tr("Free the node's cluster port, deploy again, and restart the node");
    case CompareMembers:
    case MergeClusterParts:
        return Text::tr("Open the cluster port in both directions, and deploy again. If the parts "
                        "do not merge, restart the smaller one");
    case CloseIndexGaps:
    case IndexAgain:
        return Text::tr("When all indexers run, click Index again on the Cluster page");
    case RestartServer:
        return Text::tr("Restart the server");
    case RestoreLog:
    case ChooseLog:
    case StartOrChooseLog:
        return Text::tr("Start the node, or check where log4j.properties sends the log");
    case RenewOnNode:
        return Text::tr("Renew or replace the certificate on the Security page, then deploy");
    case SetTimeZone:
        return Text::tr("Enter a time zone on the Nodes page, or give all hosts one time zone");
    case TestDatabase:
        return Text::tr("Test the connection on the Databases page, which names the cause");
    case TestDatabaseAndRestart:
        return Text::tr("Test the connection on the Databases page. If it passes after a "
                        "switchover of the database, restart the server");
    case TestEventStore:
        return Text::tr("Test the connection on the Event store page, which names the grant. Then "
                        "restart the server");
    case TestSynchronizer:
        return Text::tr("Test the connection on the Synchronizer page, which checks the user's "
                        "permissions");
    case CreateDatabase:
        return Text::tr("Create the database on the Databases page");
    case RecreateDatabase:
        return Text::tr("Drop the database, then create it on the Databases page, which adds the "
                        "keys");
    case CheckNetwork:
        return Text::tr("Check names, ports and firewalls. Check hosts on the Nodes page tests "
                        "the connection from each node");
    }
    return {};
}

} // namespace das
