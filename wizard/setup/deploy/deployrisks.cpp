#include "setup/deploy/deployrisks.h"

#include "frame/widgets/wrappingcheckbox.h"
#include "setup/review/review.h"

namespace das {

DeployRisks::DeployRisks(CheckList &list)
    : QObject(&list),
      m_consentCheckBox(
          addCheckBox(list, {}, u"consentCheck"_s, tr("The summary names the nodes and files.")))
{
    for (const Risk risk : kRisksWithConsent) {
        const RiskTexts texts = riskTexts(risk);
        m_riskCheckBoxes.insert(risk,
                                addCheckBox(list, texts.consent, u"acceptRiskCheck-"_s + texts.name,
                                            texts.explanation));
    }
}

WrappingCheckBox *DeployRisks::addCheckBox(CheckList &list, const QString &label,
                                           const QString &objectName, const QString &help) const
{
    auto *checkBox = new WrappingCheckBox(label, objectName, help);
    checkBox->setParent(&list);
    checkBox->hide();
    connect(checkBox, &QCheckBox::clicked, this, &DeployRisks::changed);
    return checkBox;
}

QList<CheckRow> DeployRisks::rowsFor(const Review &review)
{
    QList<CheckRow> rows;
    m_requiredCheckBoxes.clear();
    const auto addRow = [&](WrappingCheckBox *checkBox, const QString &title,
                            const QString &detail) {
        m_requiredCheckBoxes.append(checkBox);
        rows.append({.id = u"row-"_s + checkBox->objectName(),
                     .state = State::Warning,
                     .title = title,
                     .detail = detail,
                     .field = checkBox});
    };
    for (const auto &[risk, checkBox] : m_riskCheckBoxes.asKeyValueRange()) {
        if (review.risks.contains(risk))
            addRow(checkBox, riskTexts(risk).question, riskTexts(risk).explanation);
        else
            checkBox->setChecked(false);
    }
    if (std::exchange(m_consent, review.consent()) != review.consent())
        m_consentCheckBox->setChecked(false);
    m_consentCheckBox->setLabel(m_consent);
    if (!m_consent.isEmpty())
        addRow(m_consentCheckBox, tr("Your consent is needed"), {});
    return rows;
}

QString DeployRisks::reasonNotReady() const
{
    for (const QCheckBox *checkBox : m_requiredCheckBoxes) {
        if (!checkBox->isChecked())
            return tr("Select \"%1\" to continue").arg(checkBox->accessibleName());
    }
    return {};
}

} // namespace das
