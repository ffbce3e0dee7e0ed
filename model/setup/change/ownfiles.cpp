#include "setup/change/ownfiles.h"

#include "base/pack/home.h"
#include "base/pack/partialhome.h"
#include "base/plan/databases.h"
#include "base/plan/storedplan.h"
#include "base/support/text.h"
#include "setup/change/adminpassword.h"
#include "setup/change/secretchoice.h"
#include "setup/change/vaultnotes.h"
#include "setup/change/withdrawal.h"

#include <algorithm>

namespace das {

namespace {

/// Makes `changes`, which start from the result of `withdrawn`, include those changes too.
void addWithdrawnSettings(ChangeSet &changes, const QList<FileChange> &withdrawn)
{
    for (const FileChange &first : withdrawn) {
        const auto file = std::ranges::find(changes.files, first.path, &FileChange::path);
        if (file == changes.files.end()) {
            changes.files.append(first);
            continue;
        }
        file->before = first.before;
        file->isNew = false;
        file->changes = first.changes + file->changes;
    }
    changes.files.removeIf([](const FileChange &file) { return file.before == file.after; });
}

/// Returns true if `file` changes a value that somebody has edited on the node. `deployed` has the
/// edits of the stored plan. If no bundle has written the file, an edit shows only as a difference
/// from the product's default.
bool overwritesEdit(const FileChange &file, const NodeFiles &files,
                    const QList<FileEdits> &deployed, const ProductProfile &profile, bool isManaged)
{
    const auto rules = std::ranges::find(profile.files, file.path, &FileEditRules::path);
    if (rules == profile.files.end())
        return files.isEdited(file.path);
    if (files.isEdited(file.path))
        return std::ranges::any_of(file.changes, [&](const Change &change) {
            return hasEditedEntry(files, deployed, {file.path, rules->kind, false, {}},
                                  change.edit);
        });
    return isManaged && files.record().findFile(file.path) == nullptr &&
           std::ranges::any_of(file.changes, [](const Change &change) {
               const QString unset = change.edit.unsetValue.value_or(QString());
               return !unset.isEmpty() && !change.before.isEmpty() && change.before != unset;
           });
}

/// Returns the reason why a datasource cannot return to its embedded database, if there is one.
QString reasonToKeepDatabase(const DeploymentInput &input, const ClusterPlan &stored,
                             const PackSource &after)
{
    PackFiles files(after, *input.profile);
    for (const SharedDatabase &database : sharedDatabases()) {
        if (!(input.plan.databases.*database.member).isEmbedded || !database.isNeededBy(stored) ||
            !(stored.databases.*database.member).isPlanned())
            continue;
        const Home home = readHome(files, *input.profile);
        if (const InstalledDatasource *source = home.datasourceForDatabase(database.key);
            source != nullptr && !isEmbeddedUrl(source->url))
            return Text::tr("No backup has the embedded database of %1; enter it in %2 by hand")
                .arg(source->name, source->place.file);
    }
    return {};
}

/// Leaves only those passwords in SettingEffects that are known to change.
void describePasswordChanges(ChangeSet &changes)
{
    QStringList &names = changes.effects.changedPasswordNames;
    names.removeIf(
        [&changes](const QString &name) { return changes.passwords.missingNames.contains(name); });
    if (names.contains(kAdminPasswordName) && !changes.isNew)
        changes.notes.append(adminPasswordChangeAdvice());
}

/// Computes the changes of one node from its own files.
class OwnFilesComparison {
public:
    OwnFilesComparison(const DeploymentInput &input, const NodePlan &node, const NodeFiles &files,
                       const FileOrigin &origin)
        : m_input(input),
          m_profile(*input.profile),
          m_node(node),
          m_files(files),
          m_origin(origin),
          m_storedPlan(files.storedPlan())
    {
    }

