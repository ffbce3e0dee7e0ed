#include "profile/facts.h"

namespace das {

namespace {

/// Plain text and the name of a placeholder, in turn; plain text comes last.
QStringList partsOf(const QString &text)
{
    QStringList parts;
    qsizetype copied = 0;
    for (qsizetype at = text.indexOf(u"${"); at >= 0; at = text.indexOf(u"${", copied)) {
        const qsizetype end = text.indexOf(u'}', at);
        if (end < 0)
            break;
        parts << text.sliced(copied, at - copied) << text.sliced(at + 2, end - at - 2);
        copied = end + 1;
    }
    return parts << text.mid(copied);
}

QString filled(const QStringList &parts, const Facts &facts, const Texts &item, bool isXml)
{
    QString text = parts.first();
    for (qsizetype i = 1; i < parts.size(); i += 2) {
        const QString value = (parts[i].startsWith(u"item.") ? item : facts.texts).value(parts[i]);
        text.append(isXml ? escapedForXml(value) : value).append(parts[i + 1]);
    }
    return text;
}

EditOp filledOp(EditOp op, const Facts &facts, const Texts &item)
{
    op.location = filled(partsOf(op.location), facts, item, false);
    op.insertAfter = filled(partsOf(op.insertAfter), facts, item, false);
    op.value = filled(partsOf(op.value), facts, item, op.verb == EditVerb::Ensure);
    return op;
}

} // namespace

QStringList placeholdersIn(const QString &text)
{
    const QStringList parts = partsOf(text);
    QStringList names;
    for (qsizetype i = 1; i < parts.size(); i += 2)
        names.append(parts[i]);
    return names;
}

QString filledIn(const QString &text, const Facts &facts)
{
    return filled(partsOf(text), facts, {}, false);
}

QList<EditOp> expand(const FileTemplate &file, const Facts &facts)
{
    QList<EditOp> ops;
    for (const EditTemplate &edit : file.edits) {
        if (!facts.hold(edit.when))
            continue;
        const QList<Texts> items = facts.lists.value(edit.forEach, {Texts()});
        if (edit.op.verb == EditVerb::SetChildren) {
            EditOp &op = ops.emplaceBack(filledOp(edit.op, facts, {}));
            op.value.clear();
            const QStringList fragment = partsOf(edit.op.value);
            for (const Texts &item : items)
                op.items.append(filled(fragment, facts, item, true));
        } else {
            for (const Texts &item : items)
                ops.append(filledOp(edit.op, facts, item));
        }
    }
    return ops;
}

} // namespace das
