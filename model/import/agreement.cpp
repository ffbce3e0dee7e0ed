#include "import/homereading.h"

#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// The ids of the homes that say `text`.
QStringList nodesWith(const QString &text, const Observations &seen)
{
    QStringList ids;
    for (const Observation &each : seen) {
        if (each.value.text == text)
            ids.append(each.home->id);
    }
    return ids;
}

/// "the driver class of WSO2_DAS_REG"
QString nameOf(const QString &what, const Observation &seen)
{
    return seen.of.isEmpty() ? what : Text::tr("%1 of %2").arg(what, seen.of);
}

} // namespace

HomeValue majorityOf(const Observations &seen)
{
    QHash<QString, qsizetype> counts;
    for (const Observation &each : seen)
        ++counts[each.value.text];
    const auto best = std::ranges::max_element(
        seen, {}, [&counts](const Observation &each) { return counts.value(each.value.text); });
    return best == seen.end() ? HomeValue() : best->value;
}

bool isUnanimous(const Observations &seen)
{
    return !seen.isEmpty() && std::ranges::all_of(seen, [&seen](const Observation &each) {
        return each.value.text == seen.first().value.text;
    });
}

void Import::add(const HomeReading &home, const Place &place, const Fault &fault)
{
    const QString where = u"nodes/%1"_s.arg(home.index);
    issues.append(
        {fault.id, fault.severity, where, fault.message, fault.detail, Fix{fault.fix}, place});
}

bool Import::isTold(const Place &place) const
{
    return alsoTold.contains(place) || std::ranges::count(issues, place, &Issue::place) > 0;
}

Observations Import::observe(const QString &place) const
{
    Observations seen;
    for (const HomeReading &home : homes) {
        HomeValue value = home.at(place);
        value.text = withoutUrlPassword(value.text);
        if (!home.ignores(place))
            seen.append({&home, value});
    }
    return seen;
}

HomeValue Import::agreeOn(const Observations &seen, const QString &id, const QString &what,
                          const QString &where)
{
    HomeValue agreed = majorityOf(seen);
    const QStringList ids = nodesWith(agreed.text, seen);
    const QString others = ids.size() <= 2 ? Text::tr("on %1").arg(ids.join(u", "_s))
                                           : Text::tr("on %1 others").arg(ids.size());
    for (const Observation &each : seen) {
        const HomeValue &value = each.value;
        // The same slip in several places of a home has one cause.
        const QStringList cause{id, value.text, agreed.text, each.home->id};
        if (value.text == agreed.text || (causes.contains(cause) && isTold(value.place)))
            continue;
        if (causes.contains(cause)) {
            issues[causes[cause]].fix.label +=
                u". "_s +
                Text::tr("Also in %1, line %2")
                    .arg(QFileInfo(value.place.file).fileName(), QString::number(value.place.line));
            alsoTold.append(value.place);
            continue;
        }
        causes.insert(cause, issues.size());
        add(*each.home, value.place,
            {id,
             Text::tr(R"(%1: %2 is "%3", but "%4" %5)")
                 .arg(each.home->id, nameOf(what, each), value.text, agreed.text, others),
             Text::tr("All nodes must have the same."),
             Text::tr("Set \"%1\" there, or this value on all others").arg(agreed.text)});
        if (!where.isEmpty())
            issues.last().where = where;
    }
    if (!where.isEmpty())
        list(what, seen, true);
    return agreed;
}

void Import::list(const QString &what, const Observations &seen, bool isPlanned,
                  const QString &usual)
{
    QSet<QString> listed{usual, {}};
    for (const Observation &each : seen) {
        if (listed.contains(each.value.text))
            continue;
        listed.insert(each.value.text);
        const QStringList ids = nodesWith(each.value.text, seen);
        const QString where = ids.size() == plan.nodes.size() ? Text::tr("all %1").arg(ids.size())
                              : ids.size() <= 3               ? ids.join(u", "_s)
                                                : Text::tr("%1 nodes").arg(ids.size());
        settings.append({nameOf(what, each), each.value.text, where,
                         QFileInfo(each.value.place.file).fileName(), isPlanned});
    }
}

} // namespace das
