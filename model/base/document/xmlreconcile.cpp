#include "base/document/xmlreconcile.h"

#include "base/document/xmlvalue.h"

#include <QHash>
#include <QMap>

#include <algorithm>
#include <optional>

namespace das {

namespace {

/// The key that identifies an XML element among siblings with the same tag. It is the `name`, `id`
/// or `key` attribute, or else the text of a `<name>` child element.
struct ElementIdentity {
    QString identifyingAttributeText;
    QString nameElementText;

    bool operator==(const ElementIdentity &) const = default;
};

ElementIdentity readElementIdentity(const XmlIndex &index, int id)
{
    const XmlElement &element = index.element(id);
    for (const QString &name : {u"name"_s, u"id"_s, u"key"_s}) {
        if (const XmlAttribute *identifyingAttribute = element.attribute(name))
            return {name + u'=' + identifyingAttribute->value, {}};
    }
    for (const int child : element.children) {
        if (index.element(child).name == "name"_L1)
            return {{}, index.element(child).text.trimmed()};
    }
    return {};
}

/// Returns true if merging `desiredElement` into the element would change nothing.
bool alreadyMatchesFragment(const XmlFile &file, int element, const FragmentElement &desiredElement)
{
    const Result<QList<TextEdit>> edits = reconcileElement(file, element, desiredElement);
    return edits && edits->isEmpty();
}

/// Maps the ID of a new XML element to that of the existing element which it updates.
using ElementPairs = QHash<int, int>;

/// Pairs each new XML child element with the existing child that it will update. All elements in
/// both lists have the same tag.
///
/// Elements that already match are paired first, and the rest by their name or ID (see
/// ElementIdentity). If each list has just one element, the two are paired unless their `name`,
/// `id` or `key` attribute differs.
ElementPairs pairChildrenWithSameName(const XmlFile &file, QList<int> existingIds,
                                      const XmlFile &fragment, const QList<int> &desiredIds)
{
    ElementPairs pairs;
    const auto pairWhere = [&](const auto &isMatch) {
        for (const int desiredId : desiredIds) {
            if (pairs.contains(desiredId))
                continue;
            const auto match = std::ranges::find_if(
                existingIds, [&](int existingId) { return isMatch(existingId, desiredId); });
            if (match != existingIds.end())
                pairs.insert(desiredId, existingIds.takeAt(match - existingIds.begin()));
        }
    };
    if (desiredIds.size() == 1 && existingIds.size() == 1) {
        pairWhere([&](int existingId, int desiredId) {
            return readElementIdentity(file.index, existingId).identifyingAttributeText ==
                   readElementIdentity(fragment.index, desiredId).identifyingAttributeText;
        });
        return pairs;
    }
    pairWhere([&](int existingId, int desiredId) {
        return alreadyMatchesFragment(file, existingId, {fragment, desiredId});
    });
    pairWhere([&](int existingId, int desiredId) {
        return readElementIdentity(file.index, existingId) ==
               readElementIdentity(fragment.index, desiredId);
    });
    return pairs;
}

QHash<QString, QList<int>> childIdsByName(const XmlIndex &index, int parent)
{
    QHash<QString, QList<int>> ids;
    for (const int child : index.element(parent).children)
        ids[index.element(child).name].append(child);
    return ids;
}

/// Finds the child of `parent` that each child of `desiredElement` updates. A new element that is
/// not in the result must be inserted.
ElementPairs pairChildren(const XmlFile &file, int parent, const FragmentElement &desiredElement)
{
    const auto existingIds = childIdsByName(file.index, parent);
    const auto desiredIds = childIdsByName(desiredElement.fragment.index, desiredElement.element);
    ElementPairs pairs;
    for (const auto &[name, ids] : desiredIds.asKeyValueRange())
        pairs.insert(
            pairChildrenWithSameName(file, existingIds[name], desiredElement.fragment, ids));
    return pairs;
}

/// Combines the results of several functions that each return text edits or an error.
class EditCollector {
public:
    void collect(const Result<QList<TextEdit>> &edits)
    {
        if (!edits)
            m_error = edits.error();
        else
            m_edits += *edits;
    }
    Result<QList<TextEdit>> allEditsOrError() const
    {
        if (m_error)
            return std::unexpected(*m_error);
        return m_edits;
    }

private:
    QList<TextEdit> m_edits;
    std::optional<Error> m_error;
};

Result<QList<TextEdit>> replaceElement(const XmlFile &file, int element,
                                       const FragmentElement &desiredElement)
{
    const Result<QString> markup =
        indentedMarkup(file, desiredElement, indentationOf(file, element));
    if (!markup)
        return std::unexpected(markup.error());
    return QList<TextEdit>{{file.index.element(element).span(), *markup}};
}

Result<QList<TextEdit>> mergeChildElements(const XmlFile &file, int element,
                                           const FragmentElement &desiredElement)
{
    EditCollector edits;
    const ElementPairs pairs = pairChildren(file, element, desiredElement);
    // The new elements, keyed by the ID of the sibling that they follow.
    QMap<int, QList<FragmentElement>> newElementsByPreviousSibling;
    int previousSibling = -1;
    for (const int desiredChildId :
         desiredElement.fragment.index.element(desiredElement.element).children) {
        const int matchedChildId = pairs.value(desiredChildId, -1);
        if (matchedChildId < 0) {
            newElementsByPreviousSibling[previousSibling].append(
                {desiredElement.fragment, desiredChildId});
            continue;
        }
        edits.collect(
            reconcileElement(file, matchedChildId, {desiredElement.fragment, desiredChildId}));
        previousSibling = matchedChildId;
    }
    for (const auto &[sibling, newElements] : newElementsByPreviousSibling.asKeyValueRange())
        edits.collect(insertElements(file, element, sibling, newElements));
    return edits.allEditsOrError();
}

} // namespace

Result<QList<TextEdit>> reconcileElement(const XmlFile &file, int element,
                                         const FragmentElement &desiredElement)
{
    const XmlElement &existingXmlElement = file.index.element(element);
    const XmlElement &desiredXmlElement =
        desiredElement.fragment.index.element(desiredElement.element);
    const bool existingHasOnlyText =
        existingXmlElement.children.isEmpty() && !existingXmlElement.text.trimmed().isEmpty();
    const bool desiredHasOnlyText =
        desiredXmlElement.children.isEmpty() && !desiredXmlElement.text.trimmed().isEmpty();
    if (existingXmlElement.name != desiredXmlElement.name ||
        (existingHasOnlyText && !desiredXmlElement.children.isEmpty()) ||
        (desiredHasOnlyText && !existingXmlElement.children.isEmpty()))
        return replaceElement(file, element, desiredElement);
    EditCollector edits;
    for (const XmlAttribute &attribute : desiredXmlElement.attributes)
        edits.collect(setAttribute(file, element, attribute.name, attribute.value));
    if (existingHasOnlyText || desiredHasOnlyText)
        edits.collect(setElementText(file, element, desiredXmlElement.text, file.source));
    else if (!desiredXmlElement.children.isEmpty())
        edits.collect(mergeChildElements(file, element, desiredElement));
    return edits.allEditsOrError();
}

Result<QList<TextEdit>> reconcileChildren(const XmlFile &file, int parent,
                                          const QStringList &childFragments)
{
    EditCollector edits;
    const QList<int> &existingChildIds = file.index.element(parent).children;
    const qsizetype pairedChildCount = std::min(existingChildIds.size(), childFragments.size());
    for (qsizetype i = 0; i < pairedChildCount; ++i) {
        const Result<XmlFile> childFragment = parseFragment(childFragments[i], file.source.file());
        if (!childFragment)
            return std::unexpected(childFragment.error());
        edits.collect(reconcileElement(file, existingChildIds[i], {*childFragment, 0}));
    }
    for (qsizetype i = pairedChildCount; i < existingChildIds.size(); ++i)
        edits.collect(QList<TextEdit>{removeElement(file, existingChildIds[i])});
    if (pairedChildCount < childFragments.size())
        edits.collect(parseAndInsertElements(
            file, parent, existingChildIds.isEmpty() ? -1 : existingChildIds.last(),
            childFragments.mid(pairedChildCount)));
    return edits.allEditsOrError();
}

} // namespace das
