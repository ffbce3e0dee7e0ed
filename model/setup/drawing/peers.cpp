#include "setup/drawing/peers.h"

#include "base/plan/closestword.h"
#include "base/support/literals.h"

#include <QHash>
#include <QMap>
#include <QRegularExpression>

#include <algorithm>
#include <ranges>

namespace das {

namespace {

/// A place in a value at which a trait occurs.
struct TraitOccurrence {
    qsizetype position;
    qsizetype length;
};

QList<TraitOccurrence> findTrait(const QString &form, const PeerTrait &trait)
{
    QList<TraitOccurrence> occurrences;
    if (trait.text.isEmpty())
        return occurrences;
    if (std::ranges::all_of(trait.text, [](QChar character) { return character.isDigit(); })) {
        // The digits of a version or an address, such as "3.1.0", are not the number of a node.
        static const QRegularExpression number(uR"((?<!\d)(?<!\d\.)\d+(?!\d)(?!\.\d))"_s);
        for (const QRegularExpressionMatch &match : number.globalMatch(form)) {
            if (match.capturedView() == trait.text)
                occurrences.append({match.capturedStart(), match.capturedLength()});
        }
        return occurrences;
    }
    for (qsizetype position = form.indexOf(trait.text, 0, Qt::CaseInsensitive); position >= 0;
         position = form.indexOf(trait.text, position + trait.text.size(), Qt::CaseInsensitive))
        occurrences.append({position, trait.text.size()});
    return occurrences;
}

/// Returns the placeholder of `trait` with the capitals that `text`, its occurrence, has added. The
/// folders "/srv/node1" and "/srv/Node2" must not look alike.
QString placeholderSpelledLike(const PeerTrait &trait, const QString &text)
{
    if (text == trait.text || text.isLower())
        return trait.placeholder;
    const qsizetype capitalCount = text.isUpper() ? trait.placeholder.size() : 2;
    return trait.placeholder.first(capitalCount).toUpper() + trait.placeholder.sliced(capitalCount);
}

/// Returns `form` with the placeholder of `trait` at all of its places, at only the first, and at
/// only the last. In "/home/dashboard/dashboard", one place is the name, and the other the role.
QStringList formsWithPlaceholder(const QString &form, const PeerTrait &trait)
{
    const QList<TraitOccurrence> occurrences = findTrait(form, trait);
    if (occurrences.isEmpty())
        return {};
    QStringList forms;
    for (const QList<TraitOccurrence> &places :
         {occurrences, occurrences.first(1), occurrences.last(1)}) {
        QString &replaced = forms.emplaceBack(form);
        for (const auto &place : std::views::reverse(places))
            replaced.replace(
                place.position, place.length,
                placeholderSpelledLike(trait, form.sliced(place.position, place.length)));
    }
    return forms;
}

QHash<QString, qsizetype> countEachValue(const QStringList &values)
{
    QHash<QString, qsizetype> counts;
    for (const QString &value : values)
        ++counts[value];
    return counts;
}

/// Returns the forms of a name whose numbers are unrelated to its node, such as "carbon*".
QStringList formsWithoutNumbers(const QString &value)
{
    static const QRegularExpression number(uR"([-_]?\d+)"_s);
    if (value.isEmpty() || value.front().isDigit())
        return {u"*"_s};
    if (value.contains(number))
        return {QString(value).replace(number, u"*"_s)};
    // The first of a series often has no number.
    const qsizetype dot = value.indexOf(u'.');
    return {value, QString(value).insert(dot < 0 ? value.size() : dot, u'*')};
}

/// Returns the form of a host name with only its domain, such as "*.example.com".
QStringList formsWithOnlyDomain(const QString &value)
{
    static const QRegularExpression hostName(uR"(\A[\w-]+((\.[\w-]+)*\.[a-zA-Z]\w*)\z)"_s);
    return {u'*' + hostName.match(value).captured(1).toLower()};
}

QList<Peer> withOtherForms(QList<Peer> peers, QStringList (*formsOf)(const QString &))
{
    for (Peer &peer : peers)
        peer.forms = formsOf(peer.value);
    return peers;
}

/// Finds the outliers among peers at one level of abstraction.
class OutlierSearch {
public:
    explicit OutlierSearch(const QList<Peer> &peers)
        : m_peers(peers),
          m_forms(sharedForms(peers)),
          m_counts(countEachValue(m_forms)),
          m_usual(usualValue(m_forms).value_or(QString())),
          m_singleCount(std::ranges::count(m_counts, 1))
    {
        for (qsizetype i = 0; i < peers.size(); ++i)
            m_formsByRole[peers[i].role].append(m_forms[i]);
    }

