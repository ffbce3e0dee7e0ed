#pragma once

#include "deploy/risk.h"

#include <QMap>
#include <QWidget>

class QLabel;

namespace das {

class WrappingCheckBox;
struct Review;

/// Says what a deployment may lose, and has a check box for each confirmation that it needs.
class DeployRisks : public QWidget {
    Q_OBJECT

public:
    DeployRisks();

    /// Shows the risks, the consent and the warning about lost events of `review`. The other check
    /// boxes are hidden and cleared, so that a risk that returns must be accepted again.
    void showRisksOf(const Review &review);
    /// Returns which check box the user must still select, or an empty string if there is none.
    QString reasonNotReady() const;

signals:
    /// Emitted when the user selects or clears a check box.
    void changed();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    WrappingCheckBox *addCheckBox(const QString &label, const QString &objectName,
                                  const QString &help);

    QLabel *m_explanation;
    QMap<Risk, WrappingCheckBox *> m_riskCheckBoxes;
    WrappingCheckBox *m_consentCheckBox = nullptr;
};

} // namespace das
