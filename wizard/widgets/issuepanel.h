#pragma once

#include "plan/issue.h"

#include <QWidget>

#include <functional>

class QPushButton;

namespace das {

/// Shows one validation issue with its icon, message and details, on a background coloured by
/// severity. If the issue can be corrected automatically, a button offers to do so.
class IssuePanel : public QWidget {
    Q_OBJECT

public:
    /// The panel's appearance: a card with rounded corners, the first row of a list, or a later row
    /// with a separator line above it.
    enum class Appearance : quint8 { Card, FirstRow, Row };

    explicit IssuePanel(const Issue &issue, Appearance appearance = Appearance::Card);

    /// Returns the button that applies the fix, or nullptr if the issue has no automatic fix.
    QPushButton *fixButton() const { return m_fixButton; }
    /// Makes the panel focusable, and calls `handler` on a click or when Enter or Space is pressed.
    void setActivationHandler(const std::function<void()> &handler);

protected:
    void mouseReleaseEvent(QMouseEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    void buildContent(const Issue &issue, const QString &detail);

    Severity m_severity;
    Appearance m_appearance;
    QPushButton *m_fixButton = nullptr;
    std::function<void()> m_activationHandler;
};

} // namespace das
