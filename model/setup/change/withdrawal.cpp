#include "setup/change/withdrawal.h"

#include "base/document/secretvalues.h"
#include "base/pack/home.h"
#include "base/plan/databases.h"
#include "base/plan/storedplan.h"
#include "base/support/sha256.h"
#include "base/support/text.h"
#include "setup/change/settingeffects.h"

#include <algorithm>

namespace das {

namespace {

/// Returns true if `files` have an edit that takes the place of `op` in the file `path`. A
/// recommended pool setting cannot take the place of a planned one, because it keeps any value that
/// somebody has chosen.
bool hasEditAt(const QList<FileEdits> &files, const QString &path, const EditOp &op)
{
    const auto replacesOp = [&op](const EditOp &other) {
        return other.location == op.location &&
               (op.subject != EditSubject::PlannedPoolSetting || other.subject == op.subject);
    };
    return std::ranges::any_of(files, [&](const FileEdits &file) {
        return file.path == path && std::ranges::any_of(file.ops, replacesOp);
    });
}

/// Returns the edit that `files` have at the location of `op` in the file `path`, or nullptr.
const EditOp *findEdit(const QList<FileEdits> &files, const QString &path, const EditOp &op)
{
    const auto file = std::ranges::find(files, path, &FileEdits::path);
    if (file == files.end())
        return nullptr;
    const auto found = std::ranges::find(file->ops, op.location, &EditOp::location);
    return found == file->ops.end() ? nullptr : &*found;
}

Result<SourceText> readDocumentToRestore(const PackSource &files, const FileEdits &file)
{
    return files.read(file.path).and_then([&](const std::optional<PackFile> &found) {
        return found || file.isCreatedIfMissing
                   ? decodeDocument(file.kind, found.value_or(PackFile()).bytes,
                                    files.describe(file.path))
                   : SourceText();
    });
}

Result<SourceText> withEdit(DocumentKind kind, const SourceText &source, const EditOp &op)
{
    return planEdit(kind, source, op).and_then([&source](const QList<TextEdit> &edits) {
        return source.withEdits(edits);
    });
}

/// Returns `source` with the text that the entry of `op` has in `model`.
Result<SourceText> withEntryOf(DocumentKind kind, const SourceText &source, const SourceText &model,
                               const EditOp &op)
{
    return planRestore(kind, source, model, op).and_then([&source](const QList<TextEdit> &edits) {
        return source.withEdits(edits);
    });
}

bool hasChangedSinceBundle(const NodeFiles &files, const QString &path)
{
    return files.isEdited(path) && sha256HexDigest(bytesOrEmpty(files.current(), path)) !=
                                       files.record().findFile(path)->installed;
}

bool isInEffect(const EditOp &op, const FileEdits &file, const PackSource &files)
{
    const Result<QList<TextEdit>> edits =
        readDocumentToRestore(files, file).and_then([&](const SourceText &source) {
            return planEdit(file.kind, source, op);
        });
    return edits && edits->isEmpty();
}

/// Returns what editsOfPlan() needs to know about a node's `original` files.
InstalledSettings readOriginalSettings(const ProductProfile &profile, const PackSource &original)
{
    PackFiles files(original, profile);
    InstalledSettings settings = readHome(files, profile).names;
    // With its host name, an imported node would get none of the load balancer's edits.
    settings.hostName = u"-"_s;
    return settings;
}

/// Returns the edits that `plan` asks for. They are found for the original files and with all
/// passwords, so that only the plan decides which edits there are.
QList<FileEdits> editsOfPlan(const ProductProfile &profile, const InstalledSettings &settings,
                             const ClusterPlan &plan, const NodePlan &node)
{
    Passwords passwords{{kSvnPasswordName, Password::State::Missing}};
    for (const QString &key : settings.datasourcesByDatabaseKey.keys())
        passwords.append({databasePasswordName(key), Password::State::Missing});
    if (plan.security.hasClusterPassword)
        passwords.append({kClusterPasswordName, Password::State::Missing});
    const Secrets secrets = textsForFiles(passwords);
    const ClusterPlan storedPlan = planToStore(plan);
    return collectEditsPerFile(
        profile, TemplateVariableBuilder(profile, storedPlan, secrets, settings).forNode(node));
}

QList<FileEdits> editsOfStoredPlan(const ProductProfile &profile, const InstalledSettings &settings,
                                   const NodeFiles &files)
{
    const std::optional<ClusterPlan> stored = files.storedPlan();
    const NodePlan *node = stored ? stored->node(files.record().nodeId) : nullptr;
    return node == nullptr ? QList<FileEdits>()
                           : editsOfPlan(profile, settings, stored.value(), *node);
}

/// Returns true if somebody has changed an imported node since its last bundle. The import then
/// describes the node, and its stored plan does not.
bool isStoredPlanOutdated(const NodePlan &node, const NodeFiles &files)
{
    return node.wasImported() &&
           std::ranges::any_of(files.record().files, [&files](const RecordedFile &file) {
               return hasChangedSinceBundle(files, file.path);
           });
}

/// An edit that a node has, and that the plan no longer asks for.
struct WithdrawnEdit {
    FileEdits file;
    EditOp op;
    /// The recommended setting that the plan has at the same location, if any.
    std::optional<EditOp> successor = {};
};

QList<WithdrawnEdit> withdrawnFromStoredPlan(const QList<FileEdits> &stored,
                                             const QList<FileEdits> &planned)
{
    QList<WithdrawnEdit> withdrawn;
    for (const FileEdits &file : stored) {
        for (const EditOp &op : file.ops) {
            if (hasEditAt(planned, file.path, op))
                continue;
            withdrawn.append({file, op});
            if (const EditOp *successor = findEdit(planned, file.path, op))
                withdrawn.last().successor = *successor;
        }
    }
    return withdrawn;
}

/// Returns true if the node still has the imported `op`, which its stored plan lacks. If a bundle
/// has replaced a file that had the edit, then somebody has entered the value again by hand, and it
/// stays.
bool isImportStillInEffect(const EditOp &op, const FileEdits &file, const NodeFiles &files,
                           const PackSource &original)
{
    return isInEffect(op, file, files.current()) &&
           !(files.isEdited(file.path) && files.savedOriginal(file.path) &&
             isInEffect(op, file, original));
}

/// Returns the `imported` edits that the node still has, and that no plan has in `editsOfPlans`.
QList<WithdrawnEdit> withdrawnFromImport(const QList<FileEdits> &imported,
                                         const QList<FileEdits> &editsOfPlans,
                                         const NodeFiles &files, const PackSource &original)
{
    QList<WithdrawnEdit> withdrawn;
    for (const FileEdits &file : imported) {
        bool isWithdrawn = false;
        for (const EditOp &op : file.ops) {
            if (hasEditAt(editsOfPlans, file.path, op))
                continue;
            // A password cannot be compared, so it goes together with the user before it.
            if (!op.secret || op.verb == EditVerb::Ensure)
                isWithdrawn = isImportStillInEffect(op, file, files, original);
            if (isWithdrawn)
                withdrawn.append({file, op});
        }
    }
    return withdrawn;
}

/// Returns `source` with the text that the entry of `edit` has in `original`. If that lacks the
/// entry, and the successor would add it again, the entry gets that value and stays in its place.
Result<SourceText> withOriginalEntry(const SourceText &source, const SourceText &original,
                                     const WithdrawnEdit &edit)
{
    const DocumentKind kind = edit.file.kind;
    return edit.successor && entryText(kind, original, edit.op).isNull()
               ? withEdit(kind, source, *edit.successor)
               : withEntryOf(kind, source, original, edit.op);
}

/// Describes how taking back `edit` turns the text `before` into `after`.
Change describeWithdrawal(const WithdrawnEdit &edit, const SourceText &before,
                          const SourceText &after)
{
    const EditOp &op = edit.op;
    const auto displayedValue = [&](const SourceText &text) {
        const QString value = currentValue(edit.file.kind, text, op).value_or(QString());
        return op.secret && !value.isEmpty() ? QString(kMaskedPassword)
                                             : withPasswordsMasked(value);
    };
    const qsizetype firstDifference =
        std::ranges::mismatch(before.text(), after.text()).in2 - after.text().begin();
    return {op.id,
            after.lineAt(firstDifference),
            displayedValue(before),
            displayedValue(after),
            Text::tr("The plan no longer has this setting"),
            op.secret,
            op.restartNeed,
            withoutValue(op),
            true};
}

/// Adds to `changes`, which apply to the `current` files, what takes `edit` back.
Result<> takeBackEdit(const WithdrawnEdit &edit, const PackSource &current,
                      const PackSource &original, QList<FileChange> &changes)
{
    const FileEdits &file = edit.file;
    const Result<SourceText> source = readDocumentToRestore(withChanges(current, changes), file);
    if (!source)
        return std::unexpected(source.error());
    if (source->text().isEmpty())
        return {};
    const Result<SourceText> restored =
        readDocumentToRestore(original, file).and_then([&](const SourceText &originalText) {
            return withOriginalEntry(*source, originalText, edit);
        });
    if (!restored)
        return std::unexpected(restored.error());
    if (restored->text() == source->text())
        return {};
    // ciphertool.sh fails on an alias that no element has (facts: vault, ciphertool.sh).
    if (entryText(file.kind, *source, edit.op).contains(":secretAlias"_L1))
        return fail(Text::tr("%1 leaves the plan, but has a password in Secure Vault. First remove "
                             "its alias here, in cipher-tool.properties and in "
                             "cipher-text.properties")
                        .arg(entryName(edit.op)),
                    source->file());

    auto change = std::ranges::find(changes, file.path, &FileChange::path);
    if (change == changes.end()) {
        const int mode = current.read(file.path).value().value().mode &
                         (secretNamesIn(source->bytes()).isEmpty() ? ~0 : kOwnerOnlyMode);
        change = changes.insert(change, {file.path, source->bytes(), {}, mode, false, false, {}});
    }
    change->after = restored->bytes();
    change->changes.append(describeWithdrawal(edit, *source, *restored));
    return {};
}

} // namespace

Result<QList<FileChange>> withdrawSettings(const ProductProfile &profile, const ClusterPlan &plan,
                                           const NodePlan &node, const NodeFiles &files,
                                           const QStringList &importedSettings)
{
    if (!files.hasRecord() && importedSettings.isEmpty())
        return {};
    const OverlayPack original = files.original();
    const InstalledSettings settings = readOriginalSettings(profile, original);
    ClusterPlan withPassword = plan;
    withPassword.security.hasClusterPassword = true; // No plan takes that password away.
    const QList<FileEdits> planned = editsOfPlan(profile, settings, withPassword, node);
    QList<FileEdits> stored = editsOfStoredPlan(profile, settings, files);
    if (isStoredPlanOutdated(node, files)) {
        // A datasource that the plan lacks can still be in use, so only optional settings go.
        for (FileEdits &file : stored)
            file.ops.removeIf([](const EditOp &op) { return !op.unsetValue; });
    }

    QList<WithdrawnEdit> withdrawn = withdrawnFromStoredPlan(stored, planned);
    if (!importedSettings.isEmpty()) {
        const qsizetype index =
            std::ranges::find(plan.nodes, node.id, &NodePlan::id) - plan.nodes.begin();
        const ClusterPlan imported = withImportedSettings(plan, index, importedSettings);
        withdrawn +=
            withdrawnFromImport(editsOfPlan(profile, settings, imported, imported.nodes[index]),
                                planned + stored, files, original);
    }

    QList<FileChange> changes;
    for (const WithdrawnEdit &edit : std::as_const(withdrawn)) {
        if (const Result<> result = takeBackEdit(edit, files.current(), original, changes); !result)
            return std::unexpected(result.error());
    }
    return changes;
}

QList<FileEdits> deployedEdits(const ProductProfile &profile, const NodeFiles &files)
{
    return editsOfStoredPlan(profile, readOriginalSettings(profile, files.original()), files);
}

bool hasEditedEntry(const NodeFiles &files, const QList<FileEdits> &deployed, const FileEdits &file,
                    const EditOp &op)
{
    const EditOp *deployedOp = findEdit(deployed, file.path, op);
    if (deployedOp != nullptr && deployedOp->secret)
        return hasChangedSinceBundle(files, file.path);
    if (deployedOp != nullptr)
        return !isInEffect(*deployedOp, file, files.current());
    // A deployed edit of an element can have brought the entry along.
    SourceText expected = readDocumentToRestore(files.original(), file).value_or(SourceText());
    for (const FileEdits &edits : deployed) {
        for (const EditOp &other : edits.path == file.path ? edits.ops : QList<EditOp>())
            expected = withEdit(file.kind, expected, other).value_or(expected);
    }
    const SourceText current = readDocumentToRestore(files.current(), file).value_or(SourceText());
    return entryText(file.kind, expected, op) != entryText(file.kind, current, op);
}

QMap<QString, QByteArray> originalsWithOverwrittenEdits(const ProductProfile &profile,
                                                        const ClusterPlan &plan,
                                                        const NodePlan &node,
                                                        const NodeFiles &files)
{
    const QStringList editedPaths = files.editedPaths();
    if (editedPaths.isEmpty())
        return {};
    const OverlayPack originalFiles = files.original();
    const InstalledSettings settings = readOriginalSettings(profile, originalFiles);
    const QList<FileEdits> stored = editsOfStoredPlan(profile, settings, files);
    const auto overwritesEditByHand = [&](const FileEdits &file, const EditOp &op) {
        return !op.secret && !hasEditAt(stored, file.path, op) &&
               hasEditedEntry(files, stored, file, op) && !isInEffect(op, file, files.current());
    };
    QMap<QString, QByteArray> originals;
    for (const FileEdits &file : editsOfPlan(profile, settings, plan, node)) {
        if (!editedPaths.contains(file.path))
            continue;
        const Result<SourceText> current = readDocumentToRestore(files.current(), file);
        Result<SourceText> original = readDocumentToRestore(originalFiles, file);
        if (!current || !original)
            continue;
        for (const EditOp &op : file.ops) {
            if (!overwritesEditByHand(file, op))
                continue;
            // Taking the edit back from the original, to the current file, moves that one entry.
            const Result<SourceText> updated =
                withEdit(file.kind, *original, op).and_then([&](const SourceText &edited) {
                    return withEntryOf(file.kind, edited, *current, op);
                });
            if (!updated)
                continue;
            original = updated;
            originals[file.path] = updated->bytes();
        }
    }
    return originals;
}

} // namespace das
