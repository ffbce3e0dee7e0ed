#include "cli/setup/commands.h"

#include "base/pack/jardownloads.h"
#include "base/support/text.h"
#include "cli/setup/secretsource.h"
#include "setup/rules/safevalues.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the issue for a missing product pack. It is only a warning, because a plan may be
/// checked on a computer that does not have the pack.
Issue missingPackIssue(const QString &path)
{
    return {u"source.missing"_s,
            Severity::Warning,
            u"source"_s,
            Text::tr("The product pack %1 does not exist, so its files and jars are not checked")
                .arg(path),
            {},
            {Text::tr("Enter the path of the zip from WSO2"), {}}};
}

/// Enters the safe values that the cluster lacks in the plan file, and prints what each one ends.
Result<> takeSafeValues(const DeploymentInput &input, const CommandContext &context)
{
    const PackInspectionResults files = inspectPlan(input).files;
    const QStringList faults = findMissingSafeValues(input.plan, files).faults;
    if (faults.isEmpty())
        return {};
    const auto takeValues = [&files](ClusterPlan &plan) {
        plan = findMissingSafeValues(plan, files).safePlan;
    };
    return updatePlanFile(input.planFile, takeValues).transform([&] {
        context.printMessage(
            Text::tr("The plan was changed. Its next deployment corrects these faults:"));
        for (const QString &fault : faults)
            context.printMessage(u"  "_s + fault);
    });
}

void runCheck(CommandContext &context)
{
    std::optional<DeploymentInput> input = loadPlan(context.planFile(), context);
    if (input && context.hasFlag(u"--make-safe"_s)) {
        if (const Result<> taken = takeSafeValues(*input, context); !taken)
            return context.reportError(ExitFailure, taken.error());
        input = loadPlan(context.planFile(), context);
    }
    if (!input)
        return;
    const bool hasKeystore = hasKeystoreFile(input->plan);
    if (!loadSecrets(*input, {}, context,
                     hasKeystore ? QStringList{kKeystorePasswordName} : QStringList()))
        return;
    const QString &packPath = input->source;
    addDownloadedJars(input->plan, packPath); // A deployment uses them too.
    auto [packs, issues] = inspectPlan(*input);
    if (std::ranges::count(issues, Severity::Error, &Issue::severity) == 0) {
        if (const std::optional<Issue> issue = findUneditableFile(*input, packs))
            issues.prepend(*issue);
    }
    const qsizetype errorCount = std::ranges::count(issues, Severity::Error, &Issue::severity);
    const bool isPackMissing = !packs.source && !packPath.isEmpty();
    if (isPackMissing)
        issues.insert(errorCount, missingPackIssue(packPath));
    const QList<Row> rows = issueRows(issues);
    for (const Issue &issue : std::as_const(issues))
        context.jsonItems.append(issueToJson(issue));
    context.printJsonItems();
    if (!context.wantsJson())
        context.printRows(rows);

    const auto formatIssueCount = [&rows](Severity severity) {
        return QString::number(std::ranges::count(rows, severityName(severity), &Row::state));
    };
    context.printMessage(Text::tr("errors: %1, warnings: %2, hints: %3")
                             .arg(formatIssueCount(Severity::Error),
                                  formatIssueCount(Severity::Warning),
                                  formatIssueCount(Severity::Hint)));
    if (errorCount > 0)
        context.exitCode = ExitIssuesFound;
    else if (!isPackMissing)
        context.suggestNextCommand(u"test"_s);
}

} // namespace

Command checkCommand()
{
    return {
        u"check"_s,
        Text::tr("Checks the plan, the product pack, the keystore and the installation folders"),
        Text::tr("Prints each issue with its plan key and its ID, and its reason and remedy below "
                 "it. Exit "
                 "code 1: an error was found."),
        {u"das-setup check orders.dasplan"_s},
        {planOption(),
         {u"--make-safe"_s, OptionKind::Flag,
          Text::tr(
              "First enters in the plan the safe values that an older or imported cluster lacks")},
         secretsOption(),
         jsonOption(u"rule, severity, where, message, detail, fix"_s)},
        runCheck};
}

} // namespace das
