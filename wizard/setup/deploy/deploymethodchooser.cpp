#include "setup/deploy/deploymethodchooser.h"

#include "frame/widgets/controls.h"
#include "frame/widgets/segmentbutton.h"
#include "frame/widgets/wrappingrow.h"
#include "setup/deploy/deploytarget.h"

#include <QButtonGroup>
#include <QSettings>

#include <algorithm>

namespace das {

namespace {

const QString kLastMethodSettingsKey = u"write/target"_s;

} // namespace

DeployMethodChooser::DeployMethodChooser(const QList<DeployTarget *> &methods)
    : m_deployMethods(methods)
{
    setAccessibleName(tr("Way to deploy"));
    auto *row = new WrappingRow(2.0 / 3, this);
    row->setContentsMargins(0, Grid(this).lines(1.0 / 4), 0, 0);
    row->addLayout(createButtons());
    row->addWidget(createFieldsArea(), 1);
}

QLayout *DeployMethodChooser::createButtons()
{
    using enum SegmentButton::Position;
    auto *layout = newLayout<QHBoxLayout>(nullptr, 0);
    layout->setAlignment(Qt::AlignLeading | Qt::AlignTop);
    auto *group = new QButtonGroup(this);
    for (DeployTarget *method : std::as_const(m_deployMethods)) {
        const DeployMethodDescription &description = method->methodDescription();
        auto *button = new SegmentButton(description.title, description.id + u"TargetRadio"_s,
                                         method == m_deployMethods.constFirst()  ? First
                                         : method == m_deployMethods.constLast() ? Last
                                                                                 : Middle);
        button->setToolTip(description.explanation);
        button->setAccessibleDescription(description.explanation);
        connect(button, &SegmentButton::clicked, this, [this, method] {
            QSettings().setValue(kLastMethodSettingsKey, method->methodDescription().id);
            emit chosen(method);
        });
        group->addButton(button);
        layout->addWidget(button);
        m_methodButtons.append(button);
    }
    return layout;
}

QWidget *DeployMethodChooser::createFieldsArea()
{
    auto *area = new QWidget;
    auto *fields = newLayout<QHBoxLayout>(area);
    area->setMinimumHeight(Grid(this).controlHeight());
    int minimumWidth = 0;
    for (DeployTarget *method : std::as_const(m_deployMethods)) {
        if (method->fields() == nullptr)
            continue;
        fields->addWidget(method->fields(), 1);
        minimumWidth = std::max(minimumWidth, method->fields()->minimumSizeHint().width());
    }
    area->setMinimumWidth(minimumWidth); // Whether the row wraps must not depend on the method.
    return area;
}

DeployTarget *DeployMethodChooser::mostSuitableMethod() const
{
    const QString lastChosenId = QSettings().value(kLastMethodSettingsKey).toString();
    return *std::ranges::max_element(
        m_deployMethods, {}, [&lastChosenId](const DeployTarget *method) {
            const Suitability suitability = method->suitability();
            return suitability != Suitability::Impossible &&
                           method->methodDescription().id == lastChosenId
                       ? std::max(suitability, Suitability::LastChosen)
                       : suitability;
        });
}

void DeployMethodChooser::setChosen(DeployTarget *method)
{
    m_chosenMethod = method;
    for (qsizetype i = 0; i < m_deployMethods.size(); ++i)
        m_methodButtons[i]->setEnabled(m_deployMethods[i]->isOffered());
    m_methodButtons[m_deployMethods.indexOf(method)]->setChecked(true);
    showFieldsOfChosenMethod();
}

void DeployMethodChooser::showFieldsOfChosenMethod()
{
    for (DeployTarget *method : std::as_const(m_deployMethods)) {
        if (QWidget *fields = method->fields())
            fields->setVisible(method == m_chosenMethod);
    }
}

} // namespace das
