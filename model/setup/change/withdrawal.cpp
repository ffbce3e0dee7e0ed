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

/// Compares the edits of a node's stored plan and of its import with those of the current plan.
class Withdrawal {
public:
    Withdrawal(const ProductProfile &profile, const NodeFiles &files);

    /// Returns the edits that `plan` asks for. They are found for the original files and with all
    /// passwords, so that only the plan decides which edits there are.
    QList<FileEdits> editsOf(const ClusterPlan &plan, const NodePlan &node) const;
    QList<FileEdits> editsOfStoredPlan() const;

    Result<QList<FileChange>> changes(const QList<FileEdits> &stored,
                                      const QList<FileEdits> &imported,
                                      const QList<FileEdits> &planned);

private:
    bool isImportStillInEffect(const EditOp &op, const FileEdits &file) const;
    Result<> restore(const EditOp &op, const FileEdits &file, const EditOp *successor = nullptr);

    const ProductProfile &m_profile;
    const NodeFiles &m_files;
    const OverlayPack m_original;
    InstalledSettings m_originalSettings;
    QList<FileChange> m_changes;
};

Withdrawal::Withdrawal(const ProductProfile &profile, const NodeFiles &files)
    : m_profile(profile),
      m_files(files),
      m_original(files.original())
{
    PackFiles originalFiles(m_original, profile);
    m_originalSettings = readHome(originalFiles, profile).names;
    // With its host name, an imported node would get none of the load balancer's edits.
    m_originalSettings.hostName = u"-"_s;
}

QList<FileEdits> Withdrawal::editsOf(const ClusterPlan &plan, const NodePlan &node) const
{
    Passwords passwords{{kSvnPasswordName, Password::State::Missing}};
    for (const QString &key : m_originalSettings.datasourcesByDatabaseKey.keys())
        passwords.append({databasePasswordName(key), Password::State::Missing});
    const Secrets secrets = textsForFiles(passwords);
    const ClusterPlan storedPlan = planToStore(plan);
    return collectEditsPerFile(
        m_profile,
        TemplateVariableBuilder(m_profile, storedPlan, secrets, m_originalSettings).forNode(node));
}

QList<FileEdits> Withdrawal::editsOfStoredPlan() const
{
    const std::optional<ClusterPlan> stored = m_files.storedPlan();
    const NodePlan *node = stored ? stored->node(m_files.record().nodeId) : nullptr;
    return node == nullptr ? QList<FileEdits>() : editsOf(*stored, *node);
}

Result<QList<FileChange>> Withdrawal::changes(const QList<FileEdits> &stored,
                                              const QList<FileEdits> &imported,
                                              const QList<FileEdits> &planned)
{
    for (const FileEdits &file : stored) {
        for (const EditOp &op : file.ops) {
            if (hasEditAt(planned, file.path, op))
                continue;
            if (const Result<> restored = restore(op, file, findEdit(planned, file.path, op));
                !restored)
                return tl::unexpected(restored.error());
        }
    }
    for (const FileEdits &file : imported) {
        bool isWithdrawn = false;
        for (const EditOp &op : file.ops) {
            if (hasEditAt(planned, file.path, op) || hasEditAt(stored, file.path, op))
                continue;
            // A password cannot be compared, so it goes together with the user before it.
            if (!op.secret || op.verb == EditVerb::Ensure)
                isWithdrawn = isImportStillInEffect(op, file);
            if (const Result<> restored = isWithdrawn ? restore(op, file) : Result<>(); !restored)
                return tl::unexpected(restored.error());
        }
    }
    return m_changes;
}

/// Returns true if the node still has the imported `op`, which its stored plan lacks. If a bundle
/// has replaced a file that had the edit, then somebody has entered the value again by hand, and it
/// stays.
bool Withdrawal::isImportStillInEffect(const EditOp &op, const FileEdits &file) const
{
    return isInEffect(op, file, m_files.current()) &&
           !(m_files.isEdited(file.path) && m_files.savedOriginal(file.path) &&
             isInEffect(op, file, m_original));
}

