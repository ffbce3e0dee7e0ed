#include "setup/deploy/foldertable.h"

#include "base/support/literals.h"
#include "frame/look/colours.h"
#include "frame/session/homepath.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/secondarylabel.h"

#include <QGridLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QPainter>
#include <QPushButton>
#include <QScopedValueRollback>
#include <QStyle>

namespace das {

namespace {

enum FolderColumn : quint8 { kNodeColumn, kPathColumn, kChooseColumn, kActionColumn, kPlaceColumn };

/// Each node has three lines of the grid: a gap with the separator, its field, and its texts.
int gridLineOfFolderField(qsizetype row)
{
    return 3 * int(row) + 2;
}

SecondaryLabel *newFolderCellLabel(QWidget *table)
{
    auto *label = new SecondaryLabel({}, table);
    label->setMinimumWidth(1); // A long path must not widen the table.
    label->setAlignment(QStyle::visualAlignment(table->layoutDirection(), Qt::AlignLeft) |
                        Qt::AlignVCenter);
    return label;
}

} // namespace

FolderTable::FolderTable() : m_grid(new QGridLayout(this))
{
    setObjectName(u"homesTable"_s);
    const Grid grid(this);
    m_grid->setContentsMargins(grid.lines(2.0 / 3), grid.lines(1.0 / 3), grid.lines(2.0 / 3),
                               grid.lines(1.0 / 3));
    m_grid->setHorizontalSpacing(grid.lines(2.0 / 3));
    m_grid->setVerticalSpacing(0);
    for (const QString &title : {tr("Node"), tr("Folder on this computer"), QString(),
                                 tr("What happens"), tr("Where it runs")}) {
        auto *header = new SecondaryLabel(title);
        header->setWordWrap(false);
        header->setFont(scaledFont(font(), 0.92, QFont::DemiBold));
        m_grid->addWidget(header, 0, int(m_headers.size()));
        m_headers.append(header);
    }
}

void FolderTable::setRows(const QList<FolderRow> &rows)
{
    // A path that changes for another reason than typing, such as Undo, replaces the typed text.
    for (qsizetype i = 0; i < std::min(rows.size(), m_rows.size()); ++i) {
        if (!m_isReportingEdit && rows[i].path != m_rows[i].path)
            m_rowWidgets[i].field->setModified(false);
    }
    if (std::exchange(m_rows, rows) == rows)
        return;
    while (m_rowWidgets.size() > rows.size()) {
        const auto [name, field, chooseButton, action, place] = m_rowWidgets.takeLast();
        field->disconnect(this);
        qDeleteAll(QList<QWidget *>{name, field, chooseButton, action, place});
        m_grid->setRowMinimumHeight(gridLineOfFolderField(m_rowWidgets.size()) - 1, 0);
    }
    while (m_rowWidgets.size() < rows.size())
        addRowWidgets();
    arrangeCells();
}

void FolderTable::focusRow(qsizetype row)
{
    if (row >= 0 && row < m_rowWidgets.size())
        m_rowWidgets[row].field->setFocus(Qt::TabFocusReason);
}

void FolderTable::addRowWidgets()
{
    const qsizetype row = m_rowWidgets.size();
    const RowWidgets widgets{newHeading({}), new QLineEdit,
                             newButton(tr("Choose..."), u"chooseNodeFolderButton%1"_s.arg(row)),
                             newFolderCellLabel(this), newFolderCellLabel(this)};
    widgets.name->setTextFormat(Qt::PlainText);
    widgets.action->setUsesSecondaryColour(false);
    widgets.field->setObjectName(u"nodeFolderEdit%1"_s.arg(row));
    setHelp(*widgets.field, tr("The unpacked product pack that gets the files of this node. A "
                               "missing or empty folder gets the product pack first."));
    connect(widgets.field, &QLineEdit::textEdited, this, [this, row](const QString &text) {
        const QScopedValueRollback isReporting(m_isReportingEdit, true);
        emit pathEdited(row, text);
    });
    connect(widgets.field, &QLineEdit::editingFinished, this, [this, row] {
        m_rowWidgets[row].field->setModified(false);
        showRow(row);
        emit editingFinished();
    });
    connect(widgets.chooseButton, &QPushButton::clicked, this,
            [this, row] { emit chooseRequested(row); });
    const QList<QWidget *> earlierTabStops = tabStopsIn(*parentWidget());
    const int line = gridLineOfFolderField(row);
    m_grid->setRowMinimumHeight(line - 1, Grid(this).lines(2.0 / 3));
    m_grid->addWidget(widgets.name, line, kNodeColumn);
    m_grid->addWidget(widgets.field, line, kPathColumn);
    m_grid->addWidget(widgets.chooseButton, line, kChooseColumn);
    setTabOrder(row == 0 ? earlierTabStops.first() : m_rowWidgets.last().chooseButton,
                widgets.field);
    setTabOrder(widgets.field, widgets.chooseButton);
    m_rowWidgets.append(widgets);
}

void FolderTable::showRow(qsizetype index)
{
    const FolderRow &row = m_rows[index];
    const RowWidgets &widgets = m_rowWidgets[index];
    const QString path = withTildeForHome(row.path);
    const bool isTyping = widgets.field->hasFocus() && widgets.field->isModified();
    if (!isTyping && widgets.field->text() != path)
        widgets.field->setText(path);
    widgets.field->setPlaceholderText(path); // An emptied field can stand for the node's own path.
    widgets.name->setText(row.node);
    widgets.field->setAccessibleName(tr("Folder of %1").arg(row.node));
    widgets.field->setAccessibleDescription(row.text);
    widgets.chooseButton->setAccessibleDescription(widgets.field->accessibleName());
    widgets.action->setText(row.text);
    widgets.place->setText(row.address +
                           (m_isWide && row.home != row.path ? u'\n' + row.home : QString()));
    widgets.place->setToolTip(row.home);
}

/// Fills the rows, and puts their texts beside or below the fields.
void FolderTable::arrangeCells()
{
    m_grid->setColumnStretch(kPathColumn, 2);
    for (const int column : {kActionColumn, kPlaceColumn}) {
        m_headers[column]->setVisible(m_isWide);
        m_grid->setColumnStretch(column, m_isWide ? 1 : 0);
    }
    for (qsizetype row = 0; row < m_rows.size(); ++row) {
        showRow(row);
        const int line = gridLineOfFolderField(row);
        const RowWidgets &widgets = m_rowWidgets[row];
        m_grid->removeWidget(widgets.action);
        m_grid->removeWidget(widgets.place);
        if (!m_isWide)
            m_grid->addWidget(widgets.action, line + 1, kPathColumn);
        else if (m_rows[row].state == FolderRow::State::Refused)
            m_grid->addWidget(widgets.action, line + 1, kPathColumn, 1, -1);
        else
            m_grid->addWidget(widgets.action, line, kActionColumn);
        m_grid->addWidget(widgets.place, m_isWide ? line : line + 1,
                          m_isWide ? kPlaceColumn : kChooseColumn);
    }
    update();
}

/// Enter moves to the next folder. It must not write the folders while some are still to be typed.
void FolderTable::keyPressEvent(QKeyEvent *event)
{
    if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        return QWidget::keyPressEvent(event);
    if (auto *button = qobject_cast<QPushButton *>(focusWidget()))
        return button->click();
    focusRow(std::ranges::find(m_rowWidgets, focusWidget(), &RowWidgets::field) -
             m_rowWidgets.begin() + 1);
}

void FolderTable::resizeEvent(QResizeEvent * /*event*/)
{
    constexpr qreal kMinWideLines = 36;
    const bool isWide = width() >= Grid(this).lines(kMinWideLines);
    if (std::exchange(m_isWide, isWide) != isWide)
        arrangeCells();
}

void FolderTable::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    paintCard(painter, *this, rect(), panelColour(palette()));
    for (qsizetype row = 0; row < m_rows.size(); ++row) {
        const int top = m_rowWidgets[row].name->y() - Grid(this).lines(1.0 / 3);
        painter.setClipRect(0, top, width(), height());
        paintCard(painter, *this, rect(),
                  m_rows[row].state == FolderRow::State::Refused
                      ? severityBackgroundColour(Severity::Error, palette())
                      : palette().color(QPalette::Base));
        painter.fillRect(1, top, width() - 2, 1, hairlineColour(palette()));
    }
}

} // namespace das
