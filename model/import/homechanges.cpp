#include "import/homereading.h"

#include "profile/expand.h"
#include "support/text.h"

namespace das {

namespace {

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
    const QString why = profileText(place.op.why);
    const bool isGuess = place.op.id == "tasks.serverCount"_L1 && !home.rolesAreKnown;
    if (!place.issue.isEmpty() && place.what.isEmpty() && !isGuess)
        return {place.issue,
                Text::tr("%1 has \"%2\", but needs \"%3\"").arg(home.id, present, wanted),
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

void findChanges(Import &import)
{
    for (const HomeReading &home : std::as_const(import.homes)) {
        const Facts facts = FactsOfNodes(import.profile, import.plan, {}, home.names)
                                .of(import.plan.nodes[home.index]);
        for (const EditTemplate &place : import.profile.places) {
            const QString &id = place.op.id;
            const HomeValue value = home.at(id);
            const bool isAlone = !home.isClustered && id.startsWith("clustering."_L1) &&
                                 id != "clustering.enable"_L1;
            if (place.op.why.isEmpty() || value.place.line == 0 || !value.alias.isEmpty() ||
                isAlone || home.ignores(id) || !facts.hold(place.when))
                continue;
            const QString wanted = filledIn(place.op.value, facts);
            if (differs(value, place.op, wanted) && !import.isTold(value.place))
                import.add(home, value.place,
                           changeAt(place, home, withoutUrlPassword(value.text),
                                    withoutUrlPassword(wanted).simplified()));
        }
    }
}

} // namespace das
