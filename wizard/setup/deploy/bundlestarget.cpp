#include "setup/deploy/bundlestarget.h"

#include "base/support/fileio.h"
#include "frame/session/connectiontests.h"
#include "frame/session/homepath.h"
#include "frame/session/sessioninput.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "setup/change/changecalculator.h"
#include "setup/changes/changetexts.h"
#include "setup/changes/interactiverun.h"
#include "setup/changes/plannedchanges.h"
#include "setup/deploy/deploypage.h"
#include "setup/deploy/folderfield.h"
#include "setup/output/bundle.h"
#include "setup/rules/inspection.h"

#include <QDateTime>
#include <QDir>
#include <QHBoxLayout>

#include <algorithm>

namespace das {

BundlesTarget::BundlesTarget(DeployPage &page, PlanSession &session)
    : DeployTarget(page, session,
                   {u"bundles"_s, PlanOutput::Bundles, PlanUse::Bundles, tr("Node bund&les"),
                    tr("One zip for each administrator.")}),
      m_tasks(session, &page)
{
    addFields();
}

Suitability BundlesTarget::suitability() const
{
    if (wasLastUsed())
        return Suitability::LastUsed;
    return std::ranges::any_of(plan().nodes, isCopyOfConfiguration, &NodePlan::localFolder)
               ? Suitability::Required
               : Suitability::Fallback;
}

void BundlesTarget::refresh()
{
    prefillOutputFolder();
    // All folders without bundles have the same review, so typing a path does not repeat it.
    const bool hasEarlierSet =
        (!existingBundles().isEmpty() || !readExportNote(folder()).isEmpty()) &&
        !isFolderOfOtherPlan();
    changes().requestFor(Delivery::Bundle, hasEarlierSet ? folder() : QString());
}

QString BundlesTarget::reasonNotReady() const
{
    if (lacksProductPack())
        return tr("Choose a product pack");
    if (!changes().error().message.isEmpty())
        return tr("The bundles cannot be created yet");
    if (folder().isEmpty())
        return tr("Choose a folder");
    if (isFolderOfOtherPlan())
        return tr("Choose another folder");
    return QDir::isAbsolutePath(folder()) ? QString() : tr("Enter the full path of the folder");
}

QString BundlesTarget::title(bool /*describesChange*/) const
{
    if (const int changeCount = countNamedChanges(changes().review(), plan()); changeCount > 0)
        return tr("Create %n bundles with %1 for %2?", "with 3 changes", count())
            .arg(tr("%n changes", nullptr, changeCount), session().name());
    return tr("Create %n bundles for %1?", nullptr, count()).arg(session().name());
}

std::optional<RunbookDetails> BundlesTarget::plannedHandover() const
{
    return changes().details().runbookDetails({}, false);
}

QList<CheckRow> BundlesTarget::checkRows()
{
    QList<CheckRow> rows;
    if (!changes().error().message.isEmpty())
        rows.append(rowForImpossibleComparison(tr("The bundles cannot be created yet")));
    if (isFolderOfOtherPlan())
        rows.append({u"folderOfOtherPlan"_s,
                     State::Error,
                     tr("The folder contains the bundles of another plan"),
                     {},
                     {{tr("Choose another folder"), u"goToBundleFolderButton"_s,
                       [this] { m_folder->setFocus(); }, true}}});
    else if (const QFileInfoList existing = existingBundles();
             !existing.isEmpty() && !changes().review().earlierBundles)
        rows.append({u"replacedBundles"_s, State::Hint,
                     tr("%n bundles of %1 will be replaced", nullptr, int(existing.size()))
                         .arg(existing.first().lastModified().toString(u"yyyy-MM-dd HH:mm"_s))});
    return rows + rowsForSecretWarnings() + rowsForUncontactedHosts();
}

QList<CheckRow> BundlesTarget::rowsForSecretWarnings() const
{
    QList<CheckRow> rows;
    for (const QString &warning : changes().details().secretWarnings)
        rows.append({u"replacedSecret%1"_s.arg(rows.size()), State::Warning,
                     tr("The bundles replace a password or the key"), warning});
    return rows;
}

PackInspectionResults BundlesTarget::packs() const
{
    PackInspectionResults packs = packsBehindBundles(plan(), session().packs());
    packs.peers = changes().peers();
    return packs;
}

Review BundlesTarget::review() const
{
    return {.risks = risksOfPlan(plan()) + changes().review().risks};
}

QString BundlesTarget::nextButtonText(bool hasFailedTests) const
{
    if (hasFailedTests)
        return tr("&Create %n bundles anyway", nullptr, count());
    return tr("&Create %n bundles", nullptr, count());
}

void BundlesTarget::confirm(const std::function<void(bool)> &answer)
{
    if (!containsForeignFiles(folder(), outputFileNames()))
        return answer(true);
    page().dialogs().confirm(
        tr("Replace files that this plan did not create?"),
        tr("%1 already contains such files. To keep them in place, choose another folder.")
                .arg(folder()) +
            u' ' + tr("Replaced files are kept, with ~ at the end of their names."),
        tr("&Replace files"), tr("Cancel"), answer);
}

void BundlesTarget::start()
{
    if (!session().filePath().isEmpty()) {
        m_prefilledOutputFolder = m_folder->text();
        rememberBundleFolder(session().filePath(), m_prefilledOutputFolder);
    }
    m_secretWarnings = rowsForSecretWarnings();
    m_isStopRequested = false;
    m_tasks.start([this, input = deploymentInputFromSession(session()), path = folder(),
                   review = changes().details(), known = RunRequest{.readiness = readiness()}](
                      ClusterTask &task, const DeploymentInput & /*inputWithoutPasswords*/) {
        const BundleRequest request{
            .folder = path,
            .assessReadiness =
                [&known](const DeploymentInput & /*input*/) { return known.readiness; },
            .confirmedReview = review,
            .reportProgress =
                [this, &task](int count) {
                    task.postToGuiThread([this, count] { emit progressChanged(count); });
                }};
        const RunCallbacks callbacks{.stopRequest = [this, &task] {
            return m_isStopRequested || task.isCancelled() ? StopRequest::Now : StopRequest::None;
        }};
        // The files may have changed since the session has read them.
        const Result<BundleResult> bundles = refuseErrors(input, PlanUse::Bundles).and_then([&] {
            return createBundles(input, request, withDialogs(callbacks, task, input.plan, known));
        });
        task.postToGuiThread([this, bundles] { finishWriting(bundles); });
    });
}

QString BundlesTarget::progressHeadline(int completedCount) const
{
    return tr("Creating bundle %1 of %2: %3")
        .arg(completedCount + 1)
        .arg(count())
        .arg(plan().nodes.value(completedCount).id);
}

QString BundlesTarget::folder() const
{
    const QString path = m_folder->text().trimmed();
    return path.isEmpty() ? path : QDir::cleanPath(session().resolvePath(path));
}

void BundlesTarget::addFields()
{
    auto *field = new FolderField(u"writeFolderEdit"_s, u"chooseFolderButton"_s);
    m_folder = field;
    setHelp(*m_folder,
            tr("The files are created here, on this computer. They are not copied to the nodes."));
    connect(field, &FolderField::chooseRequested, this, [this] {
        page().dialogs().chooseFolder(tr("Folder for the bundles"), methodDescription().id,
                                      [this](const QString &path) { m_folder->setText(path); });
    });
    connect(m_folder, &QLineEdit::textChanged, this, &DeployTarget::deploymentResultOutdated);
    m_folder->setAccessibleName(tr("Folder for the bundles"));
    m_folder->setPlaceholderText(m_folder->accessibleName());
    m_folder->setMinimumWidth(Grid(m_folder).chars(22));
    newLayout<QHBoxLayout>(m_fields)->addWidget(m_folder);
}

void BundlesTarget::prefillOutputFolder()
{
    if (m_folder->text() != m_prefilledOutputFolder)
        return;
    m_prefilledOutputFolder = rememberedBundleFolder(session());
    const QSignalBlocker blocker(m_folder);
    if (m_folder->text() != m_prefilledOutputFolder) // Setting a text discards the selection.
        m_folder->setText(m_prefilledOutputFolder);
}

/// Returns the names to create in the output folder: "NODE.zip" for each node, and "cluster/".
QStringList BundlesTarget::outputFileNames() const
{
    QStringList names;
    for (const NodePlan &node : plan().nodes)
        names.append(node.id + u".zip"_s);
    return names.isEmpty() ? names : names << u"cluster/"_s;
}

QFileInfoList BundlesTarget::existingBundles() const
{
    QFileInfoList bundles;
    for (const NodePlan &node : plan().nodes) {
        if (const QFileInfo bundle(folder() + u'/' + node.id + u".zip"_s); bundle.exists())
            bundles.append(bundle);
    }
    return bundles;
}

bool BundlesTarget::lacksProductPack() const
{
    return !QFileInfo::exists(session().resolvePath(plan().source)) && needsProductPack(plan());
}

bool BundlesTarget::lacksLastSet() const
{
    const QList<ClusterChange> &sets = changes().details().changes;
    return !sets.isEmpty() && sets.last().isUnknown;
}

bool BundlesTarget::isFolderOfOtherPlan() const
{
    return belongsToOtherPlan(folder(), deploymentInputFromSession(session()));
}

void BundlesTarget::finishWriting(const Result<BundleResult> &bundles)
{
    if (bundles && bundles->status == DeploymentResult::Status::Done)
        return emit finished(DeployPhase::Written, resultForBundles(*bundles));
    if (bundles)
        return emit finished(DeployPhase::Stopped, {tr("Stopped. Nothing was created"),
                                                    tr("The folder has not changed.")});
    emit finished(DeployPhase::Failed,
                  {.headline = tr("The bundles were not created"),
                   .problems = {{u"cause"_s, State::Error, bundles.error().text()}},
                   .hasFailed = true});
}

DeployResult BundlesTarget::resultForBundles(const BundleResult &bundles) const
{
    QStringList sentences{tr("In %1. They contain passwords, so send them over a secure channel.")
                              .arg(withTildeForHome(folder()))};
    if (std::ranges::any_of(bundles.paths,
                            [](const QString &path) { return path.endsWith(kBackupCopySuffix); }))
        sentences.append(tr("Replaced files are kept, with ~ at the end of their names."));
    const RemainingWork work = remainingWork(*session().profile(), plan(), bundles.details);
    DeployResult result{tr("%n bundles are ready to hand over", nullptr, count()),
                        sentences.join(u' ')};
    if (const auto changeCount = int(work.change.describe().size());
        changeCount > 0 && work.change.earlierPlan)
        result.headline = tr("%n bundles with %1", "with 3 changes", count())
                              .arg(tr("%n changes", nullptr, changeCount));
    result.problems = m_secretWarnings;
    result.isInstalled = false;
    addHandover(result, work, folder() + u"/cluster/"_s + kRunbookFileName,
                [this](const NodePlan &node) { return folder() + u'/' + node.id + u".zip"_s; });
    return result;
}

} // namespace das
