#include "profile/facts.h"

namespace das {

namespace {

/// Splits `text` at its ${name} placeholders. Even indexes of the result hold literal text and odd
/// indexes hold placeholder names. The first and last entries are always literal text.
QStringList splitAtPlaceholders(const QString &text)
{
    QStringList parts;
    qsizetype literalStart = 0;
    for (qsizetype start = text.indexOf(u"${"); start >= 0;
         start = text.indexOf(u"${", literalStart)) {
        const qsizetype end = text.indexOf(u'}', start);
        if (end < 0)
            break;
        parts << text.sliced(literalStart, start - literalStart)
              << text.sliced(start + 2, end - start - 2);
        literalStart = end + 1;
    }
    return parts << text.mid(literalStart);
}

QString joinWithValues(const QStringList &parts, const Facts &facts, const TextMap &item,
                       bool isXml)
{
    QString text = parts.first();
    for (qsizetype i = 1; i < parts.size(); i += 2) {
        const QString value = (parts[i].startsWith(u"item.") ? item : facts.texts).value(parts[i]);
        text.append(isXml ? escapedForXml(value) : value).append(parts[i + 1]);
    }
    return text;
}

EditOp fillEditPlaceholders(EditOp op, const Facts &facts, const TextMap &item)
{
    op.location = joinWithValues(splitAtPlaceholders(op.location), facts, item, false);
    op.insertAfter = joinWithValues(splitAtPlaceholders(op.insertAfter), facts, item, false);
    op.value =
        joinWithValues(splitAtPlaceholders(op.value), facts, item, op.verb == EditVerb::Ensure);
    return op;
}

} // namespace

QStringList placeholdersIn(const QString &text)
{
    const QStringList parts = splitAtPlaceholders(text);
    QStringList names;
    for (qsizetype i = 1; i < parts.size(); i += 2)
        names.append(parts[i]);
    return names;
}

QString fillPlaceholders(const QString &text, const Facts &facts)
{
    return joinWithValues(splitAtPlaceholders(text), facts, {}, false);
}

QList<EditOp> expandEdits(const FileTemplate &file, const Facts &facts)
{
    QList<EditOp> ops;
    for (const EditTemplate &edit : file.edits) {
        if (!facts.satisfies(edit.condition))
            continue;
        const QList<TextMap> items = facts.lists.value(edit.forEach, {TextMap()});
        if (edit.op.verb == EditVerb::SetChildren) {
            EditOp &op = ops.emplaceBack(fillEditPlaceholders(edit.op, facts, {}));
            op.value.clear();
            const QStringList fragment = splitAtPlaceholders(edit.op.value);
            for (const TextMap &item : items)
                op.items.append(joinWithValues(fragment, facts, item, true));
        } else {
            for (const TextMap &item : items)
                ops.append(fillEditPlaceholders(edit.op, facts, item));
        }
    }
    return ops;
}

} // namespace das
