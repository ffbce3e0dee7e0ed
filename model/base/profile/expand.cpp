#include "base/profile/templatevariables.h"

namespace das {

namespace {

/// Splits `text` at its ${name} placeholders. Even indexes of the result hold literal text and odd
/// indexes hold placeholder names. The first and last entries are always literal text.
QStringList splitAtPlaceholders(const QString &text)
{
    QStringList literalsAndPlaceholders;
    qsizetype literalStart = 0;
    for (qsizetype start = text.indexOf(u"${"); start >= 0;
         start = text.indexOf(u"${", literalStart)) {
        const qsizetype end = text.indexOf(u'}', start);
        if (end < 0)
            break;
        literalsAndPlaceholders << text.sliced(literalStart, start - literalStart)
                                << text.sliced(start + 2, end - start - 2);
        literalStart = end + 1;
    }
    return literalsAndPlaceholders << text.mid(literalStart);
}

QString substitutePlaceholders(const QStringList &literalsAndPlaceholders,
                               const TemplateVariables &variables, const TextMap &loopVariables,
                               bool shouldEscapeForXml)
{
    QString text = literalsAndPlaceholders.first();
    for (qsizetype i = 1; i < literalsAndPlaceholders.size(); i += 2) {
        const QString value =
            (literalsAndPlaceholders[i].startsWith(u"item.") ? loopVariables : variables.texts)
                .value(literalsAndPlaceholders[i]);
        text.append(shouldEscapeForXml ? escapedForXmlFragment(value) : value)
            .append(literalsAndPlaceholders[i + 1]);
    }
    return text;
}

EditOp fillEditPlaceholders(EditOp op, const TemplateVariables &variables,
                            const TextMap &loopVariables)
{
    op.location =
        substitutePlaceholders(splitAtPlaceholders(op.location), variables, loopVariables, false);
    op.precedingSiblingPath = substitutePlaceholders(splitAtPlaceholders(op.precedingSiblingPath),
                                                     variables, loopVariables, false);
    op.value = substitutePlaceholders(splitAtPlaceholders(op.value), variables, loopVariables,
                                      op.verb == EditVerb::Ensure);
    return op;
}

} // namespace

QStringList placeholdersIn(const QString &text)
{
    const QStringList literalsAndPlaceholders = splitAtPlaceholders(text);
    QStringList names;
    for (qsizetype i = 1; i < literalsAndPlaceholders.size(); i += 2)
        names.append(literalsAndPlaceholders[i]);
    return names;
}

QString fillPlaceholders(const QString &text, const TemplateVariables &variables)
{
    return substitutePlaceholders(splitAtPlaceholders(text), variables, {}, false);
}

QList<EditOp> expandEditRules(const FileEditRules &file, const TemplateVariables &variables)
{
    QList<EditOp> ops;
    for (const EditRule &editRule : file.edits) {
        if (!variables.satisfies(editRule.condition))
            continue;
        const QList<TextMap> variablesPerIteration =
            variables.lists.value(editRule.forEachListName, {TextMap()});
        if (editRule.op.verb == EditVerb::SetChildren && editRule.forEachListName.isEmpty()) {
            // This edit rule replaces the children of an XML element with a fixed list. The rule's
            // value contains the new child elements, one per line.
            EditOp &op = ops.emplaceBack(editRule.op);
            op.items = std::exchange(op.value, {}).trimmed().split(u'\n');
        } else if (editRule.op.verb == EditVerb::SetChildren) {
            EditOp &op = ops.emplaceBack(fillEditPlaceholders(editRule.op, variables, {}));
            op.value.clear();
            const QStringList valueSplitAtPlaceholders = splitAtPlaceholders(editRule.op.value);
            for (const TextMap &loopVariables : variablesPerIteration)
                op.items.append(substitutePlaceholders(valueSplitAtPlaceholders, variables,
                                                       loopVariables, true));
        } else {
            for (const TextMap &loopVariables : variablesPerIteration)
                ops.append(fillEditPlaceholders(editRule.op, variables, loopVariables));
        }
    }
    return ops;
}

} // namespace das
