#pragma once

#include "frame/widgets/panel.h"

#include <QString>

class QLabel;
class QProgressBar;
class QPushButton;

namespace das {

class StateIcon;
struct Outcome;

struct DeployMessage {
    QString icon; ///< The name of an icon, such as "error", or an empty string.
    QString headline;
    QString detail = {};
    QString fixButtonText = {}; ///< The text of an optional button beside the headline.
};

/// Returns the message that shows `outcome`. It has no button.
DeployMessage messageForOutcome(const Outcome &outcome);

/// Shows the progress of a deployment or an undo, or a message.
class DeployPanel : public Panel {
    Q_OBJECT

public:
    explicit DeployPanel(QWidget *parent = nullptr);

    void showMessage(const DeployMessage &message);
    void showProgress(int done, int total, const QString &headline, const QString &detail);
    void setStopToolTip(const QString &text);

signals:
    void stopRequested();
    void fixButtonClicked();

private:
    QWidget *createMessagePage();
    QWidget *createProgressPage();

    QWidget *m_messagePage = nullptr;
    QWidget *m_progressPage = nullptr;
    StateIcon *m_icon = nullptr;
    QLabel *m_headline = nullptr;
    QLabel *m_detail = nullptr;
    QPushButton *m_stopButton = nullptr;
    QPushButton *m_fixButton = nullptr;
    QLabel *m_progressHeadline = nullptr;
    QLabel *m_progressDetail = nullptr;
    QProgressBar *m_progressBar = nullptr;
    QString m_headlineText;
};

} // namespace das
