#pragma once

#include "import/importhomes.h"
#include "widgets/popover.h"

class QLabel;
class QPushButton;
class QTabWidget;

namespace das {

class IssuesView;
template <typename Row>
class RowsModel;

/// "2 errors, 1 warning, 1 hint", or that nothing was found.
QString countsOf(const QList<Issue> &issues);

/// What was found in the homes of a cluster: what disagrees, what no write touches, and what the
/// plan has now.
class ImportIssues : public Popover {
    Q_OBJECT

public:
    explicit ImportIssues(QWidget *host);

    void openFor(const ImportedCluster &cluster, QWidget *anchor);

signals:
    /// The user wants to see the field of that key of the plan.
    void activated(const QString &where);
    void fixRequested(const das::Issue &issue);
    void topologyRequested();

private:
    QLayout *buildFooter();
    RowsModel<ImportSummaryRow> *addSettings(const QString &objectName);
    void copyAll() const;
    void showFix();

    QLabel *m_title;
    QLabel *m_counts;
    IssuesView *m_list;
    QList<Issue> m_issues; ///< one for each of its rows
    QPushButton *m_fix;
    QTabWidget *m_tabs;
    RowsModel<ImportSummaryRow> *m_left;
    RowsModel<ImportSummaryRow> *m_taken;
};

} // namespace das
