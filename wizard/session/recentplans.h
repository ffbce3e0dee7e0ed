#pragma once

#include "plan/clusterplan.h"

#include <QDateTime>
#include <QString>
#include <QStringList>

namespace das {

/// The plan files that were opened or saved last and are still there, newest first.
QStringList recentPlans();
void addRecentPlan(const QString &path);

/// What a list says of a plan file.
struct RecentPlan {
    QString path;
    QString product; ///< "DAS 3.0.0", or that the file cannot be read
    QString nodes;
    QString saved; ///< "today 14:02"

    bool operator==(const RecentPlan &) const = default;
};
RecentPlan describeRecentPlan(const QString &path, const QDateTime &now);

/// The ids of the steps after writing that were ticked off for a plan file; they are kept as long
/// as it is among the recent ones.
QStringList doneSteps(const QString &path);
void setDoneSteps(const QString &path, const QStringList &ids);

/// Whether the plan of that file was begun in a window of this account (PlanSession::follows()).
/// With other `bytes` than were saved it may be another plan, such as one read from homes.
bool isBegunHere(const QString &path, const QByteArray &bytes);
void setBegunHere(const QString &path, const QByteArray &bytes, bool isBegunHere);

} // namespace das
