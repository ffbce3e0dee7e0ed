#include "setup/deploy/localdeploytarget.h"

#include "base/pack/jardownloads.h"
#include "base/pack/packarchive.h"
#include "base/pack/packsource.h"
#include "base/support/oneline.h"
#include "frame/session/connectiontests.h"
#include "frame/session/homepath.h"
#include "frame/session/sandboxrun.h"
#include "frame/session/sessioninput.h"
#include "setup/changes/changetexts.h"
#include "setup/changes/plannedchanges.h"
#include "setup/changes/reviewview.h"
#include "setup/deploy/servicerows.h"
#include "setup/review/reviewedchange.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

using FolderState = FolderRow::State;

QString requestForProductPack()
{
    return LocalDeployTarget::tr("Choose the product pack, which is needed to fill this folder");
}

/// Returns the reason why the product pack cannot fill the missing folders of `input`, or an empty
/// string if it can or if no folder is missing.
QString packRefusalReason(const DeploymentInput &input)
{
    if (input.profile == nullptr || std::ranges::none_of(input.plan.nodes, needsUnpacking))
        return {};
    if (!QFileInfo::exists(input.source))
        return requestForProductPack();
    QStringList folders;
    for (const NodePlan &node : input.plan.nodes) {
        if (needsUnpacking(node) || QFileInfo(node.folderOnThisComputer()).isDir())
            folders.append(node.folderOnThisComputer());
    }
    const Result<> checked = checkPackFolderCanBeCopied(input.source, *input.profile, folders);
    return checked ? QString() : checked.error().text();
}

/// Returns the folder that a deployment would write for `node`, or an empty string. `preview` is
/// nullptr if the node was not compared.
QString chosenFolderOf(const NodePlan &node, const NodeReview *preview)
{
    const bool isHomeHere = preview != nullptr
                                ? preview->baseline == BaselineKind::Folder
                                : !node.wasImportedFromElsewhere() && QFileInfo(node.home).isDir();
    return isHomeHere ? node.folderOnThisComputer() : node.localFolder;
}

/// Returns why the chosen `folder` of `node` cannot be written, as far as no comparison is needed.
QString folderRefusalReason(const NodePlan &node, const QString &folder, const QString &packRefusal)
{
    if (!QDir::isAbsolutePath(folder))
        return LocalDeployTarget::tr("Enter the full path of the folder");
    QFileInfo existing(folder);
    while (!existing.exists())
        existing = QFileInfo(existing.path());
    if (!existing.isDir() || !existing.isWritable())
        return LocalDeployTarget::tr("Choose another folder, because you cannot write into %1")
            .arg(existing.filePath());
    if (!needsUnpacking(node))
        return {};
    return node.wasImported() && node.templateNodeId.isEmpty()
               ? LocalDeployTarget::tr(
                     "Choose a folder that contains the configuration of this node")
               : packRefusal;
}

/// Returns what a deployment does in the folder of `node`, or an empty string if it is up to date.
QString plannedFolderAction(const NodePlan &node, const Review &review)
{
    const NodeReview changes = review.filesByNode.value(node.id);
    if (needsUnpacking(node))
        return LocalDeployTarget::tr("New folder");
    if (!changes.files.isEmpty())
        return LocalDeployTarget::tr("%n files change", nullptr, int(changes.files.size()));
    if (changes.changesStartCommand())
        return LocalDeployTarget::tr("The start command changes");
    return changes.isOutOfStep || !review.settings.isEmpty()
               ? LocalDeployTarget::tr("Only its record changes")
               : QString();
}

} // namespace

LocalDeployTarget::LocalDeployTarget(DeployPage &page, PlanSession &session)
    : RunTarget(page, session,
                {u"homes"_s, PlanOutput::Folders, PlanUse::Folders, tr("&Into DAS_HOME folders"),
                 tr("Write to folders on this computer.")}),
      m_folders(new FolderChoice(DeployTarget::page(), session))
{
    connect(m_folders, &FolderChoice::changed, this, &DeployTarget::changed);
}

Suitability LocalDeployTarget::suitability() const
{
    if (wasLastUsed())
        return Suitability::LastUsed;
    const bool hasAnyFolder = std::ranges::any_of(plan().nodes, [](const NodePlan &node) {
        return !node.wasImportedFromElsewhere() && QFileInfo(node.folderOnThisComputer()).isDir();
    });
    if (session().sandbox().state() == SandboxRun::State::Open ||
        (hasAnyFolder && plan().source.isEmpty()) ||
        !std::ranges::all_of(plan().nodes, &QString::isEmpty, &NodePlan::localFolder))
        return Suitability::Intended;
    return hasAnyFolder ? Suitability::Fallback : Suitability::Possible;
}

