#pragma once

#include <QToolButton>

namespace das {

/// The "Why?" button beside a validation issue. It opens the help panel with the section of
/// the documentation that explains the issue.
class WhyButton : public QToolButton {
    Q_OBJECT

public:
    WhyButton();

    /// Sets the validation rule to explain. The button is hidden if no explanation is documented
    /// for that rule.
    void setRuleId(const QString &ruleId);

private:
    QString m_ruleId;
};

} // namespace das