    /// Returns true if most peers share their form with another one.
    bool isConclusive() const { return 2 * m_singleCount < m_peers.size(); }

    std::optional<PeerExpectation> expectationFor(qsizetype index) const
    {
        const QString &ownForm = m_forms[index];
        QStringList othersOfRole = m_formsByRole[m_peers[index].role];
        if (ownForm.isEmpty() && othersOfRole.count(ownForm) == 1 && othersOfRole.size() >= 3) {
            const QString usual = usualValue(othersOfRole).value_or(QString());
            if (othersOfRole.count(usual) == othersOfRole.size() - 1)
                return expectation(usual);
        }
        if (!isSingle(ownForm) || !doPeersAgree())
            return std::nullopt;
        othersOfRole.removeOne(ownForm);
        if (othersOfRole.isEmpty())
            return standsOutAcrossRoles(m_peers[index]) ? expectation(m_usual) : std::nullopt;
        const qsizetype singleCount =
            othersOfRole.removeIf([this](const QString &form) { return isSingle(form); });
        if (othersOfRole.size() <= singleCount)
            return std::nullopt;
        return expectation(usualValue(othersOfRole).value_or(othersOfRole.first()));
    }

private:
    bool isSingle(const QString &form) const { return m_counts[form] == 1; }

    std::optional<PeerExpectation> expectation(const QString &form) const
    {
        return PeerExpectation{form, m_counts[form]};
    }

    /// Returns true if the usual form is frequent enough to be expected. That is also so if the
    /// peers are spread over up to four forms, such as the networks of availability zones.
    bool doPeersAgree() const
    {
        const qsizetype usualCount = m_counts[m_usual];
        if (m_peers.size() == 3)
            return usualCount == 2 && m_formsByRole.size() == 1;
        return usualCount >= 3 && usualCount > m_singleCount && 4 * usualCount >= m_peers.size();
    }

    /// Returns true if the only peer of a role stands out. If the other roles differ from each
    /// other too, it does so only if its value is nearly the usual one.
    bool standsOutAcrossRoles(const Peer &peer) const
    {
        constexpr qsizetype kMinimumLength = 8;
        constexpr qsizetype kMaximumLength = 200;
        const qsizetype usualCount = m_counts[m_usual];
        if (lacksOnlyNumber(peer) || 2 * usualCount < m_peers.size())
            return false;
        return usualCount + m_singleCount == m_peers.size() ||
               std::ranges::any_of(peer.forms, [this](const QString &form) {
                   return form.size() >= kMinimumLength && form.size() <= kMaximumLength &&
                          editDistance(form, m_usual) <= 2;
               });
    }

    /// Returns true for a value such as "das-dashboard" among "das-<role>-<number>".
    bool lacksOnlyNumber(const Peer &peer) const
    {
        static const QRegularExpression number(u"[-_]?(%1|<n+>)"_s.arg(kNumberPlaceholder));
        return m_usual.contains(number) && peer.forms.contains(QString(m_usual).remove(number));
    }

