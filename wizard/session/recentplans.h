#pragma once

#include "plan/clusterplan.h"

#include <QDateTime>
#include <QString>
#include <QStringList>

namespace das {

/// Returns the paths of the recently opened or saved plan files that still exist, newest first.
QStringList recentPlans();
void addRecentPlan(const QString &path);

/// The display texts for one row in the list of recent plans.
struct RecentPlan {
    QString path;
    QString product; ///< The product title, such as "DAS 3.0.0", or "cannot be read".
    QString nodes;   ///< The number of nodes. Empty if the plan file cannot be read.
    QString saved;   ///< The modification time of the plan file, such as "today 14:02".

    bool operator==(const RecentPlan &) const = default;
};
/// Reads a plan file and returns the texts that describe it in the list of recent plans. `now` is
/// needed to format the modification time as, for example, "today 14:02".
RecentPlan describeRecentPlan(const QString &path, const QDateTime &now);

/// Returns the IDs of the runbook steps that the user has marked as done for a plan file. They are
/// remembered as long as the file is among the recent plans.
QStringList completedRunbookSteps(const QString &path);
void setCompletedRunbookSteps(const QString &path, const QStringList &ids);

/// Returns whether the plan file was created in the wizard, as opposed to imported from a cluster.
/// `bytes` is the file's content. The result is false if the file was changed outside the wizard.
bool wasCreatedInWizard(const QString &path, const QByteArray &bytes);
void setCreatedInWizard(const QString &path, const QByteArray &bytes, bool isCreatedInWizard);

} // namespace das
