#include "cli/setup/fetchjars.h"

#include "base/pack/jardownloads.h"
#include "base/support/text.h"
#include "cli/frame/interruption.h"

#include <algorithm>

namespace das {

namespace {

/// Called after the download of `jar` has failed. Searches this computer for a substitute that the
/// user has downloaded by hand, and returns its path. If there is none, fails with the message of
/// `downloadError` and the URL of the download page.
Result<QString> findManuallyDownloadedJar(const JarDownloadInfo &jar, const Error &downloadError)
{
    const JarDownloadInfo replacement = jarForManualDownload(jar);
    if (replacement.mavenCoordinates.isEmpty()) {
        const QList<JarInfo> localJars = scanForJars({}).discoveredJars;
        const auto found = std::ranges::find(localJars, QString(replacement.name), &JarInfo::name);
        if (found != localJars.end())
            return found->path;
    }
    return fail(Text::tr("%1. Download it from %2, and enter it in the plan")
                    .arg(Error{downloadError.message, replacement.name}.text(), replacement.page));
}

Result<> downloadMissingJars(ClusterPlan &plan, const PackInspectionResults &packs,
                             const CommandContext &context)
{
    const QList<JarDownloadInfo> jars = missingJars(plan, packs);
    if (!std::ranges::all_of(jars, isJarDownloaded))
        context.printMessage(
            Text::tr("Downloading the missing jars with Maven. This can take a few minutes."));
    const Interruption stopSignals;
    int lastPrintedDownloadCount = 0;
    const QList<Result<QString>> downloads = downloadJars(jars, [&](int count) {
        if (std::exchange(lastPrintedDownloadCount, count) != count)
            context.printMessage(Text::tr("Downloaded %1 of %2").arg(count).arg(jars.size()));
        return !stopSignals.isStopRequested();
    });
    for (qsizetype i = 0; i < jars.size(); ++i) {
        // Skip a jar that an earlier iteration has made unnecessary. For example, WSO2's SVNKit
        // bundle replaces several separate jars.
        if (!jarFileNames(missingJars(plan, packs)).contains(jars[i].name))
            continue;
        const Result<QString> path = downloads[i] || stopSignals.isStopRequested()
                                         ? downloads[i]
                                         : findManuallyDownloadedJar(jars[i], downloads[i].error());
        if (!path)
            return std::unexpected(path.error());
        context.printMessage(unbreakable(*path));
        addJarToPlan(plan, *path);
    }
    return {};
}

} // namespace

CommandOption fetchJarsOption()
{
    return {u"--fetch-jars"_s, OptionKind::Flag,
            Text::tr("Downloads missing jars with Maven and includes them")};
}

bool fetchMissingJars(DeploymentInput &input, QList<Baseline> baselines, CommandContext &context)
{
    if (!context.hasFlag(u"--fetch-jars"_s))
        return true;
    baselines.removeIf(
        [](const Baseline &baseline) { return baseline.kind == BaselineKind::Missing; });
    const std::optional<PackInspectionResults> packs = inspectBaselines(baselines, input, context);
    if (!packs)
        return false;
    if (const Result<> downloadResult = downloadMissingJars(input.plan, *packs, context);
        !downloadResult) {
        context.reportError(ExitFailure, downloadResult.error());
        return false;
    }
    // Validate the plan again, because some database settings can only be checked once the JDBC
    // driver jar is known.
    QList<Issue> issues = validate(input.plan, nullptr);
    issues.removeIf([](const Issue &issue) {
        return issue.severity != Severity::Warning || !issue.where.startsWith("connections/"_L1);
    });
    context.printMessageRows(issueRows(issues));
    return true;
}

} // namespace das
