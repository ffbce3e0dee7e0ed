#include "widgets/checklist.h"

#include "look/colours.h"
#include "look/icons.h"
#include "steps/stepstatus.h"
#include "support/text.h"
#include "widgets/controls.h"
#include "widgets/pagebody.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"
#include "widgets/wrappingrow.h"

#include <QPainter>
#include <QPushButton>
#include <QStyle>

namespace das {

namespace {

using State = CheckRow::State;

/// Removes `widget` from the window at once, and deletes it after the event that it may be
/// handling.
void discard(QWidget &widget)
{
    widget.setParent(nullptr);
    // A layout shows a new widget with a queued call, which would now open it as a window.
    widget.hide();
    widget.deleteLater();
}

/// Returns the row as a screen reader reads it. The words replace the icon.
QString spokenText(const CheckRow &row)
{
    QString title = row.title;
    if (row.state == State::Warning)
        title = CheckList::tr("Warning: %1").arg(title);
    else if (row.state == State::Error)
        title = CheckList::tr("Error: %1").arg(title);
    return (withFullStop(title) + u' ' + row.detail).trimmed();
}

} // namespace

CheckRow::State checkState(Severity severity)
{
    if (severity == Severity::Hint)
        return State::Hint;
    return severity == Severity::Warning ? State::Warning : State::Error;
}

QString checkIconName(CheckRow::State state)
{
    switch (state) {
    case State::Passed:
        return u"ok"_s;
    case State::Running:
        return u"running"_s;
    case State::NotChecked:
        return u"todo"_s;
    case State::Hint:
        return severityIconName(Severity::Hint);
    case State::Warning:
        return severityIconName(Severity::Warning);
    case State::Error:
        break;
    }
    return severityIconName(Severity::Error);
}

class CheckList::RowWidget : public QWidget {
public:
    explicit RowWidget(CheckList *list) : QWidget(list)
    {
        auto *layout = newLayout<QHBoxLayout>(this, 4.0 / 9);
        layout->addWidget(m_icon, 0, Qt::AlignTop);
        layout->addLayout(m_column, 1);
        m_title->setUsesSecondaryColour(false);
        for (SecondaryLabel *label : {m_title, m_detail}) {
            // A long path must not widen the list.
            QSizePolicy policy = label->sizePolicy();
            policy.setHorizontalPolicy(QSizePolicy::Ignored);
            label->setSizePolicy(policy);
            // A label would otherwise follow the direction of its own text, such as a host name.
            label->setAlignment(QStyle::visualAlignment(layoutDirection(), Qt::AlignLeft));
            m_column->addWidget(label);
        }
        m_detail->setTextInteractionFlags(Qt::TextSelectableByMouse);
        m_detail->setFocusPolicy(Qt::NoFocus);
        m_buttonLayout->setAlignment(Qt::AlignLeading);
        m_column->addLayout(m_buttonLayout);
    }

    void display(const CheckRow &row)
    {
        if (row.field != m_row.field) {
            releaseField();
            if (row.field != nullptr) {
                m_column->insertWidget(2, row.field);
                row.field->show();
            }
        }
        m_row = row;
        setObjectName(row.id);
        setAccessibleName(spokenText(row));
        const Grid grid(this);
        const int margin = grid.lines(row.isProblem() ? 4.0 / 9 : 1.0 / 6);
        setContentsMargins(grid.lines(4.0 / 9), margin, grid.lines(4.0 / 9), margin);
        m_icon->setIcon(checkIconName(row.state));
        m_title->setFont(scaledFont(font(), 1, row.isProblem() ? QFont::DemiBold : QFont::Normal));
        m_title->setText(row.title);
        m_detail->setUsesSecondaryColour(!row.isProblem());
        m_detail->setFontScale(row.isProblem() ? 1 : 0.92);
        m_detail->setText(row.detail);
        m_detail->setHidden(row.detail.isEmpty());
        displayActions();
        update();
    }

    /// Hides the row's field and returns it to the list, unless another row has taken it.
    void releaseField()
    {
        if (m_row.field == nullptr || m_row.field->parentWidget() != this)
            return;
        m_row.field->setParent(parentWidget());
        m_row.field->hide();
    }

    /// Returns the focusable widgets of the row, in their visual order.
    QList<QWidget *> tabStops() const
    {
        QList<QWidget *> stops;
        if (m_row.field != nullptr) {
            stops = tabStopsIn(*m_row.field);
            if (stops.isEmpty())
                stops.append(m_row.field);
        }
        for (QPushButton *button : m_buttons)
            stops.append(button);
        return stops;
    }

protected:
    void paintEvent(QPaintEvent * /*event*/) override
    {
        if (!m_row.isProblem())
            return;
        const Severity severity = m_row.state == State::Error ? Severity::Error : Severity::Warning;
        fillBox(*this, severityBackgroundColour(severity, palette()));
    }

private:
    void displayActions()
    {
        while (m_buttons.size() > m_row.actions.size())
            discard(*m_buttons.takeLast());
        while (m_buttons.size() < m_row.actions.size())
            addButton();
        for (qsizetype i = 0; i < m_buttons.size(); ++i) {
            setFixButtonText(*m_buttons[i], m_row.actions[i].text);
            m_buttons[i]->setObjectName(m_row.actions[i].objectName);
            m_buttons[i]->setAccessibleDescription(m_row.title);
            m_buttons[i]->setFlat(i > 0 || !m_row.isProblem());
        }
        const bool hasOutlinedButton = m_row.isProblem() && !m_buttons.isEmpty();
        m_buttonLayout->setContentsMargins(0, hasOutlinedButton ? Grid(this).lines(1.0 / 4) : 0, 0,
                                           0);
    }

