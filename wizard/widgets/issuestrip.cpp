#include "widgets/issuestrip.h"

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

constexpr qsizetype kMaxStripRows = 3;
constexpr int kRowsOfTable = 6;   ///< that a table keeps beside more than one line
constexpr qreal kListWidth = 120; // x

/// What is seen at once of the page that the strip is on, which may scroll.
const QWidget *seenPage(const IssueStrip &strip)
{
    const QWidget *page = strip.parentWidget();
    const QWidget *around = page->parentWidget();
    const bool scrolls = around != nullptr && qobject_cast<const QAbstractScrollArea *>(
                                                  around->parentWidget()) != nullptr;
    return scrolls ? around : page;
}

} // namespace

IssueStrip::IssueStrip(PlanSession &session, QStringList prefixes, QWidget *parent)
    : QFrame(parent),
      m_session(session),
      m_prefixes(std::move(prefixes)),
      m_scroll(new QScrollArea(this))
{
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    makeBare(*m_scroll);
    m_scroll->setWidgetResizable(true);
    connect(&session, &PlanSession::planChanged, this, &IssueStrip::rebuild);
    connect(&session, &PlanSession::issuesChanged, this, &IssueStrip::rebuild);
    rebuild();
}

void IssueStrip::setPrefixes(const QStringList &prefixes)
{
    m_prefixes = prefixes;
    rebuild();
}

void IssueStrip::setFurtherIssues(const QList<Issue> &issues)
{
    if (issues.isEmpty() && m_further.isEmpty())
        return;
    m_further = issues;
    rebuild();
}

void IssueStrip::giveWayTo(QTableView &table)
{
    m_table = &table;
    setTabOrder(&table, this);
    rebuild();
}

QSize IssueStrip::sizeHint() const
{
    const int width = Grid(this).x(60);
    return {width, heightForWidth(width)};
}

QSize IssueStrip::minimumSizeHint() const
{
    return {0, Grid(this).g(2)};
}

int IssueStrip::heightForWidth(int width) const
{
    const int height = heightOfRows(width);
    if (m_table == nullptr || height == 0)
        return height;
    const QWidget *page = seenPage(*this);
    if (m_tightPage != page->size()) {
        const int end = page->height() - parentWidget()->layout()->contentsMargins().bottom();
        const int top = m_table->mapTo(page, QPoint()).y();
        const int row = m_table->verticalHeader()->defaultSectionSize();
        const int needed = m_table->horizontalHeader()->height() + kRowsOfTable * row;
        m_tightPage = end - top - height < needed ? page->size() : QSize();
    }
    return isLine() ? heightOfLine() : height;
}

bool IssueStrip::isLine() const
{
    return m_table != nullptr && m_tightPage == seenPage(*this)->size();
}

int IssueStrip::heightOfLine() const
{
    return Grid(this).g(5.0 / 3) + 4;
}

/// The strip has no layout: an item with one asks that for the height, which knows no rows.
int IssueStrip::heightOfRows(int width) const
{
    if (m_content == nullptr)
        return 0;
    const QLayout *rows = m_content->layout();
    int height = 2;
    const int count =
        std::min(rows->count(), static_cast<int>(kMaxStripRows) + (m_showsAll ? 0 : 1));
    for (int i = 0; i < count; ++i) {
        const QLayoutItem *row = rows->itemAt(i);
        height += row->hasHeightForWidth() ? row->heightForWidth(std::max(1, width - 2))
                                           : row->sizeHint().height();
    }
    if (m_showsAll)
        height += Grid(this).g(2); // the height that the line "4 more" had
    return height;
}

void IssueStrip::resizeEvent(QResizeEvent *event)
{
    QFrame::resizeEvent(event);
    if (heightForWidth(width()) != height())
        updateGeometry(); // where the table stands is known only now
    arrange();
}

void IssueStrip::arrange()
{
    const QRect inside = rect().adjusted(1, 1, -1, -1);
    m_scroll->setGeometry(inside);
    m_scroll->setVisible(!isLine());
    if (m_line != nullptr) {
        m_line->setGeometry(inside);
        m_line->setVisible(isLine());
    }
}

void IssueStrip::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    paintCard(painter, *this, rect(), palette().color(QPalette::Active, QPalette::Base));
}

/// The row that has the focus, or holds what has it; -1: none.
int IssueStrip::rowInFocus() const
{
    const QWidget *focus = QApplication::focusWidget();
    const auto isIn = [focus](const QWidget *widget) {
        return widget != nullptr && (widget == focus || widget->isAncestorOf(focus));
    };
    const int count = m_content == nullptr ? 0 : m_content->layout()->count();
    for (int i = 0; i < count; ++i) {
        if (isIn(m_content->layout()->itemAt(i)->widget()))
            return i;
    }
    return isIn(m_line) ? 0 : -1;
}

void IssueStrip::focusRow(int index) const
{
    const QLayout *rows = m_content->layout();
    if (rows->isEmpty())
        return;
    QWidget *row = isLine() ? m_line : rows->itemAt(std::min(index, rows->count() - 1))->widget();
    const auto *panel = qobject_cast<IssuePanel *>(row);
    QWidget *fix = panel == nullptr ? nullptr : panel->fixButton();
    (fix == nullptr ? row : fix)->setFocus(Qt::OtherFocusReason);
}

