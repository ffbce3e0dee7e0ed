#include "setup/review/startcommand.h"

#include "base/profile/startline.h"
#include "base/support/oneline.h"
#include "base/support/text.h"

namespace das {

QString StartCommandChange::describe(const QString &node) const
{
    return isCertain() ? Text::tr(R"(The start command of %1 changes from "%2" to "%3".)")
                             .arg(node, before, after)
                       : Text::tr("%1 gets the start command \"%2\", which limits its roles. Its "
                                  "present command is unknown.")
                             .arg(node, after);
}

std::optional<StartCommandChange> findStartCommandChange(const ProductProfile &profile,
                                                         const NodePlan &node,
                                                         const ChangeSet &changes,
                                                         const QString &recorded, bool isConfigured)
{
    const QString planned = startCommandLine(profile, node, changes.areRolesSetInStartScript);
    const bool limitsRoles =
        !launcherOptions(profile, node, changes.areRolesSetInStartScript).isEmpty();
    if (recorded.isEmpty() ? !(isConfigured && limitsRoles) : recorded == planned)
        return std::nullopt;
    return StartCommandChange{oneLine(recorded), planned};
}

} // namespace das
