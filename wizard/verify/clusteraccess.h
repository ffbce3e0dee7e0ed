#pragma once

class QWidget;

namespace das {

class PlanSession;

/// The ways into a running cluster: its dashboards, its console, and the settings for those who
/// send events.
QWidget *newClusterAccess(const PlanSession &session);

} // namespace das
