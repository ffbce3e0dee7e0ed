#pragma once

#include "setup/output/linediff.h"

namespace das {

struct Review;

/// The change that the next deployment will make to one file, and the diff that shows it.
struct FilePreview {
    FileChange change;
    FileDiff maskedDiff; ///< The diff with masked passwords.
};

struct NodeDiffs {
    QString nodeId;
    QList<FilePreview> files;
};

/// The diffs of the files in a Review, for each of its nodes.
struct ReviewDiffs {
    QList<NodeDiffs> nodes;

    int lineCount() const; ///< Returns the number of added and removed lines.
};

/// Computes the diffs of `review`. That can take long, so call it in a worker thread.
ReviewDiffs diffsOfReview(const Review &review);

} // namespace das
