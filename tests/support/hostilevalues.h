#pragma once

#include "plan/clusterplan.h"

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

/// A text field of the plan that tests fill with special characters. `prefix` and `suffix` are
/// added to the test value so that the field passes validation.
struct HostileField {
    /// Identifies the field in validation results (see Issue::where).
    const char *where;
    void (*set)(ClusterPlan &plan, const QString &value);
    QString prefix;
    QString suffix;
};
const QList<HostileField> &hostileFields();

/// Returns a complete sample plan in which `field` contains `value`. Creates the plan's jar files
/// in `folder`.
ClusterPlan hostilePlan(const HostileField &field, const QString &value, const QString &folder);

} // namespace das::test
