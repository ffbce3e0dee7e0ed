#include "operate/import/importhomes.h"

#include "base/pack/packproduct.h"
#include "base/pack/partialhome.h"
#include "base/plan/storedplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/log.h"
#include "base/support/text.h"
#include "operate/import/importedhome.h"
#include "setup/rules/validate.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace das {

DAS_LOGGING_CATEGORY(lcImport, "import")

namespace {

std::unexpected<InstallationOpenError> unsupportedInstallationError(const Error &error)
{
    return std::unexpected(InstallationOpenError{error, true});
}

/// Excludes a tie-breaker server from the import. Such a server joins the cluster only to provide a
/// majority after a network split (facts: clustering, split brain). It is recognized by having only
/// embedded databases. It must not be in the plan, or it would get a part of the search index.
void omitTieBreakerServer(ImportState &state)
{
    const auto tieBreakerNode =
        std::ranges::find_if(state.homes, [](const ImportedInstallation &home) {
            return home.isClustered &&
                   std::ranges::all_of(home.datasources, isEmbeddedUrl, &InstalledDatasource::url);
        });
    if (tieBreakerNode == state.homes.end() || state.homes.size() < 3 ||
        !(state.homes[0].inspection.isQuorumEnabled || state.homes[1].inspection.isQuorumEnabled))
        return;
    state.tieBreakerServerEndpoint = tieBreakerNode->endpoint;
    state.issues.append(
        {.id = u"import.member.quorum"_s,
         .severity = Severity::Hint,
         .where = u"nodes"_s,
         .message = Text::tr("%1 only counts for the quorum").arg(state.tieBreakerServerEndpoint),
         .detail = Text::tr("DAS Setup does not change this server or the member lists."),
         .fix = {.label = Text::tr("Nothing to do")},
         .place = {.file = tieBreakerNode->inspection.path},
         .flags = IssueFlag::AboutQuorum});
    state.homes.erase(tieBreakerNode);
}

/// Adds a node to the plan for each installation folder. Unconfigured folders are reported and
/// removed from `state.homes`.
///
/// Returns what an inspection found in each folder, which validate() needs.
PackInspectionResults addNodesToPlan(ImportState &state)
{
    assignNodeIds(state.homes);
    applyStoredNodeIds(state.homes);
    state.plan.pattern = assignRoles(state.homes, state.profile);
    // A single server that has run is worth importing, even with its original configuration.
    const auto isUnconfigured = [isAlone =
                                     state.homes.size() == 1](const ImportedInstallation &home) {
        return home.inspection.editedFiles.isEmpty() && !(isAlone && home.inspection.hasRun);
    };
    PackInspectionResults folderInspections;
    for (ImportedInstallation &home : state.homes) {
        home.nodeIndex = state.plan.nodes.size();
        NodePlan &node = state.plan.nodes.emplaceBack();
        node.id = home.id;
        node.roles = home.plannedRoles();
        node.portOffset = state.profile.traits.portOffset;
        const QString origin = home.origin();
        node.home = origin.sliced(origin.indexOf(u'/'));
        if (origin != home.path && home.sentFiles == nullptr)
            node.localFolder = home.path;
        if (!isUnconfigured(home))
            node.importedFrom = origin;
        folderInspections.homes.insert(node.currentConfigurationPath(), home.inspection);
        state.fileLocationByPlanKey.insert(home.nodePlanKey() + u"/home"_s, {home.path});
        if (isUnconfigured(home))
            state.addIssue(home, {home.path},
                           {u"import.home.stock"_s,
                            Text::tr("%1 is an original %2").arg(home.id, state.profile.title),
                            Text::tr("It is not configured for a cluster."),
                            Text::tr("Configure it, or do not import it"), Severity::Error,
                            IssueFlag::ExplainsOthers});
    }
    state.homes.removeIf(isUnconfigured);
    return folderInspections;
}

/// Adds the issues that validate() finds, each with the file and line that its value came from.
/// Issues that the import has already reported in more detail are skipped. An error is never hidden
/// or weakened, because `check` and every deployment would raise it.
void addValidationIssues(ImportState &state, const PackInspectionResults &folderInspections)
{
    const bool mayBeCopies = std::ranges::any_of(
        state.homes, [](const ImportedInstallation &home) { return home.origin() == home.path; });
    const QList<Issue> alreadyReportedIssues = state.issues;
    for (Issue &issue : validate(state.plan, &state.profile, folderInspections)) {
        const QString node = issue.where.section(u'/', 0, 1);
        const auto isSameIssue = [&](const Issue &reportedIssue) {
            return (reportedIssue.has(IssueFlag::ExplainsOthers) &&
                    (reportedIssue.where == node || reportedIssue.where == issue.where)) ||
                   (reportedIssue.flags & issue.flags)
                       .testAnyFlags(IssueFlag::AboutQuorum | IssueFlag::AboutStandalone);
        };
        issue.place = state.fileLocationByPlanKey.value(
            issue.where, state.fileLocationByPlanKey.value(node + u"/home"_s));
        // Spark needs the same installation path on all analyzers. However, the imported folders
        // may be local copies whose paths differ from those on the hosts. So drop the hint about
        // differing paths, and offer another remedy for a missing symbolic link.
        if (issue.has(IssueFlag::UnequalFolders) && mayBeCopies && issue.severity == Severity::Hint)
            continue;
        if (issue.has(IssueFlag::UnequalFolders) && mayBeCopies)
            issue.fix = {
                Text::tr("If these are copies, enter the installation folders in the plan. "
                         "Otherwise use a symbolic link")};
        if (!issue.has(IssueFlag::LeftToImport) &&
            std::ranges::none_of(alreadyReportedIssues, isSameIssue))
            state.issues.append(issue);
    }
}

/// Makes the plan that of a standalone server, and removes those of the import's own issues that
/// concern only a cluster. Call it before addValidationIssues().
void importStandaloneServer(ImportState &state)
{
    const ImportedInstallation &home = state.homes.first();
    // A plan marks a standalone server by the address 127.0.0.1 (see isStandalone()).
    state.plan.nodes.first().ip = u"127.0.0.1"_s;
    state.plan.spark.masterCount = 1;
    state.issues.removeIf(
        [](const Issue &issue) { return !issue.has(IssueFlag::AlsoWithoutCluster); });
    state.addIssue(home, home.settingValue(u"clustering.enable"_s).place,
                   {u"import.standalone"_s, Text::tr("%1 is a standalone server").arg(home.id),
                    QString(), Text::tr("To create a cluster, add a second node"), Severity::Hint,
                    IssueFlag::AboutStandalone});
}

/// Opens an installation folder. If `product` is named, a part of a folder is enough.
Result<std::unique_ptr<PackSource>> openHome(const QString &path, const QString &product)
{
    Result<std::unique_ptr<PackSource>> pack = openPack(path);
    if (pack)
        return pack;
    if (const ProductProfile *profile = profileById(product)) {
        if (std::unique_ptr<PackSource> part = PartialHome::open(path, *profile))
            return part;
        return fail(
            Text::tr("has no configuration file of %1 in its place. Put the files below %2, "
                     "in the same folders as on the server")
                .arg(profile->title, profile->configuration),
            path);
    }
    if (product.isEmpty())
        pack.error().message +=
            u". "_s +
            Text::tr("Choose the whole installation folder. To import only some configuration "
                     "files, name the product: das-setup import --product ID");
    return pack;
}

/// Sets the profile of `opened` to the product of `pack`. Returns an error for `path` if that is
/// unknown, or if it is not `product` or that of the earlier installations.
std::optional<InstallationOpenError> identifyProduct(const PackSource &pack, const QString &path,
                                                     const QString &product,
                                                     OpenedInstallations &opened)
{
    const Result<RecognisedPack> recognised = recognisePack(pack, product);
    if (!recognised)
        return InstallationOpenError{recognised.error(), false};
    const ProductProfile *profile = recognised->profile;
    if (profile == nullptr)
        return InstallationOpenError{
            {recognised->errorMessage, path}, true, recognised->candidateProductIds};
    if (!product.isEmpty() && profile->id != product)
        return InstallationOpenError{{Text::tr("is %1, not %2").arg(profile->id, product), path},
                                     true};
    if (opened.profile != nullptr && profile != opened.profile)
        return InstallationOpenError{
            {Text::tr("is %1, but the folders before it are %2. A cluster has one product")
                 .arg(profile->title, opened.profile->title),
             path},
            true};
    opened.profile = profile;
    return std::nullopt;
}

/// Says which files were not seen, and removes the issues that only their absence has caused.
void reportPartialHomes(ImportState &state)
{
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        const auto *part = dynamic_cast<const PartialHome *>(home.pack);
        if (part == nullptr)
            continue;
        QStringList names;
        QStringList paths;
        for (const QString &path : part->assumedFiles()) {
            names.append(path.section(u'/', -1));
            paths.append(part->describe(path));
        }
        state.issues.removeIf([&](const Issue &issue) {
            return issue.flags.testFlags(IssueFlag::MissingJar | IssueFlag::AboutFiles) ||
                   (issue.severity == Severity::Hint && !issue.has(IssueFlag::AboutStandalone) &&
                    paths.contains(issue.place.file));
        });
        for (Issue &issue : state.issues) {
            if (paths.contains(issue.place.file))
                issue.place.line = 0;
        }
        state.addIssue(
            home, {home.path},
            {u"import.home.partial"_s,
             Text::tr("%1 has only a part of an installation").arg(home.id), QString(),
             Text::tr("What is missing counts as that of the product pack: the jars, the "
                      "keystores, and %1.")
                     .arg(names.join(u", "_s)) +
                 u' ' +
                 Text::tr("Before you deploy, enter the node's installation folder in the plan"),
             Severity::Warning});
    }
}

