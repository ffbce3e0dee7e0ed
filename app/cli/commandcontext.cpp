#include "cli/commandcontext.h"

#include "change/planpaths.h"
#include "pack/jardownloads.h"
#include "pack/partialhome.h"
#include "plan/planjson.h"
#include "profile/profilecatalog.h"
#include "rules/validate.h"
#include "support/fileio.h"
#include "support/oneline.h"
#include "support/shellquote.h"
#include "support/text.h"

#include <QFileInfo>
#include <QJsonDocument>

#include <unistd.h>

#include <algorithm>
#include <iostream>

namespace das {

void CommandContext::print(const QString &line) const
{
    streams.out << oneLine(line).toStdString() << '\n';
}

void CommandContext::printMessage(const QString &line) const
{
    streams.err << oneLine(line).toStdString() << '\n';
}

void CommandContext::printMultilineText(const QString &lines) const
{
    streams.out << terminalSafeText(lines).toStdString();
}

void CommandContext::printMultilineMessage(const QString &lines) const
{
    streams.err << terminalSafeText(lines).toStdString();
}

void CommandContext::printJson(const QByteArray &json) const
{
    streams.out << terminalSafeJson(json).toStdString();
}

void CommandContext::printListItem(const QString &line, const QJsonObject &object)
{
    if (wantsJson())
        jsonItems.append(object);
    else
        print(line);
}

void CommandContext::printJsonItems() const
{
    if (wantsJson())
        printJson(QJsonDocument(jsonItems).toJson(QJsonDocument::Indented));
}

void CommandContext::printWrittenPaths(const QStringList &paths,
                                       const QStringList &notesForUser) const
{
    for (const QString &note : notesForUser)
        printMessage(note);
    for (const QString &path : paths) {
        if (!path.endsWith(kBackupCopySuffix))
            print(path);
        else if (QFileInfo::exists(path.chopped(kBackupCopySuffix.size())))
            printMessage(Text::tr("%1: backup of the previous file").arg(path));
        else
            printMessage(Text::tr("%1: renamed, because it is no longer in the plan").arg(path));
    }
}

void CommandContext::suggestNextCommand(const QString &command, const QString &plan) const
{
    QString line = u"das-setup %1 %2"_s.arg(command, shellQuoted(plan));
    if (const QString secrets = text(u"--secrets"_s); !secrets.isEmpty())
        line += u" --secrets "_s + shellQuoted(secrets);
    if (!wantsJson())
        printMessage(Text::tr("Next: %1").arg(line));
}

bool CommandContext::write(const QString &path, const QByteArray &bytes)
{
    const Result<bool> wasBackupCopyMade = writeFileWithBackupCopy(path, bytes);
    if (!wasBackupCopyMade)
        reportError(ExitFailure, wasBackupCopyMade.error());
    else if (*wasBackupCopyMade)
        printWrittenPaths({path + kBackupCopySuffix});
    return wasBackupCopyMade.has_value();
}

bool CommandContext::isInteractive() const
{
    return &streams.in == &std::cin && isatty(STDIN_FILENO) != 0;
}

bool CommandContext::askYesNo(const QString &question) const
{
    if (!isInteractive())
        return false;
    streams.err << question.toStdString() << " [y/N] " << std::flush;
    std::string answer;
    return std::getline(streams.in, answer) && (answer == "y" || answer == "Y");
}

void CommandContext::reportError(ExitCode code, const Error &error)
{
    printMessage(error.text());
    exitCode = code;
}

void CommandContext::reportError(const Error &error)
{
    reportError(error.file.isEmpty() ? ExitUsage : ExitFailure, error);
}

std::optional<DeploymentInput> loadPlan(const QString &file, CommandContext &context)
{
    Result<ClusterPlan> plan = readFile(file).and_then(
        [&file](const QByteArray &bytes) { return planFromJson(bytes, file); });
    if (!plan) {
        context.reportError(ExitUsage, plan.error());
        return std::nullopt;
    }
    resolvePlanPaths(*plan, file);
    return DeploymentInput{
        *plan, {}, resolvePlanPath(plan->source, file), profileById(plan->product), file};
}

Result<> updatePlanFile(const QString &planFile, const std::function<void(ClusterPlan &)> &edit)
{
    return readRegularFile(planFile)
        .and_then([&planFile](const QByteArray &json) { return planFromJson(json, planFile); })
        .and_then([&](ClusterPlan plan) {
            edit(plan);
            const QFileInfo file(planFile);
            return writeFile(file.canonicalFilePath(), planToJson(plan), file.permissions());
        });
}

std::optional<DeploymentInput> loadSupportedPlan(const QString &file, CommandContext &context)
{
    std::optional<DeploymentInput> input = loadPlan(file, context);
    if (input && input->profile == nullptr) {
        const QString unsupportedProductText =
            Text::tr("product: \"%1\" is not supported; see `das-setup products`");
        context.reportError(ExitUsage, {unsupportedProductText.arg(input->plan.product), file});
        return std::nullopt;
    }
    const QStringList addedJars =
        input ? addDownloadedJars(input->plan, input->source) : QStringList();
    if (!addedJars.isEmpty())
        context.printMessage(Text::tr("Using these downloaded jars from %1: %2")
                                 .arg(jarDownloadFolder(), addedJars.join(u", "_s)));
    return input;
}

QList<Issue> findPlanErrors(const DeploymentInput &input)
{
    QList<Issue> errors = validate(input.plan, input.profile);
    errors.removeIf([](const Issue &issue) { return issue.severity != Severity::Error; });
    if (errors.isEmpty())
        return errors;
    QStringList folders;
    for (const NodePlan &node : input.plan.nodes)
        folders.append(node.currentConfigurationPath());
    const QList<Issue> issues =
        validate(input.plan, input.profile,
                 {{}, inspectInstallationFolders(folders, input.plan.product), {}});
    errors.removeIf([&issues](const Issue &error) {
        return std::ranges::count(issues, error.id, &Issue::id) == 0;
    });
    return errors;
}

bool requireValidPlan(const DeploymentInput &input, CommandContext &context)
{
    for (const Issue &issue : findPlanErrors(input)) {
        const QString text =
            u"%1: %2 (%3: %4)"_s.arg(issue.where, issue.message, issue.id, issue.fix.label);
        context.reportError(ExitUsage, {text, input.planFile});
    }
    return context.exitCode == ExitDone;
}

std::optional<DeploymentInput> loadValidPlan(CommandContext &context)
{
    const std::optional<DeploymentInput> input = loadSupportedPlan(context.planFile(), context);
    return input && requireValidPlan(*input, context) ? input : std::nullopt;
}

std::unique_ptr<PackSource> openProductPack(const DeploymentInput &input, const QString &path,
                                            CommandContext &context)
{
    if (path.isEmpty()) {
        context.reportError(
            ExitUsage,
            {Text::tr("source: enter the product pack: the zip from WSO2, or its unpacked folder"),
             input.planFile});
        return nullptr;
    }
    Result<std::unique_ptr<PackSource>> pack = openPack(path);
    const Result<std::optional<Error>> productMismatchResult = pack.and_then(
        [&](const auto &openedPack) { return findProductMismatch(*openedPack, *input.profile); });
    if (!productMismatchResult)
        context.reportError(ExitFailure, productMismatchResult.error());
    else if (*productMismatchResult)
        context.reportError(ExitUsage, **productMismatchResult);
    else
        return std::move(*pack);
    return nullptr;
}

std::optional<PackInspectionResults> inspectBaselines(const QList<Baseline> &baselines,
                                                      const DeploymentInput &input,
                                                      CommandContext &context)
{
    PackInspectionResults packs;
    for (const Baseline &baseline : baselines) {
        const NodePlan &node = baseline.node;
        const QString &path = baseline.path;
        const bool startsFromProductPack =
            path == input.source && path != node.currentConfigurationPath();
        const bool isPartOfFolder = baseline.kind == BaselineKind::Folder && !openPack(path) &&
                                    PartialHome::open(path, *input.profile);
        if (isPartOfFolder)
            continue;
        if (startsFromProductPack ? packs.source.has_value() : packs.homes.contains(path))
            continue;
        const std::unique_ptr<PackSource> pack = openProductPack(input, path, context);
        if (!pack)
            return std::nullopt;
        const PackInspectionResult packInspectionResult = inspectPackFiles(*pack, *input.profile);
        if (startsFromProductPack)
            packs.source = packInspectionResult;
        else
            packs.homes.insert(path, packInspectionResult);
    }
    // With Membership::KeepExisting, validation needs each node's current Hazelcast settings. If
    // the loop above read the product zip for a node, those settings are still unknown. Read them
    // from the node's installation folder.
    for (const Baseline &baseline : baselines) {
        const NodePlan &node = baseline.node;
        const QString &path = baseline.path;
        if (input.plan.cluster.membership == Membership::KeepExisting && path == input.source)
            packs.homes.insert(
                inspectInstallationFolders({node.folderOnThisComputer()}, input.plan.product));
    }
    return packs;
}

void printPackWarnings(const DeploymentInput &input, const PackInspectionResults &packs,
                       const CommandContext &context)
{
    for (const Issue &issue : validate(input.plan, input.profile, packs)) {
        if (isPackContentRule(issue.id) && issue.severity == Severity::Warning)
            context.printMessage(formatIssue(issue));
    }
}

QString formatIssue(const Issue &issue)
{
    const QString line = severityName(issue.severity) + u"  "_s + issue.id + u"  "_s + issue.where +
                         u"  "_s + issue.message + u". "_s + issue.fix.label;
    return Error{line, issue.place.file, static_cast<int>(issue.place.line)}.text();
}

QJsonObject issueToJson(const Issue &issue)
{
    return {{u"rule"_s, issue.id},
            {u"severity"_s, severityName(issue.severity)},
            {u"where"_s, issue.where},
            {u"message"_s, issue.message},
            {u"fix"_s, issue.fix.label}};
}

} // namespace das
