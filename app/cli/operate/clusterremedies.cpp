#include "cli/operate/clusterremedies.h"

#include "base/support/text.h"

namespace das {

QString wordClusterRemedyForCommandLine(ClusterRemedy remedy, const QString &first,
                                        const QString &second)
{
    using enum ClusterRemedy;
    switch (remedy) {
    case RenewOnNode:
    case CompareWithPlan:
    case DeployAgain:
    case TestDatabase:
    case TestDatabaseAndRestart:
    case TestEventStore:
    case TestSynchronizer:
    case CreateDatabase:
    case RecreateDatabase:
    case CheckNetwork:
    case IndexAgain:
        return first;
    case AddDriver:
        return Text::tr("Add the driver's jar to the plan, or download it with --fetch-jars");
    case EnterSudoPassword:
        return Text::tr("Enter the password, or supply it as the secret ssh.password");
    case DeployStandaloneWithoutSsh:
        return Text::tr("%1 is a standalone server without an address; create a bundle, or run "
                        "`das-setup deploy --local` on its host")
            .arg(first);
    case DeployVaultWithoutSsh:
        return Text::tr("cluster/secureVault: a deployment over SSH does not support Secure "
                        "Vault, which asks for the keystore password on each host. If the nodes "
                        "have a vault, create bundles, or run `das-setup deploy --local` on each "
                        "host.");
    case StartPartner:
        return Text::tr("%1 was not restarted, because %2 has to take over in the meantime and is "
                        "not known to be running. Start that node first, or use `das-setup stop` "
                        "and `das-setup start`")
            .arg(first, second);
    case IndexLater:
        return Text::tr("To index them later, run: das-setup reindex");
    case ImportWholeFolder:
        return Text::tr("To import only some configuration files, name the product: das-setup "
                        "import --product ID");
    case NameDatasource:
        return Text::tr("Enter a datasource; `das-setup diff` shows where");
    case AddMount:
        return Text::tr("Add the mount; `das-setup diff` shows it");
    case ReviewChange:
        return Text::tr("Review the change with `das-setup diff`");
    case DeployOrKeepValue:
        return Text::tr("Deploy the plan, or leave the node unchanged");
    case ReviewDifferences:
        return Text::tr("Review the differences with `das-setup diff`");
    case CheckAddresses:
        return Text::tr("Check their addresses, and run `das-setup diff` when they respond");
    case UseJumpHost:
        return Text::tr("If you trust that host, enter it as ssh/jumpHost");
    case UseSshUser:
        return Text::tr("If that is your user, enter it as ssh/user");
    case ListPurgedTables:
        return Text::tr("List the tables in purge-include-tables, or set eventStore.keepDays in "
                        "the plan");
    case PurgeOnlyRawEvents:
        return Text::tr("Set eventStore.keepDays in the plan, which purges only the tables of raw "
                        "events");
    case CompareFiles:
        return Text::tr("Compare the node's files with the plan: das-setup diff");
    case CompareEventProcessor:
        return Text::tr("Compare event-processor.xml with the plan (das-setup diff), and find "
                        "errors above this line");
    case TurnOffAutoCommit:
        return Text::tr("Set AutoCommit to false on this node: das-setup deploy --local");
    case FreeClusterPort:
        return Text::tr("Free port %1, compare axis2.xml with das-setup diff, then restart the "
                        "node")
            .arg(first);
    case CompareMembers:
        return Text::tr("Compare domain, addresses and members (das-setup diff). Open the cluster "
                        "port in both directions");
    case MergeClusterParts:
        return Text::tr("Open the cluster port in both directions, and compare the members with "
                        "das-setup diff. If the parts do not merge, restart the smaller one");
    case CloseIndexGaps:
        return Text::tr("When all indexers run, index them again: das-setup reindex");
    case RestartServer:
        return Text::tr("Restart it: das-setup start");
    case RestoreLog:
        return Text::tr("Restart the server if its log was deleted. Otherwise check where "
                        "log4j.properties sends the log");
    case ChooseLog:
        return Text::tr("Choose its log with --logs %1=FILE").arg(first);
    case StartOrChooseLog:
        return Text::tr("Start the node, or choose its wso2carbon.log with --logs %1=FILE")
            .arg(first);
    case SetTimeZone:
        return Text::tr("Set cluster/timeZone in the plan, or give all hosts one time zone");
    }
    return {};
}

} // namespace das