/// Gives the entry of `op` the text that it has in the original file. If that lacks the entry, and
/// a recommended `successor` would add it again, the entry gets that value and stays in its place.
Result<> Withdrawal::restore(const EditOp &op, const FileEdits &file, const EditOp *successor)
{
    auto change = std::ranges::find(m_changes, file.path, &FileChange::path);
    const Result<SourceText> source =
        readDocumentToRestore(withChanges(m_files.current(), m_changes), file);
    if (!source || source->text().isEmpty())
        return source.map([](const SourceText & /*missingFile*/) {});
    const Result<SourceText> restored =
        readDocumentToRestore(m_original, file)
            .and_then([&](const SourceText &original) {
                return successor != nullptr && entryText(file.kind, original, op).isNull()
                           ? planEdit(file.kind, *source, *successor)
                           : planRestore(file.kind, *source, original, op);
            })
            .and_then([&source](const QList<TextEdit> &edits) { return source->withEdits(edits); });
    if (!restored || restored->text() == source->text())
        return restored.map([](const SourceText & /*unchangedFile*/) {});
    // ciphertool.sh fails on an alias that no element has (facts: vault, ciphertool.sh).
    if (entryText(file.kind, *source, op).contains(":secretAlias"_L1))
        return fail(Text::tr("%1 leaves the plan, but has a password in Secure Vault. First remove "
                             "its alias here, in cipher-tool.properties and in "
                             "cipher-text.properties")
                        .arg(entryName(op)),
                    source->file());

    if (change == m_changes.end()) {
        const int mode = m_files.current().read(file.path)->value().mode &
                         (secretNamesIn(source->bytes()).isEmpty() ? ~0 : kOwnerOnlyMode);
        change = m_changes.insert(change, {file.path, source->bytes(), {}, mode, false, false, {}});
    }
    change->after = restored->bytes();
    const auto displayedValue = [&](const SourceText &text) {
        const QString value = currentValue(file.kind, text, op).value_or(QString());
        return op.secret && !value.isEmpty() ? QString(kMaskedPassword)
                                             : withPasswordsMasked(value);
    };
    const qsizetype firstDifference =
        std::ranges::mismatch(source->text(), restored->text()).in2 - restored->text().begin();
    change->changes.append({op.id, restored->lineAt(firstDifference), displayedValue(*source),
                            displayedValue(*restored),
                            Text::tr("The plan no longer has this setting"), op.secret, op.effect,
                            withoutValue(op), true});
    return {};
}

} // namespace

Result<QList<FileChange>> withdrawSettings(const ProductProfile &profile, const ClusterPlan &plan,
                                           const NodePlan &node, const NodeFiles &files,
                                           const QStringList &importedSettings)
{
    if (!files.hasRecord() && importedSettings.isEmpty())
        return {};
    Withdrawal withdrawal(profile, files);
    QList<FileEdits> importedEdits;
    if (!importedSettings.isEmpty()) {
        const qsizetype index =
            std::ranges::find(plan.nodes, node.id, &NodePlan::id) - plan.nodes.begin();
        const ClusterPlan imported = withImportedSettings(plan, index, importedSettings);
        importedEdits = withdrawal.editsOf(imported, imported.nodes[index]);
    }
    QList<FileEdits> stored = withdrawal.editsOfStoredPlan();
    // If somebody has changed an imported node since its last bundle, the import describes it, and
    // the stored plan does not. A datasource that the plan lacks can then still be in use.
    const auto hasChanged = [&files](const RecordedFile &file) {
        return hasChangedSinceBundle(files, file.path);
    };
    if (node.wasImported() && std::ranges::any_of(files.record().files, hasChanged)) {
        for (FileEdits &file : stored)
            file.ops.removeIf([](const EditOp &op) { return !op.unsetValue; });
    }
    return withdrawal.changes(stored, importedEdits, withdrawal.editsOf(plan, node));
}

QList<FileEdits> deployedEdits(const ProductProfile &profile, const NodeFiles &files)
{
    return Withdrawal(profile, files).editsOfStoredPlan();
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
    const Withdrawal withdrawal(profile, files);
    const QList<FileEdits> stored = withdrawal.editsOfStoredPlan();
    QMap<QString, QByteArray> originals;
    for (const FileEdits &file : withdrawal.editsOf(plan, node)) {
        if (!editedPaths.contains(file.path))
            continue;
        const Result<SourceText> current = readDocumentToRestore(files.current(), file);
        Result<SourceText> original = readDocumentToRestore(files.original(), file);
        for (const EditOp &op : current &&original ? file.ops : QList<EditOp>()) {
            if (op.secret || hasEditAt(stored, file.path, op) ||
                !hasEditedEntry(files, stored, file, op) || isInEffect(op, file, files.current()))
                continue;
            // Taking the edit back from the original, to the current file, moves that one entry.
            const Result<SourceText> updated =
                withEdit(file.kind, *original, op).and_then([&](const SourceText &edited) {
                    return planRestore(file.kind, edited, *current, op)
                        .and_then([&](const auto &edits) { return edited.withEdits(edits); });
                });
            if (updated)
                originals[file.path] = (original = updated)->bytes();
        }
    }
    return originals;
}

} // namespace das
