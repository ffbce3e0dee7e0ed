#include "widgets/issuestrip.h"

#include "look/colours.h"
#include "widgets/controls.h"
#include "widgets/screenreader.h"

#include <QApplication>
#include <QHeaderView>
#include <QPainter>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>

namespace das {

namespace {

constexpr qsizetype kMaxVisibleIssues = 3;

} // namespace

IssueStrip::IssueStrip(PlanSession &session, QStringList settingPathPrefixes, QWidget *parent)
    : QFrame(parent),
      m_session(session),
      m_settingPathPrefixes(std::move(settingPathPrefixes))
{
    newLayout<QVBoxLayout>(this)->setContentsMargins(1, 1, 1, 1); // Leave room for the frame.
    connect(&session, &PlanSession::planChanged, this, &IssueStrip::rebuildRows);
    connect(&session, &PlanSession::issuesChanged, this, &IssueStrip::rebuildRows);
    rebuildRows();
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
    return -1;
}

void IssueStrip::focusRow(int index) const
{
    const QLayout *rows = m_rowsWidget->layout();
    if (rows->isEmpty())
        return;
    QWidget *row = rows->itemAt(std::min(index, rows->count() - 1))->widget();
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
    delete std::exchange(m_rowsWidget, new QWidget);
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
    layout()->addWidget(m_rowsWidget);
    m_rowsWidget->show();
    setVisible(!issues.isEmpty());
    updateTabOrder();
    if (focusedRow >= 0)
        focusRow(focusedRow);
    announceNewIssues(issues);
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
