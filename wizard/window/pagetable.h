#pragma once

#include "steps/stepnames.h"

#include <QList>
#include <QString>

#include <functional>

namespace das {

class PlanPage;
class PlanSession;

/// One step of the wizard.
struct PageEntry {
    QString id; ///< "nodes"; the page's objectName is "page-nodes"
    StepSection section;
    std::function<QString()> title; ///< in the language that the program speaks now
    std::function<PlanPage *(PlanSession &)> create;
};

/// Every page of the wizard, in order. A new page is a row here, and its title in
/// steps/stepnames.cpp.
const QList<PageEntry> &pageTable();

} // namespace das
