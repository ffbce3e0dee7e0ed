#include "widgets/passwordfield.h"

#include "look/icons.h"
#include "session/plansession.h"
#include "session/rememberedpasswords.h"
#include "widgets/fieldhelp.h"

#include <QAction>
#include <QSignalBlocker>

namespace das {

PasswordField::PasswordField(PlanSession &session, const QString &passwordName,
                             const QString &objectName, QWidget *parent)
    : QLineEdit(parent),
      m_session(session),
      m_passwordName(passwordName),
      m_revealAction(addAction(icon(u"eye"_s), TrailingPosition))
{
    setObjectName(objectName);
    m_revealAction->setObjectName(objectName + u"Eye"_s);
    m_revealAction->setShortcut(QKeyCombination(Qt::CTRL, Qt::Key_E));
    m_revealAction->setShortcutContext(Qt::WidgetShortcut);
    setRevealed(false);
    setHelp(*this, passwordName == kSvnPasswordName
                       ? tr("Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in "
                            "the plan. Press Ctrl+E to show it.")
                       : tr("The password in every datasource, or in Secure Vault. It is not saved "
                            "in the plan. Press Ctrl+E to show it."));
    connect(m_revealAction, &QAction::triggered, this, [this] { setRevealed(!isRevealed()); });
    connect(this, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_session.setSecret(m_passwordName, text.isEmpty() ? std::nullopt : std::optional(text));
    });
    connect(this, &QLineEdit::editingFinished, this,
            [this] { RememberedPasswords::of(m_session).updateKeyringAfterEdit(m_passwordName); });
    connect(&session, &PlanSession::secretsChanged, this, &PasswordField::load);
    load();
}

void PasswordField::setPasswordName(const QString &name)
{
    if (name == m_passwordName)
        return;
    m_passwordName = name;
    setRevealed(false);
    load();
}

void PasswordField::setRevealed(bool revealed)
{
    setEchoMode(revealed ? QLineEdit::Normal : QLineEdit::Password);
    m_revealAction->setIcon(icon(revealed ? u"eyeoff"_s : u"eye"_s));
    m_revealAction->setText(revealed ? tr("Hide the password") : tr("Show the password"));
}

void PasswordField::hideEvent(QHideEvent *event)
{
    QLineEdit::hideEvent(event);
    setRevealed(false);
}

void PasswordField::load()
{
    const QSignalBlocker blocker(this);
    const QString password = m_session.secrets().value(m_passwordName);
    if (text() != password)
        setText(password);
}

} // namespace das
