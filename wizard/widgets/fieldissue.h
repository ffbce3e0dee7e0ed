#pragma once

#include "plan/issue.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace das {

class StateIcon;
class WhyButton;

/// Shows an issue below a form field: a severity icon, the message and a button for the fix.
class FieldIssue : public QWidget {
    Q_OBJECT

public:
    explicit FieldIssue(QWidget *parent = nullptr);

    void show(const Issue &issue);
    /// Returns the ID of the rule whose issue is shown, or an empty string if no issue is shown.
    const QString &ruleId() const { return m_ruleId; }
    void clear();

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
