#include "connections/connectionresults.h"

#include "widgets/controls.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"

#include <QGridLayout>
#include <QPushButton>
#include <QVBoxLayout>

namespace das {

namespace {

enum ResultColumn : quint8 { IconColumn, TitleColumn, ResultTextColumn, FixColumn };

/// Each test result takes two rows of the grid layout: one for its text and one for its hint.
constexpr int kGridRowsPerResult = 2;

QString accessibleResultText(const ConnectionResultRow &row)
{
    return ConnectionResults::tr("%1, %2: %3", "title, word, what was found")
        .arg(row.title, row.statusText, row.text);
}

} // namespace

ConnectionResults::ConnectionResults(QWidget *parent)
    : Panel(parent),
      m_grid(newLayout<QGridLayout>(this))
{
    m_grid->setVerticalSpacing(0);
    m_grid->setColumnStretch(ResultTextColumn, 1);
}

void ConnectionResults::setRows(const QList<ConnectionResultRow> &rows)
{
    if (rows == m_rows)
        return;
    while (m_rowWidgets.size() > rows.size())
        removeLastRow();
    while (m_rowWidgets.size() < rows.size())
        addRow();
    m_rows = rows;
    for (qsizetype i = 0; i < rows.size(); ++i)
        showRow(m_rowWidgets[i], rows[i]);
    updateGeometry();
}

void ConnectionResults::addRow()
{
    const Grid grid(this);
    const auto gridRow = static_cast<int>(m_rowWidgets.size()) * kGridRowsPerResult;
    RowWidgets row{new QWidget,        new StateIcon,      new SecondaryLabel,
                   new SecondaryLabel, new SecondaryLabel, new QPushButton};
    const int verticalMargin = grid.lines(1.0 / 6);
    auto *iconLayout = new QVBoxLayout(row.iconContainer);
    iconLayout->setContentsMargins(0, verticalMargin, 0, verticalMargin);
    iconLayout->addWidget(row.icon);
    row.title->setFont(scaledFont(font(), 1, QFont::DemiBold));
    row.title->setContentsMargins(
        marginsMirroredForRtl(0, verticalMargin, grid.lines(1), verticalMargin));
    row.title->setWordWrap(false);
    row.text->setContentsMargins(0, verticalMargin, 0, verticalMargin);
    row.hint->setContentsMargins(0, 0, 0, verticalMargin);
    row.fixButton->setAutoDefault(false);
    row.fixButton->setObjectName(u"connectionFix%1"_s.arg(m_rowWidgets.size()));
    m_grid->addWidget(row.iconContainer, gridRow, IconColumn, Qt::AlignTop);
    m_grid->addWidget(row.title, gridRow, TitleColumn, Qt::AlignTop);
    m_grid->addWidget(row.text, gridRow, ResultTextColumn, Qt::AlignTop);
    m_grid->addWidget(row.hint, gridRow + 1, ResultTextColumn, Qt::AlignTop);
    m_grid->addWidget(row.fixButton, gridRow, FixColumn, kGridRowsPerResult, 1, Qt::AlignVCenter);
    const qsizetype index = m_rowWidgets.size();
    connect(row.fixButton, &QPushButton::clicked, this,
            [this, index] { emit fixRequested(m_rows.value(index)); });
    m_rowWidgets.append(row);
}

void ConnectionResults::removeLastRow()
{
    const RowWidgets row = m_rowWidgets.takeLast();
    const QList<QWidget *> widgets{row.iconContainer, row.title, row.text, row.hint, row.fixButton};
    for (QWidget *widget : widgets) {
        widget->hide();
        // Delete the widget later, because it may be the button whose click is still being handled.
        widget->deleteLater();
        m_grid->removeWidget(widget);
    }
}

void ConnectionResults::showRow(const RowWidgets &widgets, const ConnectionResultRow &row)
{
    widgets.icon->setIcon(row.icon);
    widgets.icon->setToolTip(row.statusText);
    widgets.icon->setAccessibleName(row.statusText);
    widgets.title->setText(row.title);
    widgets.text->setText(row.text);
    widgets.text->setToolTip(row.toolTip);
    widgets.text->setAccessibleName(accessibleResultText(row));
    widgets.text->setAccessibleDescription(row.hint);
    widgets.hint->setText(row.hint);
    widgets.hint->setVisible(!row.hint.isEmpty());
    widgets.fixButton->setText(row.fixButtonText);
    widgets.fixButton->setVisible(!row.fixButtonText.isEmpty());
    for (SecondaryLabel *text : {widgets.title, widgets.text})
        text->setUsesSecondaryColour(row.isOutdated);
}

} // namespace das
