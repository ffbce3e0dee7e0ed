#include "setup/rules/inspection.h"

#include "base/plan/planpaths.h"
#include "base/support/folderpaths.h"
#include "base/support/text.h"
#include "setup/change/changecalculator.h"
#include "setup/change/knownfiles.h"
#include "setup/rules/rules.h"

#include <QSet>

namespace das {

QList<Issue> PlanInspection::errorsThatBlock(PlanUse use) const
{
    QList<Issue> errors = issues;
    errors.removeIf([use](const Issue &issue) { return !issue.blocks(use); });
    return errors;
}

PlanInspection inspectPlan(const DeploymentInput &input)
{
    const ClusterPlan &plan = input.plan;
    PackInspectionResults files =
        inspectFoldersAndJars(folderAndJarPaths(plan, input.planFile), input);
    files.source = inspectPackAtPath(input.source, plan.product);
    if (hasKeystoreFile(plan))
        files.keystore =
            inspectKeystoreFile(plan.security.keystore, input.secrets.value(kKeystorePasswordName));
    return {.files = files, .issues = validate(plan, input.profile, files)};
}

Result<> refuseErrors(const DeploymentInput &input, PlanUse use)
{
    const QList<Issue> errors = inspectPlan(input).errorsThatBlock(use);
    if (errors.isEmpty())
        return {};
    return failAtPlanSetting(errors.first().where, {.message = errors.first().text()});
}

JarSearchPaths folderAndJarPaths(const ClusterPlan &plan, const QString &planFile)
{
    JarSearchPaths paths;
    paths.productPackPath = resolvePlanPath(plan.source, planFile);
    for (const QString &jar : jarPathsInPlan(plan))
        paths.localPathByPlanPath.insert(jar, resolvePlanPath(jar, planFile));
    for (const NodePlan &node : plan.nodes) {
        if (!node.currentConfigurationPath().isEmpty())
            paths.installationFolders.append(node.currentConfigurationPath());
    }
    paths.installationFolders.sort();
    paths.installationFolders.removeDuplicates();
    return paths;
}

PackInspectionResults inspectFoldersAndJars(const JarSearchPaths &paths,
                                            const DeploymentInput &input)
{
    PackInspectionResults files{
        .source = {},
        .homes = inspectInstallationFolders(paths.installationFolders, input.plan.product),
        .jars = scanForJars(paths)};
    for (const QString &folder : paths.installationFolders)
        files.realPathByFolder.insert(folder,
                                      realFolderPath(resolvePlanPath(folder, input.planFile)));
    if (const QString &keystore = input.plan.security.keystore; hasKeystoreFile(input.plan))
        files.realPathByFolder.insert(keystore, realFolderPath(keystore));
    files.peers = findCopiedPeers(input, files.homes);
    files.otherPlans = readOtherPlans(input.plan, input.planFile, input.knownPlanFiles);
    return files;
}

std::optional<Issue> findUneditableFile(DeploymentInput input, const PackInspectionResults &files)
{
    input.isPreview = true;
    const QList<Baseline> known = knownBaselines(input);
    ChangeCalculator calculator(input, known);
    QSet<std::pair<QString, QString>> tried;
    for (const Baseline &baseline : known + bundleBaselines(input)) {
        if (tried.contains({baseline.node.id, baseline.path}))
            continue;
        tried.insert({baseline.node.id, baseline.path});
        const bool isPack = baseline.kind == BaselineKind::Pack;
        const PackInspectionResult contents = isPack ? files.source.value_or(PackInspectionResult())
                                                     : files.homes.value(baseline.path);
        if (contents.productId != input.plan.product || !contents.missingFiles.isEmpty())
            continue; // The rules report these.
        const Result<ChangeSet> changes = calculator.changesFor(baseline);
        if (!changes && changes.error().where.isEmpty() &&
            changes.error().file.startsWith(baseline.path))
            return Issue{.id = u"pack.unreadable"_s,
                         .where = isPack ? u"source"_s : u"nodes"_s,
                         .message = Text::tr("A file of %1 cannot be edited").arg(baseline.node.id),
                         .detail = changes.error().text(),
                         .fix = {Text::tr("Correct the file, or copy it from the original pack")},
                         .blockedUses = kBlocksWriting,
                         .flags = IssueFlag::AboutFiles | IssueFlag::UnreadableFile};
    }
    return std::nullopt;
}

} // namespace das
