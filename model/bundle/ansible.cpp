#include "bundle/ansible.h"

#include "bundle/ansiblevars.h"
#include "bundle/databasesql.h"
#include "bundle/stagedfolder.h"
#include "bundle/zipwriter.h"
#include "change/changecalculator.h"
#include "change/computechanges.h"
#include "pack/vaultinspection.h"
#include "plan/databases.h"
#include "plan/sshvalues.h"
#include "support/fileio.h"
#include "support/frontend.h"
#include "support/text.h"

#include <QDirIterator>
#include <QFileInfo>

// This function is outside the namespace, because Q_INIT_RESOURCE works only in the global one.
static void initAnsibleResources()
{
    Q_INIT_RESOURCE(ansible);
}

namespace das {

namespace {

const QString kAnsibleResourceFolder = u":/das/ansible/"_s;
const QString kAnsibleSettingsFile = u"settings.yml"_s;

QByteArray readAnsibleResource(const QString &name)
{
    return readFile(kAnsibleResourceFolder + name)
        .value_or(QByteArray()); // Reading a built-in resource cannot fail.
}

/// Returns the relative paths of the built-in Ansible files, such as playbooks, that are copied
/// unchanged into every Ansible export.
QStringList playbookFiles()
{
    QStringList names;
    QDirIterator files(kAnsibleResourceFolder, QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const QString name = files.next().mid(kAnsibleResourceFolder.size());
        if (name != kAnsibleSettingsFile)
            names.append(name);
    }
    names.sort();
    return names;
}

// The text that stands in for a password in an exported bundle; %1 is the password's name. During
// the deployment, resources/node/passwords.sh inserts the real password.
const QString kPasswordPlaceholderTemplate = kPasswordPlaceholderPrefix + u"%1:\"@"_s;

/// Returns a placeholder for each password of the plan, so that exported files contain no real
/// passwords.
///
/// Each placeholder contains a quotation mark, which reveals how a file escapes text: in XML, for
/// example, it may become &quot;. node.sh then escapes the real password in the same way.
/// Ansible's own templates are not used, because they read every file as UTF-8 and change its line
/// endings.
Secrets passwordPlaceholders(const ClusterPlan &plan)
{
    Secrets placeholders;
    for (const QString &name : missingRequiredPasswordNames(plan, {}) + optionalSecretNames(plan))
        placeholders.insert(name, kPasswordPlaceholderTemplate.arg(name));
    return placeholders;
}

class AnsibleExport {
public:
    AnsibleExport(const DeploymentInput &input, const QString &folder,
                  ForeignExportPolicy foreignExportPolicy, const Readiness &readiness)
        : m_profile(*input.profile),
          m_plan(input.plan),
          m_readiness(readiness),
          m_stagedOutput(folder, input, foreignExportPolicy),
          m_bundles(m_profile, m_plan, readiness, BundlePasswords::Placeholders)
    {
        stagePlaybooksAndVariables();
    }

    Result<> stageBundles(DeploymentInput input, const ProgressCallback &progress)
    {
        // An imported node already has the optional passwords in its files. Replace such a password
        // with a placeholder only if the user has entered a new one.
        DeploymentInput inputForImportedNodes = input;
        inputForImportedNodes.secrets = passwordPlaceholders(m_plan);
        for (const QString &name : optionalSecretNames(m_plan)) {
            if (!input.secrets.contains(name) && !input.isPreview)
                inputForImportedNodes.secrets.remove(name);
        }
        inputForImportedNodes.newPasswordNames += inputForImportedNodes.secrets.keys();
        input.secrets = passwordPlaceholders(m_plan);
        ChangeCalculator newNodeChangeCalculator(input, {});
        ChangeCalculator importedNodeChangeCalculator(inputForImportedNodes);
        const QList<Baseline> baselines = bundleBaselines(input);
        for (qsizetype i = 0; i < m_inventoryHostNames.size() && m_stagedOutput.check(); ++i) {
            const NodePlan &node = m_plan.nodes[i];
            if (progress && !progress(int(i)))
                return fail(Text::tr("stopped; nothing was changed"));
            Result<ChangeSet> changes =
                (!node.wasImported() && node.templateNodeId.isEmpty() &&
                         m_plan.cluster.membership != Membership::KeepExisting
                     ? newNodeChangeCalculator
                     : importedNodeChangeCalculator)
                    .changesFor(baselines[i]);
            if (!changes)
                return tl::unexpected(changes.error());
            if (Result<> staged = stageNode(node, m_inventoryHostNames[i], *changes); !staged)
                return staged;
            changes->files.clear(); // Free the file contents, which are now in the bundle.
            m_changes.append(std::move(*changes));
        }
        if (m_stagedOutput.check())
            stageClusterWideFiles();
        return m_stagedOutput.check();
    }

    Result<ExportResult> place()
    {
        return m_stagedOutput.place().map([this](const QStringList &paths) {
            return ExportResult{paths, collectNodeNotes(m_changes)};
        });
    }

private:
    void add(const QString &name, const QByteArray &bytes)
    {
        m_stagedOutput.add(name, bytes, kPublicFileMode);
    }