/// Most values are equal on all nodes, so equal strings share one copy to save memory.
void shareEqualStrings(ImportedInstallation &home, QSet<QString> &internedStrings)
{
    for (const auto &[member, line] : std::exchange(home.names.members, {}).asKeyValueRange())
        home.names.members.insert(*internedStrings.insert(member), line);
    for (ConfigValue &value : home.values)
        value.text = *internedStrings.insert(value.text);
}

} // namespace

QStringList installationFoldersIn(const QString &path)
{
    const QStringList folders = packRootsIn(path);
    return folders.isEmpty() || isPackRoot(path) ? QStringList(path) : folders;
}

std::expected<OpenedInstallations, InstallationOpenError>
openInstallations(const QStringList &paths, const QString &product,
                  const QList<HomeInMemory> &sentHomes)
{
    OpenedInstallations opened;
    for (const HomeInMemory &home : sentHomes) {
        if (const auto error = identifyProduct(home, home.location(), product, opened))
            return std::unexpected(*error);
        opened.homes.push_back({home.home, std::make_unique<HomeInMemory>(home)});
    }
    QSet<QString> seenPaths;
    for (const QString &path : paths) {
        if (!QFileInfo(path).isDir())
            return unsupportedInstallationError(
                {Text::tr("is not a folder; choose the installation folder of a node, or an "
                          "unpacked copy of its configuration"),
                 path});
        Result<std::unique_ptr<PackSource>> pack = openHome(QDir(path).absolutePath(), product);
        if (!pack)
            return unsupportedInstallationError(pack.error());
        if (const auto error = identifyProduct(**pack, path, product, opened))
            return std::unexpected(*error);
        const QFileInfo root(QFileInfo((*pack)->describe(u"bin"_s)).path());
        if (seenPaths.contains(root.canonicalFilePath()))
            return unsupportedInstallationError({Text::tr("is a duplicate"), path});
        seenPaths.insert(root.canonicalFilePath());
        opened.homes.push_back({QDir::cleanPath(root.absoluteFilePath()), *std::move(pack)});
    }
    return opened;
}

