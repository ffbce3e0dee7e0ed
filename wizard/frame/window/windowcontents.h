#pragma once

/// \file
/// Declares the tables from which the window is built. setup/window/setuppages.cpp fills them for
/// the setup of a cluster, and main() has further rows added.

#include "frame/steps/stepnames.h"

#include <QList>

#include <functional>

class QWidget;

namespace das {

class PlanPage;
class SetupWizard;
class StartCard;

/// Describes one step of the wizard and how to create its page.
struct PageEntry {
    QString id; ///< The step ID, such as "nodes". The page's object name is then "page-nodes".
    StepSection section;
    std::function<QString()> title; ///< Returns the step's title in the current language.
    std::function<PlanPage *(SetupWizard &window)> create;
    /// The name of the icon that the side list of a deployed cluster shows.
    QString icon = {};
};

using StartCardFactory = std::function<StartCard *(SetupWizard &window, QWidget &startPage)>;

struct WindowContents {
    QList<PageEntry> pages;
    /// The cards of the start page between "New cluster" and the sandbox.
    QList<StartCardFactory> startCards = {};
};

} // namespace das
