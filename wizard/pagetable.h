#pragma once

#include <QList>
#include <QString>

#include <functional>

namespace das {

class PlanPage;
class PlanSession;

enum class StepSection : quint8 { Plan, Review, Deliver };

/// One step of the wizard.
struct PageEntry {
    QString id; ///< "nodes"; the page's objectName is "page-nodes"
    StepSection section;
    std::function<QString()> title; ///< in the language that the program speaks now
    std::function<PlanPage *(PlanSession &)> create;
};

/// Every page of the wizard, in order. A new page is one row here.
const QList<PageEntry> &pageTable();

/// A text for all front ends as the window says it: "das-setup diff" is "page Changes" here. `step`
/// becomes the page that it names, if it names one.
QString namingPages(QString text, QString *step = nullptr);

/// "Plan", "Review" or "Deliver".
QString sectionTitle(StepSection section);

} // namespace das
