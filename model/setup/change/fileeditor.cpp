#include "setup/change/fileeditor.h"

#include "base/document/secretvalues.h"
#include "base/profile/productprofile.h"
#include "base/support/recentresults.h"

#include <algorithm>

namespace das {

namespace {

QString maskPasswordsAndTrim(const QString &text)
{
    return withPasswordsMasked(text).trimmed();
}

/// Returns the new value of an edit for the preview, with passwords masked.
QString displayedNewValue(const EditOp &op, const QList<TextEdit> &edits)
{
    if (op.verb == EditVerb::SetChildren)
        return maskPasswordsAndTrim(op.items.join(QString()));
    if (op.verb != EditVerb::Ensure)
        return op.secret ? kMaskedPassword : withPasswordsMasked(op.value);
    QStringList maskedReplacements;
    for (const TextEdit &edit : edits) {
        // Mask a bare password completely, because withPasswordsMasked() recognizes a password
        // only by the name of the XML element around it.
        const bool isXmlElement = edit.replacement.trimmed().startsWith(u'<');
        maskedReplacements.append(
            op.secret && !isXmlElement ? kMaskedPassword : maskPasswordsAndTrim(edit.replacement));
    }
    return maskedReplacements.join(u'\n');
}

/// Returns the offset of the replacement's first non-space character. This skips the line break
/// with which an inserted block begins.
qsizetype firstNonSpaceOffset(const TextEdit &edit)
{
    const auto isSpace = [](QChar c) { return c.isSpace(); };
    const auto *const firstNonSpace = std::ranges::find_if_not(edit.replacement, isSpace);
    const qsizetype leadingSpaceCount =
        firstNonSpace == edit.replacement.cend() ? 0 : firstNonSpace - edit.replacement.cbegin();
    return edit.span.begin + leadingSpaceCount;
}

/// Maps an offset in the old text to the corresponding offset after `edits` have been applied.
qsizetype offsetAfterEdits(qsizetype offset, const QList<TextEdit> &edits)
{
    qsizetype shiftedOffset = offset;
    for (const TextEdit &edit : edits) {
        if (edit.span.begin < offset)
            shiftedOffset += edit.replacement.size() - (edit.span.end - edit.span.begin);
    }
    return shiftedOffset;
}

/// All that the result of editing a file depends on.
struct EditTask {
    DocumentKind kind;
    QByteArray original;
    QList<EditOp> ops;

    qsizetype size() const { return original.size() + ops.size() * qsizetype(sizeof(EditOp)); }
    bool operator==(const EditTask &) const = default;
    friend size_t qHash(const EditTask &task, size_t seed)
    {
        for (const EditOp &op : task.ops)
            seed = qHashMulti(seed, op.value, op.items);
        return qHashMulti(seed, task.original);
    }
};

} // namespace

QList<FileEdits> collectEditsPerFile(const ProductProfile &profile,
                                     const TemplateVariables &templateVariables)
{
    QList<FileEdits> files;
    for (const FileEditRules &file : profile.files) {
        if (!templateVariables.satisfies(file.condition))
            continue;
        const auto editsForSameFile = std::ranges::find(files, file.path, &FileEdits::path);
        if (editsForSameFile == files.end())
            files.append({file.path, file.kind, file.optional,
                          expandEditRules(file, templateVariables), file.isCreatedIfMissing});
        else
            editsForSameFile->ops.append(expandEditRules(file, templateVariables));
    }
    return files;
}

EditOp withoutValue(EditOp op)
{
    op.value.clear();
    op.items.clear();
    return op;
}

FileEditor::FileEditor(DocumentKind kind, const SourceText &originalText)
    : m_documentKind(kind),
      m_originalBytes(originalText.bytes()),
      m_fileAfterEachEdit{{originalText, {}}}
{
}

Result<FileEditResult> FileEditor::apply(const QList<EditOp> &ops)
{
    static RecentResults<EditTask, Result<FileEditResult>> results(kCapacityForNodeFiles);
    return results
        .resultFor({m_documentKind, m_originalBytes, ops},
                   [this](const EditTask &task) { return applyEdits(task.ops); })
        .transform([](FileEditResult result) {
            for (Change &change : result.changes)
                change.reason = translateProfileText(change.edit.reason);
            return result;
        });
}

/// Returns what apply() does, but without the reasons of the changes, which depend on the language.
Result<FileEditResult> FileEditor::applyEdits(const QList<EditOp> &ops)
{
    const qsizetype cachedEditCount = std::ranges::mismatch(ops, m_appliedEdits).in1 - ops.begin();
    m_appliedEdits = ops.first(cachedEditCount);
    m_fileAfterEachEdit.erase(m_fileAfterEachEdit.begin() + cachedEditCount + 1,
                              m_fileAfterEachEdit.end());
    for (const EditOp &op : ops.sliced(cachedEditCount)) {
        Result<PartlyEditedFile> state = applyEdit(m_fileAfterEachEdit.back(), op);
        if (!state)
            return std::unexpected(state.error());
        m_appliedEdits.append(op);
        m_fileAfterEachEdit.push_back(std::move(*state));
    }
    const PartlyEditedFile &fileAfterLastEdit = m_fileAfterEachEdit.back();
    QList<ChangeWithFileOffset> changes = fileAfterLastEdit.changes;
    std::ranges::stable_sort(changes, {}, &ChangeWithFileOffset::offset);
    FileEditResult result{fileAfterLastEdit.source.bytes(), {}};
    const QStringView text = fileAfterLastEdit.source.text();
    int line = 1;
    qsizetype previousOffset = 0;
    for (ChangeWithFileOffset &positionedChange : changes) {
        const qsizetype offset = std::clamp(positionedChange.offset, previousOffset, text.size());
        line += static_cast<int>(text.sliced(previousOffset, offset - previousOffset).count(u'\n'));
        previousOffset = offset;
        positionedChange.change.line = line;
        result.changes.append(positionedChange.change);
    }
    return result;
}

Result<FileEditor::PartlyEditedFile> FileEditor::applyEdit(PartlyEditedFile state,
                                                           const EditOp &op) const
{
    const Result<QList<TextEdit>> edits = planEdit(m_documentKind, state.source, op);
    if (!edits)
        return std::unexpected(edits.error());
    if (edits->isEmpty())
        return state;
    Change change{
        op.id,           0, {}, displayedNewValue(op, *edits), {}, op.secret, op.restartNeed,
        withoutValue(op)};
    if (const Result<QString> oldValue = currentValue(m_documentKind, state.source, op);
        oldValue && !oldValue->isEmpty())
        change.before = op.secret ? kMaskedPassword : withPasswordsMasked(*oldValue);
    Result<SourceText> editedText = state.source.withEdits(*edits);
    if (!editedText)
        return std::unexpected(editedText.error());
    state.source = std::move(*editedText);
    for (ChangeWithFileOffset &positionedChange : state.changes)
        positionedChange.offset = offsetAfterEdits(positionedChange.offset, *edits);
    state.changes.append({change, firstNonSpaceOffset(edits->first())});
    return state;
}

} // namespace das
