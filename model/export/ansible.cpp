#include "export/ansible.h"

#include "change/computechanges.h"
#include "change/linediff.h"
#include "export/ansiblevars.h"
#include "export/databasesql.h"
#include "export/nodescripts.h"
#include "export/stagedfolder.h"
#include "export/zipwriter.h"
#include "plan/databases.h"
#include "support/fileio.h"
#include "support/sha256.h"
#include "support/text.h"

#include <QDirIterator>
#include <QFileInfo>

// Q_INIT_RESOURCE declares a function of the global namespace.
static void initAnsibleResources()
{
    Q_INIT_RESOURCE(ansible);
}

namespace das {

namespace {

const QString kResources = u":/das/ansible/"_s;
const QString kSettings = u"settings.yml"_s;
const QByteArray kRunbookNote =
    "\n**With Ansible**, the playbooks do sections 3, 5 and 7: see `../README.md`. The bundles are "
    "`../bundles/HOST.zip`. They contain no passwords: Ansible adds them on the host.\n";

QByteArray resource(const QString &name)
{
    return readFile(kResources + name).value_or(QByteArray()); // it is compiled in
}

/// Everything that is the same for each plan, but for the settings.
QStringList playbookFiles()
{
    QStringList names;
    QDirIterator files(kResources, QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const QString name = files.next().mid(kResources.size());
        if (name != kSettings)
            names.append(name);
    }
    names.sort();
    return names;
}

// library/das_setup_bundle.py fills them in.
const QString kPlaceholder = u"@das-setup:%1:\"@"_s;
constexpr QByteArrayView kPlaceholderStart = "@das-setup:";

QByteArray hashPlaceholder(const QString &path)
{
    return u"@das-setup:sha256:%1@"_s.arg(path).toUtf8();
}

/// What stands for the passwords in bundles that are filled in on the host. A quotation mark in it
/// shows how each place of a document writes one, and so which escapes a password needs there.
Secrets passwordPlaceholders(const ClusterPlan &plan)
{
    Secrets placeholders;
    for (const QString &name : missingSecrets(plan, {}) + optionalSecretNames(plan))
        placeholders.insert(name, kPlaceholder.arg(name));
    return placeholders;
}

/// NODE.zip with a placeholder for each password and for the hash of each file that holds one. With
/// those filled in, its files are byte for byte those of nodeBundle(); until then its apply.sh
/// refuses to run. `changes` were computed with passwordPlaceholders(). Templates of Ansible would
/// not do: they read every file as UTF-8 and change its line ends.
QList<BundleFile> unfilledBundle(NodeBundles &bundles, const NodePlan &node,
                                 const NodeChanges &changes)
{
    QList<BundleFile> files = bundles.of(node, changes);
    for (const FileChange &change : changes.files) {
        if (!change.after.contains(kPlaceholderStart))
            continue;
        const QByteArray hash = sha256Of(change.after).toLatin1();
        for (BundleFile &file : files) {
            if (file.path.startsWith(u"das-setup/"_s)) // no file of the home holds its hash
                file.bytes.replace(hash, hashPlaceholder(change.path));
        }
    }
    return files;
}

class AnsibleExport {
public:
    AnsibleExport(const ClusterWork &work, const QString &folder, OtherPlanFiles otherPlan)
        : m_profile(*work.profile),
          m_plan(work.plan),
          m_stage(folder, work, otherPlan),
          m_bundles(m_profile, m_plan)
    {
        stageFixedFiles();
    }

    /// Their scripts start, stop and restore.
    Result<> stageEmptyBundles()
    {
        const QList<NodeChanges> changes = predictStartScriptChanges(m_profile, m_plan);
        for (qsizetype i = 0; i < m_hosts.size(); ++i) {
            if (Result<> staged = stageNode(m_plan.nodes[i], m_hosts[i], changes[i]); !staged)
                return staged;
        }
        stageHosts(changes);
        return {};
    }

    Result<> stageBundles(ClusterWork work, const Progress &progress)
    {
        // What nodes have of their own keeps the further passwords that nobody gave.
        ClusterWork keeping = work;
        keeping.secrets = passwordPlaceholders(m_plan);
        for (const QString &name : optionalSecretNames(m_plan)) {
            if (!work.secrets.contains(name) && !work.isPreview)
                keeping.secrets.remove(name);
        }
        work.secrets = passwordPlaceholders(m_plan);
        WorkChanges ofPack(work);
        WorkChanges ofNodes(keeping);
        const QList<NodeStart> starts = startsOfBundles(work);
        for (qsizetype i = 0; i < m_hosts.size() && m_stage.check(); ++i) {
            const NodePlan &node = m_plan.nodes[i];
            if (progress && !progress(int(i)))
                return fail(Text::tr("stopped; nothing was changed"));
            Result<NodeChanges> changes =
                (node.snapshot.isEmpty() && node.templateNodeId.isEmpty() ? ofPack : ofNodes)
                    .of(starts[i]);
            if (!changes)
                return tl::unexpected(changes.error());
            if (Result<> staged = stageNode(node, m_hosts[i], *changes); !staged)
                return staged;
            changes->files.clear(); // what follows does not look at them
            m_changes.append(std::move(*changes));
        }
        if (m_stage.check()) {
            stageHosts(m_changes);
            stageClusterFolder();
        }
        return m_stage.check();
    }

