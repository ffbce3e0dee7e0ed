#include "change/ownfiles.h"

#include "change/adminpassword.h"
#include "change/secretchoice.h"
#include "change/vaultnotes.h"
#include "change/withdrawal.h"
#include "pack/home.h"
#include "pack/partialhome.h"
#include "plan/databases.h"
#include "plan/storedplan.h"
#include "support/frontend.h"
#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns `passwords` and the parts of the plan's URLs. A snapshot masks such a part like a
/// password, unless it knows that the part is harmless.
Secrets valuesThatSnapshotsMask(const ClusterPlan &plan, Secrets passwords)
{
    static const QRegularExpression parameterSeparator(u"[?&;]"_s);
    QStringList parts = plan.deploymentSync.url.split(u'/');
    for (const DatabaseConnection &connection : plan.connections)
        parts += (connection.url + u'&' + connection.urlOptions).split(parameterSeparator);
    for (const QString &part : std::as_const(parts))
        passwords.insert(u"url "_s + part, part);
    return passwords;
}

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

/// Returns true if `file` changes a value that somebody has edited on the node. If no deployment
/// has written the file, an edit shows only as a difference from the product's default.
bool overwritesEdit(const FileChange &file, const NodeFiles &files, const ProductProfile &profile,
                    bool isManaged)
{
    const std::optional<QByteArray> deployed = files.deployedVersionIfEdited(file.path);
    const auto rules = std::ranges::find(profile.files, file.path, &FileEditRules::path);
    if (rules == profile.files.end())
        return deployed.has_value();
    const auto entryIn = [&rules](const QByteArray &bytes, const Change &change) {
        const SourceText source = decodeDocument(rules->kind, bytes, {}).value_or(SourceText());
        return withUniformPlaceholders(entryText(rules->kind, source, change.edit));
    };
    const bool wasWritten = std::ranges::any_of(files.backups(), [&file](const Backup &backup) {
        return backup.findFile(file.path) != nullptr;
    });
    return std::ranges::any_of(file.changes, [&](const Change &change) {
        if (deployed)
            return entryIn(*deployed, change) != entryIn(file.before, change);
        const QString unset = change.edit.unsetValue.value_or(QString());
        return isManaged && !wasWritten && !unset.isEmpty() && !change.before.isEmpty() &&
               change.before != unset;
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

/// Adds what a node needs in order to fill in the text that its snapshot `files` have masked. It
/// can take that text only from the same file and from that file's backups.
void addSnapshotFiles(ChangeSet &changes, const NodeFiles &files)
{
    changes.startsFromSnapshot = true;
    for (const FileChange &file : std::as_const(changes.files)) {
        const QByteArray masked = changes.snapshotFiles[file.path] =
            bytesOrEmpty(files.current(), file.path);
        QSet<QString> placeholders =
            secretPlaceholdersIn(file.after) - secretPlaceholdersIn(masked);
        for (const Backup &backup : placeholders.isEmpty() ? QList<Backup>() : files.backups()) {
            const QString savedPath = savedFilePath(backup, file.path);
            const QSet<QString> saved =
                secretPlaceholdersIn(bytesOrEmpty(files.current(), savedPath));
            if (placeholders.intersects(saved))
                changes.savedFilesToFillFrom.append(savedPath);
            placeholders -= saved;
        }
        if (!placeholders.isEmpty())
            changes.refusalReason =
                remedyText(Text::tr("%1: %2 needs passwords that its snapshot lacks; run "
                                    "`das-setup deploy --local` on the node"),
                           Text::tr("%1: %2 needs passwords that its snapshot lacks; deploy into "
                                    "its folder on its host"))
                    .arg(changes.nodeId, file.path);
    }
}

/// Adds the files that need no change according to a saved snapshot. The node must check them,
/// because another bundle may have given them a setting that this plan lacks.
void addUnchangedSnapshotFiles(ChangeSet &changes, const DeploymentInput &input,
                               const NodePlan &node, const PackSource &snapshot)
{
    const TemplateVariables variables = templateVariablesFor(*input.profile, input.plan, node);
    const auto isOptionalSetting = [](const EditRule &rule) {
        return rule.op.unsetValue.has_value();
    };
    for (const FileEditRules &file : input.profile->files) {
        const QByteArray bytes = bytesOrEmpty(snapshot, file.path);
        if ((!bytes.isEmpty() || file.isCreatedIfMissing) &&
            (variables.satisfies(file.condition) ||
             std::ranges::any_of(file.edits, isOptionalSetting)))
            changes.snapshotFiles.insert(file.path, bytes);
    }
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
          m_storedPlan(readStoredPlan(lastStoredPlan(files.backups())))
    {
    }

    Result<ChosenSecrets> choosePasswords() const;
    Result<ChangeSet> changesWith(const ChosenSecrets &secrets) const;

private:
    void dropRepeatedMaskedValues(ChangeSet &changes, const PackSource &start,
                                  const Secrets &secrets) const;
    void describePasswordChanges(ChangeSet &changes) const;
    /// Returns true if the files are a masked snapshot that no run has just taken.
    bool hasUnknownPasswords() const
    {
        return m_files.isMasked() && m_files.snapshot()->salt.isEmpty();
    }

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
    if (neededNames && m_origin.isNew && !m_files.backups().isEmpty())
        *neededNames += missingRequiredPasswordNames(plan, {});
    return neededNames.map([this](const QStringList &names) {
        return chooseSecrets(m_input, m_node, names, m_origin.isNew ? nullptr : &m_files,
                             !m_origin.isNew);
    });
}

Result<ChangeSet> OwnFilesComparison::changesWith(const ChosenSecrets &secrets) const
{
    // A password that the node has already must not count as a change.
    const NodeFiles files =
        m_files.withValuesUnmasked(valuesThatSnapshotsMask(m_input.plan, secrets.values));
    const Result<QList<FileChange>> withdrawn = withdrawSettings(
        m_profile, m_input.plan, m_node, files, m_node.id, m_node.importedSettings);
    if (!withdrawn)
        return tl::unexpected(withdrawn.error());
    const OverlayPack start = withChanges(files.current(), *withdrawn);
    Result<ChangeSet> changes =
        computeChanges(m_profile, m_input.plan, m_node, secrets.values, start, m_origin);
    if (!changes)
        return changes;

    changes->passwords = secrets.choice;
    changes->editedPaths = files.editedPaths();
    dropRepeatedMaskedValues(*changes, start, secrets.values);
    addWithdrawnSettings(*changes, *withdrawn);
    const OverlayPack after = withChanges(files.current(), changes->files);
    if (!withdrawn->isEmpty())
        changes->effects = compareSettings(m_profile, files.current(), after);
    if (m_storedPlan && changes->refusalReason.isEmpty())
        changes->refusalReason = reasonToKeepDatabase(m_input, *m_storedPlan, after);
    describePasswordChanges(*changes);
    if (!changes->keptDatasourceAliases.isEmpty() &&
        changes->effects.changedPasswordNames.contains(kDatabasePasswordName))
        changes->refusalReason =
            describeVaultedPasswords(m_node.id, changes->keptDatasourceAliases);
    changes->notes += secureVaultNotes(m_profile, m_input.plan, m_files.current(), *changes);
    for (const FileChange &file : std::as_const(changes->files)) {
        if (overwritesEdit(file, files, m_profile, m_origin.isManaged))
            changes->overwrittenPaths.append(file.path);
    }
    if (m_files.snapshot() != nullptr)
        addSnapshotFiles(*changes, m_files);
    if (m_files.snapshot() != nullptr && m_files.snapshot()->salt.isEmpty())
        addUnchangedSnapshotFiles(*changes, m_input, m_node, m_files.current());
    return changes;
}

/// Removes the files that only seem to change, because the snapshot has masked a value that the
/// last deployment wrote in the same way.
void OwnFilesComparison::dropRepeatedMaskedValues(ChangeSet &changes, const PackSource &start,
                                                  const Secrets &secrets) const
{
    const NodePlan *deployed =
        m_storedPlan ? deployedNodeOf(m_files.backups().last(), *m_storedPlan, m_node.id) : nullptr;
    if (deployed == nullptr || std::ranges::none_of(changes.files, changesOnlyMaskedText))
        return;
    const ChangeSet repeated =
        computeChanges(m_profile, *m_storedPlan, *deployed, secrets, start, m_origin)
            .value_or(ChangeSet());
    changes.files.removeIf([&](const FileChange &file) {
        const FileChange *same = repeated.findFile(file.path);
        return changesOnlyMaskedText(file) && same != nullptr && same->after == file.after &&
               !changes.editedPaths.contains(file.path);
    });
}

/// Leaves only those passwords in SettingEffects that are known to change.
void OwnFilesComparison::describePasswordChanges(ChangeSet &changes) const
{
    QStringList &names = changes.effects.changedPasswordNames;
    names.removeIf(
        [&changes](const QString &name) { return changes.passwords.missingNames.contains(name); });
    if (names.contains(kAdminPasswordName) && !changes.isNew)
        changes.notes.append(adminPasswordChangeAdvice());
    if (!names.isEmpty() && hasUnknownPasswords()) {
        changes.notes.append(
            Text::tr("It gets these passwords, which its snapshot does not show: %1")
                .arg(names.join(u", "_s)));
        names.clear();
    }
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
