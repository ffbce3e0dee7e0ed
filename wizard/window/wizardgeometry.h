#pragma once

class QWidget;

namespace das {

/// Restores the saved window geometry, or places the window slightly above the centre of the
/// screen.
void restoreWizardGeometry(QWidget &wizard);
/// Saves the window geometry in QSettings for the next call of restoreWizardGeometry().
void saveWizardGeometry(const QWidget &wizard);

} // namespace das
