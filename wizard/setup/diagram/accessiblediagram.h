#pragma once

#include <QString>

class QAccessibleInterface;
class QObject;

namespace das {

/// A factory for QAccessible::installFactory(). It presents a DiagramView to screen readers as a
/// list with one item for each card, and returns nullptr for any other object.
QAccessibleInterface *createAccessibleDiagram(const QString &className, QObject *object);

} // namespace das
