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
struct Identity {
    QString attribute;
    QString child;

    bool operator==(const Identity &) const = default;
};

Identity identityOf(const XmlIndex &index, int id)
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
          m_desired(desired)
    {
        for (const int child : file.index.element(parent).children)
            m_existingByName[file.index.element(child).name].append(child);
        for (const int child : wanted())
            m_unpairedByName[desired.fragment.index.element(child).name].append(child);
        for (auto it = m_unpairedByName.begin(); it != m_unpairedByName.end(); ++it)
            pairSameName(it.value(), m_existingByName[it.key()]);
    }

    const QList<int> &wanted() const
    {
        return m_desired.fragment.index.element(m_desired.element).children;
    }
    /// Returns the ID of the file's element that matches the fragment's child, or -1 if none does.
    int partnerOf(int wantedChild) const { return m_partners.value(wantedChild, -1); }

private:
    /// Pairs children that have the same element name. A single child on each side is paired unless
    /// the identifying attributes differ. Otherwise, children that need no edit are paired first,
    /// followed by children with equal identity.
    void pairSameName(QList<int> &wanted, QList<int> &existing)
    {
        const auto identity = [this](int child) {
            return identityOf(m_desired.fragment.index, child);
        };
        const auto existingIdentity = [this](int child) { return identityOf(m_file.index, child); };
        if (wanted.size() == 1 && existing.size() == 1) {
            if (identity(wanted.first()).attribute == existingIdentity(existing.first()).attribute)
                m_partners.insert(wanted.first(), existing.first());
            return;
        }
        pairWhere(wanted, existing, [&](int wantedChild, int existingChild) {
            return isAlreadyMerged(m_file, existingChild, {m_desired.fragment, wantedChild});
        });
        pairWhere(wanted, existing, [&](int wantedChild, int existingChild) {
            return identity(wantedChild) == existingIdentity(existingChild);
        });
    }

    template <typename Predicate>
    void pairWhere(QList<int> &wanted, QList<int> &existing, const Predicate &isMatch)
    {
        for (auto wantedChild = wanted.begin(); wantedChild != wanted.end();) {
            const auto partner =
                std::find_if(existing.begin(), existing.end(), [&](int existingChild) {
                    return isMatch(*wantedChild, existingChild);
                });
            if (partner == existing.end()) {
                ++wantedChild;
                continue;
            }
            m_partners.insert(*wantedChild, *partner);
            existing.erase(partner);
            wantedChild = wanted.erase(wantedChild);
        }
    }

    const XmlFile &m_file;
    const FragmentElement &m_desired;
    QHash<QString, QList<int>> m_existingByName;
    QHash<QString, QList<int>> m_unpairedByName;
    QHash<int, int> m_partners;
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
    for (const int wanted : pairing.wanted()) {
        const int partner = pairing.partnerOf(wanted);
        if (partner < 0) {
            insertions[previousSibling].append({desired.fragment, wanted});
            continue;
        }
        edits.add(reconcileElement(file, partner, {desired.fragment, wanted}));
        previousSibling = partner;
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