Result<ImportedCluster> importHomes(const OpenedInstallations &opened)
{
    ImportState state{{}, *opened.profile};
    state.plan.product = opened.profile->id;
    state.plan.eventProcessor.persistsState = false; // Only the receivers of a pair can turn it on.
    QSet<QString> internedStrings;
    for (const OpenedInstallation &openedHome : opened.homes) {
        Result<ImportedInstallation> home = readHomeForImport(openedHome, state.profile);
        if (!home)
            return std::unexpected(home.error());
        shareEqualStrings(*home, internedStrings);
        if (dynamic_cast<const PartialHome *>(home->pack) != nullptr)
            home->inspection.missingFiles.clear(); // reportPartialHomes() names them.
        state.homes.append(*std::move(home));
    }
    readStoredPlans(state.homes);
    omitTieBreakerServer(state);
    const PackInspectionResults folderInspections = addNodesToPlan(state);
    if (!state.homes.isEmpty()) {
        importSettings(state);
        importLoadBalancerHostName(state);
        importEventPurgingSettings(state);
        importDatabases(state);
        importClusterMembers(state);
        importHaSettings(state);
        checkNodeConfigurations(state);
        compareDeployedArtifacts(state);
        const bool hasStoredPlan = adoptStoredPlan(state);
        state.plan.deploymentSync.allowsPlainHttp = usesPlainHttp(state.plan.deploymentSync);
        const bool isSingleServer = state.plan.nodes.size() == 1 && state.homes.first().runsAlone();
        if (isSingleServer)
            importStandaloneServer(state);
        addValidationIssues(state, folderInspections);
        if (!isSingleServer) {
            reportPlannedChanges(state);
            reportDifferingSettings(state);
        }
        if (hasStoredPlan) {
            // A node of the stored plan that was not read is no new one.
            state.issues.removeIf(
                [](const Issue &issue) { return issue.has(IssueFlag::AboutNewNode); });
        } else {
            for (const ImportedInstallation &home : std::as_const(state.homes))
                state.plan.nodes[home.nodeIndex].importedSettings +=
                    optionalSettingsOfNode(state.plan, home.nodeIndex);
            reportRemainingFileChanges(state);
        }
        reportPartialHomes(state);
    }
    std::ranges::stable_sort(state.issues, std::ranges::greater{}, &Issue::severity);
    qCInfo(lcImport) << "imported" << state.plan.nodes.size() << "nodes with" << state.issues.size()
                     << "issues";
    return static_cast<ImportedCluster>(state);
}

} // namespace das
