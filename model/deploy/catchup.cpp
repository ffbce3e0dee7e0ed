#include "deploy/catchup.h"

#include "change/secretchoice.h"
#include "plan/databases.h"
#include "support/frontend.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

bool isDummy(const QString &password)
{
    return password.startsWith(kPasswordPlaceholderPrefix);
}

/// Returns true if `history` shows a deployment of which `other`, an older member, has no trace.
bool hasDeploymentUnknownTo(const NodeHistory &history, const NodeState &other)
{
    const QList<Backup> &known = other.history.backups;
    return std::ranges::any_of(history.backups, [&](const Backup &backup) {
        const QString &id = backup.deployment;
        return !id.isEmpty() && id > known.first().name &&
               !other.history.finishedDeployments.contains(id) &&
               !other.history.undoneDeployments.contains(id) &&
               !history.unchangedNodes.value(id).contains(other.node) &&
               std::ranges::count(known, id, &Backup::deployment) == 0;
    });
}

/// Returns, by node, the passwords in those folders on this computer that the user has skipped.
QMap<QString, Secrets> passwordsInSkippedFolders(const DeploymentRun &run)
{
    QMap<QString, Secrets> passwordsByNode;
    for (const Baseline &baseline : run.baselines) {
        if (baseline.kind != BaselineKind::Folder ||
            !run.request.skippedNodes.contains(baseline.node.id))
            continue;
        if (const Result<NodeFiles> files = openBaseline(baseline, *run.input.profile);
            files && !files->isMasked())
            passwordsByNode[baseline.node.id] =
                installedPasswords(run.input, baseline.node, *files);
    }
    return passwordsByNode;
}

class PasswordComparison {
public:
    explicit PasswordComparison(DeploymentRun &run);

    /// Returns the value of Baseline::missedPasswords for `node`.
    Secrets missedPasswordsOf(const QString &node);
    /// Notes the passwords that will still differ between the nodes.
    void noteRemainingDifferences();

private:
    Secrets askForPasswords(const QString &node, bool withSecrets);
    QString lastChangeOf(const QString &node, const QString &name) const;
    QStringList sourcesFor(const QString &node, const QString &name) const;
    QString chooseValue(const QString &node, const QString &name, const QStringList &sources);
    bool isGivenByUser(const QString &name) const
    {
        return m_run.input.newPasswordNames.contains(name) && m_run.input.secrets.contains(name);
    }

    DeploymentRun &m_run;
    QMap<QString, Secrets> m_passwordsByNode; ///< The results of installedPasswords().
    QMap<QString, Secrets> m_realPasswordsByNode;
    QStringList m_names;
    QSet<QString> m_undoneDeployments;
};

PasswordComparison::PasswordComparison(DeploymentRun &run) : m_run(run)
{
    for (const Baseline &baseline : std::as_const(run.baselines)) {
        const QString &node = baseline.node.id;
        if (!run.comparison.pending.contains(node) || run.comparison.pending[node].changes.isNew)
            continue;
        if (const Result<NodeFiles> files = openBaseline(baseline, *run.input.profile))
            m_passwordsByNode[node] = installedPasswords(run.input, baseline.node, *files);
    }
    for (const QString &node : std::as_const(run.agreement.referenceNodes)) {
        if (run.input.plan.node(node) == nullptr)
            m_passwordsByNode[node] = askForPasswords(node, false);
    }
    for (const auto &[node, passwords] : m_passwordsByNode.asKeyValueRange()) {
        m_names += passwords.keys();
        for (const QString &id : run.state.find(node)->history.undoneDeployments)
            m_undoneDeployments.insert(id);
    }
    m_names.removeDuplicates();
    m_names.removeAll(databasePasswordName(kLocalRegistryJsonKey)); // Each node can have its own.
    m_names.removeIf([this](const QString &name) { return isGivenByUser(name); });
}

