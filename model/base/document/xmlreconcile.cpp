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

/// A helper for merging new XML into an element of a file. For each new child element, it finds the
/// existing child element to update.
class ChildElementMatcher {
public:
    ChildElementMatcher(const XmlFile &file, int parent, const FragmentElement &desiredElement)
        : m_file(file),
          m_desiredElement(desiredElement)
    {
        for (const int child : file.index.element(parent).children)
            m_existingChildIdsByName[file.index.element(child).name].append(child);
        for (const int child : allDesiredChildIds())
            m_desiredChildIdsByName[desiredElement.fragment.index.element(child).name].append(
                child);
        for (auto it = m_desiredChildIdsByName.begin(); it != m_desiredChildIdsByName.end(); ++it)
            pairChildrenWithSameName(it.value(), m_existingChildIdsByName[it.key()]);
    }

    const QList<int> &allDesiredChildIds() const
    {
        return m_desiredElement.fragment.index.element(m_desiredElement.element).children;
    }
    /// Returns the ID of the existing XML element that the new element `desiredChildId` updates, or
    /// -1 if the new element must be inserted.
    int matchingExistingChildId(int desiredChildId) const
    {
        return m_existingIdByDesiredId.value(desiredChildId, -1);
    }

private:
    /// Pairs each new XML child element with the existing child that it will update. All elements
    /// in both lists have the same tag.
    ///
    /// Elements that already match are paired first, and the rest by their name or ID (see
    /// ElementIdentity). If each list has just one element, the two are paired unless their `name`,
    /// `id` or `key` attribute differs.
    void pairChildrenWithSameName(QList<int> &desiredChildIds, QList<int> &existingChildIds)
    {
        const auto desiredChildIdentity = [this](int child) {
            return readElementIdentity(m_desiredElement.fragment.index, child);
        };
        const auto existingChildIdentity = [this](int child) {
            return readElementIdentity(m_file.index, child);
        };
        if (desiredChildIds.size() == 1 && existingChildIds.size() == 1) {
            if (desiredChildIdentity(desiredChildIds.first()).identifyingAttributeText ==
                existingChildIdentity(existingChildIds.first()).identifyingAttributeText)
                m_existingIdByDesiredId.insert(desiredChildIds.first(), existingChildIds.first());
            return;
        }
        pairMatchingChildren(
            desiredChildIds, existingChildIds, [&](int desiredChildId, int existingChildId) {
                return alreadyMatchesFragment(m_file, existingChildId,
                                              {m_desiredElement.fragment, desiredChildId});
            });
        pairMatchingChildren(desiredChildIds, existingChildIds,
                             [&](int desiredChildId, int existingChildId) {
                                 return desiredChildIdentity(desiredChildId) ==
                                        existingChildIdentity(existingChildId);
                             });
    }

    template <typename Predicate>
    void pairMatchingChildren(QList<int> &desiredChildIds, QList<int> &existingChildIds,
                              const Predicate &isMatch)
    {
        for (auto desiredChildId = desiredChildIds.begin();
             desiredChildId != desiredChildIds.end();) {
            const auto matchedChildId = std::find_if(
                existingChildIds.begin(), existingChildIds.end(),
                [&](int existingChildId) { return isMatch(*desiredChildId, existingChildId); });
            if (matchedChildId == existingChildIds.end()) {
                ++desiredChildId;
                continue;
            }
            m_existingIdByDesiredId.insert(*desiredChildId, *matchedChildId);
            existingChildIds.erase(matchedChildId);
            desiredChildId = desiredChildIds.erase(desiredChildId);
        }
    }

    const XmlFile &m_file;
    const FragmentElement &m_desiredElement;
    QHash<QString, QList<int>> m_existingChildIdsByName;
    QHash<QString, QList<int>> m_desiredChildIdsByName;
    QHash<int, int> m_existingIdByDesiredId;
};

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
            return tl::unexpected(*m_error);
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
        return tl::unexpected(markup.error());
    return QList<TextEdit>{{file.index.element(element).span(), *markup}};
}

Result<QList<TextEdit>> mergeChildElements(const XmlFile &file, int element,
                                           const FragmentElement &desiredElement)
{
    EditCollector edits;
    const ChildElementMatcher childMatcher(file, element, desiredElement);
    // The new elements, keyed by the ID of the sibling that they follow.
    QMap<int, QList<FragmentElement>> newElementsByPreviousSibling;
    int previousSibling = -1;
    for (const int desiredChildId : childMatcher.allDesiredChildIds()) {
        const int matchedChildId = childMatcher.matchingExistingChildId(desiredChildId);
        if (matchedChildId < 0) {
            newElementsByPreviousSibling[previousSibling].append(
                {desiredElement.fragment, desiredChildId});
            continue;
        }
        edits.collect(
            reconcileElement(file, matchedChildId, {desiredElement.fragment, desiredChildId}));
        previousSibling = matchedChildId;
    }
    for (auto it = newElementsByPreviousSibling.cbegin(); it != newElementsByPreviousSibling.cend();
         ++it)
        edits.collect(insertElements(file, element, it.key(), it.value()));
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
            return tl::unexpected(childFragment.error());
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