    Result<ChosenSecrets> choosePasswords() const;
    Result<ChangeSet> changesWith(const ChosenSecrets &secrets) const;

private:
    const DeploymentInput &m_input;
    const ProductProfile &m_profile;
    const NodePlan &m_node;
    const NodeFiles &m_files;
    FileOrigin m_origin;
    std::optional<ClusterPlan> m_storedPlan;
};

Result<ChosenSecrets> OwnFilesComparison::choosePasswords() const
{
    const ClusterPlan &plan = m_input.plan;
    Result<QStringList> neededNames =
        NodeChangeCalculator(m_profile, plan, m_files.current(), m_origin)
            .neededPasswordNames(m_node);
    // The passwords of another cluster are neither kept nor used.
    if (neededNames && m_origin.isNew && m_files.hasRecord())
        *neededNames += missingRequiredPasswordNames(plan, {});
    return neededNames.map([this](const QStringList &names) {
        return chooseSecrets(m_input, m_node, names, m_origin.isNew ? nullptr : &m_files,
                             !m_origin.isNew);
    });
}

Result<ChangeSet> OwnFilesComparison::changesWith(const ChosenSecrets &secrets) const
{
    const Result<QList<FileChange>> withdrawn =
        withdrawSettings(m_profile, m_input.plan, m_node, m_files, m_node.importedSettings);
    if (!withdrawn)
        return tl::unexpected(withdrawn.error());
    const OverlayPack start = withChanges(m_files.current(), *withdrawn);
    Result<ChangeSet> changes =
        computeChanges(m_profile, m_input.plan, m_node, secrets.values, start, m_origin);
    if (!changes)
        return changes;

    changes->passwords = secrets.choice;
    changes->editedPaths = m_files.editedPaths();
    addWithdrawnSettings(*changes, *withdrawn);
    const OverlayPack after = withChanges(m_files.current(), changes->files);
    if (!withdrawn->isEmpty())
        changes->effects = compareSettings(m_profile, m_files.current(), after);
    if (m_storedPlan && changes->refusalReason.isEmpty())
        changes->refusalReason = reasonToKeepDatabase(m_input, *m_storedPlan, after);
    describePasswordChanges(*changes);
    if (!changes->keptDatasourceAliases.isEmpty() &&
        changes->effects.changedPasswordNames.contains(kDatabasePasswordName))
        changes->refusalReason =
            describeVaultedPasswords(m_node.id, changes->keptDatasourceAliases);
    changes->notes += secureVaultNotes(m_profile, m_input.plan, m_files.current(), *changes);
    const QList<FileEdits> deployed =
        changes->editedPaths.isEmpty() ? QList<FileEdits>() : deployedEdits(m_profile, m_files);
    for (const FileChange &file : std::as_const(changes->files)) {
        if (overwritesEdit(file, m_files, deployed, m_profile, m_origin.isManaged))
            changes->overwrittenPaths.append(file.path);
    }
    return changes;
}

} // namespace

Result<ChangeSet> changesFromOwnFiles(const DeploymentInput &input, const NodePlan &node,
                                      const NodeFiles &files, FileOrigin origin)
{
    const QString keyNote = reasonToKeepKey(*input.profile, input.plan, files);
    origin.keepsKey = !keyNote.isEmpty();
    const auto *part = dynamic_cast<const PartialHome *>(&files.current());
    for (const FileEditRules &file : input.profile->files) {
        if (part != nullptr && !part->hasOwnFile(file.path))
            origin.unknownPaths.append(file.path);
    }
    const OwnFilesComparison comparison(input, node, files, origin);
    Result<ChangeSet> changes = comparison.choosePasswords().and_then(
        [&comparison](const ChosenSecrets &secrets) { return comparison.changesWith(secrets); });
    if (!changes)
        return changes;
    changes->keyNote = keyNote;
    if (part != nullptr) {
        changes->notes = QStringList{Text::tr("Only the files in its folder were compared")};
        changes->refusalReason =
            Text::tr("%1 has only a part of an installation").arg(node.id) + u". "_s +
            Text::tr("Before you deploy, enter the node's installation folder in the plan");
    }
    return changes;
}

} // namespace das