/// Returns no passwords if the node does not answer.
Secrets PasswordComparison::askForPasswords(const QString &node, bool withSecrets)
{
    const NodeOutput result =
        m_run.nodeClient.takeSnapshots({node}, m_run.snapshotSalt, withSecrets).first();
    QList<Snapshot> snapshots = readSnapshots(result.output, node).value_or(QList<Snapshot>());
    if (result.failure || snapshots.isEmpty()) {
        m_run.fail(node, result.failure.value_or(
                             NodeFailure{Text::tr("not all nodes returned a snapshot")}));
        return {};
    }
    snapshots.first().salt = m_run.snapshotSalt;
    return NodeFiles::read(std::make_shared<Snapshot>(snapshots.first()))
        .map([&](const NodeFiles &files) {
            return installedPasswords(m_run.input, m_run.nodeClient.node(node), files);
        })
        .value_or(Secrets());
}

/// Returns the ID of the last deployment that is known to have changed the password on `node`.
QString PasswordComparison::lastChangeOf(const QString &node, const QString &name) const
{
    const QString recordedName = name == kAdminPasswordName || name == kSvnPasswordName
                                     ? name
                                     : QString(kDatabasePasswordName);
    QString id;
    for (const Backup &backup : m_run.state.find(node)->history.backups) {
        if (const QString change = backup.passwordChanges.value(recordedName);
            !change.isEmpty() && !backup.belongsToOtherCluster &&
            !m_undoneDeployments.contains(change))
            id = change;
    }
    return id;
}

/// Returns the nodes from which `node` should take the password `name`. These are the nodes on
/// which a later deployment has changed that password. If no backup records such a change, and
/// `node` has missed a deployment, they are the reference nodes of NodeAgreement.
QStringList PasswordComparison::sourcesFor(const QString &node, const QString &name) const
{
    QMap<QString, QStringList> nodesByLastChange;
    for (const auto &[other, passwords] : m_passwordsByNode.asKeyValueRange()) {
        if (passwords.contains(name))
            nodesByLastChange[lastChangeOf(other, name)].append(other);
    }
    QStringList sources = nodesByLastChange.last();
    if (nodesByLastChange.lastKey() > lastChangeOf(node, name))
        return sources;
    sources.removeIf([&](const QString &other) {
        return !m_run.agreement.missedDeployments.contains(node) ||
               !m_run.agreement.referenceNodes.contains(other);
    });
    return sources;
}

/// Returns the password of `sources`, or an empty string if the user must enter it.
QString PasswordComparison::chooseValue(const QString &node, const QString &name,
                                        const QStringList &sources)
{
    const QString &source = sources.first();
    const QString value = m_passwordsByNode[source][name];
    const auto isInDoubt = [&](const QString &other) {
        // Without a record of the change, a node that has missed something itself proves nothing.
        return m_passwordsByNode[other][name] != value ||
               (lastChangeOf(other, name).isEmpty() &&
                hasDeploymentUnknownTo(m_run.state.find(node)->history, *m_run.state.find(other)));
    };
    if (std::ranges::any_of(sources, isInDoubt))
        return {};
    if (value == m_run.input.secrets.value(name))
        return value;
    QSet<QString> witnesses;
    int followerCount = 0;
    for (const auto &[other, passwords] : m_passwordsByNode.asKeyValueRange()) {
        if (passwords.value(name) == value)
            witnesses.insert(m_run.isFilesOnly() ? other : m_run.nodeClient.node(other).ip);
        else
            ++followerCount;
    }
    if (witnesses.size() == 1 && followerCount > 1)
        return {};
    m_run.restsOnOneNode |= witnesses.size() == 1;
    if (!isDummy(value) || m_run.input.isPreview)
        return value;
    if (!m_realPasswordsByNode.contains(source))
        m_realPasswordsByNode[source] = askForPasswords(source, true);
    return m_realPasswordsByNode[source].value(name);
}

Secrets PasswordComparison::missedPasswordsOf(const QString &node)
{
    const Secrets own = m_passwordsByNode.value(node);
    const QStringList missingNames = m_run.comparison.pending[node].changes.passwords.missingNames;
    Secrets missed;
    for (const QString &name : m_passwordsByNode.contains(node) ? m_names : QStringList()) {
        // A password that cannot be read is written only if the node has none to keep.
        if (!own.contains(name) && name != kAdminPasswordName && !missingNames.contains(name))
            continue;
        const auto isSame = [&](const QString &other) {
            return m_passwordsByNode[other].value(name) == own.value(name);
        };
        if (std::ranges::all_of(m_passwordsByNode.keyBegin(), m_passwordsByNode.keyEnd(), isSame))
            continue;
        if (const QStringList sources = sourcesFor(node, name);
            !sources.isEmpty() && std::ranges::none_of(sources, isSame))
            missed[name] = chooseValue(node, name, sources);
    }
    return missed;
}

