#include "widgets/formrow.h"

#include "look/grid.h"
#include "look/icons.h"
#include "plan/planvalues.h"
#include "support/text.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/fieldissue.h"
#include "widgets/form.h"
#include "widgets/secondarylabel.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QSpinBox>

namespace das {

namespace {

/// Fields take the room of their row up to their width before the empty end does.
constexpr int kFieldStretch = 1000;

/// What a screen reader is at when the field has the focus.
QWidget &focusOf(QWidget &field)
{
    return field.focusProxy() == nullptr ? field : *field.focusProxy();
}

/// A description that is set is told, even if it is the one that was there.
void describe(QWidget &field, const QString &description)
{
    if (focusOf(field).accessibleDescription() != description)
        focusOf(field).setAccessibleDescription(description);
}

QString labelAt(const QString &where)
{
    return Text::tr(settingAt(where)->label);
}

QString undoTextAt(const QString &where)
{
    return FormRow::tr("change of %1").arg(withoutShortcut(labelAt(where)));
}

} // namespace

FormRow::FormRow(Form &form) : m_form(form)
{
    const Grid grid(this);
    auto *column = newLayout<QVBoxLayout>(this, 2.0 / 5);
    m_line = new QHBoxLayout;
    m_line->setSpacing(grid.g(1.0 / 2));
    m_line->addStretch(1);
    column->addLayout(m_line);
    m_below = new QVBoxLayout;
    m_below->setSpacing(grid.g(2.0 / 5));
    m_below->setContentsMargins(readingMargins(form.labelColumn(), 0, 0, 0));
    column->addLayout(m_below);
    m_explanation = new SecondaryLabel;
    m_explanation->setContentsMargins(0, 0, 0, grid.g(1.0 / 3));
    m_explanation->hide();
    m_below->addWidget(m_explanation);
}

QLineEdit *FormRow::addLine(const LineField &field)
{
    auto *edit = new QLineEdit;
    edit->setPlaceholderText(field.placeholder);
    addSetting(field.where, field.name, edit, field.width,
               [this, edit, field](const ClusterPlan &plan) {
                   const QSignalBlocker blocker(edit);
                   const QString text =
                       field.read ? field.read(plan) : valueOf(plan, field.where).toString();
                   if (edit->text() != text)
                       edit->setText(text);
               });
    // Dictation and completion change the text without editing it.
    connect(edit, &QLineEdit::textChanged, this, [this, field](const QString &text) {
        const QString key = m_form.keyOf(field.where);
        const auto write = [&](ClusterPlan &plan) {
            if (field.write)
                field.write(plan, text);
            else
                setValueAt(plan, key, text);
        };
        m_form.session().update(undoTextAt(key), write, key);
    });
    connect(edit, &QLineEdit::editingFinished, this, [this, field] {
        if (field.finish)
            m_form.session().update(undoTextAt(field.where), field.finish,
                                    m_form.keyOf(field.where));
        m_form.session().endMerge();
        m_form.showIssues();
    });
    return edit;
}

QSpinBox *FormRow::addNumber(const QString &where, const QString &name)
{
    auto *box = new QSpinBox;
    box->setRange(settingAt(where)->minimum, settingAt(where)->maximum);
    box->setLocale(QLocale::c()); // the digits of the files, as everywhere else on the page
    addSetting(where, name, box, kPortWidth, [this, box, where](const ClusterPlan &plan) {
        const QSignalBlocker blocker(box);
        const int value = valueOf(plan, where).toInt();
        // What the plan says is shown as it is, even where the field would not accept it.
        box->setRange(std::min(box->minimum(), value), std::max(box->maximum(), value));
        box->setValue(value);
    });
    connect(box, &QSpinBox::valueChanged, this, [this, where](int value) {
        const QString key = m_form.keyOf(where);
        m_form.session().update(
            undoTextAt(key), [&](ClusterPlan &plan) { setValueAt(plan, key, value); }, key);
    });
    connect(box, &QSpinBox::editingFinished, this, [this] {
        m_form.session().endMerge();
        m_form.showIssues();
    });
    return box;
}

QCheckBox *FormRow::addCheck(const QString &where, const QString &name)
{
    auto *box = new QCheckBox(labelAt(where));
    addSetting(where, name, box, kToEdge, [this, box, where](const ClusterPlan &plan) {
        box->setChecked(valueOf(plan, where).toBool());
    });
    connect(box, &QCheckBox::clicked, this, [this, where](bool on) {
        m_form.session().update(undoTextAt(where),
                                [&](ClusterPlan &plan) { setValueAt(plan, where, on); });
        m_form.showIssues();
    });
    return box;
}

QComboBox *FormRow::addChoice(const ChoiceField &field)
{
    auto *box = new QComboBox;
    addSetting(field.where, field.name, box, field.width, [box, field](const ClusterPlan &plan) {
        const QStringList choices = field.choices(plan);
        QStringList shown;
        for (int i = 0; i < box->count(); ++i)
            shown.append(box->itemText(i));
        if (shown != choices) {
            box->clear();
            box->addItems(choices);
        }
        box->setCurrentIndex(field.read(plan));
    });
    connect(box, &QComboBox::activated, this, [this, field](int index) {
        m_form.session().update(undoTextAt(field.where),
                                [&](ClusterPlan &plan) { field.write(plan, index); });
        m_form.showIssues();
    });
    return box;
}

QPushButton *FormRow::addButton(const QString &text, const QString &objectName)
{
    QPushButton *button = newButton(text, objectName);
    m_line->insertWidget(m_line->count() - 1, button);
    return button;
}

QPushButton *FormRow::addEndButton(const QString &text, const QString &objectName)
{
    QPushButton *button = newButton(text, objectName);
    m_line->addWidget(button);
    return button;
}

void FormRow::setFieldVisible(const QString &where, bool on)
{
    QWidget *field = fieldOf(where);
    field->setVisible(on);
    for (QLabel *label : findChildren<QLabel *>()) {
        if (label->buddy() == field)
            label->setVisible(on);
    }
}

QLabel *FormRow::addText(const QString &objectName)
{
    auto *label = new SecondaryLabel;
    label->setObjectName(objectName);
    label->setWordWrap(false);
    m_line->insertWidget(m_line->count() - 1, label);
    return label;
}

void FormRow::addBelow(QWidget *widget)
{
    m_below->insertWidget(m_below->count() - 1, widget, 0, Qt::AlignLeft);
}

void FormRow::setExplanation(const QString &text)
{
    m_explanation->setText(text);
    m_explanation->setVisible(!text.isEmpty());
}

void FormRow::load(const ClusterPlan &plan)
{
    for (const Binding &binding : std::as_const(m_bindings)) {
        if (binding.load)
            binding.load(plan);
    }
}

void FormRow::showIssues(const QList<Issue> &issues, bool curedOnly)
{
    for (Binding &binding : m_bindings) {
        const auto found = std::ranges::find(issues, binding.where, &Issue::where);
        const Issue *issue = found == issues.end() ? nullptr : &*found;
        if (!curedOnly || issue == nullptr || binding.issue->ruleId() == issue->id)
            showIssue(binding, issue);
    }
}

QWidget *FormRow::fieldOf(const QString &where) const
{
    const auto found = std::ranges::find(m_bindings, where, &Binding::where);
    return found == m_bindings.end() ? nullptr : found->field;
}

void FormRow::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        applyGrid();
}