void LocalDeployTarget::refresh()
{
    changes().requestFor(Delivery::Folder);
    const DeploymentInput input = deploymentInputFromSession(session());
    const QString packRefusal = comparison().isRunning ? QString() : packRefusalReason(input);
    QList<FolderRow> rows;
    for (const NodePlan &node : input.plan.nodes)
        rows.append(rowForNode(node, packRefusal));
    m_folders->setRows(rows);
}

FolderRow LocalDeployTarget::rowForNode(const NodePlan &node, const QString &packRefusal) const
{
    const QMap<QString, NodeReview> &reviews = changes().review().filesByNode;
    const NodeReview *preview = reviews.contains(node.id) ? &*reviews.find(node.id) : nullptr;
    const QString folder = chosenFolderOf(node, preview);
    const auto row = [&](FolderState state, const QString &text) {
        return FolderRow{node.id, folder, state, text, node.ip};
    };
    if (const QString guess = m_folders->guessFor(node); !guess.isEmpty())
        return {node.id, guess, FolderState::Guessed,
                tr("Is \"%1\" meant for %2?").arg(QFileInfo(guess).fileName(), node.id), node.ip};
    if (folder.isEmpty())
        return row(FolderState::NotChosen, tr("No folder is chosen"));
    if (isCopyOfConfiguration(folder))
        return row(FolderState::NotChosen, tr("Only a copy; create bundles"));
    if (const QString reason = folderRefusalReason(node, folder, packRefusal); !reason.isEmpty())
        return row(FolderState::Refused, reason);
    const Issue issue = session().issues().ofSettings({folderKeyOf(plan(), node.id)}).value(0);
    const QString issueText =
        issue.message.isEmpty() ? QString() : withFullStop(issue.message) + u' ' + issue.detail;
    if (!issueText.isEmpty() && issue.severity == Severity::Error)
        return row(FolderState::Refused, issueText);
    if (preview == nullptr) {
        const Error &error = changes().error();
        if (QString(QDir::cleanPath(error.file) + u'/').startsWith(QDir::cleanPath(folder) + u'/'))
            return row(FolderState::Refused, issueText.isEmpty() ? error.text() : issueText);
        return row(FolderState::NotCompared,
                   comparison().isRunning ? tr("Reading...") : tr("Not compared"));
    }
    if (!preview->refusalReason.isEmpty())
        return row(FolderState::Refused, preview->refusalReason);
    const QString action = plannedFolderAction(node, changes().review());
    return action.isEmpty() ? row(FolderState::UpToDate, tr("Up to date"))
                            : row(FolderState::Changed, action);
}

QStringList LocalDeployTarget::nodesIn(FolderState state) const
{
    QStringList nodes;
    for (const FolderRow &row : m_folders->rows()) {
        if (row.state == state)
            nodes.append(row.node);
    }
    return nodes;
}

int LocalDeployTarget::count() const
{
    return int(nodesIn(FolderState::Changed).size() + nodesIn(FolderState::Guessed).size());
}

bool LocalDeployTarget::hasNoFolder() const
{
    return nodesIn(FolderState::NotChosen).size() == m_folders->rows().size();
}

QString LocalDeployTarget::reasonNotReady() const
{
    if (comparison().isRunning || m_folders->isSearching())
        return tr("Reading the installation folders");
    if (const auto count = int(nodesIn(FolderState::Guessed).size()))
        return tr("Confirm or change the %n marked folders", nullptr, count);
    if (const auto count = int(nodesIn(FolderState::Refused).size()))
        return tr("%n nodes cannot be changed", nullptr, count);
    if (hasNoFolder())
        return tr("Choose the folders");
    return count() == 0 ? tr("The changes cannot be computed yet") : QString();
}

QString LocalDeployTarget::title(bool /*describesChange*/) const
{
    const int changeCount = countNamedChanges(changes().review(), plan());
    if (changeCount == 0 && count() > 0)
        return tr("Write %n folders for %1?", nullptr, count()).arg(session().name());
    return titleUnlessUpToDate(
        (changeCount == 0 ? tr("Write the folders of %1?")
                          : tr("Write %n changes into the folders of %1?", nullptr, changeCount))
            .arg(session().name()));
}

