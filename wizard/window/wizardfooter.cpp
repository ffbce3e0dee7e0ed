#include "window/wizardfooter.h"

#include "look/icons.h"
#include "page/planpage.h"

#include <QPushButton>
#include <QToolButton>
#include <QWizard>

namespace das {

WizardFooter::WizardFooter(QWizard &wizard)
    : QObject(&wizard),
      m_wizard(wizard),
      m_reason(new QToolButton(&wizard)),
      m_back(new QPushButton(tr("&Back"), &wizard))
{
    m_reason->setObjectName(u"nextReason"_s);
    m_reason->setAutoRaise(true);
    m_reason->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_reason->setFocusPolicy(Qt::StrongFocus);
    m_reason->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_reason->setMinimumWidth(1); // before any other button it gives way
    m_back->setObjectName(u"backButton"_s);
    m_back->setAutoDefault(false);
    wizard.setOption(QWizard::HaveCustomButton1);
    wizard.setOption(QWizard::HaveCustomButton2);
    wizard.setButton(QWizard::CustomButton1, m_reason);
    wizard.setButton(QWizard::CustomButton2, m_back);
    wizard.setButtonText(QWizard::NextButton, tr("&Next"));
    wizard.setButtonText(QWizard::FinishButton, tr("&Close"));
    wizard.setButtonLayout({QWizard::CustomButton1, QWizard::Stretch, QWizard::CustomButton2,
                            QWizard::NextButton, QWizard::FinishButton});
    wizard.button(QWizard::NextButton)->setObjectName(u"nextButton"_s);
    wizard.button(QWizard::FinishButton)->setObjectName(u"closeButton"_s);
    connect(m_reason, &QToolButton::clicked, this, &WizardFooter::reasonClicked);
    connect(m_back, &QPushButton::clicked, this, &WizardFooter::backClicked);
}

QList<QWidget *> WizardFooter::tabStops() const
{
    return {m_reason, m_back, m_wizard.button(QWizard::NextButton),
            m_wizard.button(QWizard::FinishButton)};
}

QWidget *WizardFooter::mainButton() const
{
    QAbstractButton *next = m_wizard.button(QWizard::NextButton);
    if (next->isVisible() && next->isEnabled())
        return next;
    return m_reason->isVisible() ? static_cast<QWidget *>(m_reason) : m_back;
}

void WizardFooter::setLeadsToReview(bool on)
{
    m_wizard.setButtonText(QWizard::NextButton, on ? tr("Review pla&n") : tr("&Next"));
}

void WizardFooter::showPage(const PlanPage &page, bool hasBefore, bool hasAfter)
{
    m_back->setEnabled(hasBefore && !page.blocksNavigation());
    for (const QWizard::WizardButton which : {QWizard::NextButton, QWizard::FinishButton})
        m_wizard.button(which)->setEnabled(page.isComplete());
    const QList<Issue> issues = page.pageIssues();
    const auto errors = static_cast<int>(countIssues(issues).errors);
    if (const QString notReady = page.reasonNotReady(); !notReady.isEmpty()) {
        showReason(notReady, u"hint"_s);
    } else if (errors > 0) {
        showReason(tr("Fix %n errors to continue", nullptr, errors), u"error"_s);
    } else if (const QList<Issue> missing = page.missingValueIssues();
               countIssues(missing).errors > 0) {
        const Issue &first = missing.first();
        showReason(first.fix.apply ? first.message : first.fix.label, u"hint"_s);
    } else if (const StepStatus shown = shownStatus(page.status(), true, issues);
               shown.state == StepState::Warning && hasAfter) {
        showReason(tr("%1 (you can continue)").arg(shown.summary), u"warning"_s);
    } else {
        showReason({}, {});
    }
    m_wizard.button(QWizard::NextButton)->setToolTip(errors > 0 ? m_reason->text() : QString());
}

void WizardFooter::showReason(const QString &text, const QString &iconName)
{
    m_reason->setText(text);
    m_reason->setToolTip(text); // it may be cut
    m_reason->setIcon(iconName.isEmpty() ? QIcon() : icon(iconName));
    // Without a reason the button is not there; QWizard decides on visibility itself.
    m_reason->setVisible(!text.isEmpty());
}

} // namespace das
