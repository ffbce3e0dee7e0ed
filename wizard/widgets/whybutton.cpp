#include "widgets/whybutton.h"

#include "rules/rulefacts.h"
#include "support/literals.h"
#include "widgets/textviewer.h"

#include <QTextBrowser>

namespace das {

WhyButton::WhyButton()
{
    setObjectName(u"whyButton"_s);
    setText(tr("Why?"));
    setAutoRaise(true);
    setFocusPolicy(Qt::TabFocus);
    connect(this, &QToolButton::clicked, this, [this] {
        const ProductFact &ruleDocumentation = *documentationForRule(m_ruleId);
        openTextViewer(window(), ruleDocumentation.title)->setMarkdown(ruleDocumentation.text);
    });
}

void WhyButton::setRuleId(const QString &ruleId)
{
    m_ruleId = ruleId;
    setVisible(documentationForRule(ruleId) != nullptr);
}

} // namespace das
