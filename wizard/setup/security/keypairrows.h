#pragma once

#include <QObject>

class QCheckBox;
class QPushButton;

namespace das {

class ClusterKeys;
class Form;
class FormRow;
class PlanPage;
class PlanSession;

/// The form rows for the cluster's key pair, on the Security page. With them, the
/// user replaces WSO2's default key, chooses a keystore file, and renews or exports the
/// certificate.
class KeyPairRows : public QObject {
    Q_OBJECT

public:
    /// Adds two rows to `form`: the check box "Give the cluster its own key pair", and the field
    /// for the keystore's path. `form` takes ownership of this object.
    KeyPairRows(Form &form, const PlanPage &page);

    /// Adds the form row that describes the cluster's certificate. Call this function after adding
    /// the row for the keystore password, so that the certificate appears below that row.
    void addCertificateRow();

private:
    void addKeystoreRow(const PlanPage &page);
    void setKeystore(const QString &keystore);
    void setKeyPairEnabled(bool isKeyPairEnabled);
    void refresh();
    QString keyPairExplanation() const;
    QString certificateExplanation() const;

    Form &m_form;
    PlanSession &m_session;
    ClusterKeys &m_clusterKeys;
    QCheckBox *m_useClusterKeyPairCheckBox;
    FormRow *m_useClusterKeyPairRow;
    FormRow *m_certificateRow = nullptr;
    QPushButton *m_exportButton = nullptr;
    /// The keystore path that the plan had before the user unchecked "Give the cluster its own key
    /// pair". It is put back into the plan if the user checks the box again.
    QString m_keystorePathBeforeDisabling;
};

} // namespace das
