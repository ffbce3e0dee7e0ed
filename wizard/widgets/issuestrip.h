#pragma once

#include "session/plansession.h"
#include "widgets/issuepanel.h"

#include <QFrame>

class QScrollArea;
class QTableView;

namespace das {

class Popover;

/// The issues of a table page, below the table: one row each, errors first. Three rows, then
/// "4 more" opens the whole list in the same height. It shows nothing while there are none.
class IssueStrip : public QFrame {
    Q_OBJECT

public:
    /// Shows the session's issues below these keys and follows the plan.
    IssueStrip(PlanSession &session, QStringList prefixes, QWidget *parent);
    void setPrefixes(const QStringList &prefixes);
    /// Shown before the session's issues of the same severity: what only this page knows, such as
    /// a paste.
    void setFurtherIssues(const QList<Issue> &issues);
    /// Takes one line, from which the others open, where `table` above it would keep too few rows.
    void giveWayTo(QTableView &table);

    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;
    bool hasHeightForWidth() const override { return true; }
    int heightForWidth(int width) const override;

signals:
    /// A row was clicked: the page focuses that key.
    void activated(const QString &where);
    /// A fix was made and no other has its place: the focus belongs on what it changed.
    void fixed(const QString &where);

protected:
    void paintEvent(QPaintEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    int rowInFocus() const;
    void focusRow(int index) const;
    void rebuild();
    IssuePanel *newRow(const Issue &issue, IssuePanel::Shape shape);
    void buildLine(const QList<Issue> &issues);
    void openList();
    int heightOfRows(int width) const;
    int heightOfLine() const;
    bool isLine() const;
    void arrange();
    void orderTabs();
    void announceNew(const QList<Issue> &issues);

    PlanSession &m_session;
    QStringList m_prefixes;
    QList<Issue> m_further;
    QScrollArea *m_scroll;
    QWidget *m_content = nullptr;
    const QTableView *m_table = nullptr;
    QWidget *m_line = nullptr; ///< the worst issue, where there is room for one line only
    Popover *m_list = nullptr;
    IssueStrip *m_all = nullptr; ///< in that
    mutable QSize m_tightPage;   ///< in which there is: nothing jumps until it has another size
    bool m_showsAll = false;
    QStringList m_messages; ///< of the issues that are shown or told of
};

} // namespace das
