#include "widgets/issuestrip.h"

#include "look/colours.h"
#include "widgets/chevronbutton.h"
#include "widgets/controls.h"
#include "widgets/popover.h"
#include "widgets/screenreader.h"

#include <QApplication>
#include <QHeaderView>
#include <QPainter>
#include <QPushButton>
#include <QScrollArea>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxVisibleIssues = 3;
/// If fewer table rows than this would be visible, the issue list below the table collapses to one
/// line.
constexpr int kMinVisibleTableRows = 6;
constexpr qreal kPopoverWidthChars = 120;

/// Returns the widget that determines how much space is visible: the viewport if `strip` is inside
/// a scroll area, otherwise the parent of `strip`.
const QWidget *enclosingViewportOrParent(const IssueStrip &strip)
{
    const QWidget *page = strip.parentWidget();
    const QWidget *pageParent = page->parentWidget();
    const bool isInScrollArea = pageParent != nullptr && qobject_cast<const QAbstractScrollArea *>(
                                                             pageParent->parentWidget()) != nullptr;
    return isInScrollArea ? pageParent : page;
}

} // namespace

IssueStrip::IssueStrip(PlanSession &session, QStringList settingPathPrefixes, QWidget *parent)
    : QFrame(parent),
      m_session(session),
      m_settingPathPrefixes(std::move(settingPathPrefixes)),
      m_scrollArea(new QScrollArea(this))
{
    QSizePolicy fixedHeightPolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    fixedHeightPolicy.setHeightForWidth(true);
    setSizePolicy(fixedHeightPolicy);
    makeScrollAreaFrameless(*m_scrollArea);
    m_scrollArea->setWidgetResizable(true);
    connect(&session, &PlanSession::planChanged, this, &IssueStrip::rebuildRows);
    connect(&session, &PlanSession::issuesChanged, this, &IssueStrip::rebuildRows);
    rebuildRows();
}

void IssueStrip::setSettingPathPrefixes(const QStringList &settingPathPrefixes)
{
    m_settingPathPrefixes = settingPathPrefixes;
    rebuildRows();
}

void IssueStrip::collapseToMakeRoomFor(QTableView &table)
{
    m_table = &table;
    setTabOrder(&table, this);
    rebuildRows();
}

QSize IssueStrip::sizeHint() const
{
    const int width = Grid(this).chars(60);
    return {width, heightForWidth(width)};
}

QSize IssueStrip::minimumSizeHint() const
{
    return {0, Grid(this).lines(2)};
}

int IssueStrip::heightForWidth(int width) const
{
    const int height = expandedHeight(width);
    if (m_table == nullptr || height == 0)
        return height;
    const QWidget *page = enclosingViewportOrParent(*this);
    if (m_pageSizeAtCollapse != page->size()) {
        const int pageBottom =
            page->height() - parentWidget()->layout()->contentsMargins().bottom();
        const int tableTop = m_table->mapTo(page, QPoint()).y();
        const int rowHeight = m_table->verticalHeader()->defaultSectionSize();
        const int minTableHeight =
            m_table->horizontalHeader()->height() + kMinVisibleTableRows * rowHeight;
        m_pageSizeAtCollapse =
            pageBottom - tableTop - height < minTableHeight ? page->size() : QSize();
    }
    return isCollapsed() ? collapsedHeight() : height;
}

bool IssueStrip::isCollapsed() const
{
    return m_table != nullptr && m_pageSizeAtCollapse == enclosingViewportOrParent(*this)->size();
}

int IssueStrip::collapsedHeight() const
{
    return Grid(this).controlHeight() + 4;
}

/// Returns the height in pixels of the issue list when it is not collapsed. This widget has no
/// QLayout and adds up its row heights itself, because Qt ignores the heightForWidth() of a widget
/// that has a layout.
int IssueStrip::expandedHeight(int width) const
{
    if (m_rowsWidget == nullptr)
        return 0;
    const QLayout *rowsLayout = m_rowsWidget->layout();
    int height = 2;
    const int count = std::min(rowsLayout->count(),
                               static_cast<int>(kMaxVisibleIssues) + (m_showsAllIssues ? 0 : 1));
    for (int i = 0; i < count; ++i) {
        const QLayoutItem *row = rowsLayout->itemAt(i);
        height += row->hasHeightForWidth() ? row->heightForWidth(std::max(1, width - 2))
                                           : row->sizeHint().height();
    }
    if (m_showsAllIssues)
        // The user has clicked the button that shows all issues, such as "4 more", and the button
        // is gone. Add its height anyway, so that the click does not shrink the list.
        height += Grid(this).lines(2);
    return height;
}

