#pragma once

#include "support/keyringsession.h"
#include "support/tracedrun.h"

#include <QSet>
#include <QTemporaryDir>

namespace das::test {

/// Test passwords that consist of a unique marker surrounded by characters that need escaping.
struct TestPasswords {
    QString name; ///< The name of the secrets file that contains these passwords.
    QByteArray mysqlPasswordMarker;
    QByteArray svnPasswordMarker;

    QString mysql() const;
    QString svn() const;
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
    /// The passwords for tests in which a configuration file cannot represent the password.
    static const TestPasswords kUnencodablePasswords;

    /// Returns a path in the folder that das-setup writes to and that checkFiles() searches.
    QString path(const QString &name) const { return m_outputFolder.filePath(name); }
    /// Returns a path in the folder for test input, which may contain passwords. Its subfolder
    /// "programs" comes first in PATH.
    QString inputPath(const QString &name) const { return m_inputFolder.filePath(name); }
    KeyringSession &session() { return m_session; }
    const QSet<QString> &testedCommands() const { return m_testedCommands; }

    /// Runs das-setup and fails the test if a password leaks. `straceFault` is an optional fault
    /// for strace to inject (see runTraced()).
    TracedRun run(const QStringList &arguments, PasswordSource source = PasswordSource::None,
                  const TestPasswords &testPasswords = kOldPasswords,
                  const QString &straceFault = {});
    /// Fails the test if a password is in an unexpected file, or in a file that others can read.
    void checkFiles() const;

private:
    QProcessEnvironment environmentWith(PasswordSource source,
                                        const TestPasswords &testPasswords) const;
    void verifyRunHasNoLeak(const TracedRun &run, const QByteArray &commandLineText) const;

    QString m_program;
    QList<QByteArray> m_encodedPasswords; ///< The encoded forms of all test passwords.
    QTemporaryDir m_outputFolder;
    QTemporaryDir m_inputFolder;
    KeyringSession m_session;
    QSet<QString> m_testedCommands;
};

} // namespace das::test
