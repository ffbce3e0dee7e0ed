#include "frame/widgets/checklist.h"

#include "frame/look/colours.h"
#include "frame/look/icons.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/pagebody.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/stateicon.h"
#include "frame/widgets/wrappingrow.h"

#include <QPainter>
#include <QPushButton>
#include <QStyle>

namespace das {

namespace {

/// Removes `widget` from the window at once, and deletes it after the event that it may be
/// handling.
void discard(QWidget &widget)
{
    widget.setParent(nullptr);
    // A layout shows a new widget with a queued call, which would now open it as a window.
    widget.hide();
    widget.deleteLater();
}

/// A button in a row. As a link, it is no larger than its text, so that it lines up with the text
/// above it.
class RowButton : public QPushButton {
public:
    RowButton() { setAutoDefault(false); }

    QSize sizeHint() const override
    {
        if (!isFlat())
            return QPushButton::sizeHint();
        constexpr int kRoomForFocusRing = 4;
        return fontMetrics().size(Qt::TextShowMnemonic, text()) +
               QSize(kRoomForFocusRing, kRoomForFocusRing);
    }

    /// Sets the text. Do not call setText(), which holds the text with its current line breaks.
    void setLabel(const QString &label)
    {
        setFixButtonText(*this, label);
        m_label = text();
        setAccessibleName(withoutMnemonic(m_label));
    }

    /// Continues the text on further lines if the button would be wider than `width` pixels.
    void wrapToWidth(int width)
    {
        const int padding = sizeHint().width() - textWidth(text());
        const bool fits = textWidth(m_label) + padding <= width;
        setText(fits ? m_label : withLineBreaks(m_label, font(), width - padding));
    }

private:
    int textWidth(const QString &lines) const
    {
        return fontMetrics().size(Qt::TextShowMnemonic, lines).width();
    }

    QString m_label;
};

} // namespace

QString spokenText(const CheckRow &row)
{
    QString title = row.title;
    if (row.state == State::Warning)
        title = CheckList::tr("Warning: %1").arg(title);
    else if (row.state == State::Error)
        title = CheckList::tr("Error: %1").arg(title);
    QStringList sentences{withFullStop(title), row.detail};
    for (const Chip &chip : row.chips)
        sentences.append(withFullStop(chip.text));
    sentences.removeAll({});
    return sentences.join(u' ');
}

class CheckList::RowWidget : public QWidget {
public:
    explicit RowWidget(CheckList *list)
        : QWidget(list),
          m_isFramed(list->isFramed()),
          m_isForm(list->m_appearance == Appearance::Form),
          m_isWide(list->m_appearance != Appearance::Narrow)
    {
        auto *layout = newLayout<QHBoxLayout>(this, m_isFramed ? 3.0 / 4 : 4.0 / 9);
        layout->addWidget(m_icon, 0, m_isFramed ? Qt::AlignVCenter : Qt::AlignTop);
        layout->addLayout(m_column, 3);
        layout->addWidget(m_chips, 2);
        if (m_isFramed) {
            m_icon->setIconSize(Grid(this).lines(5.0 / 4));
            m_column->setAlignment(Qt::AlignVCenter); // The chips can make the row taller.
        }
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
        if (m_isWide)
            layout->addLayout(m_buttonLayout);
        else
            m_column->addLayout(m_buttonLayout);
    }

    /// Shows `row`, with `number` in place of its icon unless that is 0.
    void display(const CheckRow &row, int number)
    {
        if (row.field != m_row.field) {
            releaseField();
            if (row.field != nullptr)
                placeField(*row.field);
        }
        if (row.hasChipsBelow != m_row.hasChipsBelow)
            placeChips(row.hasChipsBelow);
        m_row = row;
        m_number = number;
        setObjectName(row.id);
        setAccessibleName(spokenText(row));
        const Grid grid(this);
        const int margin = grid.lines(row.isProblem() || m_isFramed ? 4.0 / 9 : 1.0 / 6);
        const int sideMargin = grid.lines(m_isFramed ? 3.0 / 4 : 4.0 / 9);
        setContentsMargins(sideMargin, margin, sideMargin, margin);
        const QString iconName = row.icon.isEmpty() ? stateIconName(row.state) : row.icon;
        m_icon->setIcon(number == 0 ? iconName : QString());
        const bool isBold = row.isProblem() || m_isFramed;
        m_title->setFont(scaledFont(font(), 1, isBold ? QFont::DemiBold : QFont::Normal));
        m_title->setText(row.title);
        m_detail->setUsesSecondaryColour(!row.isProblem());
        m_detail->setFontScale(isBold ? 1 : 0.92);
        m_detail->setText(row.detail);
        m_detail->setHidden(row.detail.isEmpty());
        m_chips->setChips(row.chips);
        m_chips->setHidden(row.chips.isEmpty());
        displayActions();
        update();
    }

