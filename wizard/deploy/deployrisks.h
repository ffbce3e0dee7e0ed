#pragma once

#include "deploy/risk.h"

#include <QMap>
#include <QWidget>

class QCheckBox;

namespace das {

/// The check boxes with which the user accepts the risks of a deployment, one for each risk.
class DeployRisks : public QWidget {
    Q_OBJECT

public:
    explicit DeployRisks(QWidget *parent);

    /// Shows the check boxes of `risks`. The others are hidden and cleared, so that a risk that
    /// returns must be accepted again.
    void setRisks(const QList<Risk> &risks);
    /// Returns which check box the user must still select, or an empty string if there is none.
    QString reasonNotReady() const;

signals:
    /// Emitted when the user selects or clears a check box.
    void changed();

private:
    QList<Risk> m_risks;
    QMap<Risk, QCheckBox *> m_checkBoxes;
};

} // namespace das
