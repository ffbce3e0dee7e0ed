#pragma once

#include <QString>

class QWidget;

namespace das {

/// Installs the accessibility interfaces that work around gaps in Qt 6.4. Call it before the first
/// window is shown.
void prepareForScreenReaders();

/// Makes screen readers announce `text`, regardless of which widget has the focus. Does nothing if
/// `sourceWidget` is not visible.
void announce(const QWidget &sourceWidget, const QString &text);

} // namespace das