    /// Returns no minimum width. If a button or a field asked for more than the list has, the
    /// layout would measure the text at that width, and its last line would be cut off.
    QSize minimumSizeHint() const override { return {0, QWidget::minimumSizeHint().height()}; }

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
    void resizeEvent(QResizeEvent * /*event*/) override { wrapButtons(); }

    void paintEvent(QPaintEvent * /*event*/) override
    {
        if (m_number > 0)
            paintNumber();
        if (!m_row.isProblem())
            return;
        const Severity severity = m_row.state == State::Error ? Severity::Error : Severity::Warning;
        fillBox(*this, severityBackgroundColour(severity, palette()));
    }

private:
    QBoxLayout &rowLayout() const { return *static_cast<QBoxLayout *>(layout()); }

    void placeField(QWidget &field)
    {
        if (m_isForm)
            rowLayout().insertWidget(2, &field, 2);
        else
            m_column->insertWidget(2, &field);
        field.show();
    }

    void placeChips(bool isBelow)
    {
        m_column->removeWidget(m_chips);
        rowLayout().removeWidget(m_chips);
        rowLayout().setAlignment(m_icon, isBelow ? Qt::AlignTop : Qt::AlignVCenter);
        m_detail->setContentsMargins(0, 0, 0, isBelow ? Grid(this).lines(1.0 / 4) : 0);
        if (isBelow)
            m_column->addWidget(m_chips);
        else
            rowLayout().insertWidget(2, m_chips, 2);
    }

    void paintNumber()
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(outlineColour(palette()));
        painter.drawEllipse(QRectF(m_icon->geometry()).adjusted(0.5, 0.5, -0.5, -0.5));
        painter.setPen(secondaryTextColour(palette()));
        painter.setFont(scaledFont(font(), 0.9));
        painter.drawText(m_icon->geometry(), Qt::AlignCenter, QString::number(m_number));
    }

    void displayActions()
    {
        while (m_buttons.size() > m_row.actions.size())
            discard(*m_buttons.takeLast());
        while (m_buttons.size() < m_row.actions.size())
            addButton();
        for (qsizetype i = 0; i < m_buttons.size(); ++i) {
            m_buttons[i]->setLabel(m_row.actions[i].text);
            m_buttons[i]->setObjectName(m_row.actions[i].objectName);
            m_buttons[i]->setAccessibleDescription(m_row.title);
            m_buttons[i]->setFlat(m_row.actions[i].isLink ||
                                  (!m_isForm && (i > 0 || !m_row.isProblem())));
            m_buttons[i]->updateGeometry();
        }
        const bool needsGap = !m_isWide && !m_buttons.isEmpty() && !m_buttons.first()->isFlat();
        m_buttonLayout->setContentsMargins(0, needsGap ? Grid(this).lines(1.0 / 4) : 0, 0, 0);
        wrapButtons();
    }

    /// Fits each button below the text into the width of that text. A wider button would be
    /// clipped, and the layout would compute the height of the text for the button's width.
    void wrapButtons()
    {
        if (m_isForm)
            return placeButtonsOfForm();
        if (m_isWide || !m_column->geometry().isValid())
            return;
        for (RowButton *button : std::as_const(m_buttons))
            button->wrapToWidth(m_column->geometry().width());
    }

    /// Stacks the buttons below the text if they would take more than half of the row beside it.
    void placeButtonsOfForm()
    {
        int buttonsWidth = 0;
        for (const RowButton *button : std::as_const(m_buttons))
            buttonsWidth += button->sizeHint().width() + m_buttonLayout->spacing();
        const bool isBelow = 2 * buttonsWidth > width();
        if (isBelow == (m_buttonLayout->parent() == m_column))
            return;
        (isBelow ? rowLayout() : *m_column).removeItem(m_buttonLayout);
        m_buttonLayout->setParent(nullptr);
        m_buttonLayout->setDirection(isBelow ? QBoxLayout::BottomToTop : QBoxLayout::LeftToRight);
        (isBelow ? *m_column : rowLayout()).addLayout(m_buttonLayout);
    }

