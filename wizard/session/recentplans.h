#pragma once

#include "plan/clusterplan.h"

#include <QDateTime>
#include <QString>
#include <QStringList>

namespace das {

/// Returns the paths of the recently opened or saved plan files that still exist, newest first.
QStringList recentPlanPaths();
void addRecentPlan(const QString &path);

/// The display texts for one row in the list of recent plans.
struct RecentPlan {
    QString path;
    /// The product title, such as "DAS 3.0.0". For an unreadable plan file, it is an error text.
    QString product;
    /// The number of nodes as display text. Empty if the plan file cannot be read.
    QString nodes;
    QString savedTimeText; ///< The modification time of the plan file, such as "today 14:02".

    bool operator==(const RecentPlan &) const = default;
};
/// Reads a plan file and returns the texts that describe it in the list of recent plans. `now` is
/// needed to format the modification time as, for example, "today 14:02".
RecentPlan describeRecentPlan(const QString &path, const QDateTime &now);

/// Returns whether the plan file was created in the wizard, as opposed to imported from a cluster.
/// The result is false if the file was changed outside the wizard.
bool wasCreatedInWizard(const QString &path, const QByteArray &fileContent);
void setCreatedInWizard(const QString &path, const QByteArray &fileContent, bool isCreatedInWizard);

} // namespace das
