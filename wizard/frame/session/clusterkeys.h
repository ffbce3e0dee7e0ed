#pragma once

#include "base/pack/keystoreinspection.h"
#include "frame/session/filewatcher.h"
#include "setup/keys/keypair.h"

#include <QFutureWatcher>
#include <QTimer>

namespace das {

class PlanSession;

/// Creates, renews and inspects the keystore of the open plan in a worker thread.
///
/// A new plan has the placeholder kNewKeystorePathPlaceholder instead of a keystore path. The key
/// pair is not created until the plan is reviewed, because the certificate needs the names of the
/// nodes.
class ClusterKeys : public QObject {
    Q_OBJECT

public:
    explicit ClusterKeys(PlanSession &session);

    /// Creates the cluster's key pair if the plan's keystore path is still the placeholder "new".
    ///
    /// Does nothing until the plan has been saved, because the keystore is stored next to the plan
    /// file. Also does nothing while the nodes have validation errors, because the certificate
    /// contains their names.
    void createKeyPairIfMissing();
    /// Gives the plan a new key pair in new files. The previous keystore stays as it is.
    void replaceKeyPair();
    /// Creates the cluster's keystore in a worker thread. With
    /// CertificateRenewal::Renew, the certificate of an existing keystore is renewed. On success,
    /// the keystore's path is stored in the plan.
    ///
    /// The keystore password is saved first. If either step fails, errorText() says why.
    void createOrRenewKeystore(CertificateRenewal renewal);

    /// Inspects the keystore if its file has changed. That also happens by itself within a second.
    void checkKeystoreFile() { m_keystoreWatcher.check(); }

    bool isBusy() const { return m_isBusy; }
    /// Returns why the last call of createOrRenewKeystore() has failed, or an empty string.
    const QString &errorText() const { return m_errorText; }
    /// Returns why the cluster's key pair is not ready yet, or an empty string if it is ready or
    /// not needed. A deployment cannot start until the string is empty.
    QString reasonNotReady() const;

signals:
    void changed();

private:
    /// Returns a copy of the plan in which the path of the keystore is absolute.
    ClusterPlan planWithAbsoluteKeystorePath() const;
    void scheduleInspectionIfChanged();
    void startKeystoreInspection();
    void startKeyJob(CertificateRenewal renewal);
    void finish(const Result<KeyPair> &pair);
    void storeKeystorePathInPlan(const QString &keystore);

    PlanSession &m_session;
    QString m_createdKeystorePath; ///< The keystore that was created for the open plan, if any.
    QString m_inspectedKeystorePath;
    QString m_inspectedKeystorePassword;
    /// The keystore path that the plan had when the work was started. If the user changes the path
    /// meanwhile, the new keystore is not stored in the plan.
    QString m_keystorePathBeforeKeyJob;
    QString m_errorText;
    bool m_isBusy = false;
    QTimer m_inspectionDelayTimer;
    FileWatcher m_keystoreWatcher;
    QFutureWatcher<KeystoreInspectionResult> m_inspectionWatcher;
    QFutureWatcher<Result<KeyPair>> m_keyJobWatcher;
};

} // namespace das