    Result<WrittenExport> place()
    {
        return m_stage.place().map([this](const QStringList &paths) {
            return WrittenExport{paths, notesOfNodes(m_changes)};
        });
    }

private:
    void add(const QString &name, const QByteArray &bytes)
    {
        m_stage.add(name, bytes, kPublicFileMode);
    }

    /// A file that is the user's once it is there.
    void addOnce(const QString &name, const QByteArray &bytes, QFileDevice::Permissions permissions)
    {
        if (m_stage.replacesOtherPlan() || !QFileInfo::exists(m_stage.target() + u'/' + name))
            m_stage.add(name, bytes, permissions);
    }

    void stageFixedFiles()
    {
        initAnsibleResources();
        for (const QString &name : playbookFiles())
            add(name, resource(name));
        add(u"inventory.yml"_s, ansibleInventory(m_plan));
        add(u"bundles/snapshot.sh"_s, snapshotScript({m_profile}));
        const QString all = u"group_vars/all/"_s;
        add(all + u"plan.yml"_s, ansibleGroupVars(m_profile, m_plan));
        addOnce(all + kSettings, resource(kSettings), kPublicFileMode);
        addOnce(all + u"vault.yml"_s, ansibleVault(m_plan), kPrivateFileMode);
    }

    /// Where each node is.
    void stageHosts(const QList<NodeChanges> &changes)
    {
        for (qsizetype i = 0; i < m_hosts.size(); ++i)
            add(u"host_vars/"_s + m_hosts[i] + u"/plan.yml"_s,
                ansibleHostVars(m_profile, m_plan, m_plan.nodes[i], changes[i]));
    }

    void stageClusterFolder()
    {
        for (BundleFile file : clusterFolder(m_profile, m_plan, m_changes)) {
            if (file.path == u"RUNBOOK.md"_s)
                file.bytes.insert(file.bytes.indexOf("\n\n") + 1, kRunbookNote);
            add(u"cluster/"_s + file.path, file.bytes);
        }
        m_stage.setAside(u"cluster/"_s, kDatabasesFiles);
    }

    Result<> stageNode(const NodePlan &node, const QString &host, const NodeChanges &changes)
    {
        QList<BundleFile> files = unfilledBundle(m_bundles, node, changes);
        files.append({u"das-setup/job.sh"_s, jobScript(m_profile, node)});
        Result<Zip> zip = zipOf(files, m_last);
        if (!zip)
            return tl::unexpected(zip.error());
        m_last = std::move(*zip);
        QString diff;
        for (const FileChange &file : changes.files)
            diff += m_diffs.cachedUnifiedDiff(node.id, file).unified;
        // A pack that was configured before brings passwords of its own along.
        m_stage.add(u"bundles/"_s + host + u".zip"_s, m_last.bytes, kPrivateFileMode);
        add(u"bundles/"_s + host + u".diff"_s, diff.toUtf8());
        add(u"bundles/"_s + host + u".service.sh"_s,
            serviceScript(m_profile, node, changes.launcherHasRoleFlags));
        return {};
    }

    const ProductProfile &m_profile;
    const ClusterPlan &m_plan;
    QStringList m_hosts = ansibleHosts(m_plan);
    StagedFolder m_stage;
    NodeBundles m_bundles;
    NodeDiffs m_diffs;
    Zip m_last;
    QList<NodeChanges> m_changes;
};

} // namespace

Result<> checkRollout(const ClusterPlan &plan)
{
    if (isStandalone(plan)) // its address would lead to this computer
        return fail(Text::tr("%1 is a standalone server without an address; create a bundle, or "
                             "run `das-setup apply` on its host")
                        .arg(plan.nodes.first().id));
    if (!plan.cluster.secureVault)
        return {};
    return fail(Text::tr(
        "cluster/secureVault: playbooks do not support Secure Vault, which asks for the keystore "
        "password on each host; create bundles and follow the runbook, or turn Secure Vault off"));
}

Result<> writePlaybooks(const ClusterWork &work, const QString &folder)
{
    AnsibleExport playbooks(work, folder, OtherPlanFiles::Refuse);
    return playbooks.stageEmptyBundles()
        .and_then([&] { return playbooks.place(); })
        .map([](const WrittenExport & /*written*/) {});
}

Result<WrittenExport> writeAnsible(const ClusterWork &work, const QString &folder,
                                   const Progress &progress, OtherPlanFiles otherPlan)
{
    if (const Result<> fits = checkRollout(work.plan); !fits)
        return tl::unexpected(fits.error());
    AnsibleExport rollout(work, folder, otherPlan);
    return rollout.stageBundles(work, progress).and_then([&] { return rollout.place(); });
}

} // namespace das
