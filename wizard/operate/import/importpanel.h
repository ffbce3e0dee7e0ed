#pragma once

#include "operate/import/importhomes.h"

#include <QWidget>

class QLabel;
class QPushButton;

namespace das {

class ImportIssues;
class PlanPage;
class PlanSession;

/// Sums up the import from which the open plan has been created, until another plan is opened.
class ImportPanel : public QWidget {
    Q_OBJECT

public:
    ImportPanel(PlanSession &session, PlanPage &page);

    /// Lists the issues of the import. If the page is hidden, the list opens only for errors and
    /// warnings.
    void showCluster(const ImportedCluster &cluster);

private:
    void showSummary();
    void showIssues();
    void fixIssue(const Issue &issue);

    PlanSession &m_session;
    PlanPage &m_page;
    ImportedCluster m_cluster;
    QLabel *m_summaryLabel;
    QPushButton *m_issuesButton;
    ImportIssues *m_issuesPopover = nullptr; ///< The popover is created on first use.
};

} // namespace das
