#include "deploy/deployrisks.h"

#include "deploy/deploytarget.h"
#include "widgets/fieldhelp.h"

#include <QCheckBox>
#include <QGridLayout>

namespace das {

DeployRisks::DeployRisks(QWidget *parent) : QWidget(parent)
{
    QGridLayout *grid = DeployTarget::newFieldGrid(this);
    for (const Risk risk : kAllRisks) {
        const RiskTexts texts = riskTexts(risk);
        auto *checkBox = new QCheckBox(texts.consent);
        checkBox->setObjectName(u"acceptRiskCheck-"_s + texts.name);
        setHelp(*checkBox, texts.explanation);
        connect(checkBox, &QCheckBox::clicked, this, &DeployRisks::changed);
        grid->addWidget(checkBox, int(m_checkBoxes.size()), 1, Qt::AlignLeft);
        m_checkBoxes.insert(risk, checkBox);
    }
    // An empty column has no spacing, which would move the check boxes out of line with the fields.
    grid->addWidget(new QWidget, 0, 0);
    setRisks({});
}

void DeployRisks::setRisks(const QList<Risk> &risks)
{
    m_risks = risks;
    for (const auto &[risk, checkBox] : m_checkBoxes.asKeyValueRange()) {
        checkBox->setVisible(risks.contains(risk));
        if (!risks.contains(risk))
            checkBox->setChecked(false);
    }
    setVisible(!risks.isEmpty());
}

QString DeployRisks::reasonNotReady() const
{
    for (const Risk risk : m_risks) {
        if (!m_checkBoxes.value(risk)->isChecked())
            return tr("Select \"%1\" to continue").arg(riskTexts(risk).consent);
    }
    return {};
}

} // namespace das
