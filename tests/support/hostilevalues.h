#pragma once

#include "plan/clusterplan.h"

#include <QList>
#include <QString>

namespace das::test {

/// A value without special characters. Tests compare the files generated with this value to the
/// files generated with each of hostileValues().
inline const QString kHarmlessValue = QStringLiteral("harmless");

/// A value with characters that are special in one of the generated formats, such as XML or shell.
struct HostileValue {
    const char *name;
    QString value;
};
const QList<HostileValue> &hostileValues();

/// A text field of the plan, with the prefix and suffix that make a value pass its validation.
struct HostileField {
    /// The key by which validation issues refer to this field of the plan. A field that belongs to
    /// a node is set on one node of each role.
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
