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
      m_issueButton(new QToolButton(&wizard)),
      m_backButton(new QPushButton(tr("&Back"), &wizard))
{
    m_issueButton->setObjectName(u"nextReason"_s);
    m_issueButton->setAutoRaise(true);
    m_issueButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_issueButton->setFocusPolicy(Qt::StrongFocus);
    m_issueButton->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_issueButton->setMinimumWidth(1); // This button shrinks first when the footer is too narrow.
    m_backButton->setObjectName(u"backButton"_s);
    m_backButton->setAutoDefault(false);
    wizard.setOption(QWizard::HaveCustomButton1);
    wizard.setOption(QWizard::HaveCustomButton2);
    wizard.setButton(QWizard::CustomButton1, m_issueButton);
    wizard.setButton(QWizard::CustomButton2, m_backButton);
    wizard.setButtonText(QWizard::NextButton, tr("&Next"));
    wizard.setButtonText(QWizard::FinishButton, tr("&Close"));
    wizard.setButtonLayout({QWizard::CustomButton1, QWizard::Stretch, QWizard::CustomButton2,
                            QWizard::NextButton, QWizard::FinishButton});
    wizard.button(QWizard::NextButton)->setObjectName(u"nextButton"_s);
    wizard.button(QWizard::FinishButton)->setObjectName(u"closeButton"_s);
    connect(m_issueButton, &QToolButton::clicked, this, &WizardFooter::issueButtonClicked);
    connect(m_backButton, &QPushButton::clicked, this, &WizardFooter::backClicked);
}

QList<QWidget *> WizardFooter::tabStops() const
{
    return {m_issueButton, m_backButton, m_wizard.button(QWizard::NextButton),
            m_wizard.button(QWizard::FinishButton)};
}

QWidget *WizardFooter::buttonToFocus() const
{
    QAbstractButton *next = m_wizard.button(QWizard::NextButton);
    if (next->isVisible() && next->isEnabled())
        return next;
    return m_issueButton->isVisible() ? static_cast<QWidget *>(m_issueButton) : m_backButton;
}

void WizardFooter::setNextButtonOpensReviewPage(bool nextOpensReview)
{
    m_wizard.setButtonText(QWizard::NextButton, nextOpensReview ? tr("Review pla&n") : tr("&Next"));
}

void WizardFooter::updateButtonsForPage(const PlanPage &page, const QList<Issue> &issues,
                                        bool hasPreviousPage)
{
    m_backButton->setEnabled(hasPreviousPage && !page.blocksNavigation());
    for (const QWizard::WizardButton buttonId : {QWizard::NextButton, QWizard::FinishButton})
        m_wizard.button(buttonId)->setEnabled(page.isComplete());
    const int errorCount = page.blockingErrorCount();
    if (const QString notReadyReason = page.reasonNotReady(); !notReadyReason.isEmpty()) {
        showIssue(notReadyReason, u"hint"_s);
    } else if (errorCount > 0) {
        showIssue(tr("Fix %n errors to continue", nullptr, errorCount), u"error"_s);
    } else if (const QList<Issue> missingValueIssues = page.missingValueIssues();
               countIssues(missingValueIssues).errors > 0) {
        const Issue &firstIssue = missingValueIssues.first();
        showIssue(firstIssue.fix.apply ? firstIssue.message : firstIssue.fix.label, u"hint"_s);
    } else if (const IssueCounts counts = countIssues(issues);
               counts.errors + counts.warnings > 0) {
        showIssue(tr("%1 (you can continue)").arg(errorAndWarningCountText(counts)),
                  counts.errors > 0 ? u"error"_s : u"warning"_s);
    } else if (const StepStatus status = page.status();
               status.state == StepState::Warning && !page.isFinalPage()) {
        showIssue(tr("%1 (you can continue)").arg(status.summary), u"warning"_s);
    } else {
        showIssue({}, {});
    }
    m_wizard.button(QWizard::NextButton)
        ->setToolTip(errorCount > 0 ? m_issueButton->text() : QString());
}

void WizardFooter::showIssue(const QString &text, const QString &iconName)
{
    m_issueButton->setText(text);
    // The tool tip repeats the text, because the button may truncate it.
    m_issueButton->setToolTip(text);
    m_issueButton->setIcon(iconName.isEmpty() ? QIcon() : icon(iconName));
    // Hide the button explicitly, because QWizard shows a custom button even if its text is empty.
    m_issueButton->setVisible(!text.isEmpty());
}

} // namespace das
