#include "support/editlaws.h"

#include "base/document/propertiesedit.h"
#include "base/document/xmlfragment.h"

#include <QStringList>

#include <algorithm>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

bool isSingleValueEdit(EditVerb verb)
{
    return verb == EditVerb::Set || verb == EditVerb::Uncomment || verb == EditVerb::JavaOption;
}

/// Converts a character offset in the text to a byte offset in the encoded file.
qsizetype characterToByteOffset(const SourceText &source, qsizetype offset)
{
    return source.withEdits({{{offset, source.text().size()}, {}}})->bytes().size();
}

bool areUneditedBytesUnchanged(const SourceText &source, const SourceText &edited,
                               QList<TextEdit> edits)
{
    std::stable_sort(edits.begin(), edits.end(), [](const TextEdit &a, const TextEdit &b) {
        return a.span.begin < b.span.begin;
    });
    edits.append(TextEdit{{source.text().size(), source.text().size()}, {}});
    const QByteArray before = source.bytes();
    const QByteArray after = edited.bytes();
    qsizetype unchangedSpanStart = 0;
    qsizetype offsetDelta = 0; // The number of characters by which earlier edits shifted the text.
    for (const TextEdit &edit : std::as_const(edits)) {
        const qsizetype begin = characterToByteOffset(source, unchangedSpanStart);
        const qsizetype size = characterToByteOffset(source, edit.span.begin) - begin;
        if (before.mid(begin, size) !=
            after.mid(characterToByteOffset(edited, unchangedSpanStart + offsetDelta), size))
            return false;
        unchangedSpanStart = edit.span.end;
        offsetDelta += edit.replacement.size() - (edit.span.end - edit.span.begin);
    }
    return edited.text().size() == source.text().size() + offsetDelta;
}

/// Returns all "key=value" entries of a properties file except the entry that `op` edits.
QStringList uneditedProperties(const SourceText &source, const EditOp &op)
{
    QStringList values;
    for (const Property &property : parseProperties(source)) {
        if (property.key != op.location)
            values += property.key + u'=' + property.value;
    }
    return values;
}

/// Returns all names, values and comments of an XML file except the value that `op` sets.
QStringList uneditedXmlValues(const SourceText &source, const EditOp &op)
{
    const Result<XmlPath> path = parseXmlPath(op.location);
    const Result<XmlIndex> index = XmlIndex::build(source);
    if (!path || !index)
        return {};
    const int target = index->find(*path).value(0, -1);
    QStringList values;
    for (int id = 0; id < index->elements().size(); ++id) {
        const XmlElement &element = index->element(id);
        values += element.name;
        for (const XmlAttribute &attribute : element.attributes) {
            if (id != target || attribute.name != path->attribute)
                values += attribute.name + u'=' + attribute.value;
        }
        if (id != target || !path->attribute.isEmpty())
            values += element.text;
    }
    for (const XmlCommentOrInstruction &commentOrInstruction : index->commentsAndInstructions())
        values += source.text()
                      .sliced(commentOrInstruction.span.begin,
                              commentOrInstruction.span.end - commentOrInstruction.span.begin)
                      .toString();
    return values;
}

/// Returns all values in the file except the value that `op` edits. Returns an empty list if the
/// file format or the operation is not supported.
QStringList uneditedValues(DocumentKind kind, const SourceText &source, const EditOp &op)
{
    if (kind == DocumentKind::Properties)
        return uneditedProperties(source, op);
    if (kind == DocumentKind::Xml && op.verb == EditVerb::Set)
        return uneditedXmlValues(source, op);
    return {};
}

/// Refers to an element of an XML file or XML fragment.
struct IndexedXmlElement {
    const XmlIndex &index;
    int id;

    const XmlElement &value() const { return index.element(id); }
};

/// Returns whether the XML element `actual` matches `expected`. Additional attributes and children
/// in `actual` are allowed.
bool matchesElement(const IndexedXmlElement &actual, const IndexedXmlElement &expected)
{
    const XmlElement &element = expected.value();
    const bool isTextOnlyElement = element.children.isEmpty() && !element.text.trimmed().isEmpty();
    const auto hasMatchingAttribute = [&actual](const XmlAttribute &expectedAttribute) {
        const XmlAttribute *actualAttribute = actual.value().attribute(expectedAttribute.name);
        return actualAttribute != nullptr && actualAttribute->value == expectedAttribute.value;
    };
    const auto hasMatchingChild = [&](int id) {
        return std::ranges::any_of(actual.value().children, [&](int child) {
            return matchesElement({actual.index, child}, {expected.index, id});
        });
    };
    return actual.value().name == element.name &&
           (!isTextOnlyElement || actual.value().text == element.text) &&
           std::ranges::all_of(element.attributes, hasMatchingAttribute) &&
           std::ranges::all_of(element.children, hasMatchingChild);
}

