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
      m_values(new QLabel),
      m_notes(new SecondaryLabel),
      m_buttons(newLayout<QHBoxLayout>()),
      m_causeButton(newButton({}, u"goToCauseButton"_s)),
      m_passwordButton(newButton({}, u"changePasswordButton"_s))
{
    m_headline->setObjectName(u"reviewHeadline"_s);
    m_values->setObjectName(u"reviewValues"_s);
    m_notes->setObjectName(u"reviewNotes"_s);
    for (QLabel *label : {m_headline, m_values, m_notes}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
    }
    m_icon->setAlignedToFirstLine(false);
    m_icon->setIconSize(Grid(this).lines(1.2));
    m_buttons->addWidget(m_causeButton);
    m_buttons->addWidget(m_passwordButton);
    auto *top = newLayout<QHBoxLayout>();
    top->addWidget(m_icon);
    top->addWidget(m_headline, 1);
    top->addLayout(m_buttons);
    auto *layout = newLayout<QVBoxLayout>(this, 1.0 / 6);
    layout->addLayout(top);
    layout->addWidget(m_values);
    layout->addWidget(m_notes);
    connect(m_causeButton, &QPushButton::clicked, this,
            [this] { emit m_page.stepRequested(m_changes.stepToFix()); });
    connect(m_passwordButton, &QPushButton::clicked, this, &ChangeSummary::changeOrKeepPasswords);
    connect(&m_changes, &PlannedChanges::changed, this, &ChangeSummary::refresh);
    m_passwordButton->hide();
    refresh();
}

void ChangeSummary::addButton(QPushButton *button)
{
    m_buttons->addWidget(button);
}

void ChangeSummary::refresh()
{
    using enum PlannedChanges::State;
    m_causeButton->setVisible(m_changes.state() == NotPossible);
    if (m_changes.state() == NotPossible) {
        m_causeButton->setText(tr("Go to %1").arg(stepTitle(m_changes.stepToFix())));
        m_passwordButton->hide();
        return showText(m_changes.error().file.isEmpty() ? u"hint"_s : u"error"_s,
                        tr("The changes cannot be computed yet"), {m_changes.error().text()}, {});
    }
    if (m_changes.state() != Ready)
        return showText(u"running"_s, tr("Comparing the files..."), {}, {});
    const ClusterPreview &preview = m_changes.preview();
    const bool isReplacing = !m_changes.replacedPasswords().isEmpty();
    const bool wasDeployed = std::ranges::find(preview.nodes, Baseline::LastDeployment,
                                               &NodePreview::baseline) != preview.nodes.end();
    m_passwordButton->setText(isReplacing ? tr("Keep old &password") : tr("Change &password..."));
    m_passwordButton->setVisible(isReplacing || wasDeployed || !preview.passwords.kept.isEmpty());
    QStringList values = changedValueLines(preview);
    const auto unknownCount = int(m_session.plan().nodes.size() - preview.nodes.size());
    if (unknownCount > 0)
        values.append(tr("%n nodes were not compared, because the product pack is missing.",
                         nullptr, unknownCount));
    showText(unknownCount > 0        ? u"warning"_s
             : !preview.hasChanges() ? u"ok"_s
                                     : QString(),
             pendingChangesHeadline(preview), values,
             QStringList(restartSentence(preview)) + passwordSentences() +
                 baselineSentences(preview));
}

void ChangeSummary::showText(const QString &iconName, const QString &headline,
                             const QStringList &values, const QStringList &notes)
{
    m_icon->setIcon(iconName);
    m_icon->setVisible(!iconName.isEmpty());
    m_headline->setText(headline);
    m_values->setText(values.join(u'\n'));
    m_values->setVisible(!values.isEmpty());
    m_notes->setText(notes.join(u' ').simplified());
    m_notes->setVisible(!notes.isEmpty());
    if (isVisible() && m_changes.state() == PlannedChanges::State::Ready)
        announce(*m_headline, headline);
}

QStringList ChangeSummary::passwordSentences() const
{
    const DeploymentPasswords &passwords = m_changes.preview().passwords;
    QStringList sentences;
    const auto addForEach = [&](const QStringList &names, const QString &sentence) {
        for (const QString &name : names)
            sentences.append(sentence.arg(serviceTitlesForPasswords(m_session.plan(), {name})));
    };
    const QStringList replaced = m_changes.replacedPasswords();
    addForEach(replaced, tr("The nodes get the new %1 password."));
    addForEach(passwords.keptDespiteDifferentEntry,
               tr("The nodes have another %1 password than you entered."));
    if (!passwords.kept.isEmpty() && replaced.isEmpty() && passwords.missing.isEmpty())
        sentences.append(tr("The nodes keep their passwords."));
    if (m_changes.preview().fileCount() > 0 && !passwords.missing.isEmpty())
        sentences.append(
            tr("Deploy asks for %n passwords.", nullptr, int(passwords.missing.size())));
    sentences.removeDuplicates();
    return sentences;
}

void ChangeSummary::changeOrKeepPasswords()
{
    if (!m_changes.replacedPasswords().isEmpty())
        return m_changes.keepPasswords();
    if (m_passwordChange == nullptr)
        m_passwordChange = new PasswordChange(m_session, &m_page);
    m_passwordChange->open(m_passwordButton);
}

} // namespace das
