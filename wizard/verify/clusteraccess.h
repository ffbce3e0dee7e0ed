#pragma once

#include <QWidget>

namespace das {

class PlanSession;

/// The ways into a running cluster: its dashboards, its console, and the settings for those who
/// send events.
class ClusterAccess : public QWidget {
    Q_OBJECT

public:
    explicit ClusterAccess(const PlanSession &session);
};

} // namespace das
