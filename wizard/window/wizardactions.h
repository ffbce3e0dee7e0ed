#pragma once

class QMenu;

namespace das {

class PlanFiles;
class PlanSession;
class SetupWizard;

/// Adds the keyboard shortcuts that work on every page.
void addWizardActions(SetupWizard &wizard, PlanSession &session);

/// Creates the menu that opens from the plan's name and replaces a menu bar. The wizard owns it.
QMenu *createPlanMenu(SetupWizard &wizard, PlanFiles &files);

} // namespace das
