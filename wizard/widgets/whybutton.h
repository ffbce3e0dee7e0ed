#pragma once

#include <QToolButton>

namespace das {

/// The "Why?" button beside an issue. It shows the product fact behind the rule, and the
/// source of that fact.
class WhyButton : public QToolButton {
    Q_OBJECT

public:
    WhyButton();

    /// Sets the rule to explain. The button is hidden if the rule has no documented fact.
    void setRule(const QString &ruleId);

private:
    QString m_ruleId;
};

} // namespace das
