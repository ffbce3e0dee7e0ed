#include "setup/review/secretdifferences.h"

#include "base/plan/databases.h"
#include "base/support/text.h"
#include "setup/change/secretchoice.h"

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
    for (const Password &password : changes.passwords) {
        if (password.comesFromUser())
            passwords.insert(password.name, password.value.value_or(QString()));
    }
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
    return notes.isEmpty() ? notes : notes << differingPasswordsAdvice();
}

} // namespace das
