#include "window/allissues.h"

#include "page/planpage.h"
#include "widgets/controls.h"
#include "widgets/issuesview.h"
#include "window/wizardpages.h"

#include <QApplication>
#include <QEvent>

namespace das {

namespace {

constexpr qreal kIssuesPopoverWidthChars = 84;
constexpr qreal kIssuesPopoverHeightLines = 18;

} // namespace

AllIssues::AllIssues(WizardPages &pages, QWidget *window)
    : Popover(window),
      m_pages(pages),
      m_issuesView(new IssuesView(u"allFindingsList"_s, tr("Plan issues")))
{
    setObjectName(u"allFindings"_s);
    m_issuesView->setFrameShape(QFrame::NoFrame);
    m_issuesView->setMinimumHeight(Grid(this).lines(kIssuesPopoverHeightLines));
    newLayout<QVBoxLayout>(content())->addWidget(m_issuesView);
    connect(m_issuesView, &IssuesView::chosen, this, [this](const QString &settingPath) {
        hide();
        emit issueChosen(settingPath);
    });
    connect(m_issuesView, &QListView::clicked, m_issuesView, &QListView::activated);
}

void AllIssues::togglePopover(QWidget *anchor)
{
    if (isVisible())
        return closeAndReturnFocus();
    QList<IssueRow> rows;
    for (const PlanPage *page : m_pages.ensureAllPages()) {
        const QList<Issue> issues = page->pageIssues();
        if (!issues.isEmpty())
            rows.append({.title = page->heading()});
        for (const Issue &issue : issues)
            rows.append(toIssueRow(issue));
    }
    m_issuesView->setRows(rows);
    m_issuesView->selectFirstIssue();
    openAt(anchor, Grid(this).chars(kIssuesPopoverWidthChars));
    m_anchor = anchor;
    qApp->installEventFilter(this);
}

void AllIssues::activateAdjacentIssue(const PlanPage &currentPage, bool forward)
{
    QList<Issue> issues = currentPage.pageIssues();
    if (issues.isEmpty()) {
        for (const PlanPage *page : m_pages.ensureAllPages())
            issues.append(page->pageIssues());
    }
    const qsizetype count = issues.size();
    if (count == 0)
        return;
    const auto lastChosenIssue =
        std::ranges::find(issues, m_lastChosenIssueMessage, &Issue::message);
    qsizetype nextIndex = forward ? 0 : count - 1;
    if (lastChosenIssue != issues.end())
        nextIndex = (lastChosenIssue - issues.begin() + (forward ? 1 : count - 1)) % count;
    m_lastChosenIssueMessage = issues[nextIndex].message;
    emit issueChosen(issues[nextIndex].where);
}

bool AllIssues::eventFilter(QObject *watched, QEvent *event)
{
    const auto *clickedWidget = event->type() == QEvent::MouseButtonPress
                                    ? qobject_cast<const QWidget *>(watched)
                                    : nullptr;
    if (clickedWidget != nullptr && clickedWidget != this && clickedWidget != m_anchor &&
        !isAncestorOf(clickedWidget))
        hide();
    return Popover::eventFilter(watched, event);
}

void AllIssues::hideEvent(QHideEvent *event)
{
    qApp->removeEventFilter(this);
    Popover::hideEvent(event);
}

} // namespace das