QString LocalDeployTarget::subtitle(bool describesChange) const
{
    const Review *review = comparison().review;
    if (review == nullptr || !hasDeployedNodes(*review))
        return describesChange ? QString()
                               : tr("Each folder keeps a backup. No server is started.");
    if (!review->lastDeployment)
        return DeployTarget::subtitle(describesChange);
    return tr("Compared with the folders, which were last written on %1.")
        .arg(review->lastDeployment->timeAndAuthor());
}

std::optional<RunbookDetails> LocalDeployTarget::plannedHandover() const
{
    const Review &review = changes().review();
    ClusterChange change = changeOfReview(review, plan());
    if (review.lastDeployment)
        change.earlierPlan = review.lastDeployment->plan;
    return RunbookDetails{.delivery = Delivery::Folder, .changes = {change}};
}

QString LocalDeployTarget::nextStepText() const
{
    return std::ranges::any_of(plan().nodes, runsInOtherFolder)
               ? tr("Only these folders change, and each keeps a backup. To bring the change to a "
                    "node that already runs in a copy, create node bundles.")
               : tr("Each folder keeps a backup.");
}

QList<CheckRow> LocalDeployTarget::checkRows()
{
    QList<CheckRow> rows = rowsForRefusedFolders() + rowsForGuessedFolders();
    if ((nodesIn(FolderState::Refused) + nodesIn(FolderState::Guessed)).isEmpty() &&
        !hasNoFolder() && changes().state() == PlannedChanges::State::NotPossible)
        rows.append(rowForImpossibleComparison(tr("The changes cannot be computed yet")));
    if (const QStringList skipped = nodesIn(FolderState::NotChosen);
        !skipped.isEmpty() && !hasNoFolder())
        rows.append({u"skippedFolders"_s,
                     State::Warning,
                     tr("%n nodes have no folder and are skipped", nullptr, int(skipped.size())),
                     {},
                     {goToFolderAction(skipped.first())}});
    return rows + rowsForUncontactedHosts();
}

/// Returns a row for each reason why folders cannot be changed, with the nodes that it concerns.
QList<CheckRow> LocalDeployTarget::rowsForRefusedFolders()
{
    constexpr qsizetype kMaxNamedNodes = 3;
    QMap<QString, QStringList> nodesByReason;
    QList<CheckRow> rows;
    for (const FolderRow &row : m_folders->rows()) {
        // The tab "Missing" asks for the pack.
        if (row.state != FolderState::Refused || row.text == requestForProductPack())
            continue;
        // An issue of the plan can say the same. It is an error here, even if bundles are possible.
        const QString folderKey = folderKeyOf(plan(), row.node);
        const QList<Issue> issues = session().issues().ofSettings({folderKey.section(u'/', 0, 1)});
        const auto issue = std::ranges::find_if(issues, [&folderKey](const Issue &candidate) {
            return candidate.where == folderKey || candidate.has(IssueFlag::OtherProduct);
        });
        if (issue == issues.end())
            nodesByReason[row.text].append(row.node);
        else if (issue->severity != Severity::Error)
            rows.append({issueRowId(*issue),
                         State::Error,
                         issue->message,
                         row.text,
                         {goToFolderAction(row.node)}});
    }
    for (const auto &[reason, nodes] : nodesByReason.asKeyValueRange())
        rows.append({u"refusedFolder:"_s + reason,
                     State::Error,
                     tr("Cannot change %1").arg(joinNamesUpTo(nodes, kMaxNamedNodes)),
                     reason,
                     {goToFolderAction(nodes.first())}});
    return rows;
}

/// Returns the question about each guessed folder, or one for all if there are many.
QList<CheckRow> LocalDeployTarget::rowsForGuessedFolders()
{
    constexpr qsizetype kMaxQuestions = 3;
    QList<CheckRow> rows;
    for (const FolderRow &row : m_folders->rows()) {
        if (row.state == FolderState::Guessed)
            rows.append({.id = u"guessedFolder:"_s + row.node,
                         .state = State::Warning,
                         .title = row.text,
                         .actions = {goToFolderAction(row.node)},
                         .icon = u"differs"_s});
    }
    if (rows.size() > kMaxQuestions) {
        rows.first().title =
            tr("Are the %n marked folders meant for their nodes?", nullptr, int(rows.size()));
        rows.resize(1);
    }
    return rows;
}

