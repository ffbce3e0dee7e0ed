#include "deploy/homereviews.h"

#include "apply/restorehomes.h"
#include "deploy/homestarget.h"
#include "pack/packsurvey.h"

#include <QFileInfo>
#include <QtConcurrentRun>

namespace das {

namespace {

Result<> fillIn(HomeReview &review, const ClusterWork &input, const NodePlan &node)
{
    const Result<QStringList> interrupted = interruptedHomes({node.folderOnThisComputer()});
    if (!interrupted)
        return tl::unexpected(interrupted.error());
    review.isInterrupted = !interrupted->isEmpty();
    const Result<std::unique_ptr<PackSource>> pack =
        openPackOf(*input.profile, node.folderOnThisComputer());
    if (!pack)
        return tl::unexpected(pack.error());
    review.server = serverProcessId(**pack, *input.profile);
    const Result<NodeChanges> changes = WorkChanges(input).of({node, node.folderOnThisComputer()});
    if (!changes)
        return tl::unexpected(changes.error());
    review.changes = {node.id, node.folderOnThisComputer(), changes->files};
    return {};
}

HomeReview reviewOf(const ClusterWork &input, const NodePlan &node)
{
    HomeReview review{{node.id, node.folderOnThisComputer(), {}}, {}, {}, {}, {}};
    review.isHere =
        !node.folderOnThisComputer().isEmpty() && QFileInfo(node.folderOnThisComputer()).isDir();
    if (!review.isHere)
        return review;
    if (const Result<> filled = fillIn(review, input, node); !filled)
        review.problem = filled.error();
    return review;
}

} // namespace

QFuture<QList<HomeReview>> reviewHomesLater(const ClusterWork &input)
{
    return QtConcurrent::run([input](QPromise<QList<HomeReview>> &promise) {
        QList<HomeReview> reviews;
        for (const NodePlan &node : input.plan.nodes) {
            if (promise.isCanceled())
                break;
            reviews.append(reviewOf(input, node));
        }
        promise.addResult(reviews);
    });
}

void askAboutServers(const QList<NodeFolder> &folders, const ProductProfile *profile,
                     Dialogs &dialogs, const std::function<void(bool)> &answer)
{
    QStringList running;
    for (const NodeFolder &folder : profile == nullptr ? QList<NodeFolder>() : folders) {
        const Result<std::unique_ptr<PackSource>> pack = openPack(folder.path);
        const qint64 process = pack ? serverProcessId(**pack, *profile) : 0;
        if (process != 0)
            running.append(
                HomesTarget::tr("%1, process %2").arg(folder.nodeId, QString::number(process)));
    }
    if (running.isEmpty())
        return answer(true);
    dialogs.confirm(
        HomesTarget::tr("%n servers are running", nullptr, static_cast<int>(running.size())),
        HomesTarget::tr(
            "%1. Stop them first: a running server would use old and new values at once.")
            .arg(running.join(u"; "_s)),
        HomesTarget::tr("&Continue anyway"), DeployTarget::tr("Cancel"), answer);
}

} // namespace das
