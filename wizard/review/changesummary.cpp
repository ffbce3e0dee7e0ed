#include "review/changesummary.h"

#include "connections/connectionstatus.h"
#include "page/planpage.h"
#include "review/changetexts.h"
#include "review/interactiverun.h"
#include "review/nodecheck.h"
#include "review/passwordchange.h"
#include "review/plannedchanges.h"
#include "review/reviewsummaryview.h"
#include "widgets/controls.h"
#include "widgets/screenreader.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"
#include "widgets/wrappingrow.h"

#include <QPushButton>

namespace das {

ChangeSummary::ChangeSummary(PlanPage &page, PlanSession &session, const NodeCheck &nodeCheck)
    : Panel(nullptr),
      m_page(page),
      m_session(session),
      m_changes(PlannedChanges::of(session)),
      m_nodeCheck(nodeCheck),
      m_icon(new StateIcon),
      m_headline(newHeading({}, 1.2)),
      m_summaryView(new ReviewSummaryView),
      m_deploymentNotesLabel(new SecondaryLabel),
      m_buttonLayout(newLayout<QHBoxLayout>()),
      m_goToErrorButton(newButton({}, u"goToCauseButton"_s)),

      m_changePasswordButton(newButton({}, u"changePasswordButton"_s))
{
    m_headline->setObjectName(u"reviewHeadline"_s);
    m_deploymentNotesLabel->setObjectName(u"reviewNotes"_s);
    for (QLabel *label : {m_headline, m_deploymentNotesLabel}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    m_icon->setAlignedToFirstLine(false);
    m_icon->setIconSize(Grid(this).lines(1.2));
    m_buttonLayout->addWidget(m_goToErrorButton);
    m_buttonLayout->addWidget(m_changePasswordButton);
    auto *headlineRow = newLayout<QHBoxLayout>();
    headlineRow->addWidget(m_icon);
    headlineRow->addWidget(m_headline, 1);
    auto *layout = newLayout<QVBoxLayout>(this, 1.0 / 6);
    auto *topRow = new WrappingRow(1.0 / 2);
    topRow->addLayout(headlineRow, 1);
    topRow->addLayout(m_buttonLayout);
    layout->addLayout(topRow);
    layout->addWidget(m_summaryView);
    layout->addWidget(m_deploymentNotesLabel);
    connect(m_goToErrorButton, &QPushButton::clicked, this,
            [this] { emit m_page.stepRequested(m_changes.stepIdForFixingError()); });
    connect(m_changePasswordButton, &QPushButton::clicked, this,
            &ChangeSummary::onChangePasswordClicked);
    m_changePasswordButton->hide();
}

void ChangeSummary::addButton(QPushButton *button)
{
    m_buttonLayout->addWidget(button);
}

void ChangeSummary::refresh()
{
    updateButtons();
    if (m_nodeCheck.result().review)
        showObservedChanges();
    else
        showOfflineChanges();
}

void ChangeSummary::updateButtons()
{
    const bool isOffline = !m_nodeCheck.result().review;
    m_goToErrorButton->setVisible(isOffline &&
                                  m_changes.state() == PlannedChanges::State::NotPossible);
    if (!m_goToErrorButton->isHidden())
        m_goToErrorButton->setText(tr("Go to %1").arg(stepTitle(m_changes.stepIdForFixingError())));
    const bool isComputing = isOffline && (m_changes.state() == PlannedChanges::State::Outdated ||
                                           m_changes.state() == PlannedChanges::State::Running);
    if (isComputing) // The button stays as it is, because it may have the focus.
        return;
    const bool isReplacingPasswords = !m_session.newPasswordNames().isEmpty();
    const bool haveNodesPasswords = isOffline ? !m_changes.review().passwords.keptNames.isEmpty()
                                              : hasDeployedNodes(*m_nodeCheck.result().review);
    m_changePasswordButton->setText(isReplacingPasswords ? tr("Keep old &password")
                                                         : tr("Change &password..."));
    m_changePasswordButton->setVisible(isReplacingPasswords || haveNodesPasswords);
}

void ChangeSummary::showObservedChanges()
{
    const Review &review = *m_nodeCheck.result().review;
    QStringList lines = review.summary();
    lines.removeOne(review.eventLossWarning); // The page shows it with the risks.
    const bool isUpToDate = !review.hasChanges() && !review.stopsServers;
    QString icon = isUpToDate ? u"ok"_s : QString();
    if (review.revertsSettings || !review.risks.isEmpty())
        icon = u"warning"_s;
    showText(icon, pendingChangesHeadline(review), lines,
             {tr("Compared with the nodes at %1.")
                  .arg(review.observedAt.toLocalTime().toString(u"HH:mm"_s))});
    for (const SettingChange &setting : review.settings)
        m_summaryView->emphasize(setting.text());
}

void ChangeSummary::showOfflineChanges()
{
    using enum PlannedChanges::State;
    if (m_changes.state() == NotPossible)
        return showText(m_changes.error().file.isEmpty() ? u"hint"_s : u"error"_s,
                        tr("The changes cannot be computed yet"), {m_changes.error().text()}, {});
    if (m_changes.state() != Ready)
        return showText(u"running"_s, tr("Comparing the files..."), {}, {});
    Review review = m_changes.review();
    review.passwords.missingNames.clear(); // The page shows a field for each.
    QStringList values = review.summary() + describeChangesWithoutStoredPlan(review);
    const auto uncomparedNodeCount = int(m_session.plan().nodes.size() - review.nodes.size());
    if (uncomparedNodeCount > 0)
        values.prepend(tr("%n nodes were not compared, because the product pack is missing.",
                          nullptr, uncomparedNodeCount));
    QString icon = review.hasChanges() ? QString() : u"ok"_s;
    if (uncomparedNodeCount > 0 || review.revertsSettings ||
        !review.passwords.differingNames.isEmpty())
        icon = u"warning"_s;
    showText(icon, pendingChangesHeadline(review), values,
             QStringList(restartRequirementText(review))
                 << describePasswordChanges() << review.describeBaselines());
    for (const SettingChange &setting : std::as_const(review.settings))
        m_summaryView->emphasize(setting.text());
}

void ChangeSummary::showText(const QString &iconName, const QString &headline,
                             const QStringList &values, const QStringList &notes)
{
    m_icon->setIcon(iconName);
    m_icon->setVisible(!iconName.isEmpty());
    m_headline->setText(headline);
    m_summaryView->setLines(values);
    m_deploymentNotesLabel->setText(notes.join(u' ').simplified());
    m_deploymentNotesLabel->setVisible(!notes.isEmpty());
    if (isVisible() && !notes.isEmpty())
        announce(*m_headline, headline);
}

QStringList ChangeSummary::describePasswordChanges() const
{
    const SecretChoice &passwords = m_changes.review().passwords;
    QStringList sentences;
    for (const QString &name : m_session.newPasswordNames())
        sentences.append(tr("The nodes get the new %1 password.")
                             .arg(serviceTitlesForPasswords(m_session.plan(), {name})));
    if (!passwords.keptNames.isEmpty() && sentences.isEmpty() && passwords.missingNames.isEmpty())
        sentences.append(tr("The nodes keep their passwords."));
    if (m_changes.review().changedFileCount() > 0 && !passwords.missingNames.isEmpty())
        sentences.append(
            tr("Deploy asks for %n passwords.", nullptr, int(passwords.missingNames.size())));
    sentences.removeDuplicates();
    return sentences;
}

void ChangeSummary::onChangePasswordClicked()
{
    if (!m_session.newPasswordNames().isEmpty())
        return m_session.clearNewPasswordNames();
    if (m_passwordChangePopover == nullptr)
        m_passwordChangePopover = new PasswordChange(m_session, &m_page);
    m_passwordChangePopover->open(m_changePasswordButton);
}

} // namespace das