CheckAction LocalDeployTarget::goToFolderAction(const QString &node)
{
    return {tr("Go to the folder"), u"goToFolderButton"_s,
            [this, node] { emit page().goToFieldRequested(folderKeyOf(plan(), node)); }, true};
}

bool LocalDeployTarget::lacksProductPack() const
{
    const DeploymentInput input = deploymentInputFromSession(session());
    return !QFileInfo::exists(input.source) &&
           std::ranges::any_of(input.plan.nodes, needsUnpacking);
}

QStringList LocalDeployTarget::missingPasswords() const
{
    // A new folder needs every password, and an existing one may have them.
    return lacksProductPack() ? DeployTarget::missingPasswords()
                              : namesOf(changes().review().passwords, Password::State::Missing);
}

bool LocalDeployTarget::isAlreadyDeployed() const
{
    return changes().state() == PlannedChanges::State::Ready && !hasNoFolder() &&
           (nodesIn(FolderState::UpToDate) + nodesIn(FolderState::NotChosen)).size() ==
               m_folders->rows().size();
}

QString LocalDeployTarget::nextButtonText(bool hasFailedTests) const
{
    if (hasFailedTests && count() > 0)
        return tr("&Write %n folders anyway", nullptr, count());
    return count() == 0 ? tr("&Write folders") : tr("&Write %n folders", nullptr, count());
}

Review LocalDeployTarget::review() const
{
    return changes().state() == PlannedChanges::State::Ready ? changes().review()
                                                             : DeployTarget::review();
}

void LocalDeployTarget::start()
{
    startRun(runInFolders({.writesInPortions = true,
                           .skippedNodes = nodesIn(FolderState::NotChosen),
                           .readiness = readiness()}),
             review());
}

QString LocalDeployTarget::progressHeadline(int completedCount) const
{
    return tr("%1 of %n folders written", nullptr, count()).arg(completedCount);
}

QString LocalDeployTarget::progressDetail() const
{
    return RunTarget::progressHeadline(0);
}

/// Returns the innermost folder that contains all chosen folders.
QString LocalDeployTarget::folder() const
{
    QString common;
    for (const FolderRow &row : m_folders->rows()) {
        if (!QDir::isAbsolutePath(row.path))
            continue;
        common = common.isEmpty() ? row.path : common;
        while (!QDir(common).isRoot() && !QString(row.path + u'/').startsWith(common + u'/'))
            common = QFileInfo(common).path();
    }
    return common;
}

void LocalDeployTarget::reportProgress()
{
    emit progressChanged(int(std::ranges::count_if(
        nodes(), [changing = nodesIn(FolderState::Changed)](const NodeProgress &node) {
            return node.step == DeploymentStep::Configured && changing.contains(node.node);
        })));
}

void LocalDeployTarget::finish(const DeploymentResult &deployment)
{
    DeployResult result = resultForOutcome(deployment.outcome);
    if (!deployment.outcome.isComplete())
        return emit finished(result.hasFailed ? DeployPhase::Failed : DeployPhase::Stopped, result);
    for (const NodeProgress &node : deployment.nodes) {
        for (const QString &warning : node.warnings)
            result.problems.append({u"warning:%1"_s.arg(result.problems.size()), State::Warning,
                                    tr("%1: %2").arg(node.node, warning)});
    }
    if (const int count = countNodesAt(deployment, DeploymentStep::Configured); count > 0)
        describeWrittenFolders(result, deployment.handover, count);
    emit finished(DeployPhase::Written, result);
}

void LocalDeployTarget::describeWrittenFolders(DeployResult &result, const FolderHandover &handover,
                                               int writtenCount)
{
    result.headline = tr("%n folders are written", nullptr, writtenCount);
    if (hasOnlySampleNodes(plan())) {
        result.summary = tr("The sample pack contains no server, so there is nothing to start.");
        result.secondaryAction = {tr("Create bundles"), u"createBundlesButton"_s,
                                  [this] { emit bundlesRequested(); }};
        return;
    }
    result.summary.prepend(tr("In %1.").arg(withTildeForHome(folder())) + u' ');
    if (handover.runbookPath.isEmpty())
        return;
    addHandover(result, handover.work, handover.runbookPath, [this](const NodePlan &node) {
        return session().resolvePath(node.folderOnThisComputer());
    });
    if (!result.changes.isEmpty() && handover.work.change.earlierPlan)
        result.headline = tr("%n folders with %1", "with 3 changes", writtenCount)
                              .arg(tr("%n changes", nullptr, int(result.changes.size())));
}

} // namespace das
