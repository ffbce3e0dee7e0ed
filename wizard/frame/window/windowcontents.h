#pragma once

#include "frame/steps/stepnames.h"

#include <QList>
#include <QString>

#include <functional>

namespace das {

class PlanPage;
class PlanSession;

/// Describes one step of the wizard and how to create its page.
struct PageEntry {
    QString id; ///< The step ID, such as "nodes". The page's object name is then "page-nodes".
    StepSection section;
    std::function<QString()> title; ///< Returns the step's title in the current language.
    std::function<PlanPage *(PlanSession &)> create;
    /// The name of the icon that the side list of a deployed cluster shows.
    QString icon = {};
};

/// Returns all pages of the wizard in order. To add a page, add a row to this table and a title to
/// steps/stepnames.cpp.
const QList<PageEntry> &pageTable();

} // namespace das
