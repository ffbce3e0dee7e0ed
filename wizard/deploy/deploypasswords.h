#pragma once

#include <QMap>
#include <QWidget>

class QLabel;

namespace das {

class PlanSession;

/// Shows a field for each password that the deployment needs and the user has not entered.
class DeployPasswords : public QWidget {
    Q_OBJECT

public:
    explicit DeployPasswords(PlanSession &session);

    /// Shows the fields for the passwords in `names`. Other fields that are already visible are not
    /// hidden, because the user may be typing in one.
    void showMissingPasswordFields(const QStringList &names);
    void hideAll();

private:
    PlanSession &m_session;
    QMap<QString, QLabel *> m_labelByPasswordName; ///< The labels of the fields by password name.
};

} // namespace das
