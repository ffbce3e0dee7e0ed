#pragma once

class QWizard;

namespace das {

/// Removes the margins and the filled frame that QWizard's ModernStyle adds, and replaces the 3D
/// line above the buttons with a thin one. Call this when the wizard is shown and after a change of
/// style or palette. It relies on QWizard's internal layout, and skips any part that it does not
/// find there.
void removeWizardDecorations(QWizard &wizard);

/// Restores the saved window geometry, or places the window slightly above the centre of the
/// screen. The wizard must have at least one page.
void restoreWizardGeometry(QWizard &wizard);
/// Saves the window geometry in QSettings for the next call of restoreWizardGeometry().
void saveWizardGeometry(const QWizard &wizard);

} // namespace das
