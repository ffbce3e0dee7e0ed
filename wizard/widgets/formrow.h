#pragma once

#include "plan/clusterplan.h"

#include <QList>
#include <QString>
#include <QWidget>

#include <functional>

class QAbstractButton;
class QAction;
class QCheckBox;
class QComboBox;
class QHBoxLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QVBoxLayout;

namespace das {

class FieldIssue;
class Form;
struct Issue;

/// Maximum field widths in character widths. The width of a field hints at the expected input.
inline constexpr qreal kPortWidth = 11;
inline constexpr qreal kUserWidth = 32;
inline constexpr qreal kNameWidth = 36;
inline constexpr qreal kHostWidth = 45;
inline constexpr qreal kFullWidth = 0; ///< No width limit. Use it for paths and URLs.

// Each field edits one plan setting, identified by a path such as "cluster/domain". The field's
// label, help text and value range are defined for that setting in model/plan/settings.cpp.

/// Describes a line edit for FormRow::addLineEdit().
struct LineField {
    /// The path of the plan setting to edit, such as "cluster/domain".
    QString fieldKey;
    QString objectName;       ///< The widget's object name, such as "clusterDomainEdit".
    qreal width = kNameWidth; ///< The maximum width in character widths, or kFullWidth.
    QString placeholder = {};
    /// If set, returns the text to show instead of the value at `fieldKey`.
    std::function<QString(const ClusterPlan &)> read = {};
    /// If set, stores the text in the plan instead of setting the value at `fieldKey`.
    std::function<void(ClusterPlan &, const QString &)> write = {};
    /// If set, makes a further change to the plan when the user finishes editing.
    std::function<void(ClusterPlan &)> onEditingFinished = {};
};

/// Describes a combo box for FormRow::addComboBox(). `read` returns the index of the item to
/// select, and `write` stores the selected index in the plan.
struct ChoiceField {
    QString fieldKey;
    QString objectName;
    qreal width = kNameWidth;
    /// Returns the item texts. It is called each time the form loads the plan.
    std::function<QStringList(const ClusterPlan &)> choices;
    std::function<int(const ClusterPlan &)> read;
    std::function<void(ClusterPlan &, int)> write;
};

/// A row of a Form with one or more fields. The first field's label is in the form's label column,
/// and the label of each further field is directly before that field.
class FormRow : public QWidget {
    Q_OBJECT

public:
    using LoadFunction = std::function<void(const ClusterPlan &)>;

    explicit FormRow(Form &form);

    QLineEdit *addLineEdit(const LineField &field);
    QSpinBox *addSpinBox(const QString &fieldKey, const QString &objectName);
    QCheckBox *addCheckBox(const QString &fieldKey, const QString &objectName);
    QComboBox *addComboBox(const ChoiceField &field);
    /// Adds any widget as the field for `fieldKey`. If `label` is empty, the field is still aligned
    /// with the fields of other rows. `width` is the maximum width in character widths. The
    /// optional `load` function updates the widget from the plan.
    void addField(const QString &label, QWidget *field, const QString &fieldKey,
                  qreal width = kFullWidth, const LoadFunction &load = {});
    /// Adds a button, such as "Choose...", directly after the fields.
    QPushButton *addButton(const QString &text, const QString &objectName);
    /// Adds a button at the far end of the row. Nothing else may be added to the row afterwards.
    QPushButton *addEndButton(const QString &text, const QString &objectName);
    /// Also shows the validation issues of the plan setting `fieldKey` below `field`, which must
    /// already be in this row.
    void addIssueKey(const QString &fieldKey, QWidget *field)
    {
        addBinding(fieldKey, field, kFullWidth, {});
    }
    /// Shows or hides the field for `fieldKey` together with its label. The field must exist.
    void setFieldVisible(const QString &fieldKey, bool on);
    /// Adds a label in the secondary colour after the fields, for text such as "of 2 analyzers".
    QLabel *addSecondaryText(const QString &objectName);
    /// Adds a widget below the fields and above the explanation.
    void addWidgetBelow(QWidget *widget);
    /// Sets the explanatory text below the fields. An empty text hides the explanation.
    void setExplanation(const QString &text);
    QLabel *explanation() const { return m_explanation; }

    void load(const ClusterPlan &plan);
    /// Shows the first of `issues` for each field. If `suppressNewIssues` is true, issues that are
    /// already shown are updated or removed, but no new issue appears.
    void showIssues(const QList<Issue> &issues, bool suppressNewIssues);
    /// Returns the field for `fieldKey`, or nullptr if this row has no such field.
    QWidget *fieldForKey(const QString &fieldKey) const;

protected:
    void changeEvent(QEvent *event) override;

private:
    friend class Form;
    struct Binding {
        QString fieldKey;
        QWidget *field = nullptr;
        QAction *iconAction = nullptr; ///< The severity icon inside a line edit, if shown.
        FieldIssue *issue = nullptr;
        /// The field's normal description for screen readers, restored when its issue is resolved.
        QString description;
        qreal width = 0;
        LoadFunction load;
    };

    /// Adds `field` with the label and help text of the setting at `fieldKey`.
    void addSetting(const QString &fieldKey, const QString &objectName, QWidget *field, qreal width,
                    const LoadFunction &load);
    QVariant valueOf(const ClusterPlan &plan, const QString &fieldKey) const;
    void addBinding(const QString &fieldKey, QWidget *field, qreal width, const LoadFunction &load);
    void showIssue(Binding &binding, const Issue *issue);
    void updateMetrics();

    Form &m_form;
    QHBoxLayout *m_fieldLayout;
    QVBoxLayout *m_belowFieldsLayout;
    QLabel *m_firstLabel = nullptr;
    QLabel *m_explanation = nullptr;
    QList<Binding> m_bindings;
};

} // namespace das
