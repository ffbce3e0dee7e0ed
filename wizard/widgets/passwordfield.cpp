#include "widgets/passwordfield.h"

#include "look/icons.h"
#include "session/plansession.h"
#include "session/rememberedpasswords.h"
#include "widgets/fieldhelp.h"

#include <QAction>
#include <QSignalBlocker>

namespace das {

PasswordField::PasswordField(PlanSession &session, const QString &password,
                             const QString &objectName, QWidget *parent)
    : QLineEdit(parent),
      m_session(session),
      m_password(password),
      m_eye(addAction(icon(u"eye"_s), TrailingPosition))
{
    setObjectName(objectName);
    m_eye->setObjectName(objectName + u"Eye"_s);
    m_eye->setShortcut(QKeyCombination(Qt::CTRL, Qt::Key_E));
    m_eye->setShortcutContext(Qt::WidgetShortcut);
    setShown(false);
    setHelp(*this, password == kSvnPasswordName
                       ? tr("Sets SvnPassword in carbon.xml or in Secure Vault. It is not saved in "
                            "the plan. Press Ctrl+E to show it.")
                       : tr("The password in every datasource, or in Secure Vault. It is not saved "
                            "in the plan. Press Ctrl+E to show it."));
    connect(m_eye, &QAction::triggered, this, [this] { setShown(!isShown()); });
    connect(this, &QLineEdit::textChanged, this, [this](const QString &text) {
        m_session.setSecret(m_password, text.isEmpty() ? std::nullopt : std::optional(text));
    });
    connect(this, &QLineEdit::editingFinished, this,
            [this] { RememberedPasswords::of(m_session).wasTyped(m_password); });
    connect(&session, &PlanSession::secretsChanged, this, &PasswordField::load);
    load();
}

void PasswordField::setPassword(const QString &name)
{
    if (name == m_password)
        return;
    m_password = name;
    setShown(false);
    load();
}

void PasswordField::setShown(bool on)
{
    setEchoMode(on ? QLineEdit::Normal : QLineEdit::Password);
    m_eye->setIcon(icon(on ? u"eyeoff"_s : u"eye"_s));
    m_eye->setText(on ? tr("Hide the password") : tr("Show the password"));
}

void PasswordField::hideEvent(QHideEvent *event)
{
    QLineEdit::hideEvent(event);
    setShown(false);
}

void PasswordField::load()
{
    const QSignalBlocker blocker(this);
    const QString password = m_session.secrets().value(m_password);
    if (text() != password)
        setText(password);
}

} // namespace das
