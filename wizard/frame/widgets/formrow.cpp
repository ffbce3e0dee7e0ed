#include "frame/widgets/formrow.h"

#include "base/plan/planvalues.h"
#include "base/support/text.h"
#include "frame/look/grid.h"
#include "frame/look/icons.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/fieldissue.h"
#include "frame/widgets/form.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/wrappingcheckbox.h"

#include <QAction>
#include <QCheckBox>
#include <QComboBox>
#include <QEvent>
#include <QGridLayout>
#include <QKeyEvent>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalBlocker>
#include <QSpinBox>
#include <QStyle>

#include <memory>
#include <optional>

namespace das {

namespace {

/// The layout stretch factor of an input field. It is large so that a field grows to its maximum
/// width before the spacer at the end of the row takes any space.
constexpr int kFieldStretchFactor = 255;
constexpr int kLabelGridRow = 0;
constexpr int kFieldGridRow = 1;
constexpr int kSpacerGridColumn = 8; ///< No row has this many fields and buttons.

/// Returns the widget that receives the keyboard focus on behalf of `field`. Screen readers
/// describe this widget, so accessible texts must be set on it.
QWidget &effectiveFocusWidget(QWidget &field)
{
    return field.focusProxy() == nullptr ? field : *field.focusProxy();
}

/// Sets the accessible description of `field`. Skips the call if the text is unchanged, because Qt
/// would notify screen readers again.
void updateAccessibleDescription(QWidget &field, const QString &description)
{
    if (effectiveFocusWidget(field).accessibleDescription() != description)
        effectiveFocusWidget(field).setAccessibleDescription(description);
}

QString settingLabel(const QString &fieldKey)
{
    return Text::tr(settingForPlanKey(fieldKey)->label);
}

QString undoTextForSetting(const QString &fieldKey)
{
    return FormRow::tr("change of %1").arg(withoutMnemonic(settingLabel(fieldKey)));
}

} // namespace

FormRow::FormRow(Form &form) : m_form(form)
{
    const Grid grid(this);
    auto *column = newLayout<QVBoxLayout>(this, 1.0 / 5);
    m_fieldLayout = newLayout<QGridLayout>(nullptr, 2.0 / 3);
    m_fieldLayout->setVerticalSpacing(grid.lines(1.0 / 5));
    m_fieldLayout->setColumnStretch(kSpacerGridColumn, 1);
    column->addLayout(m_fieldLayout);
    m_belowFieldsLayout = new QVBoxLayout;
    m_belowFieldsLayout->setSpacing(grid.lines(2.0 / 5));
    column->addLayout(m_belowFieldsLayout);
    m_explanationLabel = new SecondaryLabel;
    m_explanationLabel->setContentsMargins(0, 0, 0, grid.lines(1.0 / 3));
    m_explanationLabel->hide();
    m_belowFieldsLayout->addWidget(m_explanationLabel);
}

void FormRow::addSetting(const QString &fieldKey, const QString &objectName)
{
    const QString name = objectName.isEmpty() ? fieldKey : objectName;
    const int type = valueAt(ClusterPlan(), fieldKey).value_or(PlanValue()).value.typeId();
    if (type == QMetaType::Bool)
        addCheckBox(fieldKey, name);
    else if (type == QMetaType::Int)
        addSpinBox(fieldKey, name);
    else
        addLineEdit({.fieldKey = fieldKey, .objectName = name});
}

QLineEdit *FormRow::addLineEdit(const LineEditSpec &field)
{
    auto *edit = new QLineEdit;
    edit->setPlaceholderText(field.placeholder);
    edit->setMaxLength(kMaxPlanTextLength);
    const auto read = [this, field](const ClusterPlan &plan) {
        return field.read ? field.read(plan) : settingValue(plan, field.fieldKey).toString();
    };
    // The plan may spell the typed text differently, such as a range of hosts. The field keeps the
    // user's spelling while the plan has this value, until the user leaves it.
    const auto typedValue = std::make_shared<std::optional<QString>>();
    const auto load = [edit, read, typedValue](const ClusterPlan &plan) {
        const QSignalBlocker blocker(edit);
        if (const QString text = read(plan); text != *typedValue && text != edit->text()) {
            typedValue->reset();
            edit->setText(text);
        }
    };
    addSettingField(field.fieldKey, field.objectName, edit, field.width, load);
    const auto store = [=, this](const QString &text) {
        const QString planKey = m_form.withActualConnectionName(field.fieldKey);
        const auto write = [&](ClusterPlan &plan) {
            if (field.write)
                field.write(plan, text);
            else
                setValueAt(plan, planKey, text);
            *typedValue = read(plan);
        };
        m_form.session().update(undoTextForSetting(planKey), write, planKey);
    };
    // Connect to textChanged(), because Qt does not emit textEdited() for text that comes from
    // dictation or completion.
    connect(edit, &QLineEdit::textChanged, this, [this, store](const QString &text) {
        store(m_form.m_urlHandler ? withoutUnfinishedPassword(text) : text);
    });
    connect(edit, &QLineEdit::editingFinished, this, [=, this] {
        const QString text = edit->text();
        if (std::exchange(*typedValue, std::nullopt))
            finishTypedText({.text = text, .target = edit, .isTyped = true}, field, store);
        m_form.session().endUndoMerging();
        typedValue->reset();
        load(m_form.session().plan());
    });
    return edit;
}

/// Completes the value of a field that the user has left. `store` writes a text to the plan.
void FormRow::finishTypedText(const SentInput &input, const LineEditSpec &field,
                              const std::function<void(const QString &)> &store)
{
    if (m_form.m_urlHandler && m_form.m_urlHandler(input))
        return;
    if (m_form.m_urlHandler)
        store(withoutHostPassword(input.text));
    if (field.onEditingFinished)
        m_form.session().update(undoTextForSetting(field.fieldKey), field.onEditingFinished,
                                m_form.withActualConnectionName(field.fieldKey));
}

QSpinBox *FormRow::addSpinBox(const QString &fieldKey, const QString &objectName)
{
    auto *box = new QSpinBox;
    const SettingForm &form = settingForPlanKey(fieldKey)->form;
    box->setRange(form.minimum, form.maximum);
    box->setLocale(QLocale::c()); // Use ASCII digits, as in the configuration files.
    box->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    addSettingField(
        fieldKey, objectName, box, kNoWidthLimit, [this, box, fieldKey](const ClusterPlan &plan) {
            const QSignalBlocker blocker(box);
            const int value = settingValue(plan, fieldKey).toInt();
            // Widen the range if necessary, so that an out-of-range value in the plan
            // is shown unchanged.
            box->setRange(std::min(box->minimum(), value), std::max(box->maximum(), value));
            box->setValue(value);
        });
    connect(box, &QSpinBox::valueChanged, this, [this, fieldKey](int value) {
        const QString planKey = m_form.withActualConnectionName(fieldKey);
        m_form.session().update(
            undoTextForSetting(planKey),
            [&](ClusterPlan &plan) { setValueAt(plan, planKey, value); }, planKey);
    });
    // Qt would return to the last number when the user leaves an emptied box: 30 would become 3.
    connect(box->findChild<QLineEdit *>(), &QLineEdit::textEdited, box, [box](const QString &text) {
        if (text.isEmpty() && !box->specialValueText().isEmpty())
            box->setValue(box->minimum());
    });
    connect(box, &QSpinBox::editingFinished, this, [this] { m_form.session().endUndoMerging(); });
    return box;
}

void FormRow::addCheckBox(const QString &fieldKey, const QString &objectName)
{
    auto *box = new WrappingCheckBox(settingLabel(fieldKey), objectName,
                                     Text::tr(settingForPlanKey(fieldKey)->help));
    addSettingField(fieldKey, objectName, box, kNoWidthLimit,
                    [this, box, fieldKey](const ClusterPlan &plan) {
                        box->setChecked(settingValue(plan, fieldKey).toBool());
                    });
    connect(box, &QCheckBox::clicked, this, [this, fieldKey](bool isChecked) {
        m_form.session().update(undoTextForSetting(fieldKey),
                                [&](ClusterPlan &plan) { setValueAt(plan, fieldKey, isChecked); });
        m_form.showIssues();
    });
}

QComboBox *FormRow::addComboBox(const ComboBoxSpec &field)
{
    auto *box = new QComboBox;
    addSettingField(field.fieldKey, field.objectName, box, field.width,
                    [box, field](const ClusterPlan &plan) {
                        const QStringList choices = field.choices(plan);
                        QStringList comboBoxItemTexts;
                        for (int i = 0; i < box->count(); ++i)
                            comboBoxItemTexts.append(box->itemText(i));
                        if (comboBoxItemTexts != choices) {
                            box->clear();
                            box->addItems(choices);
                        }
                        box->setCurrentIndex(field.read(plan));
                    });
    connect(box, &QComboBox::activated, this, [this, field](int index) {
        m_form.session().update(undoTextForSetting(field.fieldKey),
                                [&](ClusterPlan &plan) { field.write(plan, index); });
        m_form.showIssues();
    });
    return box;
}

QPushButton *FormRow::addButton(const QString &text, const QString &objectName)
{
    QPushButton *button = newButton(text, objectName);
    m_fieldLayout->addWidget(button, kFieldGridRow, m_columnCount++);
    return button;
}

QPushButton *FormRow::addButtonAtEnd(const QString &text, const QString &objectName)
{
    QPushButton *button = newButton(text, objectName);
    m_fieldLayout->addWidget(button, kFieldGridRow, kSpacerGridColumn + 1);
    return button;
}

void FormRow::setFieldVisible(const QString &fieldKey, bool visible)
{
    QWidget *field = fieldForKey(fieldKey);
    field->setVisible(visible);
    for (QLabel *label : findChildren<QLabel *>()) {
        if (label->buddy() == field)
            label->setVisible(visible);
    }
}

QLabel *FormRow::addSecondaryLabel(const QString &objectName)
{
    auto *label = new SecondaryLabel;
    label->setObjectName(objectName);
    label->setWordWrap(false);
    m_fieldLayout->addWidget(label, kFieldGridRow, m_columnCount++);
    return label;
}

void FormRow::addWidgetBelow(QWidget *widget)
{
    m_belowFieldsLayout->insertWidget(m_belowFieldsLayout->count() - 1, widget, 0, Qt::AlignLeft);
}

void FormRow::setExplanation(const QString &text)
{
    m_explanationLabel->setText(text);
    m_explanationLabel->setVisible(!text.isEmpty());
}

void FormRow::load(const ClusterPlan &plan)
{
    for (const FieldBinding &binding : std::as_const(m_fieldBindings)) {
        if (binding.load)
            binding.load(plan);
    }
}

void FormRow::showIssues(const QList<Issue> &issues)
{
    for (FieldBinding &binding : m_fieldBindings) {
        const auto found = std::ranges::find(issues, binding.fieldKey, &Issue::where);
        showIssue(binding, found == issues.end() ? nullptr : &*found);
    }
}

QWidget *FormRow::fieldForKey(const QString &fieldKey) const
{
    const auto found = std::ranges::find(m_fieldBindings, fieldKey, &FieldBinding::fieldKey);
    return found == m_fieldBindings.end() ? nullptr : found->field;
}

/// Tells the form when the user begins and ends typing in a field.
bool FormRow::eventFilter(QObject *watched, QEvent *event)
{
    const QString text =
        event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->text() : QString();
    // A spin box would refuse a digit beside a text such as "Forever".
    if (auto *box = qobject_cast<QSpinBox *>(watched);
        box != nullptr && !text.isEmpty() && box->text() == box->specialValueText())
        box->selectAll();
    if (m_form.m_isUserTyping && (event->type() == QEvent::FocusOut || text == u"\r"))
        m_form.endTyping();
    else if (event->type() == QEvent::KeyPress || event->type() == QEvent::InputMethod)
        m_form.m_isUserTyping = true;
    return false;
}

void FormRow::changeEvent(QEvent *event)
{
    QWidget::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        updateMetrics();
}

void FormRow::addSettingField(const QString &fieldKey, const QString &objectName, QWidget *field,
                              qreal width, const FieldLoader &load)
{
    field->setObjectName(objectName);
    setHelp(*field, Text::tr(settingForPlanKey(fieldKey)->help));
    const bool hasBuiltInLabel = qobject_cast<QCheckBox *>(field) != nullptr;
    addField(hasBuiltInLabel ? QString() : settingLabel(fieldKey), field, fieldKey, width, load);
}

QVariant FormRow::settingValue(const ClusterPlan &plan, const QString &fieldKey) const
{
    return valueAt(plan, m_form.withActualConnectionName(fieldKey)).value_or(PlanValue()).value;
}

void FormRow::addField(const QString &label, QWidget *field, const QString &fieldKey, qreal width,
                       const FieldLoader &load)
{
    if (!label.isEmpty()) {
        auto *labelWidget = new QLabel(label);
        labelWidget->setBuddy(field);
        // A label would otherwise follow the direction of its own text, such as "URL".
        labelWidget->setAlignment(QStyle::visualAlignment(layoutDirection(), Qt::AlignLeft));
        m_fieldLayout->addWidget(labelWidget, kLabelGridRow, m_columnCount);
    }
    if (field->accessibleName().isEmpty())
        field->setAccessibleName(withoutMnemonic(label));
    // Unlike the stretch factor of a column, that of a widget has no effect while it is hidden.
    QSizePolicy policy = field->sizePolicy();
    policy.setHorizontalStretch(kFieldStretchFactor);
    if (width > 0)
        policy.setHorizontalPolicy(QSizePolicy::Expanding);
    field->setSizePolicy(policy);
    m_fieldLayout->addWidget(field, kFieldGridRow, m_columnCount++);
    if (qobject_cast<QLineEdit *>(field) != nullptr || qobject_cast<QSpinBox *>(field) != nullptr)
        field->installEventFilter(this);
    // Tab reaches all fields of the row before the buttons of their issues.
    if (!m_fieldBindings.isEmpty())
        setTabOrder(m_fieldBindings.last().field, field);
    addBinding(fieldKey, field, width, load);
}

void FormRow::addBinding(const QString &fieldKey, QWidget *field, qreal width,
                         const FieldLoader &load)
{
    auto *issue = new FieldIssue;
    issue->setObjectName(field->objectName() + u"Finding"_s);
    // Place the issue below the field and above the row's explanation.
    m_belowFieldsLayout->insertWidget(m_belowFieldsLayout->count() - 1, issue);
    m_fieldBindings.append({.fieldKey = fieldKey,
                            .field = field,
                            .issue = issue,
                            .description = effectiveFocusWidget(*field).accessibleDescription(),
                            .width = width,
                            .load = load});
    connect(issue, &FieldIssue::fixRequested, this, [this, fieldKey, issue, field] {
        const QList<Issue> issues = m_form.issues();
        const auto found = std::ranges::find_if(issues, [&](const Issue &candidate) {
            return candidate.where == fieldKey && candidate.id == issue->ruleId();
        });
        if (found == issues.end())
            return;
        field->setFocus(Qt::OtherFocusReason);
        m_form.session().applyFix(*found);
        m_form.load(m_form.session().plan());
    });
    updateMetrics();
}

void FormRow::showIssue(FieldBinding &binding, const Issue *issue) const
{
    if (issue == nullptr) {
        if (binding.severityIconAction != nullptr)
            binding.field->removeAction(binding.severityIconAction);
        delete std::exchange(binding.severityIconAction, nullptr);
        binding.issue->clear(m_form.m_isUserTyping);
        updateAccessibleDescription(*binding.field, binding.description);
        return;
    }
    const QIcon severityIcon = icon(severityName(issue->severity));
    auto *edit = qobject_cast<QLineEdit *>(binding.field);
    if (edit != nullptr && binding.severityIconAction == nullptr)
        binding.severityIconAction = edit->addAction(severityIcon, QLineEdit::TrailingPosition);
    if (binding.severityIconAction != nullptr) {
        binding.severityIconAction->setIcon(severityIcon);
        binding.severityIconAction->setText(issue->message);
    }
    if (!m_form.m_isUserTyping)
        binding.issue->showIssue(*issue);
    updateAccessibleDescription(*binding.field, issue->message);
}

void FormRow::updateMetrics()
{
    for (const FieldBinding &binding : std::as_const(m_fieldBindings)) {
        if (binding.width <= 0)
            continue;
        // Limit only the maximum width, so that the field can shrink in a narrow window.
        binding.field->setMaximumWidth(Grid(this).chars(binding.width));
    }
}

} // namespace das
