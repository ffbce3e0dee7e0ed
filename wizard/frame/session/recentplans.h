#pragma once

#include "base/plan/clusterplan.h"
#include "setup/drawing/topologystate.h"

#include <QDateTime>
#include <QString>
#include <QStringList>

namespace das {

class PlanSession;

/// Returns the paths of the recently opened or saved plan files that still exist, newest first.
QStringList recentPlanPaths();
void addRecentPlan(const QString &path);
/// Remembers for the plan file `newPath` the last output and the cluster state of `oldPath`.
void moveRecentPlan(const QString &oldPath, const QString &newPath);

/// The display texts for one row in the list of recent plans.
struct RecentPlan {
    QString path;
    QString name;
    /// The product and the number of nodes, or an error text if the plan file cannot be read.
    QString description;
    /// The last observed state with its time, such as "The cluster worked, today 14:02". It is
    /// empty if none was observed.
    QString state = {};
    /// The icon of that state. It is State::None unless the state is at most a day old.
    State mark = State::None;
    QString lastOutput =
        {}; ///< What was last written, such as "Bundles, today 10:35". May be empty.
    bool operator==(const RecentPlan &) const = default;
};
/// Remembers the state of the cluster of `plan`, whose file is `path`, for the list of recent
/// plans. It is only displayed, and only while the plan has the same addresses.
void rememberClusterState(const QString &path, const ClusterPlan &plan, State mark,
                          const QDateTime &observedAt);

/// The kind of output that the window has written for a plan. The numbers are stored in the
/// settings.
enum class PlanOutput : quint8 { None, Bundles, Folders, Ssh, Undo };
/// Remembers for the list of recent plans that `output` has just been written for the plan file
/// `path`. It replaces the previous record.
void rememberLastOutput(const QString &path, PlanOutput output);
PlanOutput rememberedLastOutput(const QString &path);

/// Reads a plan file and returns the texts that describe it in the list of recent plans. `now` is
/// needed to format the time as, for example, "today 14:02".
RecentPlan describeRecentPlan(const QString &path, const QDateTime &now);

/// Returns whether the plan file was created in the wizard, as opposed to imported from a cluster.
/// The result is false if the file was changed outside the wizard.
bool wasCreatedInWizard(const QString &path, const QByteArray &fileContent);
void setCreatedInWizard(const QString &path, const QByteArray &fileContent, bool isCreatedInWizard);

/// Returns the IDs of the steps that the user has seen of the plan in the file `path`. The list is
/// empty if that is not known.
QStringList rememberedVisitedSteps(const QString &path);
void rememberVisitedSteps(const QString &path, const QStringList &stepIds);

/// Returns the folder in which the bundles of the session's plan were last created, or else a
/// folder that is named after the plan.
QString rememberedBundleFolder(const PlanSession &session);
void rememberBundleFolder(const QString &path, const QString &folder);

} // namespace das
