#pragma once

#include <QString>

class QWidget;

namespace das {

/// Replaces Qt 6.4's accessibility interface for QScrollArea, and enables announce().
/// Call it before the first window is shown.
void installAccessibilityWorkarounds();

/// Makes screen readers announce `text`, regardless of which widget has the focus. Does nothing if
/// `sourceWidget` is not visible.
void announce(const QWidget &sourceWidget, const QString &text);

} // namespace das
