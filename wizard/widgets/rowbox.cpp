#include "widgets/rowbox.h"

#include "look/colours.h"
#include "steps/stepstatus.h"
#include "widgets/controls.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"

#include <QBoxLayout>
#include <QPainter>

namespace das {

namespace {

constexpr qreal kRowMarkSizeLines = 1.25;

/// A number in a circle.
class RowNumber : public QWidget {
public:
    explicit RowNumber(int number) : m_number(number)
    {
        setFixedSize(QSize(1, 1) * Grid(this).lines(kRowMarkSizeLines));
    }

protected:
    void paintEvent(QPaintEvent * /*event*/) override
    {
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.setPen(outlineColour(palette()));
        painter.drawEllipse(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5));
        painter.setPen(secondaryTextColour(palette()));
        painter.setFont(scaledFont(font(), 0.9));
        painter.drawText(rect(), Qt::AlignCenter, QString::number(m_number));
    }

private:
    int m_number;
};

QWidget *newRowMark(const BoxRow &row, int number)
{
    if (row.icon.isEmpty())
        return new RowNumber(number);
    auto *icon = new StateIcon(row.icon);
    icon->setAlignedToFirstLine(false);
    icon->setIconSize(Grid(icon).lines(kRowMarkSizeLines));
    return icon;
}

QWidget *newBoxRowWidget(const BoxRow &row, int number)
{
    auto *widget = new QWidget;
    const Grid grid(widget);
    auto *texts = newLayout<QVBoxLayout>(nullptr, 1.0 / 18);
    QLabel *title = newHeading(row.title);
    title->setWordWrap(true);
    title->setMinimumWidth(1); // A long value must not widen the box.
    texts->addWidget(title);
    if (!row.detail.isEmpty()) {
        // The two lines stay together if the chips make the row taller.
        auto *detail = new SecondaryLabel(row.detail);
        title->setAlignment(Qt::AlignLeading | Qt::AlignBottom);
        detail->setAlignment(Qt::AlignLeading | Qt::AlignTop);
        texts->addWidget(detail);
    }
    auto *layout = newLayout<QHBoxLayout>(widget, 3.0 / 4);
    const int verticalMargin = grid.lines(row.detail.isEmpty() ? 2.0 / 3 : 7.0 / 18);
    layout->setContentsMargins(grid.lines(5.0 / 6), verticalMargin, grid.lines(5.0 / 6),
                               verticalMargin);
    layout->addWidget(newRowMark(row, number));
    layout->addLayout(texts, 3);
    if (!row.chips.isEmpty()) {
        auto *chips = new ChipRow;
        chips->setChips(row.chips);
        layout->addWidget(chips, 2);
    }
    return widget;
}

} // namespace

RowBox::RowBox(const QString &objectName, const QString &accessibleName)
    : m_layout(newLayout<QVBoxLayout>(this, 0))
{
    setObjectName(objectName);
    setAccessibleName(accessibleName);
    setFocusPolicy(Qt::TabFocus);
}

void RowBox::setRows(const QList<BoxRow> &rows)
{
    setVisible(!rows.isEmpty());
    if (std::exchange(m_rows, rows) == rows)
        return;
    qDeleteAll(findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
    QStringList sentences;
    int number = 0;
    for (const BoxRow &row : rows) {
        number += row.icon.isEmpty() ? 1 : 0;
        QWidget *widget = newBoxRowWidget(row, number);
        m_layout->addWidget(widget);
        widget->show(); // The layout would show it only later, so that the page would flicker.
        sentences += {withFullStop(row.title), row.detail};
        for (const Chip &chip : row.chips)
            sentences.append(withFullStop(chip.text));
    }
    setAccessibleDescription(sentences.join(u' ').simplified());
}

void RowBox::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    paintCard(painter, *this, rect(), palette().color(QPalette::Base),
              hasFocus() && window()->testAttribute(Qt::WA_KeyboardFocusChange));
    for (int i = 1; i < m_layout->count(); ++i)
        painter.fillRect(1, m_layout->itemAt(i)->geometry().top(), width() - 2, 1,
                         hairlineColour(palette()));
}

} // namespace das