void PasswordComparison::noteRemainingDifferences()
{
    const auto copiesPeer = [](const PendingChanges &pending) {
        return !pending.changes.peerId.isEmpty();
    };
    QMap<QString, Secrets> passwordsByNode = m_passwordsByNode;
    passwordsByNode.insert(passwordsInSkippedFolders(m_run));
    for (const QString &name : std::as_const(m_names)) {
        QHash<QString, QStringList> nodesByValue;
        for (const Baseline &baseline : std::as_const(m_run.baselines)) {
            const QString value = passwordsByNode.value(baseline.node.id).value(name);
            if (!value.isEmpty() && !baseline.missedPasswords.contains(name))
                nodesByValue[value].append(baseline.node.id);
        }
        if (nodesByValue.size() < 2)
            continue;
        QStringList groups;
        for (const QStringList &nodes : std::as_const(nodesByValue))
            groups.append(nodes.join(u", "_s));
        groups.sort();
        m_run.notes.append(
            Text::tr("The nodes have different values for %1 (%2), and keep them. To "
                     "give all the same one, deploy with that password.")
                .arg(name, groups.join(u" | "_s)));
        m_run.restsOnOneNode |= std::ranges::any_of(m_run.comparison.pending, copiesPeer);
    }
}

} // namespace

bool findMissedPasswords(DeploymentRun &run)
{
    PasswordComparison comparison(run);
    QStringList namesToEnter;
    bool isAnyMissed = false;
    for (Baseline &baseline : run.baselines) {
        const QString &node = baseline.node.id;
        if (!run.comparison.pending.contains(node))
            continue;
        baseline.missedPasswords = comparison.missedPasswordsOf(node);
        isAnyMissed = isAnyMissed || !baseline.missedPasswords.isEmpty();
        if (const QStringList names = baseline.missedPasswords.keys(QString()); !names.isEmpty()) {
            namesToEnter += names;
            run.progressForNode(node).warnings.append(
                Text::tr("Another node reports newer passwords, but too few confirm them, so they "
                         "must be entered: %1")
                    .arg(names.join(u", "_s)));
        }
    }
    comparison.noteRemainingDifferences();
    for (const QString &name : std::as_const(namesToEnter))
        run.input.secrets.remove(name); // The remembered value may be the outdated one.
    return isAnyMissed;
}

QString describeMissedKey(const DeploymentRun &run, const QString &node)
{
    const QString keystore = deployedKeystorePaths(*run.input.profile).first();
    const auto getsKeystore = [&](const QString &id) {
        return run.comparison.pending.value(id).changes.findFile(keystore) != nullptr;
    };
    const auto deployedKeystore = [&](const QString &id) {
        const NodeState &state = *run.state.find(id);
        return hasDeployedKeystore(state.history.backups) ? state.fileHashes.value(keystore)
                                                          : QString();
    };
    const auto keepsOtherKey = [&](const QString &id) {
        return !getsKeystore(id) && deployedKeystore(id) != deployedKeystore(node);
    };
    if (getsKeystore(node) || std::ranges::none_of(run.agreement.referenceNodes, keepsOtherKey))
        return {};
    return (run.agreement.missedDeployments.value(node).isUndo
                ? Text::tr("%1 has missed the undo of a change of the key or the certificate. Run "
                           "the undo again first")
                : remedyText(
                      Text::tr(
                          "%1 has missed a change of the key or the certificate, and needs the "
                          "keystore. Fetch it with `das-setup keys --from-nodes`, then deploy "
                          "again"),
                      Text::tr("%1 has missed a change of the key or the certificate, and needs "
                               "the keystore. Copy it to this computer, then deploy again")))
        .arg(node);
}

} // namespace das