/// Returns whether the edited document contains the XML elements that the operation `op` should
/// have written.
bool containsExpectedXmlElements(const SourceText &edited, const EditOp &op)
{
    const Result<XmlPath> path = parseXmlPath(op.location);
    const Result<XmlIndex> index = XmlIndex::build(edited);
    const int target = path && index ? index->find(*path).value(0, -1) : -1;
    if (target < 0)
        return false;
    const bool insertsSingleElement = op.verb == EditVerb::Ensure;
    const QList<int> elements =
        insertsSingleElement ? QList<int>{target} : index->element(target).children;
    const QStringList expectedXmlFragments =
        insertsSingleElement ? QStringList{op.value} : op.items;
    return std::ranges::equal(
        elements, expectedXmlFragments, [&](int element, const QString &fragment) {
            const Result<XmlFile> expected = parseFragment(fragment, edited.file());
            return expected && matchesElement({*index, element}, {expected->index, 0});
        });
}

bool canReadValueBack(DocumentKind kind, const SourceText &edited, const EditOp &op)
{
    const Result<QString> value = currentValue(kind, edited, op);
    return value && *value == op.value;
}

bool isIdempotent(DocumentKind kind, const SourceText &edited, const EditOp &op)
{
    const Result<QList<TextEdit>> secondPassEdits = planEdit(kind, edited, op);
    return secondPassEdits && secondPassEdits->isEmpty();
}

/// Returns whether `edited` and `decoded` have the same XML elements and comments. `decoded` is
/// `edited` after it was converted to bytes and read again.
bool haveSameXmlIndex(const SourceText &edited, const SourceText &decoded)
{
    const Result<XmlIndex> updatedIndex = XmlIndex::build(edited);
    const Result<XmlIndex> freshIndex = XmlIndex::build(decoded);
    return updatedIndex && freshIndex && updatedIndex->elements() == freshIndex->elements() &&
           updatedIndex->commentsAndInstructions() == freshIndex->commentsAndInstructions();
}

QString violatedInvariant(DocumentKind kind, const SourceText &source, const SourceText &edited,
                          const EditOp &op)
{
    const Result<SourceText> decoded = decodeDocument(kind, edited.bytes(), source.file());
    if (!decoded)
        return u"the result cannot be read: "_s + decoded.error().message;
    if (decoded->text() != edited.text())
        return u"the result is read as another text"_s;
    if (kind == DocumentKind::Xml && !haveSameXmlIndex(edited, *decoded))
        return u"the elements of the result are not where they are thought to be"_s;
    if (!(isSingleValueEdit(op.verb) ? canReadValueBack(kind, edited, op)
                                     : containsExpectedXmlElements(edited, op)))
        return u"what was set is not read back"_s;
    if (!isIdempotent(kind, edited, op))
        return u"a second time changes again"_s;
    if (uneditedValues(kind, source, op) != uneditedValues(kind, edited, op))
        return u"another value is changed"_s;
    return {};
}

} // namespace

EditVerification applyAndVerifyEdit(DocumentKind kind, const SourceText &source, const EditOp &op)
{
    const Result<QList<TextEdit>> edits = planEdit(kind, source, op);
    if (!edits)
        return {std::unexpected(edits.error()), {}};
    const Result<SourceText> edited = source.withEdits(*edits);
    if (!edited)
        return {edited, u"what is planned cannot be made: "_s + edited.error().message};
    if (!areUneditedBytesUnchanged(source, *edited, *edits))
        return {edited, u"bytes outside of the planned spans are changed"_s};
    return {edited, violatedInvariant(kind, source, *edited, op)};
}

XmlPath xmlPathToElement(const XmlIndex &index, int id)
{
    const auto canBeQuotedInXPath = [](const QString &value) {
        return !value.contains(u'\'') || !value.contains(u'"');
    };
    XmlPath path;
    for (int ancestor = id; ancestor >= 0; ancestor = index.element(ancestor).parent) {
        const XmlElement &element = index.element(ancestor);
        XmlStep step{element.name, {}};
        for (const XmlAttribute &attribute : element.attributes) {
            if (canBeQuotedInXPath(attribute.value) && ancestor != id)
                step.predicates.append(
                    {XmlPredicate::TestedPart::Attribute, attribute.name, attribute.value});
        }
        for (const int child : element.children) {
            const XmlElement &childElement = index.element(child);
            if (child != id && childElement.children.isEmpty() &&
                canBeQuotedInXPath(childElement.text))
                step.predicates.append(
                    {XmlPredicate::TestedPart::Child, childElement.name, childElement.text});
        }
        path.steps.prepend(step);
    }
    return path;
}

XmlPath withoutChildPredicates(XmlPath path)
{
    path.steps.last().predicates.removeIf([](const XmlPredicate &predicate) {
        return predicate.testedPart == XmlPredicate::TestedPart::Child;
    });
    return path;
}

} // namespace das::test
