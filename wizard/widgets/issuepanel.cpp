#include "widgets/issuepanel.h"

#include "look/colours.h"
#include "look/icons.h"
#include "steps/stepstatus.h"
#include "widgets/controls.h"
#include "widgets/elidedlabel.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"
#include "widgets/whybutton.h"

#include <QMouseEvent>
#include <QPainter>
#include <QPushButton>

namespace das {

IssuePanel::IssuePanel(const Issue &issue, Shape shape) : m_severity(issue.severity), m_shape(shape)
{
    const Grid grid(this);
    auto *layout = newLayout<QHBoxLayout>(this);
    const int air = shape == Shape::Line ? 0 : grid.g(1.0 / 2);
    layout->setContentsMargins(readingMargins(grid.g(2.0 / 3), air, grid.g(1.0 / 2), air));
    const QString detail = withAdvice(issue.detail, issue.fix);
    if (shape == Shape::Line)
        addLine(issue, detail);
    else
        addTexts(issue, detail);
    auto *why = new WhyButton;
    layout->addWidget(why, 0, Qt::AlignVCenter);
    why->setRule(issue.id);
    if (issue.fix.apply) {
        m_fix = newButton({}, {});
        setFixLabel(*m_fix, issue.fix.label);
        layout->addWidget(m_fix, 0, Qt::AlignVCenter);
    }
    setAccessibleName(issue.message);
    setAccessibleDescription(detail);
}

void IssuePanel::addTexts(const Issue &issue, const QString &detail)
{
    auto *row = static_cast<QHBoxLayout *>(layout());
    row->addWidget(new StateIcon(iconNameOf(issue.severity)), 0, Qt::AlignTop);
    auto *texts = newLayout<QVBoxLayout>(nullptr, 1.0 / 20);
    QLabel *title = newHeading(issue.message);
    title->setObjectName(u"noticeTitle"_s);
    title->setWordWrap(true);
    texts->addWidget(title);
    if (!detail.isEmpty()) {
        texts->addWidget(new SecondaryLabel(detail));
        texts->itemAt(1)->widget()->setObjectName(u"noticeDetail"_s);
    }
    row->addLayout(texts, 1);
}

void IssuePanel::addLine(const Issue &issue, const QString &detail)
{
    auto *row = static_cast<QHBoxLayout *>(layout());
    auto *sign = new StateIcon(iconNameOf(issue.severity));
    sign->setBesideText(false);
    row->addWidget(sign, 0, Qt::AlignVCenter);
    auto *title = new ElidedLabel(1, ElidedLabel::Ink::Text, QFont::DemiBold);
    title->setText(issue.message);
    row->addWidget(title, 0, Qt::AlignVCenter);
    auto *rest = new ElidedLabel(1, ElidedLabel::Ink::Secondary);
    rest->setText(detail);
    rest->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // the title comes first
    row->addWidget(rest, 1, Qt::AlignVCenter);
}

void IssuePanel::setActivation(const std::function<void()> &activate)
{
    m_activate = activate;
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
}

void IssuePanel::mouseReleaseEvent(QMouseEvent *event)
{
    if (m_activate && event->button() == Qt::LeftButton && rect().contains(event->pos()))
        m_activate();
}

void IssuePanel::keyPressEvent(QKeyEvent *event)
{
    const bool isMeant = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter ||
                         event->key() == Qt::Key_Space;
    if (m_activate && isMeant)
        m_activate();
    else
        QWidget::keyPressEvent(event);
}

void IssuePanel::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    const QColor tint = m_severity == Severity::Hint
                            ? palette().color(QPalette::Active, QPalette::Base)
                            : severityTint(m_severity, palette());
    if (m_shape == Shape::Alone)
        return paintCard(painter, *this, rect(), tint);
    painter.fillRect(rect(), tint);
    if (m_shape == Shape::Row)
        painter.fillRect(0, 0, width(), 1, hairline(palette()));
    if (hasFocus()) {
        painter.setPen(QPen(palette().color(QPalette::Highlight), 2));
        painter.drawRect(rect().adjusted(1, 1, -1, -1));
    }
}

} // namespace das
