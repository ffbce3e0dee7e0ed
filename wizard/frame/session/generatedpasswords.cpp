#include "frame/session/generatedpasswords.h"

#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/homepath.h"
#include "frame/session/plansession.h"
#include "setup/change/adminpassword.h"

#include <QPointer>

#include <algorithm>
#include <utility>

namespace das {

namespace {

/// Returns true if `name` is the keystore password, and the plan's JKS keystore cannot be opened
/// with `password`. Such a password must not take the place of the correct one.
bool isWrongKeystorePassword(const PlanSession &session, const QString &name,
                             const QString &password)
{
    if (name != kKeystorePasswordName || !hasKeystoreFile(session.plan()))
        return false;
    const Result<QByteArray> keystore =
        readRegularFile(session.resolvePath(session.plan().security.keystore));
    return keystore && !isPkcs12(*keystore) && !isJksPasswordCorrect(*keystore, password);
}

/// GeneratedPasswords::storageLocationMessage() tells the user if saving has failed.
void ignoreResultOfSaving(const Result<> & /*result*/) {}

QString savedPasswordMessage(const QString &name, const SavedPassword &saved,
                             const QString &planFile)
{
    if (name == kClusterPasswordName)
        return saved.place == SavedPassword::Place::Keyring
                   ? GeneratedPasswords::tr("The cluster password is saved in the keyring.")
                   : GeneratedPasswords::tr("The cluster password is saved in %1.")
                         .arg(withTildeForHome(secretsFilePathForPlan(planFile)));
    const bool isAdministrator = name == kAdminPasswordName;
    if (saved.place == SavedPassword::Place::Keyring)
        return isAdministrator
                   ? GeneratedPasswords::tr("The administrator password is saved in the keyring.")
                   : GeneratedPasswords::tr("The keystore password is saved in the keyring.");
    return (isAdministrator ? GeneratedPasswords::tr("The administrator password is saved in %1.")
                            : GeneratedPasswords::tr("The keystore password is saved in %1."))
        .arg(withTildeForHome(secretsFilePathForPlan(planFile)));
}

} // namespace

GeneratedPasswords::GeneratedPasswords(PlanSession &session) : m_session(session)
{
    connect(&session, &PlanSession::planChanged, this, &GeneratedPasswords::loadRequiredPasswords);
    connect(&session, &PlanSession::fileStateChanged, this,
            &GeneratedPasswords::savePasswordsIfPlanIsSaved);
    connect(&session.passwords(), &SessionPasswords::changed, this, &GeneratedPasswords::changed);
    connect(&session, &PlanSession::planChanged, this, &GeneratedPasswords::watchSecretsFile);
    connect(&session, &PlanSession::fileStateChanged, this, &GeneratedPasswords::watchSecretsFile);
    connect(&m_secretsFileWatcher, &FileWatcher::changed, this,
            &GeneratedPasswords::reloadSecretsFile);
    loadRequiredPasswords();
}

void GeneratedPasswords::setKeyring(Keyring &keyring)
{
    m_keyring = &keyring;
    for (const QString &name : std::as_const(m_requiredPasswordNames))
        load(name, false);
}

bool GeneratedPasswords::isProtected(const QString &name) const
{
    const QString password = m_session.passwords().all().value(name);
    return m_requiredPasswordNames.contains(name) && !password.isEmpty() &&
           !m_enteredNames.contains(name) && !isWrongKeystorePassword(m_session, name, password);
}

void GeneratedPasswords::enter(const QString &name, const QString &text)
{
    m_enteredNames.insert(name);
    m_session.passwords().set(name, text.isEmpty() ? std::nullopt : std::optional(text));
}

Result<> GeneratedPasswords::change(const QString &name, const QString &password)
{
    if (isWrongKeystorePassword(m_session, name, password))
        return fail(tr("This password does not open the keystore, so it is not saved."));
    // The user store of a running cluster may have another rule than the product pack.
    const bool mayHaveOwnRule = m_session.deploymentState().isKnownAsDeployed() ||
                                std::ranges::any_of(m_session.plan().nodes, &NodePlan::wasImported);
    if (name == kAdminPasswordName && !mayHaveOwnRule && !checkAdminPasswordFormat(password))
        return fail(tr("Enter 5 to 30 characters without spaces. The servers refuse any other "
                       "password."));
    replace(name, password);
    return {};
}

void GeneratedPasswords::replace(const QString &name, const QString &password)
{
    adoptSecretsFile();
    m_enteredNames.remove(name);
    m_session.passwords().replace(name, password);
    emit changed();
    save();
}

bool GeneratedPasswords::canGenerate(const QString &name) const
{
    return (name == kAdminPasswordName || name == kClusterPasswordName) &&
           !recordsPassword(m_session.plan(), name) &&
           !m_session.passwords().all().contains(name) && !m_savedPasswords.contains(name);
}

void GeneratedPasswords::generate(const QString &name)
{
    m_enteredNames.remove(name);
    m_session.passwords().set(name, generatePassword());
    save();
}

void GeneratedPasswords::generateClusterPasswordIfMissing()
{
    const ClusterPlan &plan = m_session.plan();
    const bool awaitsSecretsFile =
        std::ranges::any_of(m_requiredPasswordNames, [&](const QString &name) {
            const bool exists =
                name == kKeystorePasswordName ? hasKeystoreFile(plan) : recordsPassword(plan, name);
            return exists && !m_session.passwords().all().contains(name);
        });
    if (!awaitsSecretsFile && m_requiredPasswordNames.contains(kClusterPasswordName) &&
        canGenerate(kClusterPasswordName))
        generate(kClusterPasswordName);
}

void GeneratedPasswords::save()
{
    adoptSecretsFile();
    saveChangedPasswords(ignoreResultOfSaving);
}

void GeneratedPasswords::saveAsync(const std::function<void(const Result<> &)> &onDone)
{
    adoptSecretsFile();
    m_enteredNames.clear();
    emit changed();
    saveChangedPasswords(onDone);
}

void GeneratedPasswords::adoptSecretsFile()
{
    const Result<Secrets> inFile = readSecretsFileOfPlan(m_planFile);
    if (!inFile)
        return;
    for (const QString &name : QStringList(m_requiredPasswordNames)) {
        const QString password = inFile->value(name);
        const SavedPassword known = m_savedPasswords.value(name);
        if (password.isEmpty() && known.place != SavedPassword::Place::Keyring)
            m_savedPasswords.remove(name); // The file has lost it, so it must be saved again.
        if (password.isEmpty() || password == known.password)
            continue;
        m_savedPasswords.insert(name, {password, SavedPassword::Place::File});
        const QString own = m_session.passwords().all().value(name, password);
        if (own != password && (isWrongKeystorePassword(m_session, name, password) ||
                                !keepReplacedSecretForPlan(m_planFile, name, own)))
            continue;
        m_enteredNames.remove(name);
        m_session.passwords().set(name, password);
        emit changed();
    }
}

void GeneratedPasswords::saveChangedPasswords(const std::function<void(const Result<> &)> &onDone)
{
    const QStringList names = unsavedPasswordNames();
    if (names.isEmpty())
        return onDone({});
    if (m_planFile.isEmpty())
        return onDone(fail(tr("Save the plan first. Its passwords are saved when the plan is.")));
    const QString &name = names.first();
    const auto finish = [this, name, onDone](const Result<SavedPassword> &saved) {
        if (saved)
            m_savedPasswords.insert(name, *saved);
        m_errorText = saved ? QString() : saved.error().text();
        emit changed();
        if (saved)
            saveChangedPasswords(onDone);
        else
            onDone(std::unexpected(saved.error()));
    };
    store().save(name, m_session.passwords().all().value(name), ignoreReplyIfPlanChanges(finish));
}

QString GeneratedPasswords::storageLocationMessage(const QString &name) const
{
    const bool hasPassword = m_session.passwords().all().contains(name);
    if (hasPassword &&
        isWrongKeystorePassword(m_session, name, m_session.passwords().all().value(name)))
        return tr("This password does not open the keystore, so it is not saved.");
    if (hasPassword && !unsavedPasswordNames().contains(name))
        return savedPasswordMessage(name, m_savedPasswords.value(name), m_planFile);
    if (!m_errorText.isEmpty())
        return m_errorText;
    if (hasPassword)
        return tr("The password will be saved in the keyring, or else in a private file beside the "
                  "plan.");
    return canGenerate(name) ? tr("No password is saved for this plan. Enter the one that the "
                                  "cluster has, or generate one for a new cluster.")
                             : tr("Enter the password that the cluster has.");
}

/// Loads the saved administrator or keystore password when the plan starts to need it.
///
/// If no administrator password is saved, one is generated in two cases: the plan is new, or the
/// user has just turned on the custom password. Merely opening or importing a plan generates no
/// password, because that cluster may already have one. Neither does a plan which records that it
/// exists.
void GeneratedPasswords::loadRequiredPasswords()
{
    const bool isDifferentPlanOpen =
        std::exchange(m_planId, m_session.currentPlanId()) != m_session.currentPlanId();
    if (isDifferentPlanOpen) {
        m_planFile = m_session.filePath();
        m_requiredPasswordNames.clear();
        m_savedPasswords.clear();
        m_enteredNames.clear();
        m_errorText.clear();
    }
    const QStringList names = generatedPasswordNames(m_session.plan());
    const QStringList previousPasswordNames = std::exchange(m_requiredPasswordNames, names);
    for (const QString &name : previousPasswordNames) {
        if (name != kKeystorePasswordName && !names.contains(name))
            m_session.passwords().set(name, std::nullopt);
    }
    for (const QString &name : names) {
        if (!previousPasswordNames.contains(name))
            load(name, name == kAdminPasswordName &&
                           !m_session.plan().security.adminPasswordExists &&
                           (!isDifferentPlanOpen || m_session.isNew()));
    }
    emit changed();
}

void GeneratedPasswords::savePasswordsIfPlanIsSaved()
{
    if (m_planId != m_session.currentPlanId() || m_session.isModified())
        return;
    if (std::exchange(m_planFile, m_session.filePath()) == m_session.filePath())
        return save();
    // The plan takes its passwords to the new place. Those that are saved there become replaced
    // ones, because they belong to the plan that it has overwritten.
    m_savedPasswords.clear();
    saveChangedPasswords(ignoreResultOfSaving);
}

void GeneratedPasswords::load(const QString &name, bool generatesIfAbsent)
{
    const auto finish = [this, name, generatesIfAbsent](const Result<SavedPassword> &saved) {
        if (!saved) {
            m_errorText = saved.error().text();
            emit changed();
        } else if (saved->exists()) {
            applySavedPassword(name, *saved);
        } else if (generatesIfAbsent && saved->place == SavedPassword::Place::Nowhere &&
                   m_requiredPasswordNames.contains(name) &&
                   !m_session.passwords().all().contains(name)) {
            generate(name);
        }
    };
    store().find(name, ignoreReplyIfPlanChanges(finish));
}

void GeneratedPasswords::watchSecretsFile()
{
    m_secretsFileWatcher.watch(m_planFile.isEmpty() ? QString()
                                                    : secretsFilePathForPlan(m_planFile));
}

/// Takes over the passwords that somebody else has put into the secrets file. As at the start of
/// the program, they count more than those of the keyring or of a field.
void GeneratedPasswords::reloadSecretsFile()
{
    const Result<Secrets> fileSecrets = readSecretsFileOfPlan(m_planFile);
    const QString errorText = fileSecrets ? QString() : fileSecrets.error().text();
    if (std::exchange(m_errorText, errorText) != errorText) {
        emit changed();
        emit m_session.awaitedFileChanged();
    }
    adoptSecretsFile();
}

void GeneratedPasswords::applySavedPassword(const QString &name, const SavedPassword &saved)
{
    m_savedPasswords.insert(name, saved);
    if (m_requiredPasswordNames.contains(name) && !m_session.passwords().all().contains(name))
        m_session.passwords().set(name, saved.password);
    emit changed();
}

QStringList GeneratedPasswords::unsavedPasswordNames() const
{
    QStringList names = m_requiredPasswordNames;
    names.removeIf([this](const QString &name) {
        const QString password = m_session.passwords().all().value(name);
        return password.isEmpty() || password == m_savedPasswords.value(name).password ||
               isWrongKeystorePassword(m_session, name, password);
    });
    return names;
}

PasswordStore::Callback
GeneratedPasswords::ignoreReplyIfPlanChanges(const PasswordStore::Callback &onReply)
{
    return [self = QPointer(this), planId = m_planId, planFile = m_planFile,
            onReply](const Result<SavedPassword> &reply) {
        if (!self.isNull() && self->m_planId == planId && self->m_planFile == planFile)
            onReply(reply);
    };
}

} // namespace das
