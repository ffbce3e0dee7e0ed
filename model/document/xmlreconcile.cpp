#include "document/xmlreconcile.h"

#include "document/xmlvalue.h"

#include <QHash>
#include <QMap>

#include <algorithm>
#include <optional>

namespace das {

namespace {

/// Distinguishes an element from siblings of the same name: by its attribute `name`, `id` or `key`,
/// or otherwise by the text of its child element `name`.
struct ElementIdentity {
    QString attribute;
    QString child;

    bool operator==(const ElementIdentity &) const = default;
};

ElementIdentity identityOf(const XmlIndex &index, int id)
{
    const XmlElement &element = index.element(id);
    for (const QString &name : {u"name"_s, u"id"_s, u"key"_s}) {
        if (const XmlAttribute *found = element.attribute(name))
            return {name + u'=' + found->value, {}};
    }
    for (const int child : element.children) {
        if (index.element(child).name == "name"_L1)
            return {{}, index.element(child).text.trimmed()};
    }
    return {};
}

/// Returns true if merging `desired` into the element would change nothing.
bool isAlreadyMerged(const XmlFile &file, int element, const FragmentElement &desired)
{
    const Result<QList<TextEdit>> edits = reconcileElement(file, element, desired);
    return edits && edits->isEmpty();
}

/// Matches the children of a fragment's element to the existing children of an element in the file.
class ChildPairing {
public:
    ChildPairing(const XmlFile &file, int parent, const FragmentElement &desired)
        : m_file(file),
          m_desiredElement(desired)
    {
        for (const int child : file.index.element(parent).children)
            m_existingByName[file.index.element(child).name].append(child);
        for (const int child : wantedChildren())
            m_unpairedByName[desired.fragment.index.element(child).name].append(child);
        for (auto it = m_unpairedByName.begin(); it != m_unpairedByName.end(); ++it)
            pairChildrenWithSameName(it.value(), m_existingByName[it.key()]);
    }

    const QList<int> &wantedChildren() const
    {
        return m_desiredElement.fragment.index.element(m_desiredElement.element).children;
    }
    /// Returns the ID of the file's element that matches the fragment's child, or -1 if none does.
    int matchingExistingChild(int wantedChild) const
    {
        return m_existingIdByWantedId.value(wantedChild, -1);
    }

private:
    /// Matches the fragment's child elements to the file's child elements of the same name.
    ///
    /// If each side has only one such child, the two are matched unless their `name`, `id` or `key`
    /// attributes differ. Otherwise, children that are already up to date are matched first, and
    /// the rest are matched by identityOf().
    void pairChildrenWithSameName(QList<int> &wanted, QList<int> &existing)
    {
        const auto identity = [this](int child) {
            return identityOf(m_desiredElement.fragment.index, child);
        };
        const auto existingIdentity = [this](int child) { return identityOf(m_file.index, child); };
        if (wanted.size() == 1 && existing.size() == 1) {
            if (identity(wanted.first()).attribute == existingIdentity(existing.first()).attribute)
                m_existingIdByWantedId.insert(wanted.first(), existing.first());
            return;
        }
        pairMatchingChildren(wanted, existing, [&](int wantedChild, int existingChild) {
            return isAlreadyMerged(m_file, existingChild, {m_desiredElement.fragment, wantedChild});
        });
        pairMatchingChildren(wanted, existing, [&](int wantedChild, int existingChild) {
            return identity(wantedChild) == existingIdentity(existingChild);
        });
    }

    template <typename Predicate>
    void pairMatchingChildren(QList<int> &wanted, QList<int> &existing, const Predicate &isMatch)
    {
        for (auto wantedChild = wanted.begin(); wantedChild != wanted.end();) {
            const auto matchedChild =
                std::find_if(existing.begin(), existing.end(), [&](int existingChild) {
                    return isMatch(*wantedChild, existingChild);
                });
            if (matchedChild == existing.end()) {
                ++wantedChild;
                continue;
            }
            m_existingIdByWantedId.insert(*wantedChild, *matchedChild);
            existing.erase(matchedChild);
            wantedChild = wanted.erase(wantedChild);
        }
    }

