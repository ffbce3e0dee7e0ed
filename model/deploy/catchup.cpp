#include "deploy/catchup.h"

#include "change/secretchoice.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

Secrets passwordsOfNode(const DeploymentRun &run, const QString &node)
{
    const Baseline &baseline = *std::ranges::find(
        run.baselines, node, [](const Baseline &other) { return other.node.id; });
    return openBaseline(baseline, *run.input.profile)
        .map([&](const NodeFiles &files) {
            return installedPasswords(run.input, baseline.node, files);
        })
        .value_or(Secrets());
}

/// Returns the values that the reference nodes have for each password, by name.
QMap<QString, QSet<QString>> referencePasswords(const DeploymentRun &run)
{
    QMap<QString, QSet<QString>> values;
    for (const QString &reference : run.agreement.referenceNodes) {
        const Secrets passwords = passwordsOfNode(run, reference);
        for (const auto &[name, value] : passwords.asKeyValueRange())
            values[name].insert(value);
    }
    return values;
}

/// Returns true if all reference nodes are on one host. Folders on this computer count separately.
bool hasOneWitness(const DeploymentRun &run)
{
    QSet<QString> hosts;
    for (const QString &node : run.agreement.referenceNodes)
        hosts.insert(run.isFilesOnly() ? node : run.input.plan.node(node)->ip);
    return hosts.size() < 2;
}

} // namespace

Secrets findMissedPasswords(const DeploymentRun &run, const QString &node)
{
    const ChangeSet changes = run.comparison.pending.value(node).changes;
    if (changes.isNew)
        return {};
    const Secrets own = passwordsOfNode(run, node);
    const bool isOutnumbered = hasOneWitness(run) && run.agreement.missedDeployments.size() > 1;
    const QMap<QString, QSet<QString>> references = referencePasswords(run);
    Secrets missed;
    for (const auto &[name, values] : references.asKeyValueRange()) {
        // A password that cannot be read is written only if the node has none to keep.
        const bool isNeeded = own.contains(name) || name == kAdminPasswordName
                                  ? !values.contains(own.value(name))
                                  : changes.passwords.missingNames.contains(name);
        if (!isNeeded ||
            (run.input.newPasswordNames.contains(name) && run.input.secrets.contains(name)))
            continue;
        if (const QString remembered = run.input.secrets.value(name); values.contains(remembered))
            missed[name] = remembered;
        else
            missed[name] = values.size() > 1 || isOutnumbered ? QString() : *values.cbegin();
    }
    return missed;
}

bool restsOnOneHost(const DeploymentRun &run, const Secrets &passwords)
{
    return hasOneWitness(run) && std::ranges::any_of(passwords.keys(), [&](const QString &name) {
               return !passwords[name].isEmpty() &&
                      passwords[name] != run.input.secrets.value(name);
           });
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
                : Text::tr(
                      "%1 has missed a change of the key or the certificate, and needs the "
                      "keystore. Fetch it with `das-setup keys --from-nodes`, then deploy again"))
        .arg(node);
}

} // namespace das
