#pragma once

#include <QList>
#include <QWidget>

class QToolButton;

namespace das {

/// A row of tool buttons. If the row is too narrow, some buttons hide their text and show only
/// their icon.
class ToolRow : public QWidget {
    Q_OBJECT

public:
    using QWidget::QWidget;

    /// Sets the buttons that switch to icon-only when the row is too narrow. The first button in
    /// the list loses its text first.
    void setCollapsibleButtons(const QList<QToolButton *> &buttons)
    {
        m_collapsibleButtons = buttons;
    }

protected:
    void resizeEvent(QResizeEvent *event) override;

private:
    QList<QToolButton *> m_collapsibleButtons;
};

} // namespace das