void IssueStrip::resizeEvent(QResizeEvent *event)
{
    QFrame::resizeEvent(event);
    if (heightForWidth(width()) != height())
        // Make the parent layout call heightForWidth() again. The result depends on the space left
        // for the table above this list, which is known only after the first layout pass.
        updateGeometry();
    layOutChildren();
}

void IssueStrip::layOutChildren()
{
    const QRect innerRect = rect().adjusted(1, 1, -1, -1);
    m_scrollArea->setGeometry(innerRect);
    m_scrollArea->setVisible(!isCollapsed());
    if (m_collapsedRow != nullptr) {
        m_collapsedRow->setGeometry(innerRect);
        m_collapsedRow->setVisible(isCollapsed());
    }
}

void IssueStrip::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    // The frame is square like that of a table, because the rows would cover rounded corners.
    painter.setPen(hairlineColour(palette()));
    painter.drawRect(rect().adjusted(0, 0, -1, -1));
}

/// Returns the index of the row that contains the keyboard focus, or -1 if no row does.
int IssueStrip::focusedRowIndex() const
{
    const QWidget *focusedWidget = QApplication::focusWidget();
    const auto containsFocus = [focusedWidget](const QWidget *widget) {
        return widget != nullptr &&
               (widget == focusedWidget || widget->isAncestorOf(focusedWidget));
    };
    const int count = m_rowsWidget == nullptr ? 0 : m_rowsWidget->layout()->count();
    for (int i = 0; i < count; ++i) {
        if (containsFocus(m_rowsWidget->layout()->itemAt(i)->widget()))
            return i;
    }
    return containsFocus(m_collapsedRow) ? 0 : -1;
}

void IssueStrip::focusRow(int index) const
{
    const QLayout *rows = m_rowsWidget->layout();
    if (rows->isEmpty())
        return;
    QWidget *row =
        isCollapsed() ? m_collapsedRow : rows->itemAt(std::min(index, rows->count() - 1))->widget();
    const auto *panel = qobject_cast<IssuePanel *>(row);
    QWidget *fixButton = panel == nullptr ? nullptr : panel->fixButton();
    (fixButton == nullptr ? row : fixButton)->setFocus(Qt::OtherFocusReason);
}

/// Recreates the row widgets. The keyboard focus stays at the same row number.
void IssueStrip::rebuildRows()
{
    const int focusedRow = focusedRowIndex();
    QList<Issue> issues = m_session.issuesForSettings(m_settingPathPrefixes);
    if (issues.isEmpty() && m_announcedMessages.isEmpty() && m_rowsWidget != nullptr)
        return;
    std::ranges::stable_sort(issues, std::ranges::greater(), &Issue::severity);
    if (issues.size() <= kMaxVisibleIssues)
        m_showsAllIssues = false;
    m_rowsWidget = new QWidget;
    m_rowsWidget->setAutoFillBackground(false);
    auto *rows = newLayout<QVBoxLayout>(m_rowsWidget, 0);
    const qsizetype visibleIssueCount =
        m_showsAllIssues ? issues.size() : std::min(issues.size(), kMaxVisibleIssues);
    for (const Issue &issue : issues.first(visibleIssueCount))
        rows->addWidget(newIssueRow(issue, rows->count() == 0 ? IssuePanel::Appearance::FirstRow
                                                              : IssuePanel::Appearance::Row));
    if (visibleIssueCount < issues.size()) {
        QPushButton *showMoreButton =
            newButton(tr("%n more", nullptr, static_cast<int>(issues.size() - visibleIssueCount)),
                      u"moreFindingsButton"_s);
        showMoreButton->setFlat(true);
        showMoreButton->setFixedHeight(Grid(this).lines(2));
        connect(
            showMoreButton, &QPushButton::clicked, this,
            [this] {
                m_showsAllIssues = true;
                rebuildRows();
            },
            Qt::QueuedConnection);
        rows->addWidget(showMoreButton);
    }
    m_scrollArea->setVerticalScrollBarPolicy(m_showsAllIssues ? Qt::ScrollBarAsNeeded
                                                              : Qt::ScrollBarAlwaysOff);
    m_scrollArea->setWidget(m_rowsWidget); // QScrollArea::setWidget() deletes the previous rows.
    buildCollapsedRow(issues);
    setVisible(!issues.isEmpty());
    updateGeometry();
    layOutChildren();
    updateTabOrder();
    if (focusedRow >= 0)
        focusRow(focusedRow);
    announceNewIssues(issues);
}

