#pragma once

#include "session/plansession.h"
#include "widgets/formrow.h"

#include <QList>
#include <QScrollArea>
#include <QTimer>

#include <functional>

class QVBoxLayout;

namespace das {

/// Rows of labelled fields that are bound to the plan, with the issues of each field below it.
/// It scrolls, never sideways. An issue appears 300 ms after the last key press or at once when
/// the field is left, and goes at once when it is cured.
class Form : public QScrollArea {
    Q_OBJECT

public:
    explicit Form(PlanSession &session, QWidget *parent = nullptr);

    FormRow *addRow();
    /// DemiBold, with a gap above it.
    QLabel *addHeading(const QString &text);
    /// Any widget over the whole width: a probe panel, choice cards. With a stretch it takes the
    /// room that is left: a table.
    void addWidget(QWidget *widget, int stretch = 0);
    void addLayout(QLayout *layout);
    /// The gap between groups, 1 G.
    void addGap();

    /// Plan -> fields, and the issues at once.
    void load(const ClusterPlan &plan);
    /// Focus on the field of that key, or of the closest key above it.
    bool focusField(const QString &where);
    /// Whose values the fields of "connections/*" show, by its name; it is in the plan from then
    /// on.
    void setConnection(const QString &name) { m_connection = name; }
    /// The key that `where` of a field stands for in the plan, and the way back.
    QString keyOf(const QString &where) const;
    QString whereOf(const QString &key) const;
    /// Brings the whole widget on screen, once it has the size that it is going to have.
    void scrollTo(QWidget *widget);
    PlanSession &session() const { return m_session; }
    /// Issues of these rules have another place on the page than below their field.
    void leaveOut(const std::function<bool(const Issue &)> &isElsewhere)
    {
        m_isElsewhere = isElsewhere;
    }

    QSize minimumSizeHint() const override;

private:
    friend class FormRow;
    QList<Issue> issues() const;
    int labelColumn() const;
    void labelAdded(const QLabel &label);
    void showIssues();
    void planWasTypedIn();

    PlanSession &m_session;
    QVBoxLayout *m_rowsLayout;
    QList<FormRow *> m_rows;
    QTimer m_delay;
    int m_widestLabel = 0;
    std::function<bool(const Issue &)> m_isElsewhere;
    bool m_isLoading = false;
    QString m_connection; ///< empty: the first
};

} // namespace das
