#include "setup/security/savedpasswordchange.h"

#include "frame/look/appstyle.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/plansession.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/passwordfield.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/secondarylabel.h"

#include <QBoxLayout>
#include <QHideEvent>
#include <QPushButton>

namespace das {

SavedPasswordChange::SavedPasswordChange(PlanSession &session, const QString &passwordName,
                                         const QString &objectName, QWidget *coveredWidget)
    : Popover(coveredWidget),
      m_session(session),
      m_passwordName(passwordName),
      m_field(new MaskedField(objectName + u"Edit"_s)),
      m_adviceLabel(new SecondaryLabel),
      m_saveButton(newButton(tr("Save password"), objectName + u"SaveButton"_s))
{
    setObjectName(objectName);
    setHelp(*m_field, tr("Takes the place of the saved password. Press Ctrl+E to show it."));
    m_adviceLabel->setObjectName(objectName + u"Advice"_s);
    m_adviceLabel->setAlignment(Qt::AlignTop);
    setEmphasis(*m_saveButton, ButtonEmphasis::Main);
    QPushButton *cancelButton = newButton(tr("Cancel"), objectName + u"CancelButton"_s);
    auto *buttons = newLayout<QHBoxLayout>();
    buttons->addStretch();
    buttons->addWidget(cancelButton);
    buttons->addWidget(m_saveButton);
    QVBoxLayout *layout = createTitledLayout(
        passwordName == kAdminPasswordName     ? tr("Change the administrator password")
        : passwordName == kClusterPasswordName ? tr("Change the cluster password")
                                               : tr("Change the saved keystore password"));
    layout->addWidget(withLabelAbove(tr("New password"), m_field));
    layout->addWidget(m_adviceLabel, 1);
    layout->addLayout(buttons);
    connect(m_field, &QLineEdit::textChanged, this, &SavedPasswordChange::showAdvice);
    connect(cancelButton, &QPushButton::clicked, this, &Popover::closeAndReturnFocus);
    connect(m_saveButton, &QPushButton::clicked, this, &SavedPasswordChange::accept);
    connect(&session, &PlanSession::planReplaced, this, &QWidget::hide);
    showAdvice();
}

void SavedPasswordChange::open(QWidget *anchor)
{
    constexpr qreal kWidthChars = 64;
    m_field->clear();
    openAt(anchor, Grid(this).chars(kWidthChars));
}

void SavedPasswordChange::accept()
{
    if (!m_saveButton->isEnabled())
        return;
    const Result<> changed = m_session.generatedPasswords().change(m_passwordName, m_field->text());
    if (!changed) {
        m_adviceLabel->setUsesSecondaryColour(false);
        m_adviceLabel->setText(changed.error().message);
        return announce(*m_adviceLabel, changed.error().message);
    }
    closeAndReturnFocus();
    emit passwordChanged();
}

void SavedPasswordChange::hideEvent(QHideEvent *event)
{
    if (!event->spontaneous())
        hide();
}

void SavedPasswordChange::showAdvice()
{
    m_saveButton->setEnabled(!m_field->text().isEmpty());
    m_adviceLabel->setUsesSecondaryColour(true);
    m_adviceLabel->setText(
        m_passwordName == kAdminPasswordName
            ? tr("If the cluster has been started, change the password in its management console "
                 "first. The previous password is kept with today's date.")
        : m_passwordName == kClusterPasswordName
            ? tr("The nodes get it with the next change, for which all of them must stop together. "
                 "The previous password is kept with today's date.")
            : tr("Enter the password that the keystore has now. The keystore is not changed, and "
                 "the previous password is kept with today's date."));
}

} // namespace das