/// Where an issue had the focus, the one that takes its place has it then.
void IssueStrip::rebuild()
{
    const int focused = rowInFocus();
    QList<Issue> issues = m_further + m_session.issuesUnder(m_prefixes);
    if (issues.isEmpty() && m_messages.isEmpty() && m_content != nullptr)
        return;
    std::ranges::stable_sort(issues, std::ranges::greater(), &Issue::severity);
    if (issues.size() <= kMaxStripRows)
        m_showsAll = false;
    m_content = new QWidget;
    m_content->setAutoFillBackground(false);
    auto *rows = newLayout<QVBoxLayout>(m_content, 0);
    const qsizetype shown = m_showsAll ? issues.size() : std::min(issues.size(), kMaxStripRows);
    for (const Issue &issue : issues.first(shown))
        rows->addWidget(newRow(issue, rows->count() == 0 ? IssuePanel::Shape::FirstRow
                                                         : IssuePanel::Shape::Row));
    if (shown < issues.size()) {
        QPushButton *more =
            newButton(tr("%n more", nullptr, static_cast<int>(issues.size() - shown)),
                      u"moreFindingsButton"_s);
        more->setFlat(true);
        more->setFixedHeight(Grid(this).g(2));
        connect(
            more, &QPushButton::clicked, this,
            [this] {
                m_showsAll = true;
                rebuild();
            },
            Qt::QueuedConnection);
        rows->addWidget(more);
    }
    m_scroll->setVerticalScrollBarPolicy(m_showsAll ? Qt::ScrollBarAsNeeded
                                                    : Qt::ScrollBarAlwaysOff);
    m_scroll->setWidget(m_content); // deletes the rows that were there
    buildLine(issues);
    setVisible(!issues.isEmpty());
    updateGeometry();
    arrange();
    orderTabs();
    if (focused >= 0)
        focusRow(focused);
    announceNew(issues);
}

void IssueStrip::buildLine(const QList<Issue> &issues)
{
    delete m_line;
    m_line = nullptr;
    if (m_table == nullptr || issues.isEmpty())
        return;
    m_line = newRow(issues.first(), IssuePanel::Shape::Line);
    m_line->setParent(this);
    if (issues.size() < 2)
        return;
    auto *all = new ChevronButton(Qt::DownArrow);
    all->setObjectName(u"allOfPageButton"_s);
    all->setText(tr("%n issues", nullptr, static_cast<int>(issues.size())));
    connect(all, &QToolButton::clicked, this, &IssueStrip::openList);
    m_line->layout()->addWidget(all);
}

/// The others, above the line, with their buttons.
void IssueStrip::openList()
{
    if (m_list == nullptr) {
        m_list = new Popover(parentWidget());
        m_list->setObjectName(u"findingsPopover"_s);
        m_all = new IssueStrip(m_session, m_prefixes, m_list);
        m_list->addColumn(tr("Issues on this page"))->addWidget(m_all);
        connect(m_all, &IssueStrip::activated, m_list, &Popover::closeAndReturnFocus);
        connect(m_all, &IssueStrip::activated, this, &IssueStrip::activated);
        connect(m_all, &IssueStrip::fixed, m_list, &Popover::closeAndReturnFocus);
        connect(m_all, &IssueStrip::fixed, this, &IssueStrip::fixed);
    }
    m_all->m_showsAll = true;
    m_all->setFurtherIssues(m_further);
    m_list->openAt(this, Grid(this).x(kListWidth));
}

/// New rows would be the last stops of the window: they follow the strip, which is none itself.
void IssueStrip::orderTabs()
{
    QWidget *last = this;
    for (QWidget *widget : findChildren<QWidget *>()) {
        if (widget->focusPolicy() == Qt::NoFocus)
            continue;
        setTabOrder(last, widget);
        last = widget;
    }
}

void IssueStrip::announceNew(const QList<Issue> &issues)
{
    QStringList messages;
    for (const Issue &issue : issues) {
        messages.append(issue.message);
        if (!m_messages.contains(issue.message))
            announce(*this, issue.message);
    }
    m_messages = messages;
}

IssuePanel *IssueStrip::newRow(const Issue &issue, IssuePanel::Shape shape)
{
    auto *row = new IssuePanel(issue, shape);
    row->setActivation([this, where = issue.where] { emit activated(where); });
    if (row->fixButton() == nullptr)
        return row;
    // Queued: the fix changes the plan, which deletes this row with its button.
    connect(
        row->fixButton(), &QPushButton::clicked, this,
        [this, issue] {
            m_session.applyFix(issue);
            const bool isNextFix =
                rowInFocus() >= 0 && qobject_cast<QPushButton *>(QApplication::focusWidget());
            if (!isNextFix)
                emit fixed(issue.where);
        },
        Qt::QueuedConnection);
    return row;
}

} // namespace das
