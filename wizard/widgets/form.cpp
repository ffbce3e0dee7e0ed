#include "widgets/form.h"

#include "plan/databases.h"
#include "widgets/controls.h"

#include <QLabel>
#include <QScrollBar>
#include <QVBoxLayout>

using namespace std::chrono_literals;

namespace das {

namespace {

/// The widths of the column of labels, in x: as the longest label needs it.
constexpr qreal kNarrowestLabels = 17;
constexpr qreal kWidestLabels = 32;
constexpr qreal kWidestForm = 64; ///< in G

} // namespace

Form::Form(PlanSession &session, QWidget *parent) : QScrollArea(parent), m_session(session)
{
    makeBare(*this);
    setWidgetResizable(true);
    auto *content = new QWidget;
    m_rowsLayout = newLayout<QVBoxLayout>(content, 2.0 / 5);
    m_rowsLayout->addStretch();
    content->setMaximumWidth(Grid(this).g(kWidestForm));
    setWidget(content);
    content->setAutoFillBackground(false);
    m_delay.setSingleShot(true);
    m_delay.setInterval(300ms);
    connect(&m_delay, &QTimer::timeout, this, &Form::showIssues);
    connect(&session, &PlanSession::planChanged, this, &Form::planWasTypedIn);
}

FormRow *Form::addRow()
{
    auto *row = new FormRow(*this);
    m_rows.append(row);
    addWidget(row);
    return row;
}

/// The labels of all rows have one width, so that the fields stand in a column.
int Form::labelColumn() const
{
    const Grid grid(this);
    return qBound(grid.x(kNarrowestLabels), m_widestLabel, grid.x(kWidestLabels)) + grid.g(2.0 / 3);
}

void Form::labelAdded(const QLabel &label)
{
    const int width = label.sizeHint().width();
    if (width <= m_widestLabel)
        return;
    m_widestLabel = width;
    for (FormRow *row : std::as_const(m_rows))
        row->applyGrid();
}

QLabel *Form::addHeading(const QString &text)
{
    QLabel *label = newHeading(text);
    label->setContentsMargins(0, Grid(this).g(3.0 / 5), 0, 0);
    addWidget(label);
    return label;
}

void Form::addWidget(QWidget *widget, int stretch)
{
    m_rowsLayout->insertWidget(m_rowsLayout->count() - 1, widget, stretch);
}

void Form::addLayout(QLayout *layout)
{
    m_rowsLayout->insertLayout(m_rowsLayout->count() - 1, layout);
}

void Form::addGap()
{
    m_rowsLayout->insertSpacing(m_rowsLayout->count() - 1, Grid(this).g(3.0 / 5));
}

void Form::load(const ClusterPlan &plan)
{
    m_isLoading = true;
    for (FormRow *row : std::as_const(m_rows))
        row->load(plan);
    m_isLoading = false;
    showIssues();
}

bool Form::focusField(const QString &where)
{
    for (QString key = whereOf(where); !key.isEmpty(); key = key.section(u'/', 0, -2)) {
        for (const FormRow *row : std::as_const(m_rows)) {
            QWidget *field = row->fieldOf(key);
            if (field == nullptr || !field->isVisibleTo(this))
                continue;
            ensureWidgetVisible(field);
            field->setFocus(Qt::OtherFocusReason);
            return true;
        }
    }
    return false;
}

QString Form::keyOf(const QString &where) const
{
    const QString star = connectionKey({});
    return m_connection.isEmpty() || !where.startsWith(star)
               ? where
               : u"connections/%1/"_s.arg(m_connection) + where.sliced(star.size());
}

QString Form::whereOf(const QString &key) const
{
    if (m_connection.isEmpty())
        return withStar(m_session.plan(), key);
    const QString own = u"connections/%1/"_s.arg(m_connection);
    return key.startsWith(own) ? connectionKey({}) + key.sliced(own.size()) : key;
}

void Form::scrollTo(QWidget *widget)
{
    QTimer::singleShot(0, widget, [this, widget] {
        m_rowsLayout->activate();
        QApplication::sendPostedEvents(this->widget(), QEvent::LayoutRequest);
        const QRect place(widget->mapTo(this->widget(), QPoint()), widget->size());
        ensureVisible(place.left(), place.bottom(), 0, 1);
        ensureVisible(place.left(), place.top(), 0, 0); // where it is higher than the form
    });
}

QSize Form::minimumSizeHint() const
{
    // The width of what it holds, so that nothing is ever cut at a side.
    const int width = widget()->minimumSizeHint().width() + verticalScrollBar()->sizeHint().width();
    return {width, Grid(this).g(4)};
}

void Form::planWasTypedIn()
{
    if (m_isLoading || !isVisible())
        return;
    for (FormRow *row : std::as_const(m_rows))
        row->showIssues(issues(), true);
    m_delay.start();
}

QList<Issue> Form::issues() const
{
    QList<Issue> issues = m_session.issues();
    if (m_isElsewhere)
        issues.removeIf(m_isElsewhere);
    for (Issue &issue : issues)
        issue.where = whereOf(issue.where);
    return issues;
}

void Form::showIssues()
{
    m_delay.stop();
    for (FormRow *row : std::as_const(m_rows))
        row->showIssues(issues(), false);
}

} // namespace das
