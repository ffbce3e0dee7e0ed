#include "setup/changes/reviewdiffs.h"

#include "setup/review/review.h"

namespace das {

namespace {

QList<FilePreview> createFilePreviews(const QString &node, const QList<FileChange> &files)
{
    QList<FilePreview> previews;
    for (const FileChange &file : files)
        previews.append({file, unifiedDiff(node, file, PasswordVisibility::Masked)});
    return previews;
}

} // namespace

int ReviewDiffs::lineCount() const
{
    int count = 0;
    for (const NodeDiffs &node : nodes) {
        for (const FilePreview &file : node.files)
            count += file.maskedDiff.addedLineCount + file.maskedDiff.removedLineCount;
    }
    return count;
}

ReviewDiffs diffsOfReview(const Review &review)
{
    ReviewDiffs diffs;
    for (const NodeProgress &progress : review.nodes) {
        if (review.filesByNode.contains(progress.node))
            diffs.nodes.append(
                {progress.node,
                 createFilePreviews(progress.node, review.filesByNode[progress.node].files)});
    }
    return diffs;
}

} // namespace das
