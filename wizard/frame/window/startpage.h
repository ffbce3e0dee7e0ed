#pragma once

#include <QWidget>

class QMenu;
class QPushButton;
class QVBoxLayout;

namespace das {

struct ImportedCluster;
class PlanSession;
class ReadClusterPopover;

/// The first screen, with the three ways to begin and the user's clusters. It contacts no host
/// unless the user imports a cluster.
class StartPage : public QWidget {
    Q_OBJECT

public:
    StartPage(PlanSession &session, QWidget *parent);

    /// Offers `menu` at the top of the page. Does not take ownership.
    void setLanguageMenu(QMenu *menu);
    /// Opens the form for an import, and adds `folders` to the installation folders that it lists.
    void openImport(const QStringList &folders);

signals:
    void newPlanRequested();
    /// Asks the window to open the plan file at `path`. If that is empty, the user chooses a file.
    void openPlanRequested(const QString &path);
    /// Asks the window to show the plan that is open already.
    void returnRequested();
    /// Asks the window to let the user choose a folder for openImport().
    void importFolderRequested();
    void clusterImported(const das::ImportedCluster &cluster, bool isOverSsh);
    void helpRequested();

protected:
    void showEvent(QShowEvent *event) override;
    void hideEvent(QHideEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void dragEnterEvent(QDragEnterEvent *event) override;
    void dropEvent(QDropEvent *event) override;

private:
    QLayout *createTitle();
    QLayout *createCards();
    void listClusters();
    void startSandbox();

    PlanSession &m_session;
    QPushButton *m_languageButton = nullptr;
    QWidget *m_newCard = nullptr;
    QWidget *m_importCard = nullptr;
    QVBoxLayout *m_listSection = nullptr;
    QWidget *m_list = nullptr;
    ReadClusterPopover *m_importPopover = nullptr; ///< The popover is created on first use.
};

} // namespace das
