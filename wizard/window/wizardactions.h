#pragma once

class QMenu;

namespace das {

class PlanFiles;
class PlanSession;
class SetupWizard;

/// Adds the keyboard shortcuts that work on every page.
void addWizardActions(SetupWizard &wizard, PlanSession &session);

/// Creates the menu that opens when the user clicks the plan's name. The window has this menu
/// instead of a menu bar. The caller must not delete the menu, because `wizard` owns it.
QMenu *createPlanMenu(SetupWizard &wizard, PlanFiles &files);

} // namespace das
