#pragma once

#include "pack/keystoreinspection.h"
#include "work/keypair.h"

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
    /// Returns the instance for `session`, creating it on first use. The session owns it.
    static ClusterKeys &of(PlanSession &session);

    /// Creates the cluster's key pair if the plan asks for one that does not exist yet. This is
    /// postponed while the plan has no file or its nodes have errors, because the keystore is
    /// stored next to the plan file and the certificate contains the names of the nodes.
    void createKeyPairIfMissing();
    /// Creates the cluster's keystore, or renews its certificate if `renewal` says so, by running
    /// keytool in a worker thread. The keystore password is saved first, and the keystore's path is
    /// stored in the plan afterwards.
    void createOrRenewKeystore(CertificateRenewal renewal);

    bool isBusy() const { return m_isBusy; }
    /// Returns why the last call of createOrRenewKeystore() has failed, or an empty string.
    const QString &errorText() const { return m_errorText; }
    /// Returns a message if the cluster's key pair is not ready, which blocks a deployment. Returns
    /// an empty string otherwise.
    QString reasonNotReady() const;

signals:
    void changed();

private:
    explicit ClusterKeys(PlanSession &session);
    /// Returns a copy of the plan in which the path of the keystore is absolute.
    ClusterPlan planWithAbsoluteKeystorePath() const;
    void scheduleInspectionIfChanged();
    void startKeystoreInspection();
    void startKeytool(CertificateRenewal renewal);
    void finish(const Result<KeyPair> &pair);
    void storeKeystorePathInPlan(const QString &keystore);

    PlanSession &m_session;
    QString m_createdKeystorePath; ///< The keystore that was created for the open plan, if any.
    QString m_inspectedKeystorePath;
    QString m_inspectedKeystorePassword;
    /// The keystore path that the plan had when keytool was started. If the user changes the path
    /// while keytool runs, the new keystore is not stored in the plan.
    QString m_keystorePathBeforeKeytoolRun;
    QString m_errorText;
    bool m_isBusy = false;
    QTimer m_inspectionDelayTimer;
    QFutureWatcher<KeystoreInspectionResult> m_inspectionWatcher;
    QFutureWatcher<Result<KeyPair>> m_keytoolWatcher;
};

} // namespace das
