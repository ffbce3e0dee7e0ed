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
      m_problemButton(new QToolButton(&wizard)),
      m_backButton(new QPushButton(tr("&Back"), &wizard))
{
    m_problemButton->setObjectName(u"nextReason"_s);
    m_problemButton->setAutoRaise(true);
    m_problemButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_problemButton->setFocusPolicy(Qt::StrongFocus);
    m_problemButton->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_problemButton->setMinimumWidth(1); // This button shrinks first when the footer is too narrow.
    m_backButton->setObjectName(u"backButton"_s);
    m_backButton->setAutoDefault(false);
    wizard.setOption(QWizard::HaveCustomButton1);
    wizard.setOption(QWizard::HaveCustomButton2);
    wizard.setButton(QWizard::CustomButton1, m_problemButton);
    wizard.setButton(QWizard::CustomButton2, m_backButton);
    wizard.setButtonText(QWizard::NextButton, tr("&Next"));
    wizard.setButtonText(QWizard::FinishButton, tr("&Close"));
    wizard.setButtonLayout({QWizard::CustomButton1, QWizard::Stretch, QWizard::CustomButton2,
                            QWizard::NextButton, QWizard::FinishButton});
    wizard.button(QWizard::NextButton)->setObjectName(u"nextButton"_s);
    wizard.button(QWizard::FinishButton)->setObjectName(u"closeButton"_s);
    connect(m_problemButton, &QToolButton::clicked, this, &WizardFooter::problemButtonClicked);
    connect(m_backButton, &QPushButton::clicked, this, &WizardFooter::backClicked);
}

QList<QWidget *> WizardFooter::tabStops() const
{
    return {m_problemButton, m_backButton, m_wizard.button(QWizard::NextButton),
            m_wizard.button(QWizard::FinishButton)};
}

QWidget *WizardFooter::buttonToFocus() const
{
    QAbstractButton *next = m_wizard.button(QWizard::NextButton);
    if (next->isVisible() && next->isEnabled())
        return next;
    return m_problemButton->isVisible() ? static_cast<QWidget *>(m_problemButton) : m_backButton;
}

void WizardFooter::setNextOpensReview(bool nextOpensReview)
{
    m_wizard.setButtonText(QWizard::NextButton, nextOpensReview ? tr("Review pla&n") : tr("&Next"));
}

void WizardFooter::showPage(const PlanPage &page, bool hasPreviousPage, bool hasNextPage)
{
    m_backButton->setEnabled(hasPreviousPage && !page.blocksNavigation());
    for (const QWizard::WizardButton buttonId : {QWizard::NextButton, QWizard::FinishButton})
        m_wizard.button(buttonId)->setEnabled(page.isComplete());
    const QList<Issue> issues = page.pageIssues();
    const auto errorCount = static_cast<int>(countIssues(issues).errors);
    if (const QString notReadyReason = page.reasonNotReady(); !notReadyReason.isEmpty()) {
        showProblem(notReadyReason, u"hint"_s);
    } else if (errorCount > 0) {
        showProblem(tr("Fix %n errors to continue", nullptr, errorCount), u"error"_s);
    } else if (const QList<Issue> missingValueIssues = page.missingValueIssues();
               countIssues(missingValueIssues).errors > 0) {
        const Issue &firstIssue = missingValueIssues.first();
        showProblem(firstIssue.fix.apply ? firstIssue.message : firstIssue.fix.label, u"hint"_s);
    } else if (const StepStatus displayedStatus = shownStatus(page.status(), true, issues);
               displayedStatus.state == StepState::Warning && hasNextPage) {
        showProblem(tr("%1 (you can continue)").arg(displayedStatus.summary), u"warning"_s);
    } else {
        showProblem({}, {});
    }
    m_wizard.button(QWizard::NextButton)
        ->setToolTip(errorCount > 0 ? m_problemButton->text() : QString());
}

void WizardFooter::showProblem(const QString &text, const QString &iconName)
{
    m_problemButton->setText(text);
    m_problemButton->setToolTip(text); // The button's text may be truncated.
    m_problemButton->setIcon(iconName.isEmpty() ? QIcon() : icon(iconName));
    // Hide the button if it has no text, because QWizard would otherwise show an empty button.
    m_problemButton->setVisible(!text.isEmpty());
}

} // namespace das
