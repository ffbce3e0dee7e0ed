#include "widgets/fieldissue.h"

#include "look/icons.h"
#include "steps/stepstatus.h"
#include "widgets/controls.h"
#include "widgets/screenreader.h"
#include "widgets/stateicon.h"
#include "widgets/whybutton.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace das {

FieldIssue::FieldIssue(QWidget *parent)
    : QWidget(parent),
      m_icon(new StateIcon),
      m_text(new QLabel),
      m_why(new WhyButton),
      m_fix(newButton({}, {}))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, Grid(this).g(1.0 / 6));
    layout->setSpacing(Grid(this).g(1.0 / 2));
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::PlainText);
    // One line stands in the middle of the button's height; the icon follows the first line.
    const int drop = std::max(0, (m_fix->sizeHint().height() - Grid(this).g()) / 2);
    auto *iconColumn = new QVBoxLayout;
    iconColumn->setContentsMargins(0, drop, 0, 0);
    iconColumn->addWidget(m_icon);
    m_text->setContentsMargins(0, drop, 0, 0);
    layout->addLayout(iconColumn);
    layout->setAlignment(iconColumn, Qt::AlignTop);
    layout->addWidget(m_text, 1, Qt::AlignTop);
    layout->addWidget(m_why, 0, Qt::AlignTop);
    layout->addWidget(m_fix, 0, Qt::AlignTop);
    connect(m_fix, &QPushButton::clicked, this, &FieldIssue::fixRequested);
    QWidget::hide();
}

void FieldIssue::show(const Issue &issue)
{
    const bool isNew = std::exchange(m_ruleId, issue.id) != issue.id;
    m_icon->setIcon(iconNameOf(issue.severity));
    m_message = issue.message;
    m_text->setText(withAdvice(issue.message, issue.fix));
    m_text->setToolTip(issue.detail);
    m_why->setRule(issue.id);
    setFixLabel(*m_fix, issue.fix.label);
    m_fix->setVisible(issue.fix.apply != nullptr);
    setVisible(true);
    if (isNew)
        announce(*this, m_text->text());
}

void FieldIssue::clear()
{
    if (!std::exchange(m_ruleId, {}).isEmpty())
        announce(*this, tr("Solved: %1").arg(m_message));
    hide();
}

} // namespace das
