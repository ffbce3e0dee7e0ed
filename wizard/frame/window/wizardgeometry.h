#pragma once

class QRect;
class QWidget;

namespace das {

/// Gives the window its first size, in which the drawing of seven nodes fits, and places it
/// slightly above the centre of `availableArea`. If the area is too small for that size, the window
/// will open maximized.
void placeWizard(QWidget &wizard, const QRect &availableArea);
/// Restores the saved window geometry. Without one, calls placeWizard() for the primary screen.
void restoreWizardGeometry(QWidget &wizard);
/// Saves the window geometry in QSettings for the next call of restoreWizardGeometry().
void saveWizardGeometry(const QWidget &wizard);

} // namespace das
