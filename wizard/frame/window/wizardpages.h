#pragma once

#include "frame/page/planpage.h"
#include "frame/steps/stepmodel.h"
#include "frame/window/windowcontents.h"

#include <QList>
#include <QObject>
#include <QTimer>

namespace das {

/// Shows one of the wizard's pages at a time. They are created lazily, so that the window appears
/// quickly. A page is created on first use, or from the event loop after the window has appeared.
class WizardPages : public QWidget {
    Q_OBJECT

public:
    /// Constructs the page collection. A page's ID is its index in `entries`.
    WizardPages(SetupWizard &window, const QList<PageEntry> &entries);

    const QList<PageEntry> &entries() const { return m_pageEntries; }
    /// Returns the ID of the page that is shown, or -1 before the first call of showPage().
    int currentId() const { return m_currentId; }
    void showPage(int id);
    /// Returns the page ID of a step, or -1 if there is no such step.
    int pageIdForStep(const QString &stepId) const;
    /// Returns the page with this ID, creating it if necessary.
    PlanPage *ensurePage(int id);
    /// Returns all pages in order, creating those that do not exist yet.
    QList<PlanPage *> ensureAllPages();

    /// Returns whether the page applies to the current plan. The Next and Back buttons skip pages
    /// that do not apply.
    bool isPageNeeded(int id) { return ensurePage(id)->status().state != State::None; }
    /// Returns the rows of the side list. A new plan has its numbered steps, and gets those of
    /// StepSection::Operate once it has been written. A deployed cluster begins with those, and has
    /// no row for Review, which counts as a part of the first.
    QList<Step> steps();
    /// Returns the issues that the side list and the footer count for page `id`: those of its
    /// settings, or all for the Review page. While the plan has errors that must be fixed, failed
    /// tests are left out, so that both show the same number.
    QList<Issue> issuesForStep(int id);
    /// Returns the ID of the page for the setting `settingPath`, such as "cluster/domain", or -1 if
    /// no page edits that setting.
    int pageIdForSetting(const QString &settingPath);
    /// Returns whether the user may go to page `id`. While the current page blocks navigation, no
    /// other page is reachable.
    bool isPageReachable(int id) const;
    /// Returns the ID of the next or previous page, skipping pages that do not apply to the plan.
    /// Returns -1 if there is no such page.
    int adjacentPageId(int id, bool forward);
    /// Returns the ID of the page to which the Next button on page `id` leads, or -1. It skips
    /// Event store for a pair that keeps its events in the database, unless that page has issues.
    int nextPageId(int id);
    /// Returns the ID of the first page that has an error or lacks a value, or beyond which the
    /// user has never gone. That is Review at the latest.
    int firstUnfinishedPageId();
    /// Returns the plan key of the next or previous issue of the current page, or of any page if
    /// the current one has none. Returns an empty string if there is no issue.
    QString adjacentIssueKey(bool forward);

    /// Starts creating the remaining pages, one for each iteration of the event loop.
    void startCreatingRemainingPages() { m_pageCreationTimer.start(); }

signals:
    void pageCreated(das::PlanPage *page);
    /// Emitted once, when startCreatingRemainingPages() has finished.
    void allPagesCreated();

private:
    Step stepForPage(int id, bool isDeployed);
    void createFirstMissingPage();

    SetupWizard &m_window;
    PlanSession &m_session;
    QList<PageEntry> m_pageEntries;
    QList<PlanPage *> m_pages; ///< The page of each entry, or nullptr if it is not created yet.
    int m_currentId = -1;
    QTimer m_pageCreationTimer;
    QString m_lastIssueMessage; ///< Identifies the issue that adjacentIssueKey() has last chosen.
};

} // namespace das
