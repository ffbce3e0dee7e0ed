#include "setup/change/ownfiles.h"

#include "base/pack/home.h"
#include "base/pack/partialhome.h"
#include "base/plan/databases.h"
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
    for (const QString &name : namesOf(changes.passwords, Password::State::Missing))
        names.removeOne(name);
    if (names.contains(kAdminPasswordName) && !changes.isNew)
        changes.notes.append(adminPasswordChangeAdvice());
}

/// Returns the passwords for the changes that start from the node's own `files`.
Result<Passwords> passwordsForOwnFiles(const DeploymentInput &input, const NodePlan &node,
                                       const NodeFiles &files, const FileOrigin &origin)
{
    Result<QStringList> neededNames =
        PlanApplier(*input.profile, input.plan, files.current(), origin).neededPasswordNames(node);
    // The passwords of another cluster are neither kept nor used.
    if (neededNames && origin.isNew && files.hasRecord())
        *neededNames += missingRequiredPasswordNames(input.plan, {});
    return neededNames.transform([&](const QStringList &names) {
        return choosePasswords(input, node, names, origin.isNew ? nullptr : &files, !origin.isNew);
    });
}

/// Takes back the settings that have left the plan, and then applies the plan with `passwords`.
Result<ChangeSet> withdrawAndApply(const DeploymentInput &input, const NodePlan &node,
                                   const NodeFiles &files, const FileOrigin &origin,
                                   const Passwords &passwords)
{
    const ProductProfile &profile = *input.profile;
    const Result<QList<FileChange>> withdrawn =
        withdrawSettings(profile, input.plan, node, files, node.importedSettings);
    if (!withdrawn)
        return std::unexpected(withdrawn.error());
    const OverlayPack start = withChanges(files.current(), *withdrawn);
    Result<ChangeSet> changes =
        PlanApplier(profile, input.plan, start, origin).apply(node, passwords);
    if (!changes)
        return changes;

    changes->editedPaths = files.editedPaths();
    addWithdrawnSettings(*changes, *withdrawn);
    const OverlayPack after = withChanges(files.current(), changes->files);
    if (!withdrawn->isEmpty())
        changes->effects = compareSettings(profile, files.current(), after);
    if (const std::optional<ClusterPlan> stored = files.storedPlan();
        stored && changes->refusalReason.isEmpty())
        changes->refusalReason = reasonToKeepDatabase(input, *stored, after);
    describePasswordChanges(*changes);
    if (!changes->keptDatasourceAliases.isEmpty() &&
        changes->effects.changedPasswordNames.contains(kDatabasePasswordName))
        changes->refusalReason = describeVaultedPasswords(node.id, changes->keptDatasourceAliases);
    changes->notes += secureVaultNotes(profile, input.plan, files.current(), *changes);
    const QList<FileEdits> deployed =
        changes->editedPaths.isEmpty() ? QList<FileEdits>() : deployedEdits(profile, files);
    for (const FileChange &file : std::as_const(changes->files)) {
        if (overwritesEdit(file, files, deployed, profile, origin.isManaged))
            changes->overwrittenPaths.append(file.path);
    }
    return changes;
}

} // namespace

Result<ChangeSet> withdrawAndApplyPlan(const DeploymentInput &input, const NodePlan &node,
                                       const NodeFiles &files, FileOrigin origin)
{
    const QString keyNote = reasonToKeepKey(*input.profile, input.plan, files);
    origin.keepsKey = !keyNote.isEmpty();
    const auto *part = dynamic_cast<const PartialHome *>(&files.current());
    for (const FileEditRules &file : input.profile->files) {
        if (part != nullptr && !part->hasOwnFile(file.path))
            origin.unknownPaths.append(file.path);
    }
    Result<ChangeSet> changes =
        passwordsForOwnFiles(input, node, files, origin).and_then([&](const Passwords &passwords) {
            return withdrawAndApply(input, node, files, origin, passwords);
        });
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
