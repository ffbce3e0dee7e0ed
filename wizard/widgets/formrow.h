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

/// Field widths in x: they say what belongs in.
inline constexpr qreal kPortWidth = 11;
inline constexpr qreal kUserWidth = 32;
inline constexpr qreal kNameWidth = 36;
inline constexpr qreal kHostWidth = 45;
inline constexpr qreal kToEdge = 0; ///< paths and URLs go to the right edge

// Fields are bound to the value of a key of the plan. Label, help and range are those of its
// setting: model/plan/settings.cpp.

/// A line of text.
struct LineField {
    QString where; ///< "cluster/domain"
    QString name;  ///< objectName, "clusterDomainEdit"
    qreal width = kNameWidth;
    QString placeholder = {};
    /// In place of the value at `where`, for a text that stands for more than that.
    std::function<QString(const ClusterPlan &)> read = {};
    std::function<void(ClusterPlan &, const QString &)> write = {};
    std::function<void(ClusterPlan &)> finish = {}; ///< once the field is left
};

/// A choice of a few values, by position.
struct ChoiceField {
    QString where;
    QString name;
    qreal width = kNameWidth;
    std::function<QStringList(const ClusterPlan &)> choices; ///< made again on each load
    std::function<int(const ClusterPlan &)> read;
    std::function<void(ClusterPlan &, int)> write;
};

/// One row of a form: the first label stands in the label column, further ones beside their field.
class FormRow : public QWidget {
    Q_OBJECT

public:
    using Load = std::function<void(const ClusterPlan &)>;

    explicit FormRow(Form &form);

    QLineEdit *addLine(const LineField &field);
    QSpinBox *addNumber(const QString &where, const QString &name);
    QCheckBox *addCheck(const QString &where, const QString &name);
    QComboBox *addChoice(const ChoiceField &field);
    /// Any widget as the field of a key; with an empty label below the fields of other rows.
    /// `width` as in LineField; `load` (may be empty) shows the plan in it.
    void addField(const QString &label, QWidget *field, const QString &where, qreal width = kToEdge,
                  const Load &load = {});
    /// A button beside the fields: "Choose...".
    QPushButton *addButton(const QString &text, const QString &objectName);
    /// The same at the end of the row, to which nothing else is added then.
    QPushButton *addEndButton(const QString &text, const QString &objectName);
    /// Shows the issues of a further key at a field of this row.
    void addKey(const QString &where, QWidget *field) { bind(where, field, kToEdge, {}); }
    /// Shows or hides a field with its label.
    void setFieldVisible(const QString &where, bool on);
    /// Secondary text beside the fields: "of 2 analyzers".
    QLabel *addText(const QString &objectName);
    /// A widget below the fields, above what the row means.
    void addBelow(QWidget *widget);
    /// What the row means, below its fields; can be set again.
    void setExplanation(const QString &text);
    QLabel *explanation() const { return m_explanation; }

    void load(const ClusterPlan &plan);
    /// Shows the first issue of each field; with `curedOnly` only takes away what is cured.
    void showIssues(const QList<Issue> &issues, bool curedOnly);
    /// The field of `where`, or nullptr.
    QWidget *fieldOf(const QString &where) const;

protected:
    void changeEvent(QEvent *event) override;

private:
    friend class Form;
    struct Binding {
        QString where;
        QWidget *field = nullptr;
        QAction *action = nullptr; ///< trailing icon of a line edit
        FieldIssue *issue = nullptr;
        QString description; ///< accessible description without an issue
        qreal width = 0;
        Load load;
    };

    /// Adds the field of a setting, with its label and help.
    void addSetting(const QString &where, const QString &name, QWidget *field, qreal width,
                    const Load &load);
    QVariant valueOf(const ClusterPlan &plan, const QString &where) const;
    void bind(const QString &where, QWidget *field, qreal width, const Load &load);
    void showIssue(Binding &binding, const Issue *issue);
    void applyGrid();

    Form &m_form;
    QHBoxLayout *m_line;
    QVBoxLayout *m_below;
    QLabel *m_firstLabel = nullptr;
    QLabel *m_explanation = nullptr;
    QList<Binding> m_bindings;
};

} // namespace das
