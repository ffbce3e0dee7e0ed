#pragma once

#include "support/simulateduser.h"

namespace das::test {

/// The values that a simulated user enters in the wizard to set up a seven-node cluster.
struct WizardInputValues {
    QString pack; ///< The path of the product pack (a zip file).
    QString databaseHost = QStringLiteral("192.0.2.53");
    QString databasePassword = QStringLiteral("My5ql-secret");
    QString zooKeeperQuorum = QStringLiteral("hbase[1-3].example.com");
    QString hdfsUrl = QStringLiteral("hdfs://hbase1.example.com:9000");
    QStringList addresses = {}; ///< The IP addresses of the nodes.
    QString svnRepositoryUrl = QStringLiteral("https://svn.example.com/svn/das300rc_repo");
    QString svnUser = QStringLiteral("das");
    QString svnPassword = QStringLiteral("Svn-s3cret");
};

/// Simulates a first-time user who has no saved settings and uses only the keyboard.
class KeyboardUser {
public:
    KeyboardUser();

    SimulatedUser &simulatedUser() { return m_user; }
    /// Returns the number of values that were typed or pasted so far.
    int enteredValueCount() const { return m_enteredValueCount; }

    /// Fills in all pages from the start page to the deployment page, but does not deploy. Returns
    /// early if the test fails.
    void planCluster(const WizardInputValues &inputValues);

    /// Replaces the text of the focused field by typing `value`.
    void replaceFocusedText(const QString &value);
    void paste(const QString &text);
    /// Presses Tab until the widget with the object name `name` has the focus.
    void tabTo(const QString &name);
    /// Presses Alt+Right whenever Next is enabled, until the wizard shows the page `step`.
    void advanceToPage(const QString &step);

private:
    /// Declared before m_user, so that the temporary settings exist before the wizard reads them.
    TemporarySettings m_settings;
    SimulatedUser m_user;
    int m_enteredValueCount = 0;
};

} // namespace das::test
