#pragma once

#include <QMap>
#include <QWidget>

class QCheckBox;
class QLineEdit;

namespace das {

class PlanSession;

/// The input fields for a deployment over SSH. They edit the plan's SSH settings. The password is
/// not stored in the plan; DeploymentState keeps it in memory.
class SshFields : public QWidget {
    Q_OBJECT

public:
    explicit SshFields(PlanSession &session);

    bool createsDatabases() const;
    /// Returns true if the user allows a temporary firewall rule that closes the event ports of a
    /// receiver node while it restarts.
    bool closesEventPorts() const;
    /// Returns the field for a plan setting such as "ssh/user", or nullptr if there is none.
    QWidget *fieldForSetting(const QString &planKey) const;

signals:
    /// Emitted when the user has entered a password. The other fields need no such signal, because
    /// they edit the plan directly.
    void passwordEdited();

private:
    struct Field;

    QLineEdit *addLineEdit(int row, int column, const Field &field);
    void addSignInFields();
    void addJumpHostAndPortFields();
    void addOwnerAndOptionFields();
    void load();
    void store(const QString &planKey);

    PlanSession &m_session;
    QMap<QString, QLineEdit *> m_lineEditBySettingPath; ///< Keyed by paths like "ssh/user".
    QCheckBox *m_createDatabasesCheckBox = nullptr;
    QCheckBox *m_closeEventPortsCheckBox = nullptr;
};

} // namespace das