void FormRow::addSetting(const QString &where, const QString &name, QWidget *field, qreal width,
                         const Load &load)
{
    field->setObjectName(name);
    setHelp(*field, Text::tr(settingAt(where)->help));
    const bool hasOwnLabel = qobject_cast<QCheckBox *>(field) != nullptr;
    addField(hasOwnLabel ? QString() : labelAt(where), field, where, width, load);
}

QVariant FormRow::valueOf(const ClusterPlan &plan, const QString &where) const
{
    return valueAt(plan, m_form.keyOf(where)).value_or(PlanValue()).value;
}

void FormRow::addField(const QString &label, QWidget *field, const QString &where, qreal width,
                       const Load &load)
{
    const int position = m_line->count() - 1;
    const bool isFirst = m_bindings.isEmpty();
    if (isFirst || !label.isEmpty()) {
        auto *text = new QLabel(label);
        text->setBuddy(field);
        if (isFirst) {
            m_firstLabel = text;
            m_form.labelAdded(*text);
        }
        m_line->insertWidget(position, text);
        if (!isFirst)
            m_line->insertSpacing(position, Grid(this).g(1.0 / 2));
    }
    if (field->accessibleName().isEmpty())
        field->setAccessibleName(withoutShortcut(label));
    m_line->insertWidget(m_line->count() - 1, field, kFieldStretch);
    bind(where, field, width, load);
}

void FormRow::bind(const QString &where, QWidget *field, qreal width, const Load &load)
{
    auto *issue = new FieldIssue;
    issue->setObjectName(field->objectName() + u"Finding"_s);
    // Directly below the field, above what the row means.
    m_below->insertWidget(m_below->count() - 1, issue);
    m_bindings.append({.where = where,
                       .field = field,
                       .issue = issue,
                       .description = focusOf(*field).accessibleDescription(),
                       .width = width,
                       .load = load});
    connect(issue, &FieldIssue::fixRequested, this, [this, where, issue, field] {
        const QList<Issue> issues = m_form.issues();
        const auto found = std::ranges::find_if(issues, [&](const Issue &candidate) {
            return candidate.where == where && candidate.id == issue->ruleId();
        });
        if (found == issues.end())
            return;
        field->setFocus(Qt::OtherFocusReason);
        m_form.session().applyFix(*found);
        m_form.load(m_form.session().plan());
    });
    applyGrid();
}

void FormRow::showIssue(Binding &binding, const Issue *issue)
{
    if (issue == nullptr) {
        if (binding.action != nullptr)
            binding.field->removeAction(binding.action);
        delete std::exchange(binding.action, nullptr);
        binding.issue->clear();
        describe(*binding.field, binding.description);
        return;
    }
    const QIcon picture = icon(iconNameOf(issue->severity));
    auto *edit = qobject_cast<QLineEdit *>(binding.field);
    if (edit != nullptr && binding.action == nullptr)
        binding.action = edit->addAction(picture, QLineEdit::TrailingPosition);
    if (binding.action != nullptr) {
        binding.action->setIcon(picture);
        binding.action->setText(issue->message);
    }
    binding.issue->show(*issue);
    describe(*binding.field, issue->message);
}

void FormRow::applyGrid()
{
    if (m_firstLabel != nullptr) {
        // The layout adds its own spacing before the field.
        m_firstLabel->setFixedWidth(m_form.labelColumn() - m_line->spacing());
    }
    m_below->setContentsMargins(readingMargins(m_form.labelColumn(), 0, 0, 0));
    for (const Binding &binding : std::as_const(m_bindings)) {
        if (binding.width <= 0)
            continue;
        // A maximum and never a minimum: in a narrow window the form shrinks.
        binding.field->setMaximumWidth(Grid(this).x(binding.width));
        binding.field->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    }
}

} // namespace das
