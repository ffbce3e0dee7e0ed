#include "session/generatedpasswords.h"

#include "keyring/keyringkeys.h"
#include "plan/secretsfile.h"
#include "session/plansession.h"
#include "support/fileio.h"

#include <QPointer>

#include <utility>

namespace das {

namespace {

/// Returns true if the plan has a JKS keystore that `password` does not open. Such a password must
/// not replace the saved one, which may be the only copy.
bool isWrongForKeystore(const PlanSession &session, const QString &password)
{
    if (!hasKeystoreFile(session.plan()))
        return false;
    const Result<QByteArray> keystore =
        readRegularFile(session.resolvePath(session.plan().security.keystore));
    return keystore && !isPkcs12(*keystore) && !hasJksPassword(*keystore, password);
}

} // namespace

GeneratedPasswords &GeneratedPasswords::of(PlanSession &session)
{
    auto *existing = session.findChild<GeneratedPasswords *>();
    return existing == nullptr ? *new GeneratedPasswords(session) : *existing;
}

GeneratedPasswords::GeneratedPasswords(PlanSession &session) : QObject(&session), m_session(session)
{
    connect(&session, &PlanSession::planChanged, this, &GeneratedPasswords::followPlan);
    connect(&session, &PlanSession::fileStateChanged, this, &GeneratedPasswords::followFile);
    connect(&session, &PlanSession::secretsChanged, this, &GeneratedPasswords::changed);
    followPlan();
}

void GeneratedPasswords::setKeyring(Keyring &keyring)
{
    m_keyring = &keyring;
    for (const QString &name : std::as_const(m_names))
        load(name, false);
}

void GeneratedPasswords::generate(const QString &name)
{
    m_session.setSecret(name, generatePassword());
    save();
}

void GeneratedPasswords::save()
{
    saveThenCall([](const Result<> & /*result*/) {}); // storageText() reports a failure.
}

void GeneratedPasswords::saveThenCall(const std::function<void(const Result<> &)> &onDone)
{
    const QStringList names = unsavedNames();
    if (names.isEmpty())
        return onDone({});
    if (m_planFile.isEmpty())
        return onDone(fail(tr("Save the plan first. Its passwords are saved when the plan is.")));
    const QString &name = names.first();
    const QString password = m_session.secrets().value(name);
    const auto finish = [this, name, password, onDone](const KeyringReply &reply) {
        const bool isInKeyring = reply.kind == KeyringReply::Done;
        const Result<> result =
            isInKeyring ? Result<>() : saveSecretBeside(m_planFile, name, password);
        if (result)
            m_saved.insert(name, {password, isInKeyring});
        m_errorText = result ? QString() : result.error().text();
        emit changed();
        if (result)
            saveThenCall(onDone);
        else
            onDone(result);
    };
    // The file takes precedence over the keyring, so a password that it contains must stay there.
    if (m_keyring == nullptr || readSecretsBeside(m_planFile).value_or(Secrets()).contains(name))
        return finish({});
    m_keyring->write(generatedPasswordKey(m_planFile, name), password, forThisPlan(finish));
}

QString GeneratedPasswords::storageText(const QString &name) const
{
    const bool hasPassword = m_session.secrets().contains(name);
    if (hasPassword && name == kKeystorePasswordName &&
        isWrongForKeystore(m_session, m_session.secrets().value(name)))
        return tr("This password does not open the keystore, so it is not saved.");
    if (hasPassword && !unsavedNames().contains(name))
        return m_saved.value(name).isInKeyring
                   ? tr("The password is saved in the keyring, not in the plan.")
                   : tr("The password is saved in %1, which only you can read.")
                         .arg(secretsFileBeside(m_planFile));
    if (!m_errorText.isEmpty())
        return m_errorText;
    return hasPassword ? tr("The password will be saved in the keyring, or else in a private file "
                            "beside the plan.")
                       : tr("No password is saved for this plan. Enter the one that the cluster "
                            "has, or generate one for a new cluster.");
}

/// Loads the passwords that the plan has begun to need. The administrator's password is generated
/// for a new plan and when the user turns it on, but not for a plan that was opened or imported,
/// whose cluster may already have one.
void GeneratedPasswords::followPlan()
{
    const bool isOtherPlan =
        std::exchange(m_planId, m_session.openPlanId()) != m_session.openPlanId();
    if (isOtherPlan) {
        m_planFile = m_session.filePath();
        m_names.clear();
        m_saved.clear();
        m_errorText.clear();
    }
    const QStringList names = generatedPasswordNames(m_session.plan());
    const QStringList previousNames = std::exchange(m_names, names);
    if (previousNames.contains(kAdminPasswordName) && !names.contains(kAdminPasswordName))
        m_session.setSecret(kAdminPasswordName, std::nullopt);
    for (const QString &name : names) {
        if (!previousNames.contains(name))
            load(name, name == kAdminPasswordName && (!isOtherPlan || m_session.isNew()));
    }
}

void GeneratedPasswords::followFile()
{
    if (m_planId != m_session.openPlanId() || m_session.isModified())
        return;
    if (std::exchange(m_planFile, m_session.filePath()) != m_session.filePath())
        m_saved.clear();
    save();
}

void GeneratedPasswords::load(const QString &name, bool generatesIfAbsent)
{
    const Result<Secrets> inFile = readSecretsBeside(m_planFile);
    if (!inFile) {
        m_errorText = inFile.error().text();
        emit changed();
        return;
    }
    if (inFile->contains(name))
        return useSaved(name, {inFile->value(name), false});
    const auto finish = [this, name, generatesIfAbsent](const KeyringReply &reply) {
        if (reply.kind == KeyringReply::Done)
            useSaved(name, {reply.password, true});
        else if (generatesIfAbsent && reply.kind != KeyringReply::Denied &&
                 m_names.contains(name) && !m_session.secrets().contains(name))
            generate(name);
    };
    if (m_keyring == nullptr || m_planFile.isEmpty())
        return finish({});
    m_keyring->read(generatedPasswordKey(m_planFile, name), forThisPlan(finish));
}

void GeneratedPasswords::useSaved(const QString &name, const SavedPassword &saved)
{
    m_saved.insert(name, saved);
    if (m_names.contains(name) && !m_session.secrets().contains(name))
        m_session.setSecret(name, saved.password);
    emit changed();
}

QStringList GeneratedPasswords::unsavedNames() const
{
    QStringList names = m_names;
    names.removeIf([this](const QString &name) {
        const QString password = m_session.secrets().value(name);
        return password.isEmpty() || password == m_saved.value(name).password ||
               (name == kKeystorePasswordName && isWrongForKeystore(m_session, password));
    });
    return names;
}

Keyring::ReplyCallback GeneratedPasswords::forThisPlan(const Keyring::ReplyCallback &onReply)
{
    return [self = QPointer(this), planId = m_planId, planFile = m_planFile,
            onReply](const KeyringReply &reply) {
        if (!self.isNull() && self->m_planId == planId && self->m_planFile == planFile)
            onReply(reply);
    };
}

} // namespace das
