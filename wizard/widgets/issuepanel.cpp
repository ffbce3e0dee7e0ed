#include "widgets/issuepanel.h"

#include "look/colours.h"
#include "look/icons.h"
#include "steps/stepstatus.h"
#include "widgets/controls.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"
#include "widgets/whybutton.h"

#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>

namespace das {

IssuePanel::IssuePanel(const Issue &issue, Appearance appearance)
    : m_severity(issue.severity),
      m_appearance(appearance)
{
    const Grid grid(this);
    auto *layout = newLayout<QHBoxLayout>(this);
    const int verticalMargin = grid.lines(1.0 / 2);
    layout->setContentsMargins(marginsMirroredForRtl(grid.lines(2.0 / 3), verticalMargin,
                                                     grid.lines(1.0 / 2), verticalMargin));
    const QString detail = withFixInstructions(issue.detail, issue.fix);
    buildContent(issue, detail);
    auto *whyButton = new WhyButton;
    layout->addWidget(whyButton, 0, Qt::AlignVCenter);
    whyButton->setRuleId(issue.id);
    if (issue.fix.apply) {
        m_fixButton = newButton({}, {});
        setFixButtonText(*m_fixButton, issue.fix.label);
        layout->addWidget(m_fixButton, 0, Qt::AlignVCenter);
    }
    setAccessibleName(issue.message);
    setAccessibleDescription(detail);
}

void IssuePanel::buildContent(const Issue &issue, const QString &detail)
{
    auto *row = static_cast<QHBoxLayout *>(layout());
    row->addWidget(new StateIcon(severityIconName(issue.severity)), 0, Qt::AlignTop);
    auto *textLayout = newLayout<QVBoxLayout>(nullptr, 1.0 / 20);
    QLabel *title = newHeading(issue.message);
    title->setObjectName(u"noticeTitle"_s);
    title->setWordWrap(true);
    textLayout->addWidget(title);
    if (!detail.isEmpty()) {
        textLayout->addWidget(new SecondaryLabel(detail));
        textLayout->itemAt(1)->widget()->setObjectName(u"noticeDetail"_s);
    }
    row->addLayout(textLayout, 1);
}

void IssuePanel::setActivationHandler(const std::function<void()> &handler)
{
    m_activationHandler = handler;
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
}

void IssuePanel::mouseReleaseEvent(QMouseEvent *event)
{
    if (m_activationHandler && event->button() == Qt::LeftButton && rect().contains(event->pos()))
        m_activationHandler();
}

void IssuePanel::keyPressEvent(QKeyEvent *event)
{
    const bool isActivationKey = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter ||
                                 event->key() == Qt::Key_Space;
    if (m_activationHandler && isActivationKey)
        m_activationHandler();
    else
        QWidget::keyPressEvent(event);
}

void IssuePanel::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    const QColor backgroundColour = m_severity == Severity::Hint
                                        ? palette().color(QPalette::Active, QPalette::Base)
                                        : severityBackgroundColour(m_severity, palette());
    if (m_appearance == Appearance::Card)
        return paintCard(painter, *this, rect(), backgroundColour);
    painter.fillRect(rect(), backgroundColour);
    if (m_appearance == Appearance::Row)
        painter.fillRect(0, 0, width(), 1, hairlineColour(palette()));
    if (hasFocus()) {
        painter.setPen(QPen(palette().color(QPalette::Highlight), 2));
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }
}

} // namespace das