void IssueStrip::buildCollapsedRow(const QList<Issue> &issues)
{
    delete m_collapsedRow;
    m_collapsedRow = nullptr;
    if (m_table == nullptr || issues.isEmpty())
        return;
    m_collapsedRow = newIssueRow(issues.first(), IssuePanel::Appearance::ElidedLine);
    m_collapsedRow->setParent(this);
    if (issues.size() < 2)
        return;
    auto *showAllButton = new ChevronButton(Qt::DownArrow);
    showAllButton->setObjectName(u"allOfPageButton"_s);
    showAllButton->setText(tr("%n issues", nullptr, static_cast<int>(issues.size())));
    connect(showAllButton, &QToolButton::clicked, this, &IssueStrip::openIssuePopover);
    m_collapsedRow->layout()->addWidget(showAllButton);
}

/// Opens a popover that lists all issues. It is used when the list is collapsed to one line.
void IssueStrip::openIssuePopover()
{
    if (m_popover == nullptr) {
        m_popover = new Popover(parentWidget());
        m_popover->setObjectName(u"findingsPopover"_s);
        m_issueListInPopover = new IssueStrip(m_session, m_settingPathPrefixes, m_popover);
        m_popover->createTitledLayout(tr("Issues on this page"))->addWidget(m_issueListInPopover);
        connect(m_issueListInPopover, &IssueStrip::issueActivated, m_popover,
                &Popover::closeAndReturnFocus);
        connect(m_issueListInPopover, &IssueStrip::issueActivated, this,
                &IssueStrip::issueActivated);
        connect(m_issueListInPopover, &IssueStrip::fixApplied, m_popover,
                &Popover::closeAndReturnFocus);
        connect(m_issueListInPopover, &IssueStrip::fixApplied, this, &IssueStrip::fixApplied);
    }
    m_issueListInPopover->m_showsAllIssues = true;
    m_popover->openAt(this, Grid(this).chars(kPopoverWidthChars));
}

/// Moves the rows directly after the strip in the tab order. Qt would otherwise put newly created
/// widgets at the end of the window's tab order.
void IssueStrip::updateTabOrder()
{
    QWidget *previousTabStop = this;
    for (QWidget *widget : findChildren<QWidget *>()) {
        if (widget->focusPolicy() == Qt::NoFocus)
            continue;
        setTabOrder(previousTabStop, widget);
        previousTabStop = widget;
    }
}

void IssueStrip::announceNewIssues(const QList<Issue> &issues)
{
    QStringList currentMessages;
    for (const Issue &issue : issues) {
        currentMessages.append(issue.message);
        if (!m_announcedMessages.contains(issue.message))
            announce(*this, issue.message);
    }
    m_announcedMessages = currentMessages;
}

IssuePanel *IssueStrip::newIssueRow(const Issue &issue, IssuePanel::Appearance appearance)
{
    auto *row = new IssuePanel(issue, appearance);
    row->setActivationHandler([this, planKey = issue.where] { emit issueActivated(planKey); });
    if (row->fixButton() == nullptr)
        return row;
    // Queue the connection, because applying the fix rebuilds the strip and deletes this button.
    connect(
        row->fixButton(), &QPushButton::clicked, this,
        [this, issue] {
            m_session.applyFix(issue);
            const bool isAnotherFixButtonFocused =
                focusedRowIndex() >= 0 && qobject_cast<QPushButton *>(QApplication::focusWidget());
            if (!isAnotherFixButtonFocused)
                emit fixApplied(issue.where);
        },
        Qt::QueuedConnection);
    return row;
}

} // namespace das
