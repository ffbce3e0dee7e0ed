#include "frame/widgets/fieldissue.h"

#include "frame/look/icons.h"
#include "frame/steps/stepstatus.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/helppanel.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/stateicon.h"
#include "setup/rules/validate.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QToolButton>

namespace das {

/// The "Why?" button beside a validation issue. It opens the help panel with the section of
/// the documentation that explains the issue.
class WhyButton : public QToolButton {
    Q_DECLARE_TR_FUNCTIONS(das::WhyButton)

public:
    WhyButton()
    {
        setObjectName(u"whyButton"_s);
        setText(tr("Why?"));
        setAutoRaise(true);
        setFocusPolicy(Qt::TabFocus);
        connect(this, &QToolButton::clicked, this,
                [this] { HelpPanel::open(*window(), m_fact->title).setMarkdown(m_fact->text); });
    }

    /// Sets the validation rule to explain. The button is hidden if no explanation is documented
    /// for that rule.
    void setRuleId(const QString &ruleId)
    {
        m_fact = documentationForRule(ruleId);
        setVisible(m_fact != nullptr);
    }

private:
    const ProductFact *m_fact = nullptr;
};

FieldIssue::FieldIssue()
    : m_icon(new StateIcon),
      m_text(new QLabel),
      m_whyButton(new WhyButton),
      m_fixButton(newButton({}, {}))
{
    auto *layout = new QHBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, Grid(this).lines(1.0 / 6));
    layout->setSpacing(Grid(this).lines(1.0 / 2));
    m_text->setWordWrap(true);
    m_text->setTextFormat(Qt::PlainText);
    // Align the first line of text and the icon with the vertical centre of the fix button.
    const int topMargin = std::max(0, (m_fixButton->sizeHint().height() - Grid(this).lines()) / 2);
    auto *iconLayout = new QVBoxLayout;
    iconLayout->setContentsMargins(0, topMargin, 0, 0);
    iconLayout->addWidget(m_icon);
    m_text->setContentsMargins(0, topMargin, 0, 0);
    layout->addLayout(iconLayout);
    layout->setAlignment(iconLayout, Qt::AlignTop);
    layout->addWidget(m_text, 1, Qt::AlignTop);
    layout->addWidget(m_whyButton, 0, Qt::AlignTop);
    layout->addWidget(m_fixButton, 0, Qt::AlignTop);
    connect(m_fixButton, &QPushButton::clicked, this, &FieldIssue::fixRequested);
    QWidget::hide();
}

void FieldIssue::showIssue(const Issue &issue)
{
    const bool isNew = std::exchange(m_ruleId, issue.id) != issue.id;
    m_icon->setIcon(severityName(issue.severity));
    m_message = issue.message;
    m_text->setText(withFixInstructions(issue.message, issue.fix));
    m_text->setToolTip(issue.detail);
    m_whyButton->setRuleId(issue.id);
    setFixButtonText(*m_fixButton, issue.fix.label);
    m_fixButton->setVisible(issue.fix.apply != nullptr);
    setVisible(true);
    if (isNew)
        announce(*this, m_text->text());
}

void FieldIssue::clear(bool keepsRoom)
{
    QSizePolicy policy = sizePolicy();
    policy.setRetainSizeWhenHidden(keepsRoom && (!isHidden() || policy.retainSizeWhenHidden()));
    setSizePolicy(policy);
    if (!std::exchange(m_ruleId, {}).isEmpty())
        announce(*this, tr("Solved: %1").arg(m_message));
    hide();
}

} // namespace das
