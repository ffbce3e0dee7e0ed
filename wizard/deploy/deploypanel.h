#pragma once

#include "widgets/panel.h"

#include <QString>

class QLabel;
class QProgressBar;
class QPushButton;
class QStackedWidget;

namespace das {

class StateIcon;
struct DeployMessage;

/// Where the writing stands: what will be, how far it is, what came of it. It is equally high
/// throughout, so that the table below never moves.
class DeployPanel : public Panel {
    Q_OBJECT

public:
    explicit DeployPanel(QWidget *parent = nullptr);

    /// A finished write has buttons to open its folder, and to copy the list of its paths.
    void showMessage(const DeployMessage &message, bool hasFolder = false, bool hasList = false);
    /// `detail`: what Stop means.
    void showProgress(int done, int total, const QString &headline, const QString &detail);

signals:
    void stopRequested();
    void openFolderRequested();
    void copyListRequested();
    void remedyRequested();
    void alternativeRequested();

private:
    QWidget *messagePart();
    QWidget *progressPart();

    QStackedWidget *m_stack;
    StateIcon *m_icon = nullptr;
    QLabel *m_headline = nullptr;
    QLabel *m_detail = nullptr;
    QPushButton *m_open = nullptr;
    QPushButton *m_copy = nullptr;
    QPushButton *m_remedy = nullptr;
    QPushButton *m_alternative = nullptr;
    QLabel *m_progressHeadline = nullptr;
    QLabel *m_progressDetail = nullptr;
    QProgressBar *m_bar = nullptr;
    QString m_headlineText;
};

} // namespace das
