#pragma once

#include "frame/window/windowcontents.h"

#include <QWidget>

class QMenu;
class QPushButton;
class QVBoxLayout;

namespace das {

class PlanSession;

/// The first screen, with the ways to begin and the user's clusters.
class StartPage : public QWidget {
    Q_OBJECT

public:
    StartPage(SetupWizard &window, const QList<StartCardFactory> &moreCards);

    /// Offers `menu` at the top of the page. Does not take ownership.
    void setLanguageMenu(QMenu *menu);

signals:
    void newPlanRequested();
    /// Asks the window to open the plan file at `path`. If that is empty, the user chooses a file.
    void openPlanRequested(const QString &path);
    /// Asks the window to show the plan that is open already.
    void returnRequested();
    void helpRequested();

protected:
    void showEvent(QShowEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QLayout *createTitle();
    QLayout *createCards(SetupWizard &window, const QList<StartCardFactory> &moreCards);
    void listClusters();
    void startSandbox();

    PlanSession &m_session;
    QPushButton *m_languageButton = nullptr;
    QWidget *m_newCard = nullptr;
    QVBoxLayout *m_listSection = nullptr;
    QWidget *m_list = nullptr;
};

} // namespace das
