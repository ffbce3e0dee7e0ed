#pragma once

#include "base/plan/clusterplan.h"

#include <QList>
#include <QString>

namespace das::test {

/// A value without special characters. It is the baseline in tests of quoting and escaping.
inline const QString kHarmlessValue = QStringLiteral("harmless");

/// A value with characters that are special in one of the generated formats, such as XML or shell.
struct HostileValue {
    const char *name;
    QString value;
};
const QList<HostileValue> &hostileValues();

/// A text field of the plan that tests fill with special characters. `requiredPrefix` and
/// `requiredSuffix` are added to the test value so that the field passes validation.
struct PlanTextField {
    /// Identifies the field in validation results (see Issue::where).
    const char *where;
    void (*set)(ClusterPlan &plan, const QString &value);
    QString requiredPrefix;
    QString requiredSuffix;
};
const QList<PlanTextField> &planTextFields();

/// Returns a complete sample plan in which `field` contains `value`. Creates the plan's jar files
/// in `folder`.
ClusterPlan samplePlanWithFieldValue(const PlanTextField &field, const QString &value,
                                     const QString &folder);

} // namespace das::test