    void addButton()
    {
        auto *button = new RowButton;
        connect(button, &QPushButton::clicked, this, [this, index = m_buttons.size()] {
            // The function is copied, because it may replace the rows.
            const std::function<void()> trigger = m_row.actions[index].trigger;
            trigger();
        });
        m_buttonLayout->addWidget(button, 0, Qt::AlignLeading);
        button->show(); // The layout would show it later than the row's new text.
        m_buttons.append(button);
    }

    bool m_isFramed;
    bool m_isForm;
    bool m_isWide;
    CheckRow m_row;
    int m_number = 0;
    StateIcon *m_icon = new StateIcon;
    SecondaryLabel *m_title = new SecondaryLabel;
    SecondaryLabel *m_detail = new SecondaryLabel;
    ChipRow *m_chips = new ChipRow;
    QVBoxLayout *m_column = newLayout<QVBoxLayout>(nullptr, 1.0 / 12);
    QBoxLayout *m_buttonLayout =
        m_isWide ? static_cast<QBoxLayout *>(newLayout<QHBoxLayout>(nullptr, 3.0 / 4))
                 : new WrappingRow(1.0 / 2);
    QList<RowButton *> m_buttons;
};

CheckList::CheckList(const QString &objectName, const QString &accessibleName,
                     Appearance appearance)
    : m_appearance(appearance),
      m_layout(newLayout<QVBoxLayout>(this, isFramed() ? 0 : 1.0 / 4))
{
    setObjectName(objectName);
    setAccessibleName(accessibleName);
    setFocusPolicy(Qt::TabFocus);
    setContentsMargins(2, 2, 2, 2); // The rows must not cover the bar that shows the focus.
}

void CheckList::setRows(const QList<CheckRow> &rows)
{
    const bool hadFocus = isAncestorOf(QApplication::focusWidget());
    m_rows = rows;
    QHash<QString, RowWidget *> unusedWidgets = std::exchange(m_rowWidgets, {});
    QStringList spokenRows;
    QWidget *previousTabStop = this;
    int stepCount = 0;
    for (int i = 0; const CheckRow &row : std::as_const(m_rows)) {
        RowWidget *widget = unusedWidgets.take(row.id);
        if (widget == nullptr)
            widget = new RowWidget(this);
        Q_ASSERT(!m_rowWidgets.contains(row.id));
        m_rowWidgets.insert(row.id, widget);
        const bool isStep = m_appearance == Appearance::Framed && row.state == State::NotChecked &&
                            row.icon.isEmpty();
        stepCount += isStep ? 1 : 0;
        widget->display(row, isStep ? stepCount : 0);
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
    QPainter painter(this);
    if (isFramed()) {
        paintCard(painter, *this, rect(), palette().color(QPalette::Base));
        for (int i = 1; i < m_layout->count(); ++i)
            painter.fillRect(1, m_layout->itemAt(i)->geometry().top(), width() - 2, 1,
                             hairlineColour(palette()));
    }
    paintFocusBar(painter, *this, rect());
}

CheckPanel::CheckPanel(const QString &title, const QString &objectName, QPushButton *button,
                       Overflow overflow)
    : m_heading(newHeading(title, 1.15)),
      m_list(new CheckList(objectName, title)),
      m_statusLabel(new SecondaryLabel)
{
    const Grid grid(this);
    const int inset = grid.lines(4.0 / 9);
    auto *layout = newLayout<QVBoxLayout>(this, 4.0 / 9);
    layout->setContentsMargins(inset, grid.lines(3.0 / 4), inset, inset);
    m_heading->setObjectName(objectName + u"Heading"_s);
    m_heading->setContentsMargins(inset, 0, inset, 0);
    m_heading->setWordWrap(true);
    layout->addWidget(m_heading);
    QVBoxLayout *listLayout = layout;
    if (overflow == Overflow::Scrolls) {
        auto *body = new PageBody;
        layout->addWidget(body, 1);
        listLayout = body->contentLayout();
    }
    listLayout->addWidget(m_list);
    listLayout->addStretch();
    auto *lastLine = newLayout<QHBoxLayout>();
    lastLine->setContentsMargins(inset, 0, inset, 0);
    m_statusLabel->setObjectName(objectName + u"Status"_s);
    m_statusLabel->setFontScale(0.9);
    lastLine->addWidget(m_statusLabel, 1);
    lastLine->addWidget(button);
    layout->addLayout(lastLine);
}

void CheckPanel::setHeading(const QString &text)
{
    m_heading->setText(text);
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
