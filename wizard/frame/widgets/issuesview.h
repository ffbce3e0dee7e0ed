#pragma once

#include "base/plan/issue.h"

#include <QListView>

#include <optional>

namespace das {

template <typename Row>
class RowsModel;

/// A row of an IssuesView. A row with a detail, but without an icon, continues the row above it.
struct IssueRow {
    /// The name of the icon in resources/icons.
    QString icon = {};
    /// The severity of the issue, or std::nullopt if the row is not an issue.
    std::optional<Severity> severity = {};
    QString title;
    /// The explanation of the issue, followed by advice on how to correct it.
    QString detail = {};
    /// The source of the issue as FILE:LINE, with the number of occurrences if there are several.
    QString location = {};
    /// The path of the plan setting, such as "cluster/domain", whose field is focused when the user
    /// activates the row. May be empty.
    QString planKey = {};
    /// The whole issue as one line of plain text, for copying to the clipboard.
    QString clipboardText = {};

    /// Returns true if the row is only a heading for the rows below it.
    bool isHeading() const { return icon.isEmpty() && detail.isEmpty(); }
    bool operator==(const IssueRow &) const = default;
};
IssueRow toIssueRow(const Issue &issue);

/// A list of issues, each with an icon, the message, the suggested fix and the file location.
/// Ctrl+C copies the current issue as one line of text.
class IssuesView : public QListView {
    Q_OBJECT

public:
    explicit IssuesView(const QString &objectName, const QString &accessibleName);

    void setRows(const QList<IssueRow> &rows);
    const QList<IssueRow> &rows() const;
    /// Makes the first row that is not a heading the current row.
    void selectFirstIssue();

signals:
    /// Emitted when the user activates an issue about a plan setting. `planKey` is the setting's
    /// path, such as "cluster/domain".
    void chosen(const QString &planKey);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    RowsModel<IssueRow> *m_model;
};

} // namespace das
