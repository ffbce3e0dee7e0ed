#include "frame/window/wizardfooter.h"

#include "frame/look/appstyle.h"
#include "frame/look/icons.h"
#include "frame/page/planpage.h"
#include "frame/widgets/controls.h"

#include <QHBoxLayout>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

namespace das {

WizardFooter::WizardFooter()
    : m_issueButton(new QToolButton),
      m_backButton(newButton(tr("&Back"), u"backButton"_s)),
      m_secondaryButton(newButton({}, {})),
      m_nextButton(newButton({}, u"nextButton"_s))
{
    m_issueButton->setObjectName(u"nextReason"_s);
    m_issueButton->setAutoRaise(true);
    m_issueButton->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_issueButton->setFocusPolicy(Qt::StrongFocus);
    m_issueButton->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    m_issueButton->setMinimumWidth(1); // This button shrinks first when the footer is too narrow.
    m_nextButton->setDefault(true);
    // Leaving a field can start a test, which would disable the button before the click has ended.
    m_nextButton->setFocusPolicy(Qt::TabFocus);

    const Grid grid(this);
    auto *row = newLayout<QHBoxLayout>(this);
    row->setContentsMargins(grid.lines(4.0 / 3), grid.lines(2.0 / 3), grid.lines(4.0 / 3),
                            grid.lines(2.0 / 3));
    row->addWidget(m_issueButton);
    row->addStretch();
    row->addWidget(m_backButton);
    row->addWidget(m_secondaryButton);
    row->addWidget(m_nextButton);

    connect(m_nextButton, &QPushButton::clicked, this, &WizardFooter::nextClicked);
    connect(m_issueButton, &QToolButton::clicked, this, &WizardFooter::issueButtonClicked);
    connect(m_backButton, &QPushButton::clicked, this, &WizardFooter::backClicked);
    connect(m_secondaryButton, &QPushButton::clicked, this, [this] {
        // The action is copied, because it may lead to a page with another one.
        const CheckAction action = m_secondaryAction;
        action.trigger();
    });
}

QList<QWidget *> WizardFooter::tabStops() const
{
    return {m_issueButton, m_backButton, m_secondaryButton, m_nextButton};
}

QWidget *WizardFooter::buttonToFocus() const
{
    if (m_nextButton->isVisible() && m_nextButton->isEnabled())
        return m_nextButton;
    if (m_issueButton->isVisible())
        return m_issueButton;
    return m_secondaryButton->isVisible() ? m_secondaryButton : m_backButton;
}

void WizardFooter::setNextButtonText(const QString &text)
{
    m_nextButton->setText(text);
    m_nextButton->setVisible(!text.isEmpty());
}

void WizardFooter::setWizardMode(bool isWizard, const std::optional<CheckAction> &secondaryAction)
{
    m_secondaryAction = secondaryAction.value_or(CheckAction());
    m_secondaryButton->setText(m_secondaryAction.text);
    m_secondaryButton->setObjectName(m_secondaryAction.objectName);
    m_secondaryButton->setVisible(secondaryAction.has_value());
    m_backButton->setVisible(isWizard && !secondaryAction);
    m_nextButton->setDefault(isWizard);
}

void WizardFooter::paintEvent(QPaintEvent * /*event*/)
{
    QPainter(this).fillRect(0, 0, width(), 1, hairlineColour(palette()));
}

void WizardFooter::updateButtonsForPage(const PlanPage &page, const QList<Issue> &issues,
                                        bool hasPreviousPage)
{
    m_backButton->setEnabled(hasPreviousPage && !page.blocksNavigation());
    m_nextButton->setEnabled(page.isComplete());
    setEmphasis(*m_nextButton,
                page.continuesAnyway() ? ButtonEmphasis::Normal : ButtonEmphasis::Main);
    const int errorCount = page.blockingErrorCount();
    if (const QString notReadyReason = page.reasonNotReady(); !notReadyReason.isEmpty()) {
        showIssue(notReadyReason, page.status().state == State::Error ? u"error"_s : u"hint"_s);
    } else if (errorCount > 0) {
        showIssue(tr("Fix %n errors to continue", nullptr, errorCount), u"error"_s);
    } else if (const QList<Issue> missingValueIssues = page.missingValueIssues();
               countIssues(missingValueIssues).errors > 0) {
        const Issue &firstIssue = missingValueIssues.first();
        showIssue(firstIssue.fix.apply ? firstIssue.message : firstIssue.fix.label, u"hint"_s);
    } else {
        showRemarks(page, countIssues(issues));
    }
    m_nextButton->setToolTip(errorCount > 0 ? m_issueButton->text() : QString());
}

/// Shows the errors and warnings of `page` that do not disable the Next button, if it has any.
void WizardFooter::showRemarks(const PlanPage &page, const IssueCounts &counts)
{
    const StepStatus status = page.status();
    const bool showsStatus = !m_nextButton->isHidden() && !page.settingPathPrefixes().isEmpty() &&
                             (status.state == State::Warning || status.state == State::Error);
    QStringList remarks;
    if (showsStatus && !status.summary.isEmpty())
        remarks.append(status.summary);
    if (counts.errors + counts.warnings > 0)
        remarks.append(errorAndWarningCountText(counts));
    if (remarks.isEmpty())
        return showIssue({}, {});
    const bool hasError = counts.errors > 0 || (showsStatus && status.state == State::Error);
    showIssue(tr("%1 (you can continue)").arg(remarks.join(u", "_s)),
              hasError ? u"error"_s : u"warning"_s);
}

void WizardFooter::showIssue(const QString &text, const QString &iconName)
{
    m_issueButton->setText(text);
    // The tool tip repeats the text, because the button may truncate it.
    m_issueButton->setToolTip(text);
    m_issueButton->setIcon(iconName.isEmpty() ? QIcon() : icon(iconName));
    m_issueButton->setVisible(!text.isEmpty());
}

} // namespace das
