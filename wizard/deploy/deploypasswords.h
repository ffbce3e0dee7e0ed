#pragma once

#include <QMap>
#include <QWidget>

class QLabel;

namespace das {

class PlanSession;

/// The passwords that what is written needs, to be given on the Write page: those that are missing.
class DeployPasswords : public QWidget {
    Q_OBJECT

public:
    explicit DeployPasswords(PlanSession &session);

    /// Shows the missing ones, or none. A field that was needed stays while the page is on screen:
    /// the user may be typing in it.
    void showMissing(bool areNeeded);

private:
    PlanSession &m_session;
    QMap<QString, QLabel *> m_labels; ///< by the name of the password; the field is the buddy
};

} // namespace das
