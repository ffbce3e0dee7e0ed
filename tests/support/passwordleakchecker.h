#pragma once

#include "support/keyringsession.h"
#include "support/tracedrun.h"

#include <QSet>
#include <QTemporaryDir>

namespace das::test {

/// A set of test passwords. Each password contains a unique, searchable string (the marker) and
/// some characters that need escaping.
struct TestPasswords {
    QString name; ///< The name of the secrets file that contains these passwords.
    QByteArray mysqlPasswordMarker;
    QByteArray svnPasswordMarker;

    QString mysqlPassword() const;
    QString svnPassword() const;
};

/// The way in which the passwords are passed to das-setup.
enum class PasswordSource : quint8 { None, File, Environment, FromKeyring };

/// Runs das-setup with known passwords and searches for them in its output, in the files that it
/// writes, and in the arguments and environments of the programs that it starts.
class PasswordLeakChecker {
public:
    explicit PasswordLeakChecker(QString program);

    static const TestPasswords kOldPasswords;
    static const TestPasswords kNewPasswords;
    /// Passwords for testing that error messages do not reveal a password. The test appends a
    /// character that the configuration files cannot store, so that das-setup reports an error
    /// about the password.
    static const TestPasswords kPasswordsForErrorMessageTests;

    /// Returns the path of `name` in the output folder, which is searched for leaked passwords.
    QString path(const QString &name) const { return m_outputFolder.filePath(name); }
    /// Returns the path of `name` in the input folder, where files may contain passwords.
    /// Executables in the subfolder "programs" override those in PATH.
    QString inputPath(const QString &name) const { return m_inputFolder.filePath(name); }
    KeyringSession &session() { return m_session; }
    const QSet<QString> &testedCommands() const { return m_testedCommands; }

    /// Runs das-setup and fails the test if a password leaks. `faultInjectionSpec` optionally
    /// injects a system call fault, such as "rename:signal=KILL:when=3".
    TracedRun run(const QStringList &arguments, PasswordSource source = PasswordSource::None,
                  const TestPasswords &testPasswords = kOldPasswords,
                  const QString &faultInjectionSpec = {});
    /// Fails the test if a password is in an unexpected file, or in a file that others can read.
    void verifyNoFileLeaks() const;

private:
    QProcessEnvironment environmentForPasswordSource(PasswordSource source,
                                                     const TestPasswords &testPasswords) const;
    void verifyRunHasNoLeak(const TracedRun &run, const QByteArray &failureContext) const;

    QString m_program;
    QList<QByteArray> m_encodedPasswords; ///< The encoded forms of all test passwords.
    QTemporaryDir m_outputFolder;
    QTemporaryDir m_inputFolder;
    KeyringSession m_session;
    QSet<QString> m_testedCommands;
};

} // namespace das::test
