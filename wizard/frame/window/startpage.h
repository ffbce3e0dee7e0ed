#pragma once

#include "frame/window/windowcontents.h"

#include <QWidget>

class QVBoxLayout;

namespace das {

class PlanSession;
struct RecentPlan;

/// The first screen, with the ways to begin and the user's clusters.
class StartPage : public QWidget {
    Q_OBJECT

public:
    StartPage(SetupWizard &window, const QList<StartCardFactory> &moreCards);

protected:
    void showEvent(QShowEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    QLayout *createTitle();
    QLayout *createCards(const QList<StartCardFactory> &moreCards);
    void listClusters();
    QWidget *createRow(const RecentPlan &plan, const QString &place);
    void returnToOpenPlan();
    void startSandbox();

    SetupWizard &m_window;
    PlanSession &m_session;
    QWidget *m_newCard = nullptr;
    QVBoxLayout *m_listSection = nullptr;
    QWidget *m_list = nullptr;
};

} // namespace das
