#pragma once

#include "base/plan/clusterplan.h"

#include <QList>
#include <QString>
#include <QWidget>

#include <functional>

class QAction;
class QComboBox;
class QGridLayout;
class QLabel;
class QLineEdit;
class QPushButton;
class QSpinBox;
class QVBoxLayout;

namespace das {

class FieldIssue;
class Form;
struct Issue;
struct SentInput;

/// The maximum widths, in characters, of the different kinds of input field. A field's width gives
/// the user a hint of how long the value is expected to be.
inline constexpr qreal kUserNameFieldWidthChars = 32;
inline constexpr qreal kNameFieldWidthChars = 36;
inline constexpr qreal kHostFieldWidthChars = 45;
/// Pass this value as a field's maximum width to let the field grow freely, as for a path or a URL.
inline constexpr qreal kNoWidthLimit = 0;

/// Describes a line edit for FormRow::addLineEdit(). The line edit changes one plan setting, whose
/// label and help text are defined in model/base/plan/settings.cpp.
struct LineEditSpec {
    /// The path of the plan setting to edit, such as "cluster/domain".
    QString fieldKey;
    QString objectName;                 ///< The widget's object name, such as "clusterDomainEdit".
    qreal width = kNameFieldWidthChars; ///< The maximum width in characters, or kNoWidthLimit.
    QString placeholder = {};
    /// An optional getter for the line edit's text. By default, the line edit shows the plan
    /// setting that LineEditSpec::fieldKey names.
    std::function<QString(const ClusterPlan &)> read = {};
    /// An optional setter that stores the typed text in the plan. By default, the text goes into
    /// the plan setting that LineEditSpec::fieldKey names.
    std::function<void(ClusterPlan &, const QString &)> write = {};
    /// An optional function that updates the plan when the user has typed, and presses Enter or
    /// leaves the field.
    std::function<void(ClusterPlan &)> onEditingFinished = {};
};

/// Describes a combo box for FormRow::addComboBox(). ComboBoxSpec::read returns the index of the
/// item to select, and ComboBoxSpec::write stores the selected index in the plan.
struct ComboBoxSpec {
    QString fieldKey;
    QString objectName;
    qreal width = kNameFieldWidthChars;
    /// Returns the item texts. It is called each time the form loads the plan.
    std::function<QStringList(const ClusterPlan &)> choices;
    std::function<int(const ClusterPlan &)> read;
    std::function<void(ClusterPlan &, int)> write;
};

/// A row of a Form with one or more fields. Each label stands above its field.
class FormRow : public QWidget {
    Q_OBJECT

public:
    using FieldLoader = std::function<void(const ClusterPlan &)>;

    explicit FormRow(Form &form);

    /// Adds the field that suits the type of the setting `fieldKey`: a check box, a spin box or a
    /// line edit. Its object name is the key, unless `objectName` is given.
    void addSetting(const QString &fieldKey, const QString &objectName = {});
    QLineEdit *addLineEdit(const LineEditSpec &field);
    QSpinBox *addSpinBox(const QString &fieldKey, const QString &objectName);
    QComboBox *addComboBox(const ComboBoxSpec &field);
    /// Adds the custom widget `field`, which edits the setting at the path `fieldKey`. `label` may
    /// be empty. `width` is the maximum width in characters. If `load` is given, it is called to
    /// update the widget from the plan.
    void addField(const QString &label, QWidget *field, const QString &fieldKey,
                  qreal width = kNoWidthLimit, const FieldLoader &load = {});
    /// Adds a button, such as "Choose...", directly after the fields.
    QPushButton *addButton(const QString &text, const QString &objectName);
    /// Adds a button at the far end of the row. Nothing else may be added to the row afterwards.
    QPushButton *addButtonAtEnd(const QString &text, const QString &objectName);
    /// Makes `field` also display the validation issues of the setting at the path `fieldKey`. The
    /// field must already be in this row.
    void bindSettingIssuesToField(const QString &fieldKey, QWidget *field)
    {
        addBinding(fieldKey, field, kNoWidthLimit, {});
    }
    /// Shows or hides the field for `fieldKey` together with its label. The field must exist.
    void setFieldVisible(const QString &fieldKey, bool visible);
    /// Adds an empty label in a muted colour after the fields. The caller sets its text, such as
    /// "of 2 analyzers".
    QLabel *addSecondaryLabel(const QString &objectName);
    /// Adds a widget below the fields and above the explanation.
    void addWidgetBelow(QWidget *widget);
    /// Sets the explanatory text below the fields. An empty text hides the explanation.
    void setExplanation(const QString &text);
    QLabel *explanation() const { return m_explanationLabel; }

    void load(const ClusterPlan &plan);
    /// Displays below each field the first matching issue from `issues`.
    void showIssues(const QList<Issue> &issues);
    /// Returns the field for `fieldKey`, or nullptr if this row has no such field.
    QWidget *fieldForKey(const QString &fieldKey) const;

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void changeEvent(QEvent *event) override;

private:
    friend class Form;
    struct FieldBinding {
        QString fieldKey;
        QWidget *field = nullptr;
        QAction *severityIconAction = nullptr; ///< The severity icon inside a line edit, if shown.
        FieldIssue *issue = nullptr;
        /// The field's normal description for screen readers, restored when its issue is resolved.
        QString description;
        qreal width = 0;
        FieldLoader load;
    };

    void finishTypedText(const SentInput &input, const LineEditSpec &field,
                         const std::function<void(const QString &)> &store);
    void addCheckBox(const QString &fieldKey, const QString &objectName);
    /// Adds `field` with the label and help text of the setting at `fieldKey`.
    void addSettingField(const QString &fieldKey, const QString &objectName, QWidget *field,
                         qreal width, const FieldLoader &load);
    QVariant settingValue(const ClusterPlan &plan, const QString &fieldKey) const;
    void addBinding(const QString &fieldKey, QWidget *field, qreal width, const FieldLoader &load);
    void showIssue(FieldBinding &binding, const Issue *issue) const;
    void updateMetrics();

    Form &m_form;
    QGridLayout *m_fieldLayout;
    int m_columnCount = 0;
    QVBoxLayout *m_belowFieldsLayout;
    QLabel *m_explanationLabel = nullptr;
    QList<FieldBinding> m_fieldBindings;
};

} // namespace das
