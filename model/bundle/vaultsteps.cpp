#include "bundle/vaultsteps.h"

#include "profile/templatevariables.h"

namespace das {

QString cipherToolCommand(const ProductProfile &profile, const QString &home)
{
    const QString folder = profile.analyticsFolder();
    return u"cd %1 && sh bin/ciphertool.sh -Dconfigure"_s.arg(
        folder.isEmpty() ? home : home + u'/' + folder);
}

QString secureVaultEncryptionText(const ProductProfile &profile, const ClusterPlan &plan)
{
    if (!plan.cluster.usesSecureVault)
        return {};
    QString text =
        u"\nRun this before the first start. `ciphertool.sh` asks for the keystore password "
        "(%2) and encrypts the passwords in "
        "`%1/security/cipher-text.properties`. To change a password later, run "
        "`sh bin/ciphertool.sh -Dchange`.\n"_s.arg(profile.configuration,
                                                   plan.security.keystore.isEmpty()
                                                       ? u"originally `wso2carbon`"_s
                                                       : u"the secret `keystore.password`"_s);
    return text;
}

QString secureVaultStartInstructions(const ProductProfile &profile, const ClusterPlan &plan)
{
    if (!plan.cluster.usesSecureVault)
        return {};
    const QString folder = profile.analyticsFolder();
    return u"With Secure Vault, each start needs the keystore password in the file `password-tmp` "
           "in %1. The server deletes the file when it starts. To create the file, run this "
           "command in that folder, enter the password, then press Enter and Ctrl+D:\n\n"
           "```sh\n"
           "(umask 077; cat >password-tmp)\n"
           "```\n\n"
           "If you name the file `password-persist` instead, the server does not delete it. On "
           "Windows, add `.txt` to the name.\n"_s.arg(
               folder.isEmpty() ? u"the installation folder"_s : u"`%1`"_s.arg(folder));
}

QString secureVaultUndoNote(const ClusterPlan &plan)
{
    return plan.cluster.usesSecureVault
               ? u"\n`ciphertool.sh` edits files, so `node.sh undo` needs `--force` here.\n"_s
               : QString();
}

} // namespace das
