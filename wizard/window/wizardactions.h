#pragma once

class QMenu;
class QUndoStack;

namespace das {

class PlanFiles;
class SetupWizard;

/// Adds the keyboard shortcuts that work on every page.
void addWizardActions(SetupWizard &wizard);

/// Creates the menu that opens when the user clicks the plan's name. The window has this menu
/// instead of a menu bar. The caller must not delete the menu, because `wizard` owns it.
QMenu *createPlanMenu(SetupWizard &wizard, PlanFiles &files, QUndoStack &undoStack);

} // namespace das
