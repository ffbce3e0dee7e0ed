#pragma once

/// \file
/// Declares the form from which most wizard pages are built. A page calls PlanPage::addForm(), adds
/// rows and fields, and the form then handles loading, saving, undo and the display of issues.
#include "frame/session/plansession.h"
#include "frame/widgets/formrow.h"
#include "frame/widgets/inputfilter.h"

#include <QList>
#include <QTimer>
#include <QWidget>

#include <functional>

class QAbstractButton;
class QVBoxLayout;

namespace das {

/// A list of labelled fields that are bound to the plan.
///
/// Each field shows its issue below it. While the user types, only the icon in the field follows
/// its issue, so that nothing moves.
class Form : public QWidget {
    Q_OBJECT

public:
    explicit Form(PlanSession &session, QWidget *parent = nullptr);

    FormRow *addRow();
    /// Adds the "Advanced" button and the section that it opens. Returns the widget that holds
    /// both. If `contents` names the fields of the section, the button reads "More options" and is
    /// followed by that text.
    QWidget *addAdvancedSection(const QString &contents = {});
    /// Returns the checkable button that addAdvancedSection() has created.
    QAbstractButton *advancedButton() const { return m_advancedButton; }
    /// Adds a row to the section that addAdvancedSection() has created.
    FormRow *addAdvancedRow();
    void openAdvancedSection();
    /// Adds a widget that spans the full width of the form. With a positive `stretch`, the widget
    /// also takes the remaining height, which suits a table.
    void addWidget(QWidget *widget, int stretch = 0);
    /// Adds vertical space that separates groups of rows.
    void addGap();

    /// Updates all fields from `plan` and shows their issues.
    void load(const ClusterPlan &plan);
    /// Focuses the visible field for the plan setting `planKey`, such as "cluster/domain". If there
    /// is none, tries the parent paths, such as "cluster". Returns false if no field is found.
    /// Opens the Advanced section if the field is in it.
    bool focusField(const QString &planKey);
    /// Selects which of the plan's database connections the form edits; the default is the first.
    /// For example, after setConnection("server2"), the field "connections/*/host" edits the
    /// setting "connections/server2/host". The connection must exist.
    void setConnection(const QString &name) { m_connectionName = name; }
    /// Replaces the wildcard in `fieldKey` with the name passed to setConnection(), if any:
    /// "connections/*/host" becomes "connections/server2/host".
    QString withActualConnectionName(const QString &fieldKey) const;
    /// Replaces the name of the edited database connection in `planKey` with a wildcard:
    /// "connections/server2/host" becomes "connections/*/host".
    QString withWildcardConnectionName(const QString &planKey) const;
    /// Scrolls `widget` fully into view, after pending layout changes have been applied.
    void scrollTo(QWidget *widget);
    PlanSession &session() const { return m_session; }
    /// Declares that the fields may get a URL with a password. What could be one then stays out of
    /// the plan while it is typed, and `handler` gets the whole text when the user leaves the
    /// field.
    void setUrlHandler(const InputHandler &handler) { m_urlHandler = handler; }
    /// Hides the issues for which `isExcluded` returns true, because the page shows them elsewhere.
    void setIssueExclusionFilter(const std::function<bool(const Issue &)> &isExcluded)
    {
        m_isIssueExcluded = isExcluded;
    }

private:
    friend class FormRow;
    QList<Issue> issues() const;
    bool isInAdvancedSection(const QWidget *field) const;
    void openAdvancedSectionForIssues();
    void showIssues();
    void endTyping();

    PlanSession &m_session;
    QVBoxLayout *m_rowsLayout;
    QList<FormRow *> m_rows;
    QAbstractButton *m_advancedButton = nullptr;
    QWidget *m_advancedRowsContainer = nullptr;
    QTimer m_endOfClickTimer;
    bool m_isUserTyping = false;
    std::function<bool(const Issue &)> m_isIssueExcluded;
    InputHandler m_urlHandler;
    QString m_connectionName; ///< If empty, the form edits the plan's first connection.
};

} // namespace das
