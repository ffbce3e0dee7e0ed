#include "cli/setup/commands.h"

#include "base/pack/jardownloads.h"
#include "base/support/folderpaths.h"
#include "base/support/text.h"
#include "cli/setup/secretsource.h"
#include "setup/change/changecalculator.h"
#include "setup/change/knownfiles.h"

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

/// Applies the plan to the pack and the folders in memory, and returns an issue for the first file
/// that cannot be edited, such as a start script without its java command.
std::optional<Issue> findUneditableFile(DeploymentInput input, const PackInspectionResults &packs)
{
    input.isPreview = true;
    const QList<Baseline> known = knownBaselines(input);
    ChangeCalculator calculator(input, known);
    for (const Baseline &baseline : known + bundleBaselines(input)) {
        const bool isPack = baseline.kind == BaselineKind::Pack;
        const PackInspectionResult contents = isPack ? packs.source.value_or(PackInspectionResult())
                                                     : packs.homes.value(baseline.path);
        if (contents.productId != input.plan.product || !contents.missingFiles.isEmpty())
            continue; // The rules report these.
        const Result<ChangeSet> changes = calculator.changesFor(baseline);
        if (!changes && changes.error().where.isEmpty() &&
            changes.error().file.startsWith(baseline.path))
            return Issue{u"pack.unreadable"_s,
                         Severity::Error,
                         isPack ? u"source"_s : u"nodes"_s,
                         Text::tr("A file of %1 cannot be edited").arg(baseline.node.id),
                         changes.error().text(),
                         {Text::tr("Correct the file, or copy it from the original pack")}};
    }
    return std::nullopt;
}

void runCheck(CommandContext &context)
{
    std::optional<DeploymentInput> input = loadPlan(context.planFile(), context);
    if (!input)
        return;
    const bool hasKeystore = hasKeystoreFile(input->plan);
    if (!loadSecrets(*input, {}, context,
                     hasKeystore ? QStringList{kKeystorePasswordName} : QStringList()))
        return;
    const QString &packPath = input->source;
    addDownloadedJars(input->plan, packPath); // A deployment uses them too.
    JarSearchPaths jarSearchPaths{{}, packPath, {}};
    for (const NodePlan &node : input->plan.nodes)
        jarSearchPaths.installationFolders.append(node.currentConfigurationPath());
    for (const QString &jar : jarPathsInPlan(input->plan))
        jarSearchPaths.localPathByPlanPath.insert(jar, jar);
    PackInspectionResults packs = inspectKnownFiles(*input);
    packs.jars = scanForJars(jarSearchPaths);
    for (const QString &folder : std::as_const(jarSearchPaths.installationFolders))
        packs.realPathByFolder.insert(folder, realFolderPath(folder));
    if (hasKeystore)
        packs.keystore = inspectKeystoreFile(input->plan.security.keystore,
                                             input->secrets.value(kKeystorePasswordName));
    QList<Issue> issues = validate(input->plan, input->profile, packs);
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
        {planOption(), secretsOption(),
         jsonOption(u"rule, severity, where, message, detail, fix"_s)},
        runCheck};
}

} // namespace das
