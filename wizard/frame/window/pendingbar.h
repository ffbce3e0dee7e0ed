#pragma once

#include "base/plan/storedplan.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace das {

/// The bar that takes the place of Back and Next once a plan is deployed. It counts the settings
/// that the nodes do not have yet, and leads to the Review page.
class PendingBar : public QWidget {
    Q_OBJECT

public:
    PendingBar();

    /// Shows the number of `settings`. Without any, the bar only has its button.
    /// Unless `hasUserEdited` the plan, the difference may also be the deployment of a colleague.
    void showSettings(const QList<SettingChange> &settings, bool hasUserEdited);
    QPushButton *reviewButton() const { return m_reviewButton; }

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QLabel *m_countLabel;
    QPushButton *m_reviewButton;
};

} // namespace das