    /// Adds a file that the user is meant to edit, such as the Ansible settings. If an earlier
    /// export of the same plan has created the file, it is kept, so that the user's edits are not
    /// lost.
    void addUserEditableFile(const QString &name, const QByteArray &bytes,
                             QFileDevice::Permissions permissions)
    {
        if (m_stagedOutput.replacesExportOfOtherPlan() ||
            !QFileInfo::exists(m_stagedOutput.target() + u'/' + name))
            m_stagedOutput.add(name, bytes, permissions);
    }

    void stagePlaybooksAndVariables()
    {
        initAnsibleResources();
        for (const QString &name : playbookFiles())
            add(name, readAnsibleResource(name));
        // An export of version 2.0 had this playbook, which cannot work with the current bundles.
        m_stagedOutput.markFilesAsOutdated({}, u"rollback.yml"_s);
        add(u"inventory.yml"_s, ansibleInventory(m_plan));
        const QString groupVarsFolder = u"group_vars/all/"_s;
        add(groupVarsFolder + u"plan.yml"_s, ansibleGroupVars(m_profile, m_plan));
        addUserEditableFile(groupVarsFolder + kAnsibleSettingsFile,
                            readAnsibleResource(kAnsibleSettingsFile), kPublicFileMode);
        addUserEditableFile(groupVarsFolder + u"vault.yml"_s, ansibleVault(m_plan),
                            kPrivateFileMode);
    }

    void stageClusterWideFiles()
    {
        for (const BundleFile &file :
             clusterWideFiles(m_profile, m_plan, m_changes, {Delivery::Playbook, m_readiness}))
            add(u"cluster/"_s + file.path, file.bytes);
        markOldClusterFilesAsOutdated(m_stagedOutput);
    }

    Result<> stageNode(const NodePlan &node, const QString &host, const ChangeSet &changes)
    {
        QList<BundleFile> files = m_bundles.filesForNode(node, changes);
        Result<InMemoryZip> zip = createZipInMemory(files, m_previousNodeZip);
        if (!zip)
            return tl::unexpected(zip.error());
        m_previousNodeZip = std::move(*zip);
        // Make the bundle readable only by its owner. If the product pack was already configured by
        // hand, its files may contain real passwords.
        m_stagedOutput.add(u"bundles/"_s + host + u".zip"_s, m_previousNodeZip.bytes,
                           kPrivateFileMode);
        add(u"bundles/"_s + host + u".diff"_s, changesDiff(changes));
        add(u"host_vars/"_s + host + u"/plan.yml"_s, ansibleHostVars(m_profile, m_plan, node));
        return {};
    }

    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    const Readiness &m_readiness;
    QStringList m_inventoryHostNames = inventoryHostNames(m_plan);
    StagedFolder m_stagedOutput;
    NodeBundles m_bundles;
    InMemoryZip m_previousNodeZip;
    QList<ChangeSet> m_changes;
};

} // namespace

Result<> checkSshDeploymentSupport(const ClusterPlan &plan)
{
    if (isStandalone(plan)) // Its address would lead to this computer.
        return fail(
            remedyText(Text::tr("%1 is a standalone server without an address; create a bundle, or "
                                "run `das-setup deploy --local` on its host"),
                       Text::tr("%1 is a standalone server without an address; create a bundle, or "
                                "deploy into its folder on its host"))
                .arg(plan.nodes.first().id));
    if (!plan.cluster.usesSecureVault)
        return {};
    return fail(
        remedyText(
            Text::tr("cluster/secureVault: a deployment over SSH does not support Secure Vault, "
                     "which asks for the keystore password on each host. If the nodes have a "
                     "vault, create bundles, or run `das-setup deploy --local` on each host."),
            Text::tr("A deployment over SSH does not support Secure Vault, which asks for the "
                     "keystore password on each host. If the nodes have a vault, create bundles, "
                     "or deploy into the folder on each host.")) +
        u' ' + secureVaultSetupAdvice());
}

Result<ExportResult> writeAnsible(const DeploymentInput &input, const QString &folder,
                                  const ProgressCallback &progress,
                                  ForeignExportPolicy foreignExportPolicy,
                                  const Readiness &readiness)
{
    if (const Result<> supported = checkSshDeploymentSupport(input.plan); !supported)
        return tl::unexpected(supported.error());
    QStringList hosts;
    for (const NodePlan &node : input.plan.nodes)
        hosts.append(node.ip);
    // The playbooks start ssh without DAS Setup, so the check of SshTransport does not cover them.
    if (const QList<InvalidSshValue> invalidValues = findInvalidSshValues(input.plan.ssh, hosts);
        !invalidValues.isEmpty())
        return fail(invalidValues.first().message + u". "_s + invalidValues.first().remedy);
    AnsibleExport ansibleExport(input, folder, foreignExportPolicy, readiness);
    return ansibleExport.stageBundles(input, progress).and_then([&] {
        return ansibleExport.place();
    });
}

} // namespace das
