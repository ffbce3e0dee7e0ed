#include "wizardcommand.h"

#include "base/support/text.h"
#include "operate/steps/operatesteps.h"

namespace das {

QList<StepInfo> windowSteps()
{
    return setupSteps() << kClusterStep << kHistoryStep;
}

QStringList windowPageIds()
{
    QStringList ids;
    for (const StepInfo &step : windowSteps())
        ids.append(step.id);
    return ids;
}

Command wizardCommand()
{
    return {
        u"das-setup-wizard"_s,
        Text::tr("Sets up a cluster of WSO2 DAS or EI Analytics."),
        {},
        {u"das-setup-wizard orders.dasplan"_s, u"das-setup-wizard orders.dasplan --page review"_s,
         u"das-setup-wizard orders.dasplan --screenshots pictures"_s},
        {{u"--page"_s, OptionKind::Text,
          Text::tr("Page to open: %1.").arg(windowPageIds().join(u", "_s)), u"ID"_s,
          Completion::oneOf(windowPageIds)},
         {u"--sandbox"_s, OptionKind::Text,
          Text::tr("Starts the sandbox in this folder, and opens its plan."), u"DIR"_s,
          Completion::folder()},
         {u"--screenshots"_s, OptionKind::Text,
          Text::tr("Saves a picture of every page and exits."), u"DIR"_s, Completion::folder()},
         {u"--verbose"_s, OptionKind::Flag, Text::tr("Prints a log to the standard error output")},
         {u"PLAN"_s,
          OptionKind::Text,
          Text::tr("Plan to open."),
          {},
          Completion::file(u"dasplan"_s)}}};
}

} // namespace das
