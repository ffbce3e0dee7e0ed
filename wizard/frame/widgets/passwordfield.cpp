#include "frame/widgets/passwordfield.h"

#include "frame/look/icons.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/plansession.h"
#include "frame/session/rememberedpasswords.h"
#include "frame/widgets/fieldhelp.h"

#include <QAction>
#include <QClipboard>
#include <QGuiApplication>
#include <QMimeData>
#include <QSignalBlocker>

namespace das {

namespace {

QString helpForPassword(const QString &name)
{
    if (name == kSvnPasswordName)
        return PasswordField::tr("Sets SvnPassword in carbon.xml. It is not "
                                 "saved in the plan. Press Ctrl+E to show it.");
    if (name == kAdminPasswordName)
        return PasswordField::tr("Sets the password of AdminUser in user-mgt.xml. Press Ctrl+E to "
                                 "show it. To replace it, click Change on the Security page.");
    if (name == kClusterPasswordName)
        return PasswordField::tr("The nodes need this password to join Hazelcast and Spark. Press "
                                 "Ctrl+E to show it.");
    if (name == kKeystorePasswordName)
        return PasswordField::tr("The password of the keystore and of its key. It is not saved in "
                                 "the plan. Press Ctrl+E to show it.");
    return PasswordField::tr("The password in every datasource. It is not "
                             "saved in the plan. Press Ctrl+E to show it.");
}

} // namespace

void copyPasswordToClipboard(const QString &password)
{
    auto *data = new QMimeData;
    data->setText(password);
    // Mark the clipboard content as a secret, so that clipboard managers do not store the password
    // in their history.
    data->setData(u"x-kde-passwordManagerHint"_s, "secret");
    QGuiApplication::clipboard()->setMimeData(data);
}

MaskedField::MaskedField(const QString &objectName, QWidget *parent)
    : QLineEdit(parent),
      m_revealAction(addAction(icon(u"eye"_s), TrailingPosition))
{
    setObjectName(objectName);
    m_revealAction->setObjectName(objectName + u"Eye"_s);
    m_revealAction->setShortcut(QKeyCombination(Qt::CTRL, Qt::Key_E));
    m_revealAction->setShortcutContext(Qt::WidgetShortcut);
    setRevealed(false);
    connect(m_revealAction, &QAction::triggered, this, [this] { setRevealed(!isRevealed()); });
}

void MaskedField::setRevealed(bool revealed)
{
    setEchoMode(revealed ? QLineEdit::Normal : QLineEdit::Password);
    m_revealAction->setIcon(icon(revealed ? u"eyeoff"_s : u"eye"_s));
    m_revealAction->setText(revealed ? PasswordField::tr("Hide the password")
                                     : PasswordField::tr("Show the password"));
}

void MaskedField::hideEvent(QHideEvent *event)
{
    QLineEdit::hideEvent(event);
    setRevealed(false);
}

PasswordField::PasswordField(PlanSession &session, const QString &passwordName,
                             const QString &objectName, QWidget *parent)
    : MaskedField(objectName, parent),
      m_session(session),
      m_passwordName(passwordName)
{
    setHelp(*this, helpForPassword(passwordName));
    if (passwordName == kAdminPasswordName)
        addGeneratePasswordAction();
    connect(this, &QLineEdit::textChanged, this, [this](const QString &text) {
        if (hasFocus() && isModified())
            m_session.passwords().beginEntry();
        m_session.generatedPasswords().enter(m_passwordName, text);
        emit passwordEdited();
    });
    connect(this, &QLineEdit::editingFinished, this, [this] {
        m_session.rememberedPasswords().updateKeyringAfterEdit(m_passwordName);
        m_session.generatedPasswords().save();
        m_session.passwords().finishEntry(m_passwordName);
    });
    connect(&session.generatedPasswords(), &GeneratedPasswords::changed, this,
            &PasswordField::load);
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

/// Adds a button that generates a random password. It is visible only while no password exists.
void PasswordField::addGeneratePasswordAction()
{
    QAction *action = addAction(icon(u"add"_s), TrailingPosition);
    action->setObjectName(objectName() + u"Generate"_s);
    action->setText(tr("Generate a password"));
    action->setShortcut(QKeyCombination(Qt::CTRL, Qt::Key_G));
    action->setShortcutContext(Qt::WidgetShortcut);
    connect(action, &QAction::triggered, this, [this] {
        m_session.generatedPasswords().generate(m_passwordName);
        emit passwordEdited();
    });
    const auto updateGenerateActionVisibility = [this, action] {
        const bool canGenerate = m_session.generatedPasswords().canGenerate(m_passwordName);
        action->setVisible(canGenerate);
        setPlaceholderText(canGenerate ? tr("Enter it, or click + to generate one") : QString());
    };
    connect(&m_session.generatedPasswords(), &GeneratedPasswords::changed, this,
            updateGenerateActionVisibility);
    updateGenerateActionVisibility();
}

void PasswordField::load()
{
    const QSignalBlocker blocker(this);
    const QString password = m_session.passwords().all().value(m_passwordName);
    if (text() != password)
        setText(password);
    setReadOnly(m_session.generatedPasswords().isProtected(m_passwordName));
}

} // namespace das
