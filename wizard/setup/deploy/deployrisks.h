#pragma once

#include "frame/widgets/checklist.h"
#include "setup/review/risk.h"

#include <QMap>

namespace das {

class WrappingCheckBox;
struct Review;

/// Has a row with a check box for each confirmation that a deployment needs.
class DeployRisks : public QObject {
    Q_OBJECT

public:
    /// The check boxes become children of `list`.
    explicit DeployRisks(CheckList &list);

    /// Returns the rows for the risks and the consent of `review`. The other check boxes are
    /// cleared, so that a risk that returns must be accepted again.
    QList<CheckRow> rowsFor(const Review &review);
    /// Returns which check box the user must still select, or an empty string if there is none.
    QString reasonNotReady() const;

signals:
    /// Emitted when the user selects or clears a check box.
    void changed();

private:
    WrappingCheckBox *addCheckBox(CheckList &list, const QString &label, const QString &objectName,
                                  const QString &help) const;

    QMap<Risk, WrappingCheckBox *> m_riskCheckBoxes;
    WrappingCheckBox *m_consentCheckBox;
    QString m_consent; ///< The text to which the state of m_consentCheckBox applies.
    QList<WrappingCheckBox *> m_requiredCheckBoxes;
};

} // namespace das
