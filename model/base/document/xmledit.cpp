#include "base/document/xmledit.h"

#include "base/document/xmlreconcile.h"
#include "base/document/xmlvalue.h"
#include "base/support/text.h"

namespace das {

namespace {

QList<qsizetype> startTagOffsets(const XmlFile &file, const QList<int> &elements)
{
    QList<qsizetype> offsets;
    for (const int element : elements)
        offsets.append(file.index.element(element).startTag.begin);
    return offsets;
}

std::unexpected<Error> ambiguousPathError(const XmlFile &file, const XmlPath &path,
                                          const QList<qsizetype> &offsets)
{
    return fail(Text::tr("%1 matches %2 elements, on lines %3; keep one of them")
                    .arg(path.text(), QString::number(offsets.size()),
                         formatLineNumbers(file.source, offsets)),
                file.source.file(), file.source.lineAt(offsets.first()));
}

/// Returns the error for a missing element. It names the closest existing ancestor and its line.
std::unexpected<Error> missingElementError(const XmlFile &file, const XmlPath &path)
{
    for (qsizetype levelsUp = 1; levelsUp < path.steps.size(); ++levelsUp) {
        const XmlPath ancestor = path.parent(levelsUp);
        const QList<int> matchingElementIds = file.index.find(ancestor);
        if (!matchingElementIds.isEmpty())
            return fail(
                Text::tr("%1 is missing; %2 exists").arg(path.text(), ancestor.text()),
                file.source.file(),
                file.source.lineAt(file.index.element(matchingElementIds.first()).startTag.begin));
    }
    return fail(Text::tr("%1 is missing").arg(path.text()), file.source.file());
}

Result<int> findUniqueElement(const XmlFile &file, const XmlPath &path)
{
    const QList<int> matchingElementIds = file.index.find(path);
    if (matchingElementIds.isEmpty())
        return missingElementError(file, path);
    if (matchingElementIds.size() > 1)
        return ambiguousPathError(file, path, startTagOffsets(file, matchingElementIds));
    return matchingElementIds.first();
}

Result<QList<TextEdit>> setValueAtPath(const XmlFile &file, const XmlPath &path, const EditOp &op)
{
    const Result<int> element = findUniqueElement(file, path);
    if (!element)
        return std::unexpected(element.error());
    return path.attribute.isEmpty() ? setElementText(file, *element, op.value, file.source)
                                    : setAttribute(file, *element, path.attribute, op.value);
}

/// Returns the ID of the element after which a new element is inserted, or -1 if
/// `op.precedingSiblingPath` is empty or matches nothing. Fails if that path is invalid, ambiguous
/// or not under `parent`.
Result<int> findPrecedingSibling(const XmlFile &file, int parent, const EditOp &op)
{
    if (op.precedingSiblingPath.isEmpty())
        return -1;
    const Result<XmlPath> path = parseXmlPath(op.precedingSiblingPath);
    if (!path)
        return std::unexpected(path.error());
    if (file.index.find(*path).isEmpty())
        return -1;
    Result<int> sibling = findUniqueElement(file, *path);
    if (sibling && file.index.element(*sibling).parent != parent)
        return fail(Text::tr("%1 is not a sibling of %2").arg(op.precedingSiblingPath, op.location),
                    file.source.file(),
                    file.source.lineAt(file.index.element(*sibling).startTag.begin));
    return sibling;
}

std::unexpected<Error> elementDoesNotMatchPathError(const XmlFile &file, const XmlPath &path)
{
    return fail(Text::tr("the new element does not match %1").arg(path.text()), file.source.file());
}

/// Returns the edit that inserts `fragment` as the missing element at `path`.
Result<QList<TextEdit>> insertMissingElement(const XmlFile &file, const XmlPath &path,
                                             const XmlFile &fragment, const EditOp &op)
{
    if (path.steps.size() < 2)
        return missingElementError(file, path);
    if (!fragment.index.matchesStep(0, path.steps.last()))
        return elementDoesNotMatchPathError(file, path);
    const Result<int> parent = findUniqueElement(file, path.parent());
    if (!parent)
        return std::unexpected(parent.error());
    const Result<int> previousSibling = findPrecedingSibling(file, *parent, op);
    if (!previousSibling)
        return std::unexpected(previousSibling.error());
    return insertElements(file, *parent, *previousSibling, {{fragment, 0}});
}

/// Parses the XML element inside a comment, such as `<!-- <Port>80</Port> -->` or
/// `<!--Port>80</Port-->`. Fails if the comment contains anything else.
Result<XmlFile> parseCommentedOutElement(const XmlFile &file, TextSpan commentSpan)
{
    QString content = file.source.textAt({commentSpan.begin + 4, commentSpan.end - 3});
    const QString trimmedComment = content.trimmed();
    if (!trimmedComment.startsWith(u'<'))
        content = u'<' + content.trimmed();
    if (!trimmedComment.endsWith(u'>'))
        content = content.trimmed() + u'>';
    return parseFragment(content, file.source.file());
}

QString indentedByOneLevel(const QString &lines)
{
    const QString indentStep = u"    "_s;
    return indentStep + QString(lines).replace(u'\n', u'\n' + indentStep);
}

/// Returns the XML for a new element that matches `step`. For example, the step `user[@id='1']`
/// with the content "Ann" gives `<user id="1">Ann</user>`. `content` must already be escaped.
QString xmlForPathStep(const XmlStep &step, const QString &content)
{
    QString startTagContent = step.name;
    QStringList lines;
    for (const XmlPredicate &predicate : step.predicates) {
        if (predicate.testedPart == XmlPredicate::TestedPart::Attribute)
            startTagContent +=
                u' ' + predicate.name + u"=\""_s + escapedForXmlFragment(predicate.value) + u'"';
        else if (predicate.testedPart == XmlPredicate::TestedPart::Child)
            lines.append(
                u"<%1>%2</%1>"_s.arg(predicate.name, escapedForXmlFragment(predicate.value)));
    }
    if (lines.isEmpty() && !content.startsWith(u'<'))
        return content.isEmpty() ? u"<%1/>"_s.arg(startTagContent)
                                 : u"<%1>%2</%3>"_s.arg(startTagContent, content, step.name);
    if (!content.isEmpty())
        lines.append(content);
    return u"<%1>\n%2\n</%3>"_s.arg(startTagContent, indentedByOneLevel(lines.join(u'\n')),
                                    step.name);
}

/// Returns the edit that adds the missing elements of `path`. The innermost one gets `content`.
Result<QList<TextEdit>> insertMissingPathElements(const XmlFile &file, const XmlPath &path,
                                                  QString content)
{
    qsizetype existingAncestorCount = path.steps.size() - 1;
    while (existingAncestorCount > 0 &&
           file.index.find({path.steps.first(existingAncestorCount), {}}).isEmpty())
        --existingAncestorCount;
    if (existingAncestorCount == 0)
        return missingElementError(file, path);
    const Result<int> parent =
        findUniqueElement(file, {path.steps.first(existingAncestorCount), {}});
    if (!parent)
        return std::unexpected(parent.error());
    for (qsizetype i = path.steps.size() - 1; i >= existingAncestorCount; --i)
        content = xmlForPathStep(path.steps[i], content);
    const Result<XmlFile> fragment = parseFragment(content, file.source.file());
    if (!fragment)
        return std::unexpected(fragment.error());
    return insertElements(file, *parent, -1, {{*fragment, 0}});
}

/// Returns a copy of `fragment` whose root element has the text `value`.
Result<XmlFile> withRootElementText(const XmlFile &fragment, const QString &value,
                                    const XmlFile &target)
{
    const Result<QList<TextEdit>> edits = setElementText(fragment, 0, value, target.source);
    if (!edits)
        return std::unexpected(edits.error());
    const Result<SourceText> edited = fragment.source.withEdits(*edits);
    if (!edited)
        return std::unexpected(edited.error());
    return parseFragment(edited->text().toString(), target.source.file());
}

/// An element that is commented out: the span of the comment and its parsed content.
struct CommentedOutElement {
    TextSpan comment;
    XmlFile fragment;
};

QList<CommentedOutElement> findCommentedOutElements(const XmlFile &file, int parent,
                                                    const XmlStep &step)
{
    QList<CommentedOutElement> commentedElements;
    for (const XmlCommentOrInstruction &commentOrInstruction :
         file.index.commentsAndInstructions()) {
        if (!commentOrInstruction.isComment || commentOrInstruction.parent != parent)
            continue;
        const Result<XmlFile> fragment = parseCommentedOutElement(file, commentOrInstruction.span);
        if (fragment && fragment->index.commentsAndInstructions().isEmpty() &&
            fragment->index.matchesStep(0, step))
            commentedElements.append({commentOrInstruction.span, *fragment});
    }
    return commentedElements;
}

Result<QList<TextEdit>> uncommentElement(const XmlFile &file, const XmlPath &path, const EditOp &op)
{
    if (!file.index.find(path).isEmpty() || !path.attribute.isEmpty())
        return setValueAtPath(file, path, op);
    if (path.steps.size() < 2)
        return missingElementError(file, path);
    if (file.index.find(path.parent()).isEmpty())
        return insertMissingPathElements(file, path, escapedForXmlFragment(op.value));
    const Result<int> parent = findUniqueElement(file, path.parent());
    if (!parent)
        return std::unexpected(parent.error());
    const QList<CommentedOutElement> commentedElements =
        findCommentedOutElements(file, *parent, path.steps.last());
    if (commentedElements.size() > 1) {
        QList<qsizetype> offsets;
        for (const CommentedOutElement &candidate : commentedElements)
            offsets.append(candidate.comment.begin);
        return ambiguousPathError(file, path, offsets);
    }
    const Result<XmlFile> uncommentedFragment =
        commentedElements.isEmpty()
            ? parseFragment(xmlForPathStep(path.steps.last(), {}), file.source.file())
            : Result<XmlFile>(commentedElements.first().fragment);
    if (!uncommentedFragment)
        return std::unexpected(uncommentedFragment.error());
    const Result<XmlFile> fragment = withRootElementText(*uncommentedFragment, op.value, file);
    if (!fragment)
        return std::unexpected(fragment.error());
    if (!fragment->index.matchesStep(0, path.steps.last()))
        return elementDoesNotMatchPathError(file, path);
    if (commentedElements.isEmpty())
        return insertMissingElement(file, path, *fragment, op);
    return QList<TextEdit>{{commentedElements.first().comment,
                            fragment->source.textAt(fragment->index.element(0).span())}};
}

Result<QList<TextEdit>> addOrUpdateElement(const XmlFile &file, const XmlPath &path,
                                           const EditOp &op)
{
    const Result<XmlFile> fragment = parseFragment(op.value, file.source.file());
    if (!fragment)
        return std::unexpected(fragment.error());
    if (!fragment->index.matchesStep(0, path.steps.last()))
        return elementDoesNotMatchPathError(file, path);
    if (file.index.find(path).isEmpty())
        return insertMissingElement(file, path, *fragment, op);
    const Result<int> element = findUniqueElement(file, path);
    if (!element)
        return std::unexpected(element.error());
    if (op.insertsOnlyIfMissing)
        return QList<TextEdit>();
    return reconcileElement(file, *element, {*fragment, 0});
}

Result<QList<TextEdit>> setChildElements(const XmlFile &file, const XmlPath &path, const EditOp &op)
{
    if (file.index.find(path).isEmpty()) {
        QStringList trimmedFragments;
        for (const QString &item : op.items)
            trimmedFragments.append(item.trimmed());
        return insertMissingPathElements(file, path, trimmedFragments.join(u'\n'));
    }
    const Result<int> parent = findUniqueElement(file, path);
    if (!parent)
        return std::unexpected(parent.error());
    return reconcileChildren(file, *parent, op.items);
}

/// An indexed file, and the path in it that an operation refers to.
struct XmlLocation {
    XmlFile file;
    XmlPath path;
};

Result<XmlLocation> parseEditLocation(const SourceText &source, const EditOp &op)
{
    const Result<XmlPath> path = parseXmlPath(op.location);
    if (!path)
        return fail(path.error().message, source.file());
    const bool requiresElementPath =
        op.verb == EditVerb::Ensure || op.verb == EditVerb::SetChildren;
    if (requiresElementPath && !path->attribute.isEmpty())
        return fail(Text::tr("the path %1 must end with an element").arg(op.location),
                    source.file());
    return XmlIndex::build(source).transform(
        [&](const XmlIndex &index) { return XmlLocation{{source, index}, *path}; });
}

} // namespace

Result<SourceText> decodeXml(const QByteArray &bytes, const QString &file)
{
    Result<SourceText> source = SourceText::decode(bytes, encodingOfFile(bytes), file);
    if (!source)
        return source;
    if (const Result<XmlIndex> index = XmlIndex::build(*source); !index)
        return std::unexpected(index.error());
    return source;
}

Result<QList<TextEdit>> planXmlEdit(const SourceText &source, const EditOp &op)
{
    const Result<XmlLocation> location = parseEditLocation(source, op);
    if (!location)
        return std::unexpected(location.error());
    const auto &[file, path] = *location;
    switch (op.verb) {
    case EditVerb::Set:
        return setValueAtPath(file, path, op);
    case EditVerb::Uncomment:
        return uncommentElement(file, path, op);
    case EditVerb::Ensure:
        return addOrUpdateElement(file, path, op);
    case EditVerb::SetChildren:
        return setChildElements(file, path, op);
    case EditVerb::JavaOption:
        break;
    }
    return fail(Text::tr("an XML file does not support Java options"), source.file());
}

Result<QString> currentXmlValue(const SourceText &source, const EditOp &op)
{
    const Result<XmlLocation> location = parseEditLocation(source, op);
    if (!location)
        return std::unexpected(location.error());
    const auto &[file, path] = *location;
    if (file.index.find(path).isEmpty())
        return QString();
    const Result<int> elementId = findUniqueElement(file, path);
    if (!elementId)
        return std::unexpected(elementId.error());
    const XmlElement &element = file.index.element(*elementId);
    if (!path.attribute.isEmpty()) {
        const XmlAttribute *attribute = element.attribute(path.attribute);
        return attribute ? attribute->value : QString();
    }
    return element.children.isEmpty() ? element.text : QString();
}

Result<std::optional<DocumentEntry>> findXmlEntry(const SourceText &source, const EditOp &op)
{
    const Result<XmlLocation> location = parseEditLocation(source, op);
    if (!location)
        return std::unexpected(location.error());
    const auto &[file, path] = *location;
    if (file.index.find(path).isEmpty())
        return std::nullopt;
    const Result<int> id = findUniqueElement(file, path);
    if (!id)
        return std::unexpected(id.error());
    if (path.attribute.isEmpty()) {
        const bool isHadoopValue = path.steps.size() > 1 && path.steps.last().name == "value"_L1;
        const int entry = isHadoopValue ? file.index.element(*id).parent : *id;
        return DocumentEntry{file.index.element(entry).span(), removeElement(file, entry)};
    }
    const XmlAttribute *attribute = file.index.element(*id).attribute(path.attribute);
    if (attribute == nullptr)
        return std::nullopt;
    TextSpan removed = attribute->span;
    while (source.text()[removed.begin - 1].isSpace())
        --removed.begin;
    return DocumentEntry{attribute->span, {removed, {}}};
}

} // namespace das
