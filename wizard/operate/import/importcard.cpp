#include "operate/import/importcard.h"

#include "frame/session/deploymentstate.h"
#include "frame/window/planfiles.h"
#include "frame/window/setupwizard.h"
#include "operate/import/importpanel.h"
#include "operate/import/readclusterpopover.h"
#include "operate/steps/operatesteps.h"
#include "setup/product/productpage.h"

#include <QDropEvent>

namespace das {

ImportCard::ImportCard(SetupWizard &window, QWidget &startPage)
    : StartCard(u"importcluster"_s, tr("&Import existing cluster"),
                tr("Read a cluster over SSH or from its folders. Nothing on it is changed."),
                u"readClusterButton"_s),
      m_window(window),
      m_startPage(startPage)
{
    connect(this, &StartCard::clicked, this, [this] { openImport({}); });
    startPage.setAcceptDrops(true);
    startPage.installEventFilter(this);
}

void ImportCard::openCluster(const ImportedCluster &cluster, bool isOverSsh)
{
    m_window.files().startUnsavedPlan(cluster.plan,
                                      [=, this] { showImportedCluster(cluster, isOverSsh); });
}

bool ImportCard::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() == QEvent::Hide && !event->spontaneous() && m_popover != nullptr)
        m_popover->closeAndReturnFocus();
    if (event->type() != QEvent::DragEnter && event->type() != QEvent::Drop)
        return false;
    const QStringList folders = draggedFolders(*static_cast<QDropEvent *>(event)->mimeData());
    event->setAccepted(!folders.isEmpty()); // The main window handles dropped plan files.
    if (event->type() == QEvent::Drop && !folders.isEmpty())
        openImport(folders);
    return true;
}

/// Opens the form for an import, and adds `folders` to the installation folders that it lists.
void ImportCard::openImport(const QStringList &folders)
{
    if (m_popover == nullptr) {
        m_popover = new ReadClusterPopover(&m_startPage);
        connect(m_popover, &ReadClusterPopover::clusterImported, this,
                [this](const ImportedCluster &cluster) {
                    openCluster(cluster, m_popover->importsOverSsh());
                });
        connect(m_popover, &ReadClusterPopover::addFolderRequested, this, [this] {
            m_window.dialogs().chooseFolder(tr("Add the installation folder of a node"), u"homes"_s,
                                            [this](const QString &path) { openImport({path}); });
        });
    }
    if (m_popover->isVisible())
        m_popover->addInstallationFolders(folders);
    else
        m_popover->openWithFolders(folders, this);
}

void ImportCard::showImportedCluster(const ImportedCluster &cluster, bool isOverSsh)
{
    PlanSession &session = m_window.session();
    if (isOverSsh) // The window then lists the edits since the import, even without a connection.
        session.deploymentState().setStoredPlans({planToStore(cluster.plan)});
    session.issues().setOfImport(cluster.issues);
    m_window.goToStep(isOverSsh ? kClusterStep.id : "product"_L1);
    if (m_panel == nullptr) {
        auto *page = qobject_cast<ProductPage *>(m_window.page(u"product"_s));
        m_panel = new ImportPanel(session, *page);
        page->addPanel(m_panel);
    }
    m_panel->showCluster(cluster);
}

} // namespace das
