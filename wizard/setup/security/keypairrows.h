#pragma once

#include "setup/keys/keypair.h"

#include <QObject>

class QCheckBox;
class QPushButton;

namespace das {

class ClusterKeys;
class Form;
class FormRow;
class PlanPage;
class PlanSession;
class SecondaryLabel;

/// The form rows for the cluster's key pair, on the Security page. With them, the
/// user replaces WSO2's default key, chooses a keystore file, and renews or exports the
/// certificate.
class KeyPairRows : public QObject {
    Q_OBJECT

public:
    /// Adds the row that describes the key pair to `form`, which takes ownership of this object.
    explicit KeyPairRows(Form &form);

    /// Adds the check box "Give the cluster its own key pair" and the field for the keystore's path
    /// to the advanced section of the form. Call it before the form is loaded.
    void addAdvancedRows(const PlanPage &page);

private:
    void addKeystoreRow(const PlanPage &page);
    void writeCertificate(CertificateRenewal renewal);
    void setKeystore(const QString &keystore);
    void setKeyPairEnabled(bool isKeyPairEnabled);
    void refresh();
    QString keyPairState() const;
    QString certificateExplanation() const;

    Form &m_form;
    PlanSession &m_session;
    ClusterKeys &m_clusterKeys;
    QCheckBox *m_useClusterKeyPairCheckBox;
    FormRow *m_certificateRow;
    SecondaryLabel *m_stateLabel;
    QPushButton *m_renewButton = nullptr;
    QPushButton *m_exportButton = nullptr;
    QPushButton *m_replaceButton = nullptr;
    /// True once the user has renewed or exported the certificate, and so needs to pass it on.
    bool m_showsImportCommand = false;
    /// The keystore path that the plan had before the user unchecked "Give the cluster its own key
    /// pair". It is put back into the plan if the user checks the box again.
    QString m_keystorePathBeforeDisabling;
};

} // namespace das
