#include "cli/frame/commandlineremedies.h"

#include "base/support/text.h"

namespace das {

QString wordRemedyForCommandLine(Remedy remedy, const QString &first, const QString &second)
{
    using enum Remedy;
    switch (remedy) {
    case NameSetting:
        return first;
    case AvoidPattern:
        return Text::tr("%1 does not support the pattern %2").arg(first, second);
    case SwitchPattern:
        return Text::tr("Switch to %1").arg(first);
    case CompareWithNodes:
        return Text::tr("Compare the plan with the nodes: `das-setup diff`");
    case CopyRunningNode:
        return Text::tr("Let each new node take the settings of a running node (\"like\")");
    case DownloadDriver:
        return Text::tr("To download %1 (%2), add --fetch-jars when you deploy or create bundles")
            .arg(first, second);
    case DownloadSvnClient:
        return Text::tr("To download them, add --fetch-jars when you deploy or create bundles");
    case ReplaceCopyOfFiles:
        return Text::tr("This is only a copy of the configuration of %1. Create bundles, deploy "
                        "over SSH, or enter its installation folder as its \"localFolder\"")
            .arg(first);
    case ProvideImportedFiles:
        return Text::tr("The files of the imported node %1 are not on this computer. Use SSH, or "
                        "enter an unpacked copy of its configuration as its \"localFolder\"")
            .arg(first);
    case GenerateAdminPassword:
        return Text::tr("Set security/ownAdminLogin, so that a password is generated");
    case EnterDatabasePassword:
        return Text::tr("%1 is missing (the password of %2). Enter it on the Databases page, or "
                        "use --secrets FILE")
            .arg(first, second);
    case UnifyPasswords:
        return Text::tr("To give all nodes the same password, deploy once with the current one in "
                        "--secrets FILE.");
    case InstallKeytool:
        return Text::tr("%1. Then run `das-setup keys`").arg(first);
    case CreateKeyPair:
        return Text::tr("Run `das-setup keys` to create a key pair for this cluster");
    case ConvertKeystore:
        return Text::tr("With this keystore in the plan, run `das-setup keys` to convert it to "
                        "JKS");
    case EnterPasswordToCheckKey:
        return Text::tr("Enter the keystore password, which is called %1 in a secrets file")
            .arg(first);
    case CopyKeystore:
        return Text::tr("Copy the file here, or run `das-setup keys --from-nodes`");
    case RenewCertificate:
        return Text::tr("Renew it with the same key: with the keystore in the plan, run "
                        "`das-setup keys --renew` and deploy");
    case AskForKeystore:
        return Text::tr("The cluster's keystore is needed, but is not on this computer. Ask "
                        "whoever has created it for the file and its password, and copy it to %1. "
                        "With access over SSH, `das-setup keys --from-nodes` fetches both")
            .arg(first);
    case EnterKeystorePassword:
        return Text::tr("%1 is missing; use --secrets FILE").arg(first);
    case ConvertUnreadableKeystore:
        return Text::tr("A keystore in the PKCS12 format cannot be read without its password; "
                        "convert it with `das-setup keys`");
    case FetchMissedKeystore:
        return Text::tr("%1 has missed a change of the key or the certificate, and needs the "
                        "keystore. Fetch it with `das-setup keys --from-nodes`, then deploy again")
            .arg(first);
    case SetUpVault:
        return Text::tr("DAS Setup does not turn Secure Vault on. Deploy without "
                        "cluster/secureVault, run WSO2's ciphertool.sh on each node, and then "
                        "import the cluster");
    case AddVaultToPlan:
        return Text::tr("It keeps its Secure Vault, which the plan does not mention. Import the "
                        "cluster again, or set cluster/secureVault");
    case KeepLocalRegistries:
        return Text::tr("The plan sets registry/mount to \"replace\". A server that has run "
                        "without the shared registry then deletes its dashboards and settings, "
                        "and no undo restores them. Remove that key from the plan to keep them.");
    case SaveKeyBeforeChange:
        return Text::tr("The nodes would lose their key, and get another one. Publishers that "
                        "trust only the current certificate could no longer connect. To save the "
                        "current key first, run `das-setup keys --from-nodes`.");
    case SaveKeyBeforeUndo:
        return Text::tr("This undoes the first deployment of at least one node. That node loses "
                        "the settings, the passwords and the key that DAS Setup wrote. If it was "
                        "set up from the product pack, it leaves the cluster. To save the key "
                        "first, run `das-setup keys --from-nodes`.");
    }
    return {};
}

} // namespace das
