#pragma once

#include "frame/widgets/popover.h"
#include "operate/import/importhomes.h"

class QLabel;

namespace das {

class CheckList;
struct CheckRow;
class PageBody;
template <typename Row>
class RowsModel;

/// Returns a text such as "2 errors, 1 warning, 1 hint", or "no issues".
QString importIssueCountsText(const QList<Issue> &issues);

/// A popover that lists the issues found while importing a cluster. It also lists the imported
/// cluster's settings that DAS Setup does not manage.
class ImportIssues : public Popover {
    Q_OBJECT

public:
    explicit ImportIssues(QWidget *host);

    void openFor(const ImportedCluster &cluster, QWidget *anchor);

signals:
    /// Emitted when the user asks for the field of an issue. `settingPath` is the path of its
    /// setting, such as "cluster/domain".
    void activated(const QString &settingPath);
    void fixRequested(const das::Issue &issue);
    void reviewRequested();

private:
    QWidget *createUnmanagedSettingsSection();
    QLayout *buildFooter();
    void copyAll() const;
    CheckRow rowForIssue(const Issue &issue, qsizetype index);

    QLabel *m_title;
    QLabel *m_issueCountsLabel;
    CheckList *m_list;
    PageBody *m_listArea;
    QList<Issue> m_issues; ///< The issue of each row in m_list.
    RowsModel<ImportSummaryRow> *m_unmanagedSettings = nullptr;
    QWidget *m_unmanagedSettingsSection;
};

} // namespace das
