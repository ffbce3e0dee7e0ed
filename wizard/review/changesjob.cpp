#include "review/changesjob.h"

#include "change/linediff.h"
#include "document/secretvalues.h"
#include "export/bundle.h"
#include "session/plansession.h"

#include <QtConcurrentRun>

#include <numeric>

namespace das {

namespace {

FilePreview filePreview(const FileChange &file, const FileDiff &masked, const FileDiff &shown)
{
    FilePreview preview{.path = file.path,
                        .size = file.after.size(),
                        .isNew = file.isNew,
                        .isBinary = file.isBinary,
                        .added = masked.addedLineCount,
                        .removed = masked.removedLineCount,
                        .masked = masked.unified,
                        .shown = shown.unified,
                        .changes = {}};
    preview.changes.reserve(file.changes.size());
    for (const Change &change : file.changes)
        preview.changes.append({.editId = change.editId,
                                .line = change.line,
                                .secret = change.secret,
                                .before = change.before,
                                .after = change.after,
                                .why = change.reason});
    return preview;
}

/// Compares the files of one node after the other, and adds each to the preview.
NodeTask comparison(ClusterPreview &preview)
{
    return [&preview, masking = NodeDiffs(PasswordVisibility::Masked),
            showing = NodeDiffs(PasswordVisibility::Shown)](
               int /*index*/, const NodeChanges &changes,
               const CancelCheck & /*isCancelled*/) mutable -> Result<JobEnd> {
        QList<FileDiff> masked;
        QList<FileDiff> shown;
        for (const FileChange &file : changes.files) {
            masked.append(masking.cachedUnifiedDiff(changes.nodeId, file));
            const bool hasSecret = masked.last().unified.contains(kMaskedPassword);
            shown.append(hasSecret ? showing.cachedUnifiedDiff(changes.nodeId, file)
                                   : masked.last());
        }
        return [&preview, changes, masked, shown] {
            NodePreview &node = preview.nodes.emplaceBack();
            node.nodeId = changes.nodeId;
            for (qsizetype i = 0; i < masked.size(); ++i)
                node.files.append(filePreview(changes.files[i], masked[i], shown[i]));
        };
    };
}

Result<ClusterPreview> previewOf(const ClusterWork &work, const Progress &begin)
{
    const QList<NodeStart> starts =
        work.source.isEmpty() ? startsAsTheyAre(work) : startsOfBundles(work);
    ClusterPreview preview;
    const auto newTask = [&preview] { return comparison(preview); };
    if (const Result<> done = forEachNode(work, starts, newTask, begin); !done)
        return tl::unexpected(done.error());
    ClusterPlan plan = work.plan;
    plan.nodes = plan.nodes.first(1); // as many files whatever the number of nodes
    preview.ownFiles = nodeBundle(*work.profile, plan, plan.nodes.first(), {}).size();
    preview.clusterFiles = clusterFolder(*work.profile, plan, {}).size();
    return preview;
}

} // namespace

ClusterWork workOf(const PlanSession &session)
{
    ClusterWork work{session.plan(), session.secrets(), session.resolvePath(session.plan().source),
                     session.profile(), session.filePath()};
    work.draftId = session.openPlanId();
    for (DatabaseConnection &connection : work.plan.connections)
        connection.driverJar = session.resolvePath(connection.driverJar);
    for (QString &jar : work.plan.deploymentSync.clientJars)
        jar = session.resolvePath(jar);
    work.plan.ssh.keyFile = session.resolvePath(work.plan.ssh.keyFile);
    return work;
}

qsizetype ClusterPreview::files() const
{
    return std::accumulate(
        nodes.cbegin(), nodes.cend(), qsizetype(0),
        [](qsizetype sum, const NodePreview &node) { return sum + node.files.size(); });
}

int ClusterPreview::lines() const
{
    int sum = 0;
    for (const NodePreview &node : nodes) {
        for (const FilePreview &file : node.files)
            sum += file.added + file.removed;
    }
    return sum;
}

QFuture<Result<ClusterPreview>> previewLater(const ClusterWork &input)
{
    ClusterWork work = input;
    work.isPreview = true;
    return QtConcurrent::run([work](QPromise<Result<ClusterPreview>> &promise) {
        promise.setProgressRange(0, int(work.plan.nodes.size()));
        promise.addResult(previewOf(work, [&promise](int node) {
            promise.setProgressValue(node);
            return !promise.isCanceled();
        }));
    });
}

} // namespace das
