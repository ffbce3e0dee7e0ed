#include "change/withdrawal.h"

#include "change/fileeditor.h"
#include "change/fileedits.h"
#include "change/settingeffects.h"
#include "document/secretvalues.h"
#include "pack/home.h"
#include "plan/databases.h"
#include "plan/storedplan.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

/// The edits that one of a node's earlier plans has asked for.
struct EarlierEdits {
    /// The index of the plan's backup in NodeFiles::backups(), or -1 for the import.
    qsizetype backupIndex = -1;
    QList<FileEdits> files;
};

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

Result<SourceText> readDocumentToRestore(const PackSource &files, const FileEdits &file)
{
    return files.read(file.path).and_then([&](const std::optional<PackFile> &found) {
        return found || file.isCreatedIfMissing
                   ? decodeDocument(file.kind, found.value_or(PackFile()).bytes,
                                    files.describe(file.path))
                   : SourceText();
    });
}

bool isInEffect(const EditOp &op, const FileEdits &file, const PackSource &files)
{
    const Result<QList<TextEdit>> edits =
        readDocumentToRestore(files, file).and_then([&](const SourceText &source) {
            return planEdit(file.kind, source, op);
        });
    return edits && edits->isEmpty();
}

/// Compares the edits of a node's earlier plans with those of the current plan.
class Withdrawal {
public:
    Withdrawal(const ProductProfile &profile, const NodeFiles &files);

    /// Returns the edits that `plan` asks for. They are found for the original files and with all
    /// passwords, so that only the plan decides which edits there are.
    QList<FileEdits> editsOf(const ClusterPlan &plan, const NodePlan &node) const;
    /// Returns the optional settings that a deployment has changed although it has stored no plan,
    /// as version 2.0 did over SSH. Files that have changed since are left out.
    QList<FileEdits> editsWithoutPlan(qsizetype backupIndex) const;

    Result<QList<FileChange>> changes(const QList<EarlierEdits> &history,
                                      const QList<FileEdits> &planned);

private:
    bool isStillToWithdraw(const EditOp &op, const FileEdits &file, qsizetype backupIndex) const;
    Result<> withdrawFile(const QList<EarlierEdits> &history, qsizetype step,
                          const FileEdits &file);
    Result<> restore(const EditOp &op, const FileEdits &file, qsizetype firstBackupIndex);

    const ProductProfile &m_profile;
    const NodeFiles &m_files;
    InstalledSettings m_originalSettings;
    QList<FileEdits> m_plannedEdits;
    QList<FileChange> m_changes;
};

Withdrawal::Withdrawal(const ProductProfile &profile, const NodeFiles &files)
    : m_profile(profile),
      m_files(files)
{
    const OverlayPack original = files.original();
    PackFiles originalFiles(original, profile);
    m_originalSettings = readHome(originalFiles, profile).names;
    // With its host name, an imported node would get none of the load balancer's edits.
    m_originalSettings.hostName = u"-"_s;
}

QList<FileEdits> Withdrawal::editsOf(const ClusterPlan &plan, const NodePlan &node) const
{
    Secrets secrets{{kSvnPasswordName, u"any"_s}};
    for (const QString &key : m_originalSettings.datasourcesByDatabaseKey.keys())
        secrets.insert(databasePasswordName(key), u"any"_s);
    const ClusterPlan storedPlan = planToStore(plan);
    return collectEditsPerFile(
        m_profile,
        TemplateVariableBuilder(m_profile, storedPlan, secrets, m_originalSettings).forNode(node));
}

QList<FileEdits> Withdrawal::editsWithoutPlan(qsizetype backupIndex) const
{
    const QList<Backup> &backups = m_files.backups();
    const OverlayPack before = m_files.before(backupIndex);
    QList<FileEdits> files;
    for (const FileEditRules &rules : m_profile.files) {
        const auto hasFile = [&rules](const Backup &backup) {
            return backup.findFile(rules.path) != nullptr;
        };
        if (!hasFile(backups[backupIndex]) ||
            std::ranges::any_of(backups.sliced(backupIndex + 1), hasFile) ||
            m_files.deployedVersionIfEdited(rules.path))
            continue;
        FileEdits file{rules.path, rules.kind, rules.optional, {}, rules.isCreatedIfMissing};
        const SourceText current =
            readDocumentToRestore(m_files.current(), file).value_or(SourceText());
        for (const EditRule &rule : rules.edits) {
            EditOp op = rule.op;
            op.value = op.unsetValue ? currentValue(file.kind, current, op).value_or(QString())
                                     : QString();
            if (!op.value.isEmpty() && !isInEffect(op, file, before))
                file.ops.append(op);
        }
        files.append(file);
    }
    return files;
}

