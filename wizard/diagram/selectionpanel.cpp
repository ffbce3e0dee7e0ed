#include "diagram/selectionpanel.h"

#include "look/icons.h"
#include "widgets/controls.h"
#include "widgets/elidedlabel.h"
#include "widgets/stateicon.h"

#include <QHBoxLayout>
#include <QPushButton>
#include <QVBoxLayout>

namespace das {

namespace {

QString issueToolTipText(const Issue &issue)
{
    QStringList parts{issue.message, issue.detail};
    if (!issue.fix.apply)
        parts.append(issue.fix.label);
    parts.removeAll(QString());
    return parts.join(u'\n');
}

} // namespace

SelectionPanel::SelectionPanel(QWidget *parent)
    : Panel(parent),
      m_nameLabel(new ElidedLabel(1, ElidedLabel::TextColour::Text, QFont::DemiBold)),
      m_icon(new StateIcon),
      m_issueLabel(new ElidedLabel(1)),
      m_ports(new ElidedLabel(2, ElidedLabel::TextColour::Secondary)),
      m_fixButton(newButton({}, u"topologyFixButton"_s)),
      m_goToFieldButton(newButton({}, u"topologyGoToButton"_s))
{
    setObjectName(u"topologySelectionPanel"_s);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
    m_nameLabel->setObjectName(u"topologySelectionName"_s);
    m_issueLabel->setObjectName(u"topologySelectionFinding"_s);
    m_ports->setObjectName(u"topologySelectionPorts"_s);
    m_ports->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    const Grid grid(this);
    auto *row = newLayout<QHBoxLayout>(this);
    auto *texts = newLayout<QVBoxLayout>(nullptr, 0);
    auto *titleRow = newLayout<QHBoxLayout>();
    titleRow->addWidget(m_nameLabel);
    titleRow->addSpacing(grid.lines(1.0 / 3));
    titleRow->addWidget(m_icon, 0, Qt::AlignTop);
    titleRow->addWidget(m_issueLabel);
    titleRow->addStretch();
    texts->addLayout(titleRow);
    texts->addWidget(m_ports);
    row->addLayout(texts, 1);
    row->addSpacing(grid.lines(1.0 / 2));
    row->addWidget(m_fixButton, 0, Qt::AlignVCenter);
    row->addWidget(m_goToFieldButton, 0, Qt::AlignVCenter);
    connect(m_fixButton, &QPushButton::clicked, this, &SelectionPanel::fixRequested);
    connect(m_goToFieldButton, &QPushButton::clicked, this, &SelectionPanel::goToFieldRequested);
}

void SelectionPanel::showSelectedCard(const QString &title, const QString &details,
                                      const QString &goToFieldText,
                                      const std::optional<Issue> &issue)
{
    m_icon->setVisible(issue.has_value());
    m_issueLabel->setVisible(issue.has_value());
    m_fixButton->setVisible(issue && issue->fix.apply);
    m_nameLabel->setText(title);
    m_ports->setText(details);
    m_goToFieldButton->setText(goToFieldText);
    if (!issue)
        return;
    m_icon->setIcon(severityIconName(issue->severity));
    m_issueLabel->setText(issue->message, issueToolTipText(*issue));
    m_fixButton->setText(issue->fix.label);
}

} // namespace das
