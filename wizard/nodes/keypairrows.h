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

/// The rows of the Security tab that turn the cluster's key pair on, choose the user's own
/// keystore, and renew and export the certificate.
class KeyPairRows : public QObject {
    Q_OBJECT

public:
    /// Adds the check box and the field for the keystore to `form`, which owns this object.
    KeyPairRows(Form &form, const PlanPage &page);

    /// Adds the row for the certificate, which follows the row for the keystore's password.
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
    QCheckBox *m_checkBox;
    FormRow *m_checkBoxRow;
    FormRow *m_certificateRow = nullptr;
    QPushButton *m_exportButton = nullptr;
    /// The keystore that was removed from the plan when the check box was cleared. Checking the box
    /// restores it.
    QString m_removedKeystore;
};

} // namespace das
