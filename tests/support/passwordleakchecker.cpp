#include "support/passwordleakchecker.h"

#include "base/support/fileio.h"
#include "support/leakhunt.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

#include <utility>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

const QString kConfigFilePattern =
    u"repository/conf/(carbon\\.xml|datasources/(master|analytics|metrics)-datasources\\.xml)"_s;

/// Regular expressions for the paths of the files that may contain passwords. These are the
/// servers' configuration files, backups of those files, node bundles and temporary files.
const QStringList kAllowedPasswordFiles{
    u"cluster/homes/[^/]+/(das-setup-backup/[^/]+/)?"_s + kConfigFilePattern,
    // The bundle of a run, and the files of a transaction, stay behind if it is killed.
    u"cluster/homes/[^/]+/(das-setup-state/bundle\\.\\d+|das-setup-work/(new|old))/"_s +
        kConfigFilePattern,
    u"(bundles|disk)/[^/]+\\.zip!"_s + kConfigFilePattern,
    u"killed/(\\.das-setup-[^/]+/(new|old)/)?[^/]+\\.zip!"_s + kConfigFilePattern,
};

bool isAllowedPasswordFile(const QString &path)
{
    return std::ranges::any_of(kAllowedPasswordFiles, [&path](const QString &pathPattern) {
        return QRegularExpression(QRegularExpression::anchoredPattern(pathPattern))
            .match(path)
            .hasMatch();
    });
}

QByteArray secretsJson(const TestPasswords &testPasswords)
{
    return QJsonDocument(QJsonObject{{u"mysql.password"_s, testPasswords.mysqlPassword()},
                                     {u"svn.password"_s, testPasswords.svnPassword()}})
        .toJson();
}

} // namespace

const TestPasswords PasswordLeakChecker::kOldPasswords{u"old"_s, "Kq7vXz93Tm4", "Wp5nRb82Yd6"};
const TestPasswords PasswordLeakChecker::kNewPasswords{u"new"_s, "Hj6tLs71Gc9", "Vf3kDw48Pz2"};
const TestPasswords PasswordLeakChecker::kPasswordsForErrorMessageTests{u"unfit"_s, "Bn8yQm52Rx7",
                                                                        "Tc4gJh69Ls3"};

QString TestPasswords::mysqlPassword() const
{
    return u"m&<\"'>\\%25=:#! \u00e9 "_s + QString::fromLatin1(mysqlPasswordMarker) + u" ]]>;$x"_s;
}

QString TestPasswords::svnPassword() const
{
    return u"s&<\"'>\\%41/=: "_s + QString::fromLatin1(svnPasswordMarker) + u" ;$x"_s;
}

PasswordLeakChecker::PasswordLeakChecker(QString program)
    : m_program(std::move(program)),
      m_encodedPasswords(
          encodingsOfPasswords({kOldPasswords.mysqlPasswordMarker, kOldPasswords.svnPasswordMarker,
                                kNewPasswords.mysqlPasswordMarker, kNewPasswords.svnPasswordMarker,
                                kPasswordsForErrorMessageTests.mysqlPasswordMarker,
                                kPasswordsForErrorMessageTests.svnPasswordMarker}))
{
    for (const QString &name : {u"home"_s, u"tmp"_s, u"cwd"_s, u"cluster"_s})
        QDir().mkpath(path(name));
    for (const TestPasswords &testPasswords : {kOldPasswords, kNewPasswords}) {
        if (!writeFile(inputPath(testPasswords.name), secretsJson(testPasswords), kPrivateFileMode))
            qFatal("the passwords cannot be changed");
    }
}

