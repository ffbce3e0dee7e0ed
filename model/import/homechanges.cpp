#include "import/homereading.h"

#include "profile/expand.h"
#include "support/text.h"

#include <algorithm>
#include <array>

namespace das {

namespace {

/// What a difference is called that keeps a node from its work in the cluster.
struct IssueRow {
    QLatin1StringView edit;
    const char *id;
};
constexpr std::array kIssues{
    IssueRow{"clustering.enable"_L1, "import.clustering.off"},
    IssueRow{"clustering.scheme"_L1, "import.clustering.scheme"},
    IssueRow{"sync.type"_L1, "import.sync.type"},
    IssueRow{"sync.autoCheckout"_L1, "import.sync.checkout"},
    IssueRow{"ha.eventSync"_L1, "import.ha.host"},
    IssueRow{"ha.management"_L1, "import.ha.host"},
    IssueRow{"spark.master"_L1, "import.spark.master"},
    IssueRow{"tasks.serverCount"_L1, "import.tasks.count"},
};

/// Whether the home does not read the value, since something else is off: that is one issue.
bool isIdle(const QString &edit, const HomeReading &home)
{
    return (edit.startsWith("sync."_L1) && !home.isSynchronized()) ||
           (edit.startsWith("ha."_L1) && !home.isHaWorker) ||
           (edit.startsWith("clustering."_L1) && edit != "clustering.enable"_L1 &&
            !isClustered(home.values));
}

/// Whether the home says something else than the edit writes. Blanks round it seldom count, and
/// where they do another step has found them.
bool differs(const HomeValue &value, const EditOp &op)
{
    const bool isOther = value.text.trimmed() != op.value.trimmed();
    switch (op.verb) {
    case EditVerb::Set: // what is missing is missing with the element around it
        return value.isThere && isOther;
    case EditVerb::Uncomment:
        return isOther && !(value.text.isEmpty() && op.preset == op.value);
    case EditVerb::Ensure:
        return !value.isThere;
    case EditVerb::SetChildren: // members are looked at one by one
    case EditVerb::JavaOption:
        break;
    }
    return false;
}

Issue changeIssue(qsizetype node, const HomeValue &value, const EditOp &op,
                  const ImportNotes &notes)
{
    const QString id = notes.homes[node].id;
    const QString present = withoutUrlPassword(value.text);
    const QString wanted = withoutUrlPassword(op.value).simplified();
    const QString why = profileText(op.why);
    const auto issue = std::ranges::find(kIssues, op.id, &IssueRow::edit);
    const bool isGuess = op.id == "tasks.serverCount"_L1 && !notes.homes[node].rolesAreKnown;
    if (issue != kIssues.end() && !isGuess)
        return {QString::fromLatin1(issue->id),
                Severity::Error,
                nodeWhere(node),
                Text::tr("%1 has \"%2\", but needs \"%3\"").arg(id, present, wanted),
                why + u'.',
                {Text::tr("Set \"%1\" there").arg(wanted)},
                value.place};
    const QString message =
        present.isEmpty() ? Text::tr("%1: `das-setup apply` would write \"%2\"").arg(id, wanted)
                          : Text::tr("%1: `das-setup apply` would change \"%2\" to \"%3\"")
                                .arg(id, present, wanted);
    return {u"import.change"_s,
            Severity::Hint,
            nodeWhere(node),
            message,
            Text::tr("%1. Without this change, the node keeps working as now.").arg(why),
            {Text::tr("Deploy the plan, or leave the node unchanged")},
            value.place};
}

void compareHome(const ClusterPlan &plan, qsizetype node, ImportNotes &notes)
{
    static const Secrets none;
    const HomeReading &home = notes.homes[node];
    const Facts facts = FactsOfNodes(notes.profile, plan, none, home.names).of(plan.nodes[node]);
    for (const FileTemplate &file : notes.profile.files) {
        for (const EditOp &op : facts.hold(file.when) ? expand(file, facts) : QList<EditOp>()) {
            const auto value = home.values.constFind(op.id);
            if (op.secret || value == home.values.cend() || value->isInVault ||
                value->place.line == 0 || isIdle(op.id, home) || !differs(*value, op))
                continue;
            if (!notes.isTold(value->place))
                notes.find(changeIssue(node, *value, op, notes));
        }
    }
}

} // namespace

void findChanges(const ClusterPlan &plan, ImportNotes &notes)
{
    for (const qsizetype node : notes.configured())
        compareHome(plan, node, notes);
}

} // namespace das
