#include "setup/change/vaultnotes.h"

#include "base/document/secretvalues.h"
#include "base/pack/vaultinspection.h"
#include "base/support/text.h"
#include "setup/change/settingeffects.h"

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
    QStringList folders{kOriginalsFolder};
    for (const QString &name : files.folderNames(kBackupFolderName).value_or(QStringList()))
        folders.append(kBackupFolderName + u'/' + name);
    for (const FileEditRules &file : profile.files) {
        const qsizetype aliasCount = bytesOrEmpty(files, file.path).count(":secretAlias");
        for (const QString &folder : aliasCount == 0 ? QStringList() : folders) {
            const QByteArray copy = bytesOrEmpty(files, folder + u'/' + file.path);
            if (copy.count(":secretAlias") < aliasCount && !secretNamesIn(copy).isEmpty())
                return true;
        }
    }
    return false;
}

QString plainBackupsAdvice()
{
    return Text::tr("The folders %1 and %2 can still have passwords of Secure Vault in plain text. "
                    "Delete both, and any earlier bundles. The earlier deployments can then no "
                    "longer be undone")
        .arg(kBackupFolderName, kOriginalsFolder);
}

QStringList secureVaultNotes(const ProductProfile &profile, const ClusterPlan &plan,
                             const PackSource &files, const ChangeSet &changes)
{
    if (PackFiles settings(files, profile); !hasSecureVault(profile, settings))
        return {};
    QStringList notes;
    if (!plan.cluster.usesSecureVault)
        notes.append(Text::tr("It keeps its Secure Vault, which the plan does not mention. Import "
                              "the cluster again, or set cluster/secureVault"));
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

QString vaultSetupAdvice()
{
    return Text::tr(
        "DAS Setup does not turn Secure Vault on. Deploy without it (cluster/secureVault in the "
        "plan file), run WSO2's ciphertool.sh on each node, and then import the cluster");
}

} // namespace das