QProcessEnvironment
PasswordLeakChecker::environmentForPasswordSource(PasswordSource source,
                                                  const TestPasswords &testPasswords) const
{
    QProcessEnvironment environment = m_session.environment();
    for (const auto &name : {"HOME"_L1, "XDG_DATA_HOME"_L1, "XDG_CONFIG_HOME"_L1,
                             "XDG_CACHE_HOME"_L1, "XDG_STATE_HOME"_L1})
        environment.insert(name, path(u"home"_s));
    environment.insert(u"TMPDIR"_s, path(u"tmp"_s));
    environment.insert(u"PATH"_s, inputPath(u"programs"_s) + u':' + environment.value(u"PATH"_s));
    if (source != PasswordSource::FromKeyring)
        environment.remove(u"DBUS_SESSION_BUS_ADDRESS"_s);
    if (source == PasswordSource::Environment) {
        environment.insert(u"DAS_SETUP_MYSQL_PASSWORD"_s, testPasswords.mysqlPassword());
        environment.insert(u"DAS_SETUP_SVN_PASSWORD"_s, testPasswords.svnPassword());
    }
    return environment;
}

TracedRun PasswordLeakChecker::run(const QStringList &arguments, PasswordSource source,
                                   const TestPasswords &testPasswords,
                                   const QString &faultInjectionSpec)
{
    m_testedCommands.insert(arguments.first());
    QStringList commandLine = arguments;
    if (source == PasswordSource::File)
        commandLine += {u"--secrets"_s, inputPath(testPasswords.name)};
    // The whole log is searched too, unless its lines would take the faults that are meant for
    // files.
    QProcessEnvironment environment = environmentForPasswordSource(source, testPasswords);
    if (!faultInjectionSpec.startsWith("write:"_L1)) {
        environment.insert(u"QT_LOGGING_RULES"_s, u"das.*=true"_s);
        commandLine += u"--verbose"_s;
    }
    TracedRun run =
        runTraced(m_program, commandLine, environment, path(u"cwd"_s), faultInjectionSpec);
    verifyRunHasNoLeak(run, commandLine.join(u' ').toUtf8());
    return run;
}

/// Fails the test if the run leaked a password or created a file that other users can access.
void PasswordLeakChecker::verifyRunHasNoLeak(const TracedRun &run,
                                             const QByteArray &failureContext) const
{
    QVERIFY2(!containsPassword(run.out, m_encodedPasswords), failureContext.constData());
    QVERIFY2(!containsPassword(run.err, m_encodedPasswords),
             (failureContext + '\n' + run.err).constData());
    for (const QByteArray &execCall : run.execCalls)
        QVERIFY2(!containsPassword(execCall, m_encodedPasswords), execCall.constData());
    for (const QByteArray &writeCall : run.writeCalls) {
        static const QRegularExpression pathPattern(u"write[v64]*\\(\\d+<([^>]*)>"_s);
        static const QRegularExpression temporarySuffixPattern(u"(\\.tmp|\\.[A-Za-z]{6})$"_s);
        QString file = pathPattern.match(QString::fromUtf8(writeCall)).captured(1);
        file.remove(temporarySuffixPattern).remove(m_outputFolder.path() + u'/');
        // The files reach node.sh through pipes, and wait in a temporary file that has no name.
        static const QRegularExpression transientPattern(
            uR"(write\(\d+<(pipe:|[^>]*>? ?\(deleted\)))"_s);
        QVERIFY2(!containsPassword(writeCall, m_encodedPasswords) || isAllowedPasswordFile(file) ||
                     QString::fromUtf8(writeCall.left(1000)).contains(transientPattern),
                 writeCall.constData());
    }
    QVERIFY2(run.insecureFileCreations.isEmpty(), run.insecureFileCreations.value(0).constData());
}

void PasswordLeakChecker::verifyNoFileLeaks() const
{
    for (const FileWithPassword &file :
         findFilesWithPassword(m_outputFolder.path(), m_encodedPasswords)) {
        const QByteArray name = file.path.toUtf8();
        QVERIFY2(isAllowedPasswordFile(file.path), name.constData());
        QVERIFY2((file.mode & 0077) == 0 || file.isInOwnerOnlyFolder, name.constData());
    }
}

} // namespace das::test