    void addButton()
    {
        QPushButton *button = newButton({}, {});
        connect(button, &QPushButton::clicked, this, [this, index = m_buttons.size()] {
            // The function is copied, because it may replace the rows.
            const std::function<void()> trigger = m_row.actions[index].trigger;
            trigger();
        });
        m_buttonLayout->addWidget(button, 0, Qt::AlignLeading);
        button->show(); // The layout would show it later than the row's new text.
        m_buttons.append(button);
    }

    CheckRow m_row;
    StateIcon *m_icon = new StateIcon;
    SecondaryLabel *m_title = new SecondaryLabel;
    SecondaryLabel *m_detail = new SecondaryLabel;
    QVBoxLayout *m_column = newLayout<QVBoxLayout>(nullptr, 1.0 / 12);
    WrappingRow *m_buttonLayout = new WrappingRow(1.0 / 4);
    QList<QPushButton *> m_buttons;
};

CheckList::CheckList(const QString &objectName, const QString &accessibleName)
    : m_layout(newLayout<QVBoxLayout>(this, 1.0 / 4))
{
    setObjectName(objectName);
    setAccessibleName(accessibleName);
    setFocusPolicy(Qt::TabFocus);
    setContentsMargins(2, 2, 2, 2); // The rows must not cover the frame that shows the focus.
}

void CheckList::setRows(const QList<CheckRow> &rows)
{
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    m_rows = rows;
    QHash<QString, RowWidget *> unusedWidgets = std::exchange(m_rowWidgets, {});
    QStringList spokenRows;
    QWidget *previousTabStop = this;
    for (int i = 0; const CheckRow &row : std::as_const(m_rows)) {
        RowWidget *widget = unusedWidgets.take(row.id);
        if (widget == nullptr)
            widget = new RowWidget(this);
        Q_ASSERT(!m_rowWidgets.contains(row.id));
        m_rowWidgets.insert(row.id, widget);
        widget->display(row);
        if (m_layout->indexOf(widget) != i) {
            m_layout->removeWidget(widget);
            m_layout->insertWidget(i, widget);
        }
        widget->show();
        for (QWidget *tabStop : widget->tabStops())
            setTabOrder(std::exchange(previousTabStop, tabStop), tabStop);
        spokenRows.append(widget->accessibleName());
        ++i;
    }
    for (RowWidget *widget : std::as_const(unusedWidgets)) {
        widget->releaseField();
        discard(*widget);
    }
    if (hadFocus && !isAncestorOf(QApplication::focusWidget()))
        setFocus();
    setAccessibleDescription(spokenRows.join(u' '));
}

void CheckList::paintEvent(QPaintEvent * /*event*/)
{
    if (!hasFocus() || !window()->testAttribute(Qt::WA_KeyboardFocusChange))
        return;
    QPainter painter(this);
    paintCard(painter, *this, rect(), Qt::transparent, true);
}

CheckPanel::CheckPanel(const QString &title, const QString &objectName, QPushButton *button)
    : m_list(new CheckList(objectName, title)),
      m_statusLabel(new SecondaryLabel)
{
    const Grid grid(this);
    const int inset = grid.lines(4.0 / 9);
    auto *layout = newLayout<QVBoxLayout>(this, 4.0 / 9);
    layout->setContentsMargins(inset, grid.lines(3.0 / 4), inset, inset);
    QLabel *heading = newHeading(title, 1.15);
    heading->setContentsMargins(inset, 0, inset, 0);
    heading->setWordWrap(true);
    layout->addWidget(heading);
    auto *body = new PageBody;
    body->contentLayout()->addWidget(m_list);
    body->contentLayout()->addStretch();
    layout->addWidget(body, 1);
    auto *lastLine = newLayout<QHBoxLayout>();
    lastLine->setContentsMargins(inset, 0, inset, 0);
    m_statusLabel->setObjectName(objectName + u"Status"_s);
    m_statusLabel->setFontScale(0.9);
    lastLine->addWidget(m_statusLabel, 1);
    lastLine->addWidget(button);
    layout->addLayout(lastLine);
}

void CheckPanel::setStatus(const QString &text)
{
    m_statusLabel->setText(text);
}

QSize CheckPanel::sizeHint() const
{
    const Grid grid(this);
    return {grid.lines(15), grid.lines(14.5)};
}

QSize CheckPanel::minimumSizeHint() const
{
    const Grid grid(this);
    return {grid.lines(13), grid.lines(10)};
}

void CheckPanel::paintEvent(QPaintEvent * /*event*/)
{
    fillBox(*this, panelColour(palette()));
}

} // namespace das