    QList<Peer> m_peers;
    QStringList m_forms; ///< The result of sharedForms().
    QHash<QString, qsizetype> m_counts;
    QString m_usual;
    qsizetype m_singleCount; ///< The number of peers that share their form with no other.
    QMap<int, QStringList> m_formsByRole;
};

} // namespace

QStringList formsOfValue(const QString &value, const QList<PeerTrait> &traits)
{
    // The number of forms can grow exponentially if the names are as short as one letter.
    constexpr qsizetype kMaxFormCount = 64;
    QStringList forms{value};
    for (const PeerTrait &trait : traits) {
        for (qsizetype i = 0, count = forms.size(); i < count && count < kMaxFormCount; ++i)
            forms += formsWithPlaceholder(forms[i], trait);
        forms.removeDuplicates();
    }
    return forms;
}

QList<std::optional<PeerExpectation>> findOutliers(const QList<Peer> &peers)
{
    QList<Peer> compared = peers;
    compared.removeIf([](const Peer &peer) { return !peer.isComparable; });
    OutlierSearch search(compared);
    if (!search.isConclusive())
        search = OutlierSearch(withOtherForms(compared, formsWithoutNumbers));
    const OutlierSearch domainSearch(withOtherForms(compared, formsWithOnlyDomain));
    QList<std::optional<PeerExpectation>> expectations(peers.size());
    for (qsizetype i = 0, index = 0; i < peers.size(); ++i) {
        if (!peers[i].isComparable)
            continue;
        expectations[i] = search.expectationFor(index);
        if (!expectations[i] && !peers[i].value.isEmpty())
            expectations[i] = domainSearch.expectationFor(index);
        ++index;
    }
    return expectations;
}

QStringList sharedForms(const QList<Peer> &peers)
{
    QStringList candidates;
    QHash<QString, QList<qsizetype>> holdersByForm;
    QStringList forms;
    for (qsizetype i = 0; i < peers.size(); ++i) {
        for (const QString &form : peers[i].forms)
            holdersByForm[form].append(i);
        candidates += peers[i].forms;
        forms.append(peers[i].forms.first());
    }
    candidates.removeIf([&](const QString &form) { return holdersByForm[form].size() < 2; });
    candidates.removeDuplicates();
    std::ranges::stable_sort(candidates, std::greater(),
                             [&](const QString &form) { return holdersByForm[form].size(); });
    QList<bool> isSettled(peers.size(), false);
    for (const QString &form : std::as_const(candidates)) {
        QList<qsizetype> &holders = holdersByForm[form];
        holders.removeIf([&isSettled](qsizetype i) { return isSettled[i]; });
        if (holders.size() < 2)
            continue;
        for (const qsizetype i : std::as_const(holders)) {
            forms[i] = form;
            isSettled[i] = true;
        }
    }
    return forms;
}

std::optional<QString> usualValue(const QStringList &values)
{
    const QHash<QString, qsizetype> counts = countEachValue(values);
    if (values.isEmpty() || (values.size() > 1 && counts.size() == values.size()))
        return std::nullopt;
    return *std::ranges::max_element(values, {},
                                     [&counts](const QString &value) { return counts[value]; });
}

QString networkOfAddress(const QString &address)
{
    static const QRegularExpression ipv4Pattern(uR"(\A\d+(\.\d+){3}\z)"_s);
    if (!ipv4Pattern.match(address).hasMatch())
        return {};
    return address.startsWith("127."_L1) ? u"127.x.x.x"_s : address.section(u'.', 0, 2) + u".x"_s;
}

bool isMisspellingOf(const QString &name, const QString &other)
{
    constexpr qsizetype kMinimumWordLength = 4;
    static const QRegularExpression separator(u"[^a-z]+"_s);
    const QStringList words = name.toLower().split(separator, Qt::SkipEmptyParts);
    const QStringList otherWords = other.toLower().split(separator, Qt::SkipEmptyParts);
    const auto [word, otherWord] = std::ranges::mismatch(words, otherWords);
    return words.size() == otherWords.size() && word != words.end() &&
           std::equal(word + 1, words.end(), otherWord + 1) &&
           std::max(word->size(), otherWord->size()) >= kMinimumWordLength &&
           editDistance(*word, *otherWord) == 1;
}

} // namespace das
