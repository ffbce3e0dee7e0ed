#pragma once

#include "widgets/chiprow.h"

class QVBoxLayout;

namespace das {

/// A row of a RowBox.
struct BoxRow {
    /// The name of an icon in resources/icons. The rows without one are numbered.
    QString icon;
    QString title;
    QString detail = {};
    QList<Chip> chips = {};

    bool operator==(const BoxRow &) const = default;
};

/// A box with rows that the user only reads, such as the changes of a deployment. It is one tab
/// stop, at which a screen reader reads all of its rows.
class RowBox : public QWidget {
    Q_OBJECT

public:
    RowBox(const QString &objectName, const QString &accessibleName);

    /// Shows `rows`, and hides the box if there are none.
    void setRows(const QList<BoxRow> &rows);
    const QList<BoxRow> &rows() const { return m_rows; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QList<BoxRow> m_rows;
    QVBoxLayout *m_layout;
};

} // namespace das