    const XmlFile &m_file;
    const FragmentElement &m_desiredElement;
    QHash<QString, QList<int>> m_existingByName;
    QHash<QString, QList<int>> m_unpairedByName;
    QHash<int, int> m_existingIdByWantedId;
};

/// Accumulates text edits. If any added result is an error, result() returns the last such error.
class EditCollector {
public:
    void add(Result<QList<TextEdit>> edits)
    {
        if (!edits)
            m_error = edits.error();
        else
            m_edits += *edits;
    }
    void add(const Result<TextEdit> &edit)
    {
        if (!edit)
            m_error = edit.error();
        else
            m_edits.append(*edit);
    }
    Result<QList<TextEdit>> result() const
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
                                       const FragmentElement &desired)
{
    const Result<QString> markup = indentedMarkup(file, desired, indentationOf(file, element));
    if (!markup)
        return tl::unexpected(markup.error());
    return QList<TextEdit>{{file.index.element(element).span(), *markup}};
}

Result<QList<TextEdit>> mergeChildElements(const XmlFile &file, int element,
                                           const FragmentElement &desired)
{
    EditCollector edits;
    const ChildPairing pairing(file, element, desired);
    // The new elements, keyed by the ID of the sibling that they follow.
    QMap<int, QList<FragmentElement>> insertions;
    int previousSibling = -1;
    for (const int wanted : pairing.wantedChildren()) {
        const int matchedChild = pairing.matchingExistingChild(wanted);
        if (matchedChild < 0) {
            insertions[previousSibling].append({desired.fragment, wanted});
            continue;
        }
        edits.add(reconcileElement(file, matchedChild, {desired.fragment, wanted}));
        previousSibling = matchedChild;
    }
    for (auto it = insertions.cbegin(); it != insertions.cend(); ++it)
        edits.add(insertElements(file, element, it.key(), it.value()));
    return edits.result();
}

} // namespace

Result<QList<TextEdit>> reconcileElement(const XmlFile &file, int element,
                                         const FragmentElement &desired)
{
    const XmlElement &existing = file.index.element(element);
    const XmlElement &wanted = desired.fragment.index.element(desired.element);
    const bool existingIsText = existing.children.isEmpty() && !existing.text.trimmed().isEmpty();
    const bool wantedIsText = wanted.children.isEmpty() && !wanted.text.trimmed().isEmpty();
    if (existing.name != wanted.name || (existingIsText && !wanted.children.isEmpty()) ||
        (wantedIsText && !existing.children.isEmpty()))
        return replaceElement(file, element, desired);
    EditCollector edits;
    for (const XmlAttribute &attribute : wanted.attributes)
        edits.add(setAttribute(file, element, attribute.name, attribute.value));
    if (existingIsText || wantedIsText)
        edits.add(setElementText(file, element, wanted.text, file.source));
    else if (!wanted.children.isEmpty())
        edits.add(mergeChildElements(file, element, desired));
    return edits.result();
}

Result<QList<TextEdit>> reconcileChildren(const XmlFile &file, int parent, const QStringList &items)
{
    EditCollector edits;
    const QList<int> &existing = file.index.element(parent).children;
    const qsizetype pairedCount = std::min(existing.size(), items.size());
    for (qsizetype i = 0; i < pairedCount; ++i) {
        const Result<XmlFile> item = parseFragment(items[i], file.source.file());
        if (!item)
            return tl::unexpected(item.error());
        edits.add(reconcileElement(file, existing[i], {*item, 0}));
    }
    for (qsizetype i = pairedCount; i < existing.size(); ++i)
        edits.add(removeElement(file, existing[i]));
    if (pairedCount < items.size())
        edits.add(insertItems(file, parent, existing.isEmpty() ? -1 : existing.last(),
                              items.mid(pairedCount)));
    return edits.result();
}

} // namespace das
