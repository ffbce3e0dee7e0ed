#pragma once

#include <QWidget>

class QHBoxLayout;

namespace das {

/// The placeholder for an empty table: an icon, a headline, a description and buttons that add
/// content. It covers the table's viewport and follows the viewport's size.
class EmptyState : public QWidget {
    Q_OBJECT

public:
    EmptyState(const QString &iconName, const QString &headline, const QString &description,
               QWidget *tableViewport);

    /// Returns the centred layout to which the caller adds buttons.
    QHBoxLayout *buttons() const { return m_buttonLayout; }

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QHBoxLayout *m_buttonLayout;
};

} // namespace das
