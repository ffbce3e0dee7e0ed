#pragma once

/// \file
/// Lets a running server index stored events again (facts: event store, indexing again).

#include "operate/status/restclient.h"

namespace das {

enum class ReindexResult : quint8 {
    Complete,     ///< Repeated searches have counted every stored record of the period.
    NotCheckable, ///< The server has accepted the requests, but its store cannot be compared.
    Unfinished,   ///< Searches still missed records when the time was up.
};

struct ReindexOptions {
    bool canCheck = true; ///< False for HBase, which cannot skip records.
    std::chrono::milliseconds timeLimit = std::chrono::minutes(3); ///< Limits the check.
    CancelCheck isCancelled = [] { return false; };
};

/// Requests that the records of `periods`, which must have an end, are indexed again in each table
/// that has an index. Then waits until searches find all of them. Fails if the server does not
/// accept a request.
NodeResult<ReindexResult> reindex(const RestClient &client, const QList<TimeSpan> &periods,
                                  const ReindexOptions &options);

} // namespace das
