#include "change/fileediting.h"

#include "document/ciphertext.h"
#include "document/secretvalues.h"
#include "profile/facts.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

QString maskedAndTrimmed(const QString &text)
{
    return withPasswordsMasked(text).trimmed();
}

/// Returns the new value of an edit for the preview, with passwords masked.
QString displayedNewValue(const EditOp &op, const QList<TextEdit> &edits)
{
    if (op.verb == EditVerb::SetChildren)
        return maskedAndTrimmed(op.items.join(QString()));
    if (op.verb != EditVerb::Ensure)
        return op.secret ? kMaskedPassword : withPasswordsMasked(op.value);
    QStringList parts;
    for (const TextEdit &edit : edits) {
        // withPasswordsMasked() finds passwords by the names of XML elements. A secret value
        // without a surrounding element is therefore masked as a whole.
        const bool isXmlElement = edit.replacement.trimmed().startsWith(u'<');
        parts.append(op.secret && !isXmlElement ? kMaskedPassword
                                                : maskedAndTrimmed(edit.replacement));
    }
    return parts.join(u'\n');
}

/// Returns the offset of the replacement's first non-space character. This skips the line break
/// with which an inserted block begins.
qsizetype visibleTextOffset(const TextEdit &edit)
{
    const auto isSpace = [](QChar c) { return c.isSpace(); };
    const auto *const first = std::ranges::find_if_not(edit.replacement, isSpace);
    const qsizetype leadingSpaceCount =
        first == edit.replacement.cend() ? 0 : first - edit.replacement.cbegin();
    return edit.span.begin + leadingSpaceCount;
}

/// Maps an offset in the old text to the corresponding offset after `edits` have been applied.
qsizetype offsetAfterEdits(qsizetype offset, const QList<TextEdit> &edits)
{
    qsizetype result = offset;
    for (const TextEdit &edit : edits) {
        if (edit.span.begin < offset)
            result += edit.replacement.size() - (edit.span.end - edit.span.begin);
    }
    return result;
}

} // namespace

FileEditing::FileEditing(DocumentKind kind, const SourceText &stock)
    : m_kind(kind),
      m_states{{stock, {}, 0}}
{
}

Result<EditedBytes> FileEditing::apply(const QList<EditOp> &ops)
{
    const qsizetype reusedOpCount = std::ranges::mismatch(ops, m_ops).in1 - ops.begin();
    if (m_result && reusedOpCount == ops.size() && reusedOpCount == m_ops.size())
        return *m_result;
    m_result.reset();
    m_ops = ops.first(reusedOpCount);
    m_states.erase(m_states.begin() + reusedOpCount + 1, m_states.end());
    for (const EditOp &op : ops.sliced(reusedOpCount)) {
        Result<EditState> state = applyOp(m_states.back(), op);
        if (!state)
            return tl::unexpected(state.error());
        m_ops.append(op);
        m_states.push_back(std::move(*state));
    }
    const EditState &last = m_states.back();
    QList<ChangeWithOffset> changes = last.changes;
    std::ranges::stable_sort(changes, {}, &ChangeWithOffset::offset);
    EditedBytes result{last.source.bytes(), {}, last.keptCipherTextCount};
    const QStringView text = last.source.text();
    int line = 1;
    qsizetype previousOffset = 0;
    for (ChangeWithOffset &placed : changes) {
        const qsizetype offset = std::clamp(placed.offset, previousOffset, text.size());
        line += static_cast<int>(text.sliced(previousOffset, offset - previousOffset).count(u'\n'));
        previousOffset = offset;
        placed.change.line = line;
        result.changes.append(placed.change);
    }
    m_result = result;
    return result;
}

Result<FileEditing::EditState> FileEditing::applyOp(EditState state, const EditOp &op) const
{
    if (const Result<> aliasCheck = checkNoVaultAlias(state.source, op); !aliasCheck)
        return tl::unexpected(aliasCheck.error());
    const Result<QList<TextEdit>> edits = planEdit(m_kind, state.source, op);
    if (!edits)
        return tl::unexpected(edits.error());
    if (edits->isEmpty()) {
        const bool staysEncrypted =
            m_kind == DocumentKind::CipherText && isEncrypted(state.source, op.location);
        state.keptCipherTextCount += staysEncrypted ? 1 : 0;
        return state;
    }
    Change change{op.id, 0, {}, displayedNewValue(op, *edits), profileText(op.reason), op.secret};
    if (const Result<QString> before = currentValue(m_kind, state.source, op);
        before && !before->isEmpty())
        change.before = op.secret ? kMaskedPassword : withPasswordsMasked(*before);
    Result<SourceText> edited = state.source.withEdits(*edits);
    if (!edited)
        return tl::unexpected(edited.error());
    state.source = std::move(*edited);
    for (ChangeWithOffset &placed : state.changes)
        placed.offset = offsetAfterEdits(placed.offset, *edits);
    state.changes.append({change, visibleTextOffset(edits->first())});
    return state;
}

/// Fails if `op` writes a plain password to an element that has a Secure Vault alias. The server
/// would ignore it and use the password in the vault (facts: vault, spark).
Result<> FileEditing::checkNoVaultAlias(const SourceText &source, const EditOp &op) const
{
    if (!op.secret || m_kind != DocumentKind::Xml || op.verb != EditVerb::Set ||
        op.value == kVaultPasswordPlaceholder)
        return {};
    EditOp aliasLookup = op;
    aliasLookup.location += u"/@svns:secretAlias"_s;
    const Result<QString> name = currentValue(m_kind, source, aliasLookup);
    if (!name || name->isEmpty())
        return {};
    return fail(Text::tr("%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup "
                         "restore --force`, or remove svns:secretAlias")
                    .arg(op.location, *name),
                source.file());
}

} // namespace das
