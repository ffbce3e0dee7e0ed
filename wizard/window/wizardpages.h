#pragma once

#include "page/planpage.h"
#include "steps/stepmodel.h"
#include "window/pagetable.h"

#include <QList>
#include <QObject>
#include <QTimer>

class QWizard;

namespace das {

/// The pages of a page table in their wizard. A page is made when something asks for it; the
/// others follow once the window is on the screen, so that it is there at once.
class WizardPages : public QObject {
    Q_OBJECT

public:
    /// An entry's id in the wizard is its place in the table.
    WizardPages(QWizard &wizard, PlanSession &session, const QList<PageEntry> &entries);

    const QList<PageEntry> &entries() const { return m_entries; }
    /// -1: there is no such step.
    int idOf(const QString &stepId) const;
    /// Makes the page if it is not there yet.
    PlanPage *at(int id);
    /// nullptr: it is not there yet.
    PlanPage *madeAt(int id) const { return m_pages[id]; }
    /// Makes those that are not there yet.
    QList<PlanPage *> all();

    /// Whether the plan has a use for the page.
    bool isNeeded(int id) { return at(id)->status().state != StepState::NotNeeded; }
    /// All of them, as the side list shows them.
    QList<Step> steps();
    /// The page that shows that key of the plan file; -1: there is none.
    int idOfField(const QString &where);
    /// Whether it is the page that is shown, or that one can be left.
    bool isReachable(int id) const;
    /// The next page that is needed, after or before that one; -1: there is none.
    int neighbourOf(int id, bool forward);
    /// The first page of the review, if the pages between that one and it have nothing to ask; else
    /// -1.
    int reviewAfter(int id) const;

    /// From now on makes a page with each turn of the event loop, until all are there.
    void makeRest() { m_turn.start(); }

signals:
    void made(das::PlanPage *page);
    /// makeRest() has nothing left to do. Comes once.
    void allMade();

private:
    void makeNext();

    QWizard &m_wizard;
    PlanSession &m_session;
    QList<PageEntry> m_entries;
    QList<PlanPage *> m_pages; ///< of the entries; nullptr: not made yet
    QTimer m_turn;
};

} // namespace das