Result<QList<FileChange>> Withdrawal::changes(const QList<EarlierEdits> &history,
                                              const QList<FileEdits> &planned)
{
    m_plannedEdits = planned;
    for (qsizetype step = history.size() - 1; step >= 0; --step) {
        for (const FileEdits &file : history[step].files) {
            if (const Result<> withdrawn = withdrawFile(history, step, file); !withdrawn)
                return tl::unexpected(withdrawn.error());
        }
    }
    return m_changes;
}

/// Returns true if the node still has `op`, although the plans after the backup with this index
/// lack it. Version 3.0 left such edits in the files. If a later deployment has replaced a file
/// that had the edit, then somebody has entered the value again by hand, and it stays.
bool Withdrawal::isStillToWithdraw(const EditOp &op, const FileEdits &file,
                                   qsizetype backupIndex) const
{
    if (!isInEffect(op, file, m_files.current()))
        return false;
    for (qsizetype i = backupIndex + 1; i < m_files.backups().size(); ++i) {
        if (m_files.backups()[i].findFile(file.path) != nullptr &&
            isInEffect(op, file, m_files.before(i)))
            return false;
    }
    return true;
}

/// Takes back the edits of `file`, an entry of `history[step]`, that no later plan has.
Result<> Withdrawal::withdrawFile(const QList<EarlierEdits> &history, qsizetype step,
                                  const FileEdits &file)
{
    const qsizetype backupIndex = history[step].backupIndex;
    const bool isLastPlan = step == history.size() - 1 && backupIndex >= 0;
    bool isWithdrawn = false;
    for (const EditOp &op : file.ops) {
        const auto hasEdit = [&](const EarlierEdits &edits) {
            return hasEditAt(edits.files, file.path, op);
        };
        if (hasEditAt(m_plannedEdits, file.path, op) ||
            std::ranges::any_of(history.sliced(step + 1), hasEdit))
            continue;
        // A password cannot be compared, so it goes together with the user before it.
        if (isLastPlan || !op.secret || op.verb == EditVerb::Ensure)
            isWithdrawn = isLastPlan || isStillToWithdraw(op, file, backupIndex);
        if (!isWithdrawn)
            continue;
        qsizetype first = step;
        while (first > 0 && hasEdit(history[first - 1]))
            --first;
        if (Result<> restored =
                restore(op, file, std::max<qsizetype>(history[first].backupIndex, 0));
            !restored)
            return restored;
    }
    return {};
}

/// Gives the entry of `op` the text that it had before the deployment with this backup.
Result<> Withdrawal::restore(const EditOp &op, const FileEdits &file, qsizetype firstBackupIndex)
{
    auto change = std::ranges::find(m_changes, file.path, &FileChange::path);
    const Result<SourceText> source =
        readDocumentToRestore(withChanges(m_files.current(), m_changes), file);
    if (!source || source->text().isEmpty())
        return source.map([](const SourceText & /*missingFile*/) {});
    const Result<SourceText> restored =
        readDocumentToRestore(m_files.before(firstBackupIndex), file)
            .and_then([&](const SourceText &original) {
                return planRestore(file.kind, *source, original, op);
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

const NodePlan *deployedNodeOf(const Backup &backup, const ClusterPlan &storedPlan,
                               const QString &nodeId)
{
    const auto sameFolder = std::ranges::find_if(storedPlan.nodes, [&backup](const NodePlan &node) {
        return backup.identity && node.ip == backup.identity->address &&
               node.home == backup.identity->home;
    });
    if (backup.nodeId.isEmpty() && sameFolder != storedPlan.nodes.end())
        return &*sameFolder;
    return storedPlan.node(backup.nodeId.isEmpty() ? nodeId : backup.nodeId);
}

Result<QList<FileChange>> withdrawSettings(const ProductProfile &profile, const ClusterPlan &plan,
                                           const NodePlan &node, const NodeFiles &files,
                                           const QString &ownerId,
                                           const QStringList &importedSettings)
{
    if (files.backups().isEmpty() && importedSettings.isEmpty())
        return {};
    Withdrawal withdrawal(profile, files);
    QList<EarlierEdits> history;
    if (!importedSettings.isEmpty()) {
        const qsizetype index =
            std::ranges::find(plan.nodes, node.id, &NodePlan::id) - plan.nodes.begin();
        const ClusterPlan imported = withImportedSettings(plan, index, importedSettings);
        history.append({-1, withdrawal.editsOf(imported, imported.nodes[index])});
    }
    for (qsizetype i = 0; i < files.backups().size(); ++i) {
        const Backup &backup = files.backups()[i];
        const std::optional<ClusterPlan> stored = readStoredPlan(backup.plan);
        if (!stored)
            history.append({i, withdrawal.editsWithoutPlan(i)});
        else if (const NodePlan *deployed = deployedNodeOf(backup, *stored, ownerId))
            history.append({i, withdrawal.editsOf(*stored, *deployed)});
    }
    return withdrawal.changes(history, withdrawal.editsOf(plan, node));
}

} // namespace das
