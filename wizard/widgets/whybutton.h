#pragma once

#include <QToolButton>

namespace das {

/// The "Why?" button beside a validation issue. It shows the documented product behaviour that
/// causes the issue, and where that behaviour is documented.
class WhyButton : public QToolButton {
    Q_OBJECT

public:
    WhyButton();

    /// Sets the validation rule to explain. The button is hidden if no explanation is documented
    /// for that rule.
    void setRule(const QString &ruleId);

private:
    QString m_ruleId;
};

} // namespace das
