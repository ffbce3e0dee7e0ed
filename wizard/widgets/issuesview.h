#pragma once

#include "plan/issue.h"

#include <QListView>

#include <optional>

namespace das {

template <typename Row>
class RowsModel;

/// A row of a IssuesView. One without an icon is the heading of those below it.
struct IssueRow {
    QString icon = {};
    std::optional<Severity> severity = {}; ///< none: nothing is wrong
    QString title;
    QString detail = {}; ///< what that means, and what to do
    QString place = {};  ///< FILE:LINE, and how often
    QString where = {};  ///< key of the plan file that it leads to
    QString line = {};   ///< as a report has it, to be copied

    bool operator==(const IssueRow &) const = default;
};
IssueRow rowOf(const Issue &issue);

/// Issues one below the other: icon, what is wrong, what to do, and where it stands. Ctrl+C
/// copies the line of the report.
class IssuesView : public QListView {
    Q_OBJECT

public:
    explicit IssuesView(const QString &objectName, const QString &accessibleName);

    void setRows(const QList<IssueRow> &rows);
    const QList<IssueRow> &rows() const;
    /// Makes the first finding the current one.
    void selectFirst();

signals:
    /// The user wants to see the field of that key of the plan.
    void chosen(const QString &where);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    RowsModel<IssueRow> *m_model;
};

} // namespace das
