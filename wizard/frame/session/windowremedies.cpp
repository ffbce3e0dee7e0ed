#include "frame/session/windowremedies.h"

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
