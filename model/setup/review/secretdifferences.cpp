#include "setup/review/secretdifferences.h"

#include "base/plan/databases.h"
#include "base/support/remedy.h"
#include "base/support/text.h"
#include "setup/change/secretchoice.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the passwords that the node of `baseline` has after the run, as installedPasswords()
/// does. Returns none for a new node, and for a skipped one unless its folder is on this computer.
Secrets passwordsAfterRun(const DeploymentInput &input, const Comparison &comparison,
                          const Baseline &baseline)
{
    const ChangeSet changes = comparison.pending.value(baseline.node.id).changes;
    const bool isSkipped = !comparison.pending.contains(baseline.node.id);
    if (isSkipped ? baseline.kind != BaselineKind::Folder : changes.isNew)
        return {};
    const Result<NodeFiles> files = openBaseline(baseline, *input.profile);
    if (!files)
        return {};
    Secrets passwords = installedPasswords(input, baseline.node, files->current());
    for (const QString &name : changes.passwords.writtenNames)
        passwords.insert(name, input.secrets.value(name));
    passwords.remove(databasePasswordName(kLocalRegistryJsonKey)); // Each node can have its own.
    return passwords;
}

} // namespace

QStringList describeDifferingPasswords(const DeploymentInput &input,
                                       const QList<Baseline> &baselines,
                                       const Comparison &comparison)
{
    QMap<QString, QHash<QString, QStringList>> nodesByNameAndValue;
    for (const Baseline &baseline : baselines) {
        const Secrets passwords = passwordsAfterRun(input, comparison, baseline);
        for (const auto &[name, value] : passwords.asKeyValueRange()) {
            if (!value.isEmpty())
                nodesByNameAndValue[name][value].append(baseline.node.id);
        }
    }
    QStringList notes;
    for (const auto &[name, nodesByValue] : nodesByNameAndValue.asKeyValueRange()) {
        QStringList groups;
        for (const QStringList &nodes : std::as_const(nodesByValue))
            groups.append(nodes.join(u", "_s));
        groups.sort();
        if (groups.size() > 1)
            notes.append(Text::tr("The nodes will have different values for %1 (%2).")
                             .arg(name, groups.join(u" | "_s)));
    }
    return notes.isEmpty() ? notes : notes << remedyText(Remedy::UnifyPasswords);
}

QString describeMissedKey(const DeploymentRun &run, const QString &node)
{
    const QString keystore = deployedKeystorePaths(*run.input.profile).first();
    const auto getsKeystore = [&](const QString &id) {
        return run.comparison.pending.value(id).changes.findFile(keystore) != nullptr;
    };
    const auto deployedKeystore = [&](const QString &id) {
        const NodeState &state = *run.state.find(id);
        return state.history.installed().hasKeystore() ? state.fileHashes.value(keystore)
                                                       : QString();
    };
    const auto keepsOtherKey = [&](const QString &id) {
        return !getsKeystore(id) && deployedKeystore(id) != deployedKeystore(node);
    };
    if (getsKeystore(node) || std::ranges::none_of(run.agreement.referenceNodes, keepsOtherKey))
        return {};
    return run.agreement.missedDeployments.value(node).isUndo
               ? Text::tr("%1 has missed the undo of a change of the key or the certificate. Run "
                          "the undo again first")
                     .arg(node)
               : remedyText(Remedy::FetchMissedKeystore, node);
}

} // namespace das
