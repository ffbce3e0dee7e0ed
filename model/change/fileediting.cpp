#include "change/fileediting.h"

#include "document/ciphertext.h"
#include "document/secretvalues.h"
#include "profile/facts.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

QString summary(const QString &text)
{
    return withPasswordsMasked(text).trimmed();
}

/// The value that an edit gives, as a preview may show it.
QString valueAfter(const EditOp &op, const QList<TextEdit> &edits)
{
    if (op.verb == EditVerb::SetChildren)
        return summary(op.items.join(QString()));
    if (op.verb != EditVerb::Ensure)
        return op.secret ? kMaskedPassword : withPasswordsMasked(op.value);
    QStringList parts;
    for (const TextEdit &edit : edits) {
        // A single leaf of a block has no element name around it that would tell a password.
        const bool isBlock = edit.replacement.trimmed().startsWith(u'<');
        parts.append(op.secret && !isBlock ? kMaskedPassword : summary(edit.replacement));
    }
    return parts.join(u'\n');
}

/// Where the new text itself begins: an inserted block starts with the line break before it.
qsizetype placeOf(const TextEdit &edit)
{
    const auto isSpace = [](QChar c) { return c.isSpace(); };
    const auto *const first = std::ranges::find_if_not(edit.replacement, isSpace);
    const qsizetype blanks =
        first == edit.replacement.cend() ? 0 : first - edit.replacement.cbegin();
    return edit.span.begin + blanks;
}

/// Where `offset` is once the edits are made.
qsizetype moved(qsizetype offset, const QList<TextEdit> &edits)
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
      m_steps{{stock, {}, 0}}
{
}

Result<EditedBytes> FileEditing::with(const QList<EditOp> &ops)
{
    const qsizetype same = std::ranges::mismatch(ops, m_ops).in1 - ops.begin();
    if (m_result && same == ops.size() && same == m_ops.size())
        return *m_result;
    m_result.reset();
    m_ops = ops.first(same);
    m_steps.erase(m_steps.begin() + same + 1, m_steps.end());
    for (const EditOp &op : ops.sliced(same)) {
        Result<Step> step = after(m_steps.back(), op);
        if (!step)
            return tl::unexpected(step.error());
        m_ops.append(op);
        m_steps.push_back(std::move(*step));
    }
    const Step &last = m_steps.back();
    QList<PlacedChange> changes = last.changes;
    std::ranges::stable_sort(changes, {}, &PlacedChange::offset);
    EditedBytes result{last.source.bytes(), {}, last.keptCipherTexts};
    const QStringView text = last.source.text();
    int line = 1;
    qsizetype counted = 0;
    for (PlacedChange &placed : changes) {
        const qsizetype offset = std::clamp(placed.offset, counted, text.size());
        line += static_cast<int>(text.sliced(counted, offset - counted).count(u'\n'));
        counted = offset;
        placed.change.line = line;
        result.changes.append(placed.change);
    }
    m_result = result;
    return result;
}

Result<FileEditing::Step> FileEditing::after(Step step, const EditOp &op) const
{
    if (const Result<> shown = checkNoAlias(step.source, op); !shown)
        return tl::unexpected(shown.error());
    const Result<QList<TextEdit>> edits = planEdit(m_kind, step.source, op);
    if (!edits)
        return tl::unexpected(edits.error());
    if (edits->isEmpty()) {
        const bool isKept =
            m_kind == DocumentKind::CipherText && isEncrypted(step.source, op.location);
        step.keptCipherTexts += isKept ? 1 : 0;
        return step;
    }
    Change change{op.id, 0, {}, valueAfter(op, *edits), profileText(op.reason), op.secret};
    if (const Result<QString> before = currentValue(m_kind, step.source, op);
        before && !before->isEmpty())
        change.before = op.secret ? kMaskedPassword : withPasswordsMasked(*before);
    Result<SourceText> edited = step.source.withEdits(*edits);
    if (!edited)
        return tl::unexpected(edited.error());
    step.source = std::move(*edited);
    for (PlacedChange &placed : step.changes)
        placed.offset = moved(placed.offset, *edits);
    step.changes.append({change, placeOf(edits->first())});
    return step;
}

/// The server takes the password from Secure Vault where an alias stands (facts: vault, spark).
Result<> FileEditing::checkNoAlias(const SourceText &source, const EditOp &op) const
{
    if (!op.secret || m_kind != DocumentKind::Xml || op.verb != EditVerb::Set ||
        op.value == kInVault)
        return {};
    EditOp alias = op;
    alias.location += u"/@svns:secretAlias"_s;
    const Result<QString> name = currentValue(m_kind, source, alias);
    if (!name || name->isEmpty())
        return {};
    return fail(Text::tr("%1 is in Secure Vault as %2. Turn Secure Vault on, run `das-setup "
                         "restore --force`, or remove svns:secretAlias")
                    .arg(op.location, *name),
                source.file());
}

} // namespace das
