#include "cli/frame/commandcontext.h"

#include "base/pack/jardownloads.h"
#include "base/pack/partialhome.h"
#include "base/plan/planjson.h"
#include "base/plan/planpaths.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "base/support/oneline.h"
#include "base/support/shellquote.h"
#include "base/support/text.h"
#include "setup/change/knownfiles.h"
#include "setup/keys/keypair.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonDocument>
#include <QRegularExpression>

#include <unistd.h>

#include <algorithm>
#include <functional>
#include <iostream>

namespace das {

namespace {

/// Returns the arguments that the command `name` takes over from the running one, each after a
/// space. It gets none if it has no plan, or needs further arguments that are unknown.
QString argumentsForCommand(const QString &name, const CommandContext &context)
{
    const auto command = std::ranges::find(context.commands, name, &Command::name);
    if (command == context.commands.end() || !QFileInfo(context.planFile()).isFile())
        return {};
    QString arguments;
    for (const CommandOption &option : command->options) {
        if (option.name == "PLAN"_L1)
            arguments += u' ' + shellQuoted(context.planFile());
        else if (option.kind == OptionKind::Required)
            return {};
        else if (option.name == "--secrets"_L1 && !context.text(option.name).isEmpty())
            arguments += u" --secrets "_s + shellQuoted(context.text(option.name));
    }
    return arguments;
}

/// Returns `text` as one line, in which each command of das-setup is complete and unbreakable.
QString displayedText(const QString &text, const CommandContext &context)
{
    static const QRegularExpression proposal(
        uR"((?<![A-Za-z0-9/.-])das-setup ([a-z]+)(?![A-Za-z/-])((?: --[a-z-]+)*))"_s);
    QString result;
    qsizetype end = 0;
    for (const QRegularExpressionMatch &match : proposal.globalMatch(text)) {
        result += text.sliced(end, match.capturedStart() - end) +
                  unbreakable(u"das-setup "_s + match.captured(1) +
                              argumentsForCommand(match.captured(1), context) + match.captured(2));
        end = match.capturedEnd();
    }
    return oneLine(result + text.sliced(end));
}

void writeRows(QList<Row> rows, std::ostream &stream, const Terminal &terminal,
               const CommandContext &context)
{
    for (Row &row : rows) {
        row.subject = oneLine(row.subject);
        row.text = displayedText(row.text, context);
        for (QString &line : row.linesBelow)
            line = displayedText(line, context);
        stream << formatRow(row, terminal).toStdString();
    }
}

bool isPartOfFolder(const Baseline &baseline, const DeploymentInput &input)
{
    return baseline.kind != BaselineKind::Pack && !openPack(baseline.path) &&
           PartialHome::open(baseline.path, *input.profile);
}

/// With Membership::KeepExisting, validation needs each node's current Hazelcast settings. Reads
/// them from the installation folders of the nodes that start from the product pack.
QHash<QString, PackInspectionResult> inspectKeptMemberships(const QList<Baseline> &baselines,
                                                            const DeploymentInput &input)
{
    QStringList folders;
    for (const Baseline &baseline : baselines) {
        if (input.plan.cluster.membership == Membership::KeepExisting &&
            baseline.path == input.source)
            folders.append(baseline.node.folderOnThisComputer());
    }
    return inspectInstallationFolders(folders, input.plan.product);
}

} // namespace

QStringList CommandContext::givenOptions(QStringList names) const
{
    names.removeIf([this](const QString &name) { return text(name).isEmpty(); });
    return names;
}

void CommandContext::print(const QString &paragraph) const
{
    streams.out
        << wrapText(displayedText(paragraph, *this), streams.outTerminal.width).toStdString() +
               '\n';
}

void CommandContext::printMessage(const QString &paragraph) const
{
    streams.err
        << wrapText(displayedText(paragraph, *this), streams.errTerminal.width).toStdString() +
               '\n';
}

void CommandContext::printRows(const QList<Row> &rows) const
{
    writeRows(rows, streams.out, streams.outTerminal, *this);
}

void CommandContext::printMessageRows(const QList<Row> &rows) const
{
    writeRows(rows, streams.err, streams.errTerminal, *this);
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
        print(unbreakable(line));
}

void CommandContext::printJsonItems() const
{
    if (wantsJson())
        printJson(QJsonDocument(jsonItems).toJson(QJsonDocument::Indented));
}

void CommandContext::printWrittenPaths(const QStringList &paths) const
{
    for (const QString &path : paths) {
        if (!path.endsWith(kBackupCopySuffix))
            print(unbreakable(path));
        else if (QFileInfo::exists(path.chopped(kBackupCopySuffix.size())))
            printMessage(Text::tr("%1: backup of the previous file").arg(path));
        else
            printMessage(Text::tr("%1: renamed, because it is no longer in the plan").arg(path));
    }
}

void CommandContext::suggestNextCommand(const QString &command) const
{
    if (!wantsJson())
        printMessage(Text::tr("Next: %1").arg(u"das-setup "_s + command));
}

bool CommandContext::write(const QString &path, const QByteArray &bytes)
{
    if (path == "-"_L1) {
        reportError(
            ExitUsage,
            {Text::tr(
                "--out: enter a file name. The name \"-\" for standard output is not supported")});
        return false;
    }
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
    streams.err
        << wrapText(oneLine(question) + u" [y/N]"_s, streams.errTerminal.width).toStdString() << ' '
        << std::flush;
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

bool rejectOptions(const QStringList &options, const QString &conflictingOption,
                   CommandContext &context)
{
    const QStringList given = context.givenOptions(options);
    if (!given.isEmpty())
        context.reportError(
            ExitUsage,
            {Text::tr("%1 cannot be used with %2").arg(given.first(), conflictingOption)});
    return !given.isEmpty();
}

bool rejectOptionsWithout(const QStringList &options, const QString &missingOption,
                          CommandContext &context)
{
    const QStringList given = context.givenOptions(options);
    if (!given.isEmpty())
        context.reportError(
            ExitUsage, {Text::tr("%1 can only be used with %2").arg(given.first(), missingOption)});
    return !given.isEmpty();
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

void askAboutPlainHttp(DeploymentInput &input, CommandContext &context)
{
    DeploymentSyncPlan &sync = input.plan.deploymentSync;
    if (!usesPlainHttp(sync) || sync.allowsPlainHttp ||
        !context.askYesNo(
            Text::tr("Send the Subversion password over plain HTTP, without encryption?")))
        return;
    sync.allowsPlainHttp = true;
    const auto allow = [](ClusterPlan &plan) { plan.deploymentSync.allowsPlainHttp = true; };
    if (const Result<> saved = updatePlanFile(input.planFile, allow); !saved)
        context.printMessage(
            Text::tr("The answer could not be saved: %1").arg(saved.error().text()));
}

Result<> enterKeystoreInPlanFile(const DeploymentInput &input, const QString &keystore)
{
    if (keystore == input.plan.security.keystore)
        return {};
    return updatePlanFile(input.planFile, [&](ClusterPlan &plan) {
        plan.security.keystore = keystore;
        relativizeKeystorePath(plan, QFileInfo(input.planFile).absoluteDir());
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
    // The jars matter only to the commands that install them, which can also download them.
    if (!addedJars.isEmpty() && context.arguments.contains(u"--fetch-jars"_s))
        context.printMessage(Text::tr("Using these downloaded jars from %1: %2")
                                 .arg(jarDownloadFolder(), addedJars.join(u", "_s)));
    return input;
}

bool rejectPlanErrors(const QList<Issue> &errors, const QString &planFile, CommandContext &context)
{
    if (errors.isEmpty())
        return false;
    context.printMessageRows(issueRows(errors));
    if (std::ranges::all_of(
            errors, [](const Issue &error) { return error.has(IssueFlag::UnreadableFile); }))
        context.reportError(ExitFailure,
                            {Text::tr("Correct these files, and repeat the command.")});
    else
        context.reportError(
            ExitUsage,
            {Text::tr("Correct these errors in %1, and repeat the command.").arg(planFile)});
    return true;
}

std::optional<PackInspectionResults> requireValidPlan(const DeploymentInput &input, PlanUse use,
                                                      CommandContext &context)
{
    const PlanInspection inspection = inspectPlan(input);
    if (rejectPlanErrors(inspection.errorsThatBlock(use), input.planFile, context))
        return std::nullopt;
    return inspection.files;
}

std::optional<DeploymentInput> loadPlanToOperate(CommandContext &context)
{
    const std::optional<DeploymentInput> input = loadSupportedPlan(context.planFile(), context);
    return input && requireValidPlan(*input, PlanUse::Operation, context) ? input : std::nullopt;
}

bool requireKnownNode(const DeploymentInput &input, CommandContext &context)
{
    const QString node = context.text(u"--node"_s);
    if (node.isEmpty() || input.plan.node(node) != nullptr)
        return true;
    context.reportError(ExitUsage,
                        {Text::tr("node \"%1\" is not in the plan").arg(node), input.planFile});
    return false;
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
                                                      CommandContext &context,
                                                      const PackInspectionResults &known)
{
    PackInspectionResults packs;
    for (const Baseline &baseline : baselines) {
        const NodePlan &node = baseline.node;
        const QString &path = baseline.path;
        if (baseline.kind == BaselineKind::Missing) {
            context.reportError(ExitUsage, missingFilesError(node));
            return std::nullopt;
        }
        const bool startsFromProductPack =
            path == input.source && path != node.currentConfigurationPath();
        const bool isInspected =
            startsFromProductPack ? packs.source.has_value() : packs.homes.contains(path);
        if (isInspected || isPartOfFolder(baseline, input))
            continue;
        PackInspectionResult inspection = startsFromProductPack
                                              ? known.source.value_or(PackInspectionResult())
                                              : known.homes.value(path);
        if (inspection.productId != input.plan.product) {
            const std::unique_ptr<PackSource> pack = openProductPack(input, path, context);
            if (!pack)
                return std::nullopt;
            inspection = inspectPackFiles(*pack, *input.profile);
        }
        if (startsFromProductPack)
            packs.source = inspection;
        else
            packs.homes.insert(path, inspection);
    }
    packs.homes.insert(inspectKeptMemberships(baselines, input));
    packs.realPathByFolder = known.realPathByFolder;
    packs.otherPlans = known.otherPlans;
    packs.peers = findCopiedPeers(input, baselines, packs.homes);
    return packs;
}

void printPackWarnings(const DeploymentInput &input, const PackInspectionResults &packs,
                       const CommandContext &context)
{
    QList<Issue> issues = validate(input.plan, input.profile, packs);
    issues.removeIf([](const Issue &issue) {
        return !issue.has(IssueFlag::AboutFiles) || issue.severity != Severity::Warning ||
               issue.has(IssueFlag::MissingJar);
    });
    context.printMessageRows(issueRows(issues));
}

QList<Row> issueRows(const QList<Issue> &issues)
{
    QList<Row> rows;
    for (QList<Issue> remaining = issues; !remaining.isEmpty();) {
        const Issue first = remaining.first();
        const auto isAlike = [&first](const Issue &issue) {
            return issue.id == first.id && issue.severity == first.severity &&
                   issue.fix.label == first.fix.label;
        };
        QList<Issue> alike = remaining;
        alike.removeIf(std::not_fn(isAlike));
        remaining.removeIf(isAlike);
        const bool hasOneReason =
            std::ranges::count(alike, first.detail, &Issue::detail) == alike.size();
        QList<Row> findings;
        for (const Issue &issue : std::as_const(alike))
            findings.append(
                {{},
                 issue.where,
                 issue.message,
                 {unbreakable(issue.place.line > 0 ? issue.place.text() : issue.place.file),
                  hasOneReason ? QString() : issue.detail}});
        QStringList lines;
        for (const Row &finding : withEqualRowsMerged(findings))
            lines << (finding.subject.isEmpty() ? finding.text
                                                : u"%1: %2"_s.arg(finding.subject, finding.text))
                  << finding.linesBelow;
        rows.append(
            {severityName(first.severity),
             {},
             u"%1 [%2]"_s.arg(lines.first(), first.id),
             lines.sliced(1) << (hasOneReason ? first.detail : QString()) << first.fix.label});
    }
    return rows;
}

QJsonObject issueToJson(const Issue &issue)
{
    return {{u"rule"_s, issue.id},       {u"severity"_s, severityName(issue.severity)},
            {u"where"_s, issue.where},   {u"message"_s, issue.message},
            {u"detail"_s, issue.detail}, {u"fix"_s, issue.fix.label}};
}

} // namespace das
