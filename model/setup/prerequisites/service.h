#pragma once

#include "base/plan/serviceid.h"
#include "base/support/text.h"

#include <QStringList>

namespace das {

struct ClusterPlan;
struct PlannedSignIn;
struct ProbeInput;
struct ProbeTask;

/// Describes a service that the nodes need, with its connection test. allServices() has the rows.
struct Service {
    ServiceId id;
    QLatin1StringView name; ///< The name in `das-setup test --only` and in its JSON.
    const char *untranslatedTitle;
    /// The ID of the service's card in the drawing, or of the first one. Empty if it has none.
    QLatin1StringView cardId;
    QLatin1StringView stepId; ///< The step of the wizard that has its settings.
    /// Returns true if the nodes do not work without the service.
    bool (*isNeeded)(const ProbeInput &input);
    /// Returns a task for each server to test. The list is empty if the plan has no address.
    QList<ProbeTask> (*tasks)(const ProbeInput &input);
    /// Returns the texts of the plan, such as URLs, that name the hosts which the test contacts.
    QStringList (*hosts)(const ClusterPlan &plan) = nullptr;

    // These functions are null for a service without passwords.

    /// Returns the names of the passwords without which the test cannot sign in.
    QStringList (*requiredPasswords)(const ClusterPlan &plan) = nullptr;
    /// Returns the names of all passwords that the test sends if it has them.
    QStringList (*testedPasswords)(const ClusterPlan &plan) = nullptr;
    QList<PlannedSignIn> (*signIns)(const ProbeInput &input) = nullptr;

    QString title() const { return Text::tr(untranslatedTitle); }
};

} // namespace das
