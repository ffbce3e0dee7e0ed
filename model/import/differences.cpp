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

/// Whether the home says something else than the edit writes. Blanks round it seldom count, and
/// where they do another step has found them. Members are looked at one by one.
bool differs(const HomeValue &value, const EditOp &op, const QString &wanted)
{
    if (op.verb == EditVerb::Ensure)
        return !value.isThere;
    // What `set` misses is missing with the element around it.
    return value.text.trimmed() != wanted.trimmed() &&
           (op.verb == EditVerb::Uncomment || (op.verb == EditVerb::Set && value.isThere));
}

Fault changeAt(const EditTemplate &place, const HomeReading &home, const QString &present,
               const QString &wanted)
{
    const QString why = profileText(place.op.reason);
    const bool isGuess = place.op.id == "tasks.serverCount"_L1 && !home.rolesAreKnown;
    if (!place.issue.isEmpty() && place.what.isEmpty() && !isGuess)
        return {place.issue,
                present.isEmpty()
                    ? Text::tr("%1 has no %2").arg(home.id, place.op.location.section(u'/', -1))
                    : Text::tr("%1 has \"%2\", but needs \"%3\"").arg(home.id, present, wanted),
                why + u'.', Text::tr("Set \"%1\" there").arg(wanted)};
    return {u"import.change"_s,
            present.isEmpty()
                ? Text::tr("%1: `das-setup apply` would write \"%2\"").arg(home.id, wanted)
                : Text::tr("%1: `das-setup apply` would change \"%2\" to \"%3\"")
                      .arg(home.id, present, wanted),
            Text::tr("%1. Without this change, the node keeps working as now.").arg(why),
            Text::tr("Deploy the plan, or leave the node unchanged"), Severity::Hint};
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
    return !seen.isEmpty() && nodesWith(seen.first().value.text, seen).size() == seen.size();
}

void ImportNotes::add(const HomeReading &home, const Place &place, const Fault &fault)
{
    issues.append(
        {fault.id, fault.severity, home.key(), fault.message, fault.detail, Fix{fault.fix}, place});
}

bool ImportNotes::isTold(const Place &place) const
{
    return alsoTold.contains(place) || std::ranges::count(issues, place, &Issue::place) > 0;
}

Observations ImportNotes::observe(const QString &place) const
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

HomeValue ImportNotes::agreeOn(const Observations &seen, const QString &id, const QString &what,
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
            const QString file = QFileInfo(value.place.file).fileName();
            issues[causes[cause]].fix.label +=
                u". "_s + Text::tr("Also in %1, line %2").arg(file).arg(value.place.line);
            alsoTold.append(value.place);
            continue;
        }
        causes.insert(cause, issues.size());
        add(*each.home, value.place,
            {id,
             Text::tr(R"(%1: %2 is "%3", but "%4" %5)")
                 .arg(each.home->id, what, value.text, agreed.text, others),
             Text::tr("All nodes must have the same."),
             Text::tr("Set \"%1\" there, or this value on all others").arg(agreed.text)});
        if (!where.isEmpty())
            issues.last().where = where;
    }
    return agreed;
}

void ImportNotes::list(const QString &what, const Observations &seen, bool isPlanned,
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
        settings.append(
            {what, each.value.text, where, QFileInfo(each.value.place.file).fileName(), isPlanned});
    }
}

void findChanges(ImportNotes &notes)
{
    for (const HomeReading &home : std::as_const(notes.homes)) {
        const Facts facts = FactsOfNodes(notes.profile, notes.plan, {}, home.names)
                                .of(notes.plan.nodes[home.index]);
        for (const EditTemplate &place : notes.profile.places) {
            const QString &id = place.op.id;
            const HomeValue value = home.at(id);
            const bool isAlone = !home.isClustered && id.startsWith("clustering."_L1) &&
                                 id != "clustering.enable"_L1;
            if (place.op.reason.isEmpty() || value.place.line == 0 || !value.alias.isEmpty() ||
                isAlone || home.ignores(id) || !facts.hold(place.when))
                continue;
            const QString wanted = filledIn(place.op.value, facts);
            if (differs(value, place.op, wanted) && !notes.isTold(value.place))
                notes.add(home, value.place,
                          changeAt(place, home, withoutUrlPassword(value.text),
                                   withoutUrlPassword(wanted).simplified()));
        }
    }
}

} // namespace das
