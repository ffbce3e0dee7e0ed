#pragma once

#include "verify/clusterverdict.h"

#include <QList>
#include <QString>

namespace das {

/// "error  member.left  receiver1  FILE:LINE  what it means. What to do"
QString lineOf(const Issue &issue, const QString &node);
/// What is wrong, with the words of the log where it is known by them.
QString messageOf(const Issue &issue);
/// Returns a line for each issue.
QString reportOf(const QList<NodeVerdict> &verdicts);

} // namespace das
