#include "frame/session/clusterkeys.h"

#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "frame/session/background.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/plansession.h"
#include "frame/session/recentplans.h"

#include <QPointer>

#include <algorithm>

using namespace std::chrono_literals;

namespace das {

ClusterKeys::ClusterKeys(PlanSession &session) : m_session(session)
{
    m_inspectionDelayTimer.setSingleShot(true);
    m_inspectionDelayTimer.setInterval(300ms);
    connect(&m_inspectionDelayTimer, &QTimer::timeout, this, &ClusterKeys::startKeystoreInspection);
    connect(&m_inspectionWatcher, &QFutureWatcherBase::finished, this, [this] {
        if (!m_inspectionWatcher.isCanceled())
            m_session.inspectedFiles().setKeystore(m_inspectionWatcher.result());
        emit changed();
    });
    connect(&m_keyJobWatcher, &QFutureWatcherBase::finished, this, [this] {
        if (!m_keyJobWatcher.isCanceled())
            finish(m_keyJobWatcher.result());
    });
    connect(&session, &PlanSession::planReplaced, this, [this] {
        m_keyJobWatcher.setFuture({});
        m_createdKeystorePath.clear();
        m_errorText.clear();
        m_isBusy = false;
    });
    connect(&m_keystoreWatcher, &FileWatcher::changed, this, [this] {
        m_session.inspectedFiles().setKeystore(std::nullopt);
        startKeystoreInspection();
        emit m_session.awaitedFileChanged();
    });
    connect(&session, &PlanSession::planChanged, this, &ClusterKeys::scheduleInspectionIfChanged);
    connect(&session.passwords(), &SessionPasswords::changed, this,
            &ClusterKeys::scheduleInspectionIfChanged);
    scheduleInspectionIfChanged();
}

void ClusterKeys::createKeyPairIfMissing()
{
    m_session.generatedPasswords().generateClusterPasswordIfMissing();
    if (m_session.plan().security.keystore != kNewKeystorePathPlaceholder || m_isBusy ||
        !m_errorText.isEmpty())
        return;
    const QList<Issue> nameIssues =
        issuesOfSettings(m_session.issues().ofRules() + m_session.issues().missingValues(),
                         {u"nodes"_s, u"cluster/publicName"_s});
    const QString password = m_session.passwords().all().value(kKeystorePasswordName);
    if (!m_createdKeystorePath.isEmpty() &&
        isJksPasswordCorrect(readRegularFile(m_createdKeystorePath).value_or(QByteArray()),
                             password))
        // A keystore file was already created for this plan, but its path was then removed from the
        // plan, for example with Undo. Reuse the file instead of creating another.
        storeKeystorePathInPlan(m_createdKeystorePath);
    else if (!m_session.filePath().isEmpty() &&
             std::ranges::count(nameIssues, Severity::Error, &Issue::severity) == 0)
        createOrRenewKeystore(CertificateRenewal::Keep);
}

void ClusterKeys::replaceKeyPair()
{
    m_createdKeystorePath.clear();
    m_session.update(tr("change of the keystore"), [](ClusterPlan &plan) {
        plan.security.keystore = kNewKeystorePathPlaceholder;
    });
    createKeyPairIfMissing();
}

void ClusterKeys::createOrRenewKeystore(CertificateRenewal renewal)
{
    if (m_isBusy)
        return;
    m_isBusy = true;
    m_errorText.clear();
    m_keystorePathBeforeKeyJob = m_session.plan().security.keystore;
    GeneratedPasswords &passwords = m_session.generatedPasswords();
    if (!hasKeystoreFile(m_session.plan()) &&
        !m_session.passwords().all().contains(kKeystorePasswordName))
        m_session.passwords().set(kKeystorePasswordName, generatePassword());
    emit changed();
    // Save the keystore's password before creating the keystore. If the password were lost, nobody
    // could open the keystore.
    passwords.saveAsync([self = QPointer(this), renewal](const Result<> &saved) {
        if (!self.isNull() && saved)
            self->startKeyJob(renewal);
        else if (!self.isNull())
            self->finish(std::unexpected(saved.error()));
    });
}

QString ClusterKeys::reasonNotReady() const
{
    if (m_isBusy)
        return tr("Preparing the key pair...");
    if (m_session.plan().security.keystore != kNewKeystorePathPlaceholder)
        return {};
    if (!m_errorText.isEmpty())
        return tr("The key pair is not created: %1").arg(m_errorText);
    return m_session.filePath().isEmpty()
               ? tr("Save the plan, so that its key pair can be created beside it")
               : tr("Complete the nodes, so that the key pair can be created");
}

ClusterPlan ClusterKeys::planWithAbsoluteKeystorePath() const
{
    ClusterPlan plan = m_session.plan();
    if (hasKeystoreFile(plan))
        plan.security.keystore = m_session.resolvePath(plan.security.keystore);
    return plan;
}

/// Schedules a background check of the keystore file if its path or password has changed since the
/// last check. The result is used to validate the plan.
void ClusterKeys::scheduleInspectionIfChanged()
{
    const QString keystore = planWithAbsoluteKeystorePath().security.keystore;
    const QString password = m_session.passwords().all().value(kKeystorePasswordName);
    m_keystoreWatcher.watch(hasKeystoreFile(m_session.plan()) ? keystore : QString());
    if (keystore == m_inspectedKeystorePath && password == m_inspectedKeystorePassword)
        return;
    m_inspectedKeystorePassword = password;
    m_inspectionWatcher.setFuture({});
    m_errorText.clear();
    if (std::exchange(m_inspectedKeystorePath, keystore) != keystore)
        m_session.inspectedFiles().setKeystore(std::nullopt);
    if (hasKeystoreFile(m_session.plan()))
        m_inspectionDelayTimer.start();
    emit changed();
}

void ClusterKeys::startKeystoreInspection()
{
    if (hasKeystoreFile(m_session.plan()))
        m_inspectionWatcher.setFuture(runInBackground(inspectKeystoreFile, m_inspectedKeystorePath,
                                                      m_inspectedKeystorePassword));
}

void ClusterKeys::startKeyJob(CertificateRenewal renewal)
{
    m_keyJobWatcher.setFuture(runInBackground(
        ensureKeyPairExists, planWithAbsoluteKeystorePath(), m_session.filePath(),
        m_session.passwords().all().value(kKeystorePasswordName), renewal, recentPlanPaths()));
}

void ClusterKeys::finish(const Result<KeyPair> &pair)
{
    m_isBusy = false;
    if (!pair) {
        m_errorText = pair.error().text();
    } else if (m_session.plan().security.keystore == m_keystorePathBeforeKeyJob) {
        if (m_keystorePathBeforeKeyJob == kNewKeystorePathPlaceholder)
            m_createdKeystorePath = pair->keystore;
        storeKeystorePathInPlan(pair->keystore);
        startKeystoreInspection();
    }
    emit changed();
}

/// Stores the path `keystore` in the plan. If the plan had no unsaved changes, it is also saved at
/// once, so that the plan file refers to the new keystore.
void ClusterKeys::storeKeystorePathInPlan(const QString &keystore)
{
    if (keystore == planWithAbsoluteKeystorePath().security.keystore)
        return;
    const bool hadNoUnsavedChanges = !m_session.isModified() && !m_session.hasFileChangedOnDisk();
    m_session.update(tr("change of the keystore"),
                     [&keystore](ClusterPlan &plan) { plan.security.keystore = keystore; });
    if (hadNoUnsavedChanges) // If saving fails, the window shows that the plan has unsaved changes.
        std::ignore = m_session.save(m_session.filePath());
}

} // namespace das
