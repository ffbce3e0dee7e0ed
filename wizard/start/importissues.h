#pragma once

#include "import/importhomes.h"
#include "widgets/popover.h"

class QLabel;
class QPushButton;

namespace das {

class IssuesView;
template <typename Row>
class RowsModel;

/// "2 errors, 1 warning, 1 hint", or that nothing was found.
QString countsOf(const QList<Issue> &issues);

/// Shows the issues of an import, and the settings that it has found but that a plan does not
/// manage.
class ImportIssues : public Popover {
    Q_OBJECT

public:
    explicit ImportIssues(QWidget *host);

    void openFor(const ImportedCluster &cluster, QWidget *anchor);

signals:
    /// The user wants to see the field of that key of the plan.
    void activated(const QString &where);
    void fixRequested(const das::Issue &issue);
    void reviewRequested();

private:
    QWidget *createUnmanagedPart();
    QLayout *buildFooter();
    void copyAll() const;
    void showFix();

    QLabel *m_title;
    QLabel *m_counts;
    IssuesView *m_list;
    QList<Issue> m_issues; ///< one for each of its rows
    QPushButton *m_fix;
    RowsModel<ImportSummaryRow> *m_unmanagedSettings = nullptr;
    QWidget *m_unmanagedPart;
};

} // namespace das
