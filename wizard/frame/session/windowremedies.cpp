#include "frame/session/windowremedies.h"

#include "base/pack/keystoreinspection.h"
#include "base/pack/keytool.h"
#include "base/plan/clusterplan.h"
#include "base/support/text.h"

namespace das {

QString wordRemedyForWindow(Remedy remedy, const QString &first, const QString &second)
{
    using enum Remedy;
    switch (remedy) {
    case NameSetting:
        return second;
    case AvoidPattern:
        return Text::tr("%1 does not support this deployment pattern").arg(first);
    case SwitchPattern:
        return Text::tr("Use a supported pattern");
    case CompareWithNodes:
        return Text::tr("Compare the plan with the nodes on the Review page");
    case CopyRunningNode:
        return Text::tr("On the Nodes page, let each new node take the settings of a running node");
    case DownloadDriver:
        return Text::tr("Download %1").arg(first);
    case DownloadSvnClient:
        return Text::tr("Download them");
    case AddDriver:
        return Text::tr("Download or choose its jar on the Review page");
    case ReplaceCopyOfFiles:
        return Text::tr("This is only a copy of the configuration of %1. Create bundles, or "
                        "deploy over SSH")
            .arg(first);
    case ProvideImportedFiles:
        return Text::tr("The files of the imported node %1 are not on this computer. Deploy over "
                        "SSH, or choose an unpacked copy of its configuration under \"Into "
                        "DAS_HOME folders\"")
            .arg(first);
    case GenerateAdminPassword:
        return Text::tr("Generate a password");
    case EnterDatabasePassword:
        return Text::tr("Enter the password of %1 on the Databases page").arg(second);
    case UnifyPasswords:
        return Text::tr("To give all nodes the same password, enter the current one and deploy. "
                        "Enter the administrator's on the Security page, and any other under "
                        "\"Change password\" on the Review page.");
    case EnterSudoPassword:
        return Text::tr("Enter the password");
    case InstallKeytool:
        return first;
    case CreateKeyPair:
        return Text::tr("Give the cluster its own key pair on the Security page");
    case ConvertKeystore:
        return Text::tr("With the keystore in the plan, click Convert to JKS on the Security page");
    case EnterPasswordToCheckKey:
        return Text::tr("Enter the keystore password");
    case CopyKeystore:
        return Text::tr("Copy the keystore to this computer");
    case RenewCertificate:
        return Text::tr("With the keystore in the plan, click Renew certificate on the Security "
                        "page");
    case AskForKeystore:
        return Text::tr("The cluster's keystore is needed, but is not on this computer. Ask "
                        "whoever has created it for the file and its password, and copy it to %1")
            .arg(first);
    case EnterKeystorePassword:
        return Text::tr("Enter the keystore password on the Security page");
    case ConvertUnreadableKeystore:
        return Text::tr("A keystore in the PKCS12 format cannot be read without its password; "
                        "convert it on the Security page");
    case FetchMissedKeystore:
        return Text::tr("%1 has missed a change of the key or the certificate, and needs the "
                        "keystore. Copy it to this computer, then deploy again")
            .arg(first);
    case SetUpVault:
        return Text::tr("DAS Setup does not turn Secure Vault on. Deploy without it, run WSO2's "
                        "ciphertool.sh on each node, and then import the cluster");
    case AddVaultToPlan:
        return Text::tr("It keeps its Secure Vault, which the plan does not mention. Import the "
                        "cluster again");
    case KeepLocalRegistries:
        return Text::tr("The plan replaces the local registries with the shared one. A server "
                        "that has run without the shared registry then deletes its dashboards and "
                        "settings, and no undo restores them.");
    case SaveKeyBeforeChange:
        return Text::tr("The nodes would lose their key, and get another one. Publishers that "
                        "trust only the current certificate could no longer connect.");
    case SaveKeyBeforeUndo:
        return Text::tr("This undoes the first deployment of at least one node. That node loses "
                        "the settings, the passwords and the key that DAS Setup wrote. If it was "
                        "set up from the product pack, it leaves the cluster.");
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

Fix fixInWindow(const Issue &issue)
{
    if ((issue.id == "pack.key"_L1 || issue.id == "pack.key-password"_L1) && findKeytool())
        return {Text::tr("Give the cluster its own key pair"),
                [](ClusterPlan &plan) { plan.security.keystore = kNewKeystorePathPlaceholder; }};
    return issue.fix;
}

} // namespace das
