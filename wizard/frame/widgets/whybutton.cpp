#include "frame/widgets/whybutton.h"

#include "base/support/literals.h"
#include "frame/widgets/helppanel.h"
#include "setup/rules/rulefacts.h"

namespace das {

WhyButton::WhyButton()
{
    setObjectName(u"whyButton"_s);
    setText(tr("Why?"));
    setAutoRaise(true);
    setFocusPolicy(Qt::TabFocus);
    connect(this, &QToolButton::clicked, this, [this] {
        const ProductFact &ruleDocumentation = *documentationForRule(m_ruleId);
        HelpPanel::open(*window(), ruleDocumentation.title).setMarkdown(ruleDocumentation.text);
    });
}

void WhyButton::setRuleId(const QString &ruleId)
{
    m_ruleId = ruleId;
    setVisible(documentationForRule(ruleId) != nullptr);
}

} // namespace das
