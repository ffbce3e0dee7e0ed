#pragma once

#include "plan/clusterplan.h"
#include "profile/productprofile.h"
#include "topology/topologydiagram.h"
#include "topology/topologystate.h"

#include <QByteArray>
#include <QString>

namespace das {

/// What a report says of a cluster beside its plan.
struct ReportNotes {
    QString name;          ///< above all; empty: the cluster's domain
    QString date;          ///< empty where the same plan must give the same bytes
    QString writes;        ///< writtenTable(), or nothing
    TopologyState state{}; ///< with the versions of services that were tested
};

/// What was written into the homes of the plan that are within reach, and when, as a table of HTML.
/// Reads files: not for the GUI thread.
QString writtenTable(const ClusterPlan &plan);

/// A page to hand over: the drawing, the nodes with their addresses and ports, the databases, the
/// services. English and without passwords, for screen and paper; it needs no other file. `profile`
/// is nullptr for a product nobody knows.
QByteArray clusterReport(const ProductProfile *profile, const ClusterPlan &plan,
                         const ReportNotes &notes);

} // namespace das
