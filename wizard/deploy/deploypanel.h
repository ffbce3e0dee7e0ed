#pragma once

#include "widgets/panel.h"

#include <QString>

class QLabel;
class QProgressBar;
class QPushButton;

namespace das {

class StateIcon;
struct DeployMessage;

/// Shows what a deployment will do, its progress, or its result.
class DeployPanel : public Panel {
    Q_OBJECT

public:
    explicit DeployPanel(QWidget *parent = nullptr);

    /// Shows `message`, with an "Open folder" button if `showsOpenFolderButton` is true.
    void showMessage(const DeployMessage &message, bool showsOpenFolderButton = false);
    void showProgress(int done, int total, const QString &headline, const QString &detail);
    void setStopToolTip(const QString &text);

signals:
    void stopRequested();
    void openFolderRequested();
    void fixButtonClicked();
    void secondaryButtonClicked();

private:
    QWidget *createMessagePage();
    QWidget *createProgressPage();

    QWidget *m_messagePage = nullptr;
    QWidget *m_progressPage = nullptr;
    StateIcon *m_icon = nullptr;
    QLabel *m_headline = nullptr;
    QLabel *m_detail = nullptr;
    QPushButton *m_openFolderButton = nullptr;
    QPushButton *m_stopButton = nullptr;
    QPushButton *m_fixButton = nullptr;
    QPushButton *m_secondaryButton = nullptr;
    QLabel *m_progressHeadline = nullptr;
    QLabel *m_progressDetail = nullptr;
    QProgressBar *m_progressBar = nullptr;
    QString m_headlineText;
};

} // namespace das
