#pragma once

class QMenu;
class QUndoGroup;
class QWidget;

namespace das {

class SetupWizard;
class WizardPages;

/// Adds the keyboard shortcuts that work on every page of a plan, while `pages` is visible.
void addWizardActions(SetupWizard &wizard, QWidget &pages);

/// Creates a menu of all languages, which `wizard` owns.
QMenu *createLanguageMenu(SetupWizard &wizard);

/// Creates the menu that opens when the user clicks the plan's name. The window has this menu
/// instead of a menu bar. The caller must not delete the menu, because `wizard` owns it.
QMenu *createPlanMenu(SetupWizard &wizard, WizardPages &pages, QUndoGroup &undoGroup);

} // namespace das
