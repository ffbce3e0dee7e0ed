#include "review/changesummary.h"

#include "connections/connectionstatus.h"
#include "page/planpage.h"
#include "review/changetexts.h"
#include "review/passwordchange.h"
#include "review/plannedchanges.h"
#include "widgets/controls.h"
#include "widgets/screenreader.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"

#include <QPushButton>

#include <algorithm>

namespace das {

ChangeSummary::ChangeSummary(PlanPage &page, PlanSession &session)
    : Panel(nullptr, Background::ThemeDependent),
      m_page(page),
      m_session(session),
      m_changes(PlannedChanges::of(session)),
      m_icon(new StateIcon),
      m_headline(newHeading({}, 1.2)),
      m_changedSettingsLabel(new QLabel),
      m_deploymentNotesLabel(new SecondaryLabel),
      m_buttonLayout(newLayout<QHBoxLayout>()),
      m_goToErrorButton(newButton({}, u"goToCauseButton"_s)),
      m_changePasswordButton(newButton({}, u"changePasswordButton"_s))
{
    m_headline->setObjectName(u"reviewHeadline"_s);
    m_changedSettingsLabel->setObjectName(u"reviewValues"_s);
    m_deploymentNotesLabel->setObjectName(u"reviewNotes"_s);
    for (QLabel *label : {m_headline, m_changedSettingsLabel, m_deploymentNotesLabel}) {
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
    headlineRow->addLayout(m_buttonLayout);
    auto *layout = newLayout<QVBoxLayout>(this, 1.0 / 6);
    layout->addLayout(headlineRow);
    layout->addWidget(m_changedSettingsLabel);
    layout->addWidget(m_deploymentNotesLabel);
    connect(m_goToErrorButton, &QPushButton::clicked, this,
            [this] { emit m_page.stepRequested(m_changes.stepIdForFixingError()); });
    connect(m_changePasswordButton, &QPushButton::clicked, this,
            &ChangeSummary::onChangePasswordClicked);
    connect(&m_changes, &PlannedChanges::changed, this, &ChangeSummary::refresh);
    m_changePasswordButton->hide();
    refresh();
}

void ChangeSummary::addButton(QPushButton *button)
{
    m_buttonLayout->addWidget(button);
}

void ChangeSummary::refresh()
{
    using enum PlannedChanges::State;
    m_goToErrorButton->setVisible(m_changes.state() == NotPossible);
    if (m_changes.state() == NotPossible) {
        m_goToErrorButton->setText(tr("Go to %1").arg(stepTitle(m_changes.stepIdForFixingError())));
        m_changePasswordButton->hide();
        return showText(m_changes.error().file.isEmpty() ? u"hint"_s : u"error"_s,
                        tr("The changes cannot be computed yet"), {m_changes.error().text()}, {});
    }
    if (m_changes.state() != Ready)
        return showText(u"running"_s, tr("Comparing the files..."), {}, {});
    const ClusterPreview &preview = m_changes.preview();
    const bool isReplacingPasswords = !m_changes.replacedPasswords().isEmpty();
    const bool wasDeployed = std::ranges::find(preview.nodes, DiffBaseline::LastDeployment,
                                               &NodePreview::baseline) != preview.nodes.end();
    m_changePasswordButton->setText(isReplacingPasswords ? tr("Keep old &password")
                                                         : tr("Change &password..."));
    m_changePasswordButton->setVisible(isReplacingPasswords || wasDeployed ||
                                       !preview.passwords.unchangedPasswordNames.isEmpty());
    QStringList values = changedSettingSummaryLines(preview);
    const auto uncomparedNodeCount = int(m_session.plan().nodes.size() - preview.nodes.size());
    if (uncomparedNodeCount > 0)
        values.append(tr("%n nodes were not compared, because the product pack is missing.",
                         nullptr, uncomparedNodeCount));
    showText(uncomparedNodeCount > 0 ? u"warning"_s
             : !preview.hasChanges() ? u"ok"_s
                                     : QString(),
             pendingChangesHeadline(preview), values,
             QStringList(restartRequirementText(preview)) + describePasswordChanges() +
                 describeDiffBaselines(preview));
}

void ChangeSummary::showText(const QString &iconName, const QString &headline,
                             const QStringList &values, const QStringList &notes)
{
    m_icon->setIcon(iconName);
    m_icon->setVisible(!iconName.isEmpty());
    m_headline->setText(headline);
    m_changedSettingsLabel->setText(values.join(u'\n'));
    m_changedSettingsLabel->setVisible(!values.isEmpty());
    m_deploymentNotesLabel->setText(notes.join(u' ').simplified());
    m_deploymentNotesLabel->setVisible(!notes.isEmpty());
    if (isVisible() && m_changes.state() == PlannedChanges::State::Ready)
        announce(*m_headline, headline);
}

QStringList ChangeSummary::describePasswordChanges() const
{
    const DeploymentPasswords &passwords = m_changes.preview().passwords;
    QStringList sentences;
    const auto addSentencePerPassword = [&](const QStringList &names, const QString &sentence) {
        for (const QString &name : names)
            sentences.append(sentence.arg(serviceTitlesForPasswords(m_session.plan(), {name})));
    };
    const QStringList replacedPasswordNames = m_changes.replacedPasswords();
    addSentencePerPassword(replacedPasswordNames, tr("The nodes get the new %1 password."));
    addSentencePerPassword(passwords.ignoredPasswordNames,
                           tr("The nodes have another %1 password than you entered."));
    if (!passwords.unchangedPasswordNames.isEmpty() && replacedPasswordNames.isEmpty() &&
        passwords.missing.isEmpty())
        sentences.append(tr("The nodes keep their passwords."));
    if (m_changes.preview().fileCount() > 0 && !passwords.missing.isEmpty())
        sentences.append(
            tr("Deploy asks for %n passwords.", nullptr, int(passwords.missing.size())));
    sentences.removeDuplicates();
    return sentences;
}

void ChangeSummary::onChangePasswordClicked()
{
    if (!m_changes.replacedPasswords().isEmpty())
        return m_changes.cancelPasswordReplacements();
    if (m_passwordChangePopover == nullptr)
        m_passwordChangePopover = new PasswordChange(m_session, &m_page);
    m_passwordChangePopover->open(m_changePasswordButton);
}

} // namespace das
