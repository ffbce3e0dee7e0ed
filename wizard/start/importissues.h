#pragma once

#include "import/importhomes.h"
#include "widgets/popover.h"

class QLabel;
class QPushButton;

namespace das {

class IssuesView;
template <typename Row>
class RowsModel;

/// Returns a text such as "2 errors, 1 warning, 1 hint", or "no issues".
QString importIssueCountsText(const QList<Issue> &issues);

/// Shows the issues of an import, and the settings that it has found but that a plan does not
/// manage.
class ImportIssues : public Popover {
    Q_OBJECT

public:
    explicit ImportIssues(QWidget *host);

    void openFor(const ImportedCluster &cluster, QWidget *anchor);

signals:
    /// Emitted when the user wants to go to the field of the plan key `where`.
    void activated(const QString &where);
    void fixRequested(const das::Issue &issue);
    void reviewRequested();

private:
    QWidget *createUnmanagedPart();
    QLayout *buildFooter();
    void copyAll() const;
    void updateFixButton();

    QLabel *m_title;
    QLabel *m_counts;
    IssuesView *m_list;
    QList<Issue> m_issues; ///< The issue of each row in m_list.
    QPushButton *m_fixButton;
    RowsModel<ImportSummaryRow> *m_unmanagedSettings = nullptr;
    QWidget *m_unmanagedPart;
};

} // namespace das
