#pragma once

#include "base/plan/issue.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace das {

class StateIcon;
class WhyButton;

/// Shows a validation issue below a form field, with an icon and the message. If the issue can be
/// corrected automatically, a button offers to do so.
class FieldIssue : public QWidget {
    Q_OBJECT

public:
    FieldIssue();

    void showIssue(const Issue &issue);
    /// Returns the ID of the validation rule that reported the displayed issue, or an empty string
    /// if no issue is displayed.
    const QString &ruleId() const { return m_ruleId; }
    /// Hides the issue. With `keepsRoom`, the widgets below it stay where they are.
    void clear(bool keepsRoom);

signals:
    void fixRequested();

private:
    StateIcon *m_icon;
    QLabel *m_text;
    WhyButton *m_whyButton;
    QPushButton *m_fixButton;
    QString m_ruleId;
    QString m_message;
};

} // namespace das
