#include "base/support/text.h"
#include "setup/rules/rules.h"
#include "setup/rules/ruletools.h"

namespace das {

namespace {

Fix fixForNumber(const PlanValue &value)
{
    const SettingForm &form = value.setting->form;
    const QVariant number = valueAt(ClusterPlan(), value.key).value_or(PlanValue()).value;
    if (!number.isValid() || !form.accepts(number))
        return manualFix(
            Text::tr("Enter a number from %1 to %2").arg(form.minimum).arg(form.maximum));
    QString label =
        number == 0 ? Text::tr("Remove this value") : Text::tr("Use %1").arg(number.toInt());
    if (form.remedy != nullptr)
        label = Text::tr(form.remedy);
    return {.label = label, .apply = [key = value.key, number](ClusterPlan &plan) {
                setValueAt(plan, key, number);
            }};
}

Fix fixForValue(const PlanValue &value)
{
    if (value.setting->form.kind == SettingForm::Kind::Number)
        return fixForNumber(value);
    return absolutePathFix(
        value.value.toString().trimmed(),
        [key = value.key](ClusterPlan &plan, const QString &path) { setValueAt(plan, key, path); });
}

QString describeInvalidValue(const PlanValue &value)
{
    const SettingForm &form = value.setting->form;
    const QString text = valueToText(value.value).trimmed();
    if (form.problem != nullptr)
        return Text::tr(form.problem).replace("%1"_L1, text);
    if (form.kind == SettingForm::Kind::FullPath)
        return Text::tr("\"%1\" is not a full path").arg(text);
    return Text::tr("%1 is not a number from %2 to %3")
        .arg(text)
        .arg(form.minimum)
        .arg(form.maximum);
}

constexpr Rule kFormRules[] = {
    {.id = SettingForm().ruleId,
     .severity = Severity::Error,
     .check = checkForms,
     .documentationSection = "files, values",
     .blockedUses = kBlocksWriting},
};

} // namespace

void checkFormsWithFix(const RuleInput &input, Issues &issues,
                       const std::function<Fix(const PlanValue &)> &makeFix)
{
    for (const PlanValue &value : input.invalidValues) {
        const SettingForm &form = value.setting->form;
        if (issues.ruleId() == QLatin1StringView(form.ruleId))
            issues.add(value.key, describeInvalidValue(value),
                       form.reason == nullptr ? QString() : Text::tr(form.reason), makeFix(value));
    }
}

void checkForms(const RuleInput &input, Issues &issues)
{
    checkFormsWithFix(input, issues, fixForValue);
}

std::span<const Rule> formRules()
{
    return kFormRules;
}

} // namespace das
