#pragma once

#include <QList>
#include <QTableView>

#include <functional>

namespace das {

/// Gives each column what it needs and a part of what is left, so that there is never a bar at the
/// bottom. Where there is too little, the widest give way.
void shareColumns(QTableView &table, const std::function<int(int)> &wantedWidth);

/// A table of the wizard: rows of one height, no grid, Tab leaves it, and a column is as wide as
/// its content but not narrower than it was told; the last one takes the rest.
class PlanTable : public QTableView {
    Q_OBJECT

public:
    explicit PlanTable(const QString &objectName, QWidget *parent = nullptr);

    /// Columns with icons get a StateDelegate.
    void setModel(QAbstractItemModel *model) override;

    /// The least widths of the columns, in x.
    void setLeastWidths(const QList<qreal> &widths) { m_leastWidths = widths; }
    /// shareColumns(), by their content. To be called whenever that changes.
    void shareWidth();
    /// Makes the table as high as its rows, within these bounds: for a table inside a form.
    void setHeightByRows(int minimum, int maximum);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

signals:
    void removeRequested(); ///< Del
    void chooseRequested(); ///< Space

protected:
    int sizeHintForColumn(int column) const override;
    void keyPressEvent(QKeyEvent *event) override;
    /// Enter goes on with the cell below, as in a spreadsheet.
    void closeEditor(QWidget *editor, QAbstractItemDelegate::EndEditHint hint) override;
    void changeEvent(QEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    int heightOf(int rows) const;
    void applyGrid();

    QList<qreal> m_leastWidths;
    bool m_sharesWidth = false;
    int m_minimumRows = 2;
    int m_maximumRows = 0; ///< 0: the least, and what a layout adds
};

/// A table that is only looked at and chosen from; `wideColumn` takes what the others leave.
PlanTable *newList(QAbstractItemModel *model, const QString &objectName,
                   const QString &accessibleName, const QList<qreal> &leastWidths, int wideColumn);

} // namespace das
