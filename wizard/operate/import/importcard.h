#pragma once

#include "frame/window/startbuttons.h"

namespace das {

struct ImportedCluster;
class ImportPanel;
class ReadClusterPopover;
class SetupWizard;

/// The card of the start page that imports a cluster, and opens its plan in the window. It also
/// takes the folders that the user drops on that page.
class ImportCard : public StartCard {
    Q_OBJECT

public:
    ImportCard(SetupWizard &window, QWidget &startPage);

    /// Opens the plan of `cluster`, after offering to save the open one.
    void openCluster(const ImportedCluster &cluster, bool isOverSsh);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void openImport(const QStringList &folders);
    void showImportedCluster(const ImportedCluster &cluster, bool isOverSsh);

    SetupWizard &m_window;
    QWidget &m_startPage;
    ReadClusterPopover *m_popover = nullptr; ///< The popover is created on first use.
    ImportPanel *m_panel = nullptr; ///< The first import adds this panel to the Product page.
};

} // namespace das
