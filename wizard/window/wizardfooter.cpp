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
      m_reasonButton(new QToolButton(&wizard)),
      m_backButton(new QPushButton(tr("&Back"), &wizard))
{
    m_reasonButton->setObjectName(u"nextReason"_s);
    m_reasonButton->setAutoRaise(true);
    m_reasonButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_reasonButton->setFocusPolicy(Qt::StrongFocus);
    m_reasonButton->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_reasonButton->setMinimumWidth(1); // This button shrinks first when the footer is too narrow.
    m_backButton->setObjectName(u"backButton"_s);
    m_backButton->setAutoDefault(false);
    wizard.setOption(QWizard::HaveCustomButton1);
    wizard.setOption(QWizard::HaveCustomButton2);
    wizard.setButton(QWizard::CustomButton1, m_reasonButton);
    wizard.setButton(QWizard::CustomButton2, m_backButton);
    wizard.setButtonText(QWizard::NextButton, tr("&Next"));
    wizard.setButtonText(QWizard::FinishButton, tr("&Close"));
    wizard.setButtonLayout({QWizard::CustomButton1, QWizard::Stretch, QWizard::CustomButton2,
                            QWizard::NextButton, QWizard::FinishButton});
    wizard.button(QWizard::NextButton)->setObjectName(u"nextButton"_s);
    wizard.button(QWizard::FinishButton)->setObjectName(u"closeButton"_s);
    connect(m_reasonButton, &QToolButton::clicked, this, &WizardFooter::reasonClicked);
    connect(m_backButton, &QPushButton::clicked, this, &WizardFooter::backClicked);
}

QList<QWidget *> WizardFooter::tabStops() const
{
    return {m_reasonButton, m_backButton, m_wizard.button(QWizard::NextButton),
            m_wizard.button(QWizard::FinishButton)};
}

QWidget *WizardFooter::mainButton() const
{
    QAbstractButton *next = m_wizard.button(QWizard::NextButton);
    if (next->isVisible() && next->isEnabled())
        return next;
    return m_reasonButton->isVisible() ? static_cast<QWidget *>(m_reasonButton) : m_backButton;
}

void WizardFooter::setLeadsToReview(bool leadsToReview)
{
    m_wizard.setButtonText(QWizard::NextButton, leadsToReview ? tr("Review pla&n") : tr("&Next"));
}

void WizardFooter::showPage(const PlanPage &page, bool hasPreviousPage, bool hasNextPage)
{
    m_backButton->setEnabled(hasPreviousPage && !page.blocksNavigation());
    for (const QWizard::WizardButton buttonId : {QWizard::NextButton, QWizard::FinishButton})
        m_wizard.button(buttonId)->setEnabled(page.isComplete());
    const QList<Issue> issues = page.pageIssues();
    const auto errorCount = static_cast<int>(countIssues(issues).errors);
    if (const QString notReadyReason = page.reasonNotReady(); !notReadyReason.isEmpty()) {
        showReason(notReadyReason, u"hint"_s);
    } else if (errorCount > 0) {
        showReason(tr("Fix %n errors to continue", nullptr, errorCount), u"error"_s);
    } else if (const QList<Issue> missing = page.missingValueIssues();
               countIssues(missing).errors > 0) {
        const Issue &first = missing.first();
        showReason(first.fix.apply ? first.message : first.fix.label, u"hint"_s);
    } else if (const StepStatus displayedStatus = shownStatus(page.status(), true, issues);
               displayedStatus.state == StepState::Warning && hasNextPage) {
        showReason(tr("%1 (you can continue)").arg(displayedStatus.summary), u"warning"_s);
    } else {
        showReason({}, {});
    }
    m_wizard.button(QWizard::NextButton)
        ->setToolTip(errorCount > 0 ? m_reasonButton->text() : QString());
}

void WizardFooter::showReason(const QString &text, const QString &iconName)
{
    m_reasonButton->setText(text);
    m_reasonButton->setToolTip(text); // The button's text may be truncated.
    m_reasonButton->setIcon(iconName.isEmpty() ? QIcon() : icon(iconName));
    // QWizard shows custom buttons by itself, so hide this button explicitly when it has no text.
    m_reasonButton->setVisible(!text.isEmpty());
}

} // namespace das
