#pragma once

#include "pack/keystoreinspection.h"
#include "work/keypair.h"

#include <QFutureWatcher>
#include <QTimer>

namespace das {

class PlanSession;

/// Creates, renews and inspects the keystore of the open plan in a worker thread.
///
/// A new plan has the placeholder kKeystoreToBeCreated instead of a keystore path. The key pair is
/// not created until the plan is reviewed, because the certificate needs the names of the nodes.
class ClusterKeys : public QObject {
    Q_OBJECT

public:
    /// Returns the instance for `session`, creating it on first use. The session owns it.
    static ClusterKeys &of(PlanSession &session);

    /// Calls provideKeystore() if the key pair has not been created yet and the nodes have no
    /// errors.
    void createIfPending();
    /// Saves the keystore password, runs ensureKeyPairExists() in a worker thread, and stores the
    /// path of the resulting keystore in the plan.
    void provideKeystore(CertificateRenewal renewal);

    bool isBusy() const { return m_isBusy; }
    /// Returns why the last call of provideKeystore() has failed, or an empty string.
    const QString &errorText() const { return m_errorText; }
    /// Returns why the plan cannot be deployed yet, or an empty string.
    QString reasonNotReady() const;

signals:
    void changed();

private:
    explicit ClusterKeys(PlanSession &session);
    /// Returns the plan with the absolute path of its keystore.
    ClusterPlan resolvedPlan() const;
    void scheduleInspectionIfChanged();
    void startKeystoreInspection();
    void startKeytool(CertificateRenewal renewal);
    void finish(const Result<KeyPair> &pair);
    void storeKeystoreInPlan(const QString &keystore);

    PlanSession &m_session;
    QString m_createdKeystore; ///< The keystore that was created for the open plan, if any.
    QString m_inspectedKeystorePath;
    QString m_inspectedKeystorePassword;
    QString
        m_keystoreBeforeKeytool; ///< The plan's keystore setting when provideKeystore() was called.
    QString m_errorText;
    bool m_isBusy = false;
    QTimer m_inspectionDelayTimer;
    QFutureWatcher<KeystoreInspectionResult> m_inspectionWatcher;
    QFutureWatcher<Result<KeyPair>> m_keytoolWatcher;
};

} // namespace das
