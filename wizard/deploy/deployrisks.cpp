#include "deploy/deployrisks.h"

#include "deploy/review.h"
#include "look/colours.h"
#include "widgets/controls.h"
#include "widgets/stateicon.h"
#include "widgets/wrappingcheckbox.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>

namespace das {

DeployRisks::DeployRisks() : m_explanation(new QLabel)
{
    m_explanation->setObjectName(u"riskExplanation"_s);
    m_explanation->setTextFormat(Qt::PlainText);
    m_explanation->setWordWrap(true);
    auto *heading = newLayout<QHBoxLayout>();
    heading->addWidget(new StateIcon(u"warning"_s));
    heading->addWidget(newHeading(tr("Before you deploy")), 1);
    auto *column = newLayout<QVBoxLayout>(this, 1.0 / 3);
    column->setContentsMargins(QMargins() + Grid(this).lines(2.0 / 3));
    column->addLayout(heading);
    column->addWidget(m_explanation);
    for (const Risk risk : kAllRisks) {
        const RiskTexts texts = riskTexts(risk);
        m_riskCheckBoxes.insert(risk, addCheckBox(texts.consent, u"acceptRiskCheck-"_s + texts.name,
                                                  texts.explanation));
    }
    m_consentCheckBox =
        addCheckBox({}, u"consentCheck"_s, tr("The summary above names the nodes and files."));
    showRisksOf({});
}

WrappingCheckBox *DeployRisks::addCheckBox(const QString &label, const QString &objectName,
                                           const QString &help)
{
    auto *checkBox = new WrappingCheckBox(label, objectName, help);
    connect(checkBox, &QCheckBox::clicked, this, &DeployRisks::changed);
    layout()->addWidget(checkBox);
    return checkBox;
}

void DeployRisks::showRisksOf(const Review &review)
{
    const auto setRequired = [](QCheckBox *checkBox, bool isRequired) {
        checkBox->setVisible(isRequired);
        checkBox->setChecked(isRequired && checkBox->isChecked());
    };
    for (const auto &[risk, checkBox] : m_riskCheckBoxes.asKeyValueRange())
        setRequired(checkBox, review.risks.contains(risk));
    m_consentCheckBox->setLabel(review.consent());
    setRequired(m_consentCheckBox, !review.consent().isEmpty());

    QStringList lines{review.eventLossWarning};
    for (const Risk risk : review.risks)
        lines.append(riskTexts(risk).explanation);
    lines.removeAll(QString());
    m_explanation->setText(lines.join(u'\n'));
    m_explanation->setVisible(!lines.isEmpty());
    setVisible(!lines.isEmpty() || !m_consentCheckBox->isHidden());
}

QString DeployRisks::reasonNotReady() const
{
    for (const QCheckBox *checkBox : findChildren<QCheckBox *>()) {
        if (!checkBox->isHidden() && !checkBox->isChecked())
            return tr("Select \"%1\" to continue").arg(checkBox->accessibleName());
    }
    return {};
}

void DeployRisks::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    paintCard(painter, *this, rect(), severityBackgroundColour(Severity::Warning, palette()));
}

} // namespace das
