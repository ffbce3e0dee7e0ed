#include "change/vaultnotes.h"

#include "change/settingeffects.h"
#include "document/secretvalues.h"
#include "node/nodefiles.h"
#include "pack/vaultinspection.h"
#include "support/frontend.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns a label such as "identity.xml: Password" for each secret in the configuration files,
/// except for the publicly known default passwords.
QStringList plainSecretLabels(const ProductProfile &profile, const PackSource &files)
{
    QStringList paths;
    for (const FileEditRules &file : profile.files)
        paths.append(file.path);
    for (const QString &folder : {profile.configuration, profile.configuration + u"/datasources"_s})
        for (const QString &name : files.fileNames(folder))
            paths.append(folder + u'/' + name);
    paths.removeDuplicates();
    QStringList labels;
    for (const QString &path : std::as_const(paths)) {
        for (const QString &name : secretNamesIn(bytesOrEmpty(files, path)))
            labels.append(path.section(u'/', -1) + u": "_s + name);
    }
    return labels;
}

} // namespace

bool doBackupsRevealVault(const ProductProfile &profile, const PackSource &files)
{
    for (const Backup &backup : readBackups(files).value_or(QList<Backup>())) {
        // Versions 2.0 and 3.0 wrote the vault's file with plain passwords.
        if (bytesOrEmpty(files, writtenFilePath(backup, vaultFilePath(profile))).contains("=["))
            return true;
        for (const FileEditRules &file : profile.files) {
            const qsizetype aliasCount = bytesOrEmpty(files, file.path).count(":secretAlias");
            for (const QString &path :
                 {savedFilePath(backup, file.path), writtenFilePath(backup, file.path)}) {
                const QByteArray copy = aliasCount == 0 ? QByteArray() : bytesOrEmpty(files, path);
                if (copy.count(":secretAlias") < aliasCount && !secretNamesIn(copy).isEmpty())
                    return true;
            }
        }
    }
    return false;
}

QString plainBackupsAdvice()
{
    return Text::tr("The folder %1 still has passwords of Secure Vault in plain text. Delete it, "
                    "and any earlier bundles. The earlier deployments can then no longer be undone")
        .arg(kBackupFolderName);
}

QStringList secureVaultNotes(const ProductProfile &profile, const ClusterPlan &plan,
                             const PackSource &files, const ChangeSet &changes)
{
    if (PackFiles settings(files, profile); !hasSecureVault(profile, settings))
        return {};
    QStringList notes;
    if (!plan.cluster.usesSecureVault)
        notes.append(remedyText(
            Text::tr("It keeps its Secure Vault, which the plan does not mention. Import "
                     "the cluster again, or set cluster/secureVault"),
            Text::tr("It keeps its Secure Vault, which the plan does not mention. Import the "
                     "cluster again")));
    if (std::ranges::any_of(changes.files, [](const FileChange &file) {
            return file.path.endsWith("-datasources.xml"_L1);
        }))
        notes.append(Text::tr("The passwords in Secure Vault are not changed. If a datasource now "
                              "needs another one, change it with ciphertool.sh"));
    if (const QStringList labels = plainSecretLabels(profile, withChanges(files, changes.files));
        !labels.isEmpty())
        notes.append(Text::tr("These secrets are not in Secure Vault and stay plain text: %1")
                         .arg(labels.join(u", "_s)));
    if (doBackupsRevealVault(profile, files))
        notes.append(plainBackupsAdvice());
    return notes;
}

} // namespace das
