#include "base/plan/secrets.h"
#include "base/support/fileio.h"
#include "cli/setup/secretsource.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTemporaryDir>

#include <sstream>

using namespace Qt::StringLiterals;

namespace das::tst_secretsource {

class TestSecretSource : public QObject {
    Q_OBJECT

private slots:
    void init();
    void file_takes_precedence_over_the_environment();
    void sign_in_passwords_are_returned_only_on_request();
    void environment_is_used_without_a_file();
    void child_processes_do_not_inherit_password_variables();
    void empty_variable_counts_as_missing();
    void reading_succeeds_when_no_password_is_needed();
    void error_names_the_missing_password();
    void each_user_can_have_a_separate_password();
    void file_that_others_can_read_is_refused_data();
    void file_that_others_can_read_is_refused();
    void invalid_file_is_refused_data();
    void invalid_file_is_refused();

private:
    Result<Secrets> readFromFileOrEnvironment(const QString &file,
                                              const QStringList &requiredNames);
    QString saveSecretsFile(const QByteArray &json);

    QTemporaryDir m_folder;
    std::istringstream m_standardInput;
    std::ostringstream m_standardOutput;
    std::ostringstream m_standardError;
};

void TestSecretSource::init()
{
    qunsetenv("DAS_SETUP_MYSQL_PASSWORD");
    qunsetenv("DAS_SETUP_SVN_PASSWORD");
}

Result<Secrets> TestSecretSource::readFromFileOrEnvironment(const QString &file,
                                                            const QStringList &requiredNames)
{
    const CommandContext context{
        {m_standardInput, m_standardOutput, m_standardError, secretsFromEnvironment()}};
    return readSecrets(file, requiredNames, {}, context);
}

QString TestSecretSource::saveSecretsFile(const QByteArray &json)
{
    const QString path = m_folder.filePath(u"secrets.json"_s);
    if (!writeFile(path, json, kPrivateFileMode))
        qFatal("no temporary folder");
    return path;
}

void TestSecretSource::file_takes_precedence_over_the_environment()
{
    qputenv("DAS_SETUP_MYSQL_PASSWORD", "of the environment");
    const Result<Secrets> secrets = readFromFileOrEnvironment(
        saveSecretsFile(R"({"mysql.password": "of the file", "svn.password": ""})"),
        {u"mysql.password"_s, u"svn.password"_s});
    QVERIFY_OK(secrets);
    QVERIFY((*secrets ==
             Secrets{{kDatabasePasswordName, u"of the file"_s}, {kSvnPasswordName, u""_s}}));
}

void TestSecretSource::sign_in_passwords_are_returned_only_on_request()
{
    CommandContext context{{m_standardInput, m_standardOutput, m_standardError, {}}};
    QCOMPARE(readSshPassword({}, context).value(), QString());
    const QString file =
        saveSecretsFile(R"({"mysql.password": "a", "ssh.password": "b", "admin.password": "c"})");
    context.arguments.insert(u"--secrets"_s, {file});
    QCOMPARE(readSshPassword({}, context).value(), u"b"_s);
    QCOMPARE(readFromFileOrEnvironment(file, {}).value().keys(),
             QStringList{kDatabasePasswordName});
    QCOMPARE(
        readFromFileOrEnvironment(file, {kAdminPasswordName}).value().value(kAdminPasswordName),
        u"c"_s);
}

void TestSecretSource::environment_is_used_without_a_file()
{
    qputenv("DAS_SETUP_MYSQL_PASSWORD", "p\xc3\xa9");
    qputenv("DAS_SETUP_SVN_PASSWORD", "s");
    const Result<Secrets> secrets =
        readFromFileOrEnvironment({}, {u"mysql.password"_s, u"svn.password"_s});
    QVERIFY_OK(secrets);
    QVERIFY(
        (*secrets == Secrets{{kDatabasePasswordName, u"p\u00e9"_s}, {kSvnPasswordName, u"s"_s}}));
}

void TestSecretSource::child_processes_do_not_inherit_password_variables()
{
    qputenv("DAS_SETUP_MYSQL_PASSWORD", "s3cret");
    qputenv("DAS_SETUP_SVN_PASSWORD", "s3cret");
    qputenv("DAS_SETUP_ADMIN_PASSWORD", "s3cret");
    clearPasswordVariables();
    QProcess child;
    child.start(u"env"_s);
    QVERIFY(child.waitForFinished());
    QVERIFY(!child.readAllStandardOutput().contains("s3cret"));
}

void TestSecretSource::empty_variable_counts_as_missing()
{
    qputenv("DAS_SETUP_MYSQL_PASSWORD", "");
    QVERIFY_ERROR(readFromFileOrEnvironment({}, {u"mysql.password"_s}),
                  u"mysql.password is missing"_s);
}

void TestSecretSource::reading_succeeds_when_no_password_is_needed()
{
    const Result<Secrets> secrets = readFromFileOrEnvironment({}, {});
    QVERIFY_OK(secrets);
    QVERIFY(*secrets == Secrets{});
}

void TestSecretSource::error_names_the_missing_password()
{
    const Result<Secrets> secrets =
        readFromFileOrEnvironment(saveSecretsFile(R"({"mysql.password": "s3cret"})"),
                                  {u"mysql.password"_s, u"svn.password"_s});
    QVERIFY_ERROR(secrets, u"svn.password is missing. Use --secrets FILE or "
                           "DAS_SETUP_SVN_PASSWORD"_s);
}

void TestSecretSource::each_user_can_have_a_separate_password()
{
    const QString file = saveSecretsFile(R"({"connections.main.password": "first",
        "connections.reports.password": "second", "databases.users.password": "third"})");
    const Result<Secrets> secrets =
        readFromFileOrEnvironment(file, {u"mysql.password"_s, u"connections.reports.password"_s});
    QVERIFY_OK(secrets);
    QCOMPARE(*secrets, (Secrets{{u"mysql.password"_s, u"first"_s},
                                {u"connections.reports.password"_s, u"second"_s},
                                {u"databases.users.password"_s, u"third"_s}}));
    QVERIFY_ERROR(
        readFromFileOrEnvironment(file, {u"mysql.password"_s, u"connections.other.password"_s}),
        u"connections.other.password is missing. Use --secrets FILE"_s);
}

void TestSecretSource::file_that_others_can_read_is_refused_data()
{
    QTest::addColumn<int>("permission");
    QTest::newRow("readable by the group") << int(QFileDevice::ReadGroup);
    QTest::newRow("readable by others") << int(QFileDevice::ReadOther);
    QTest::newRow("writable by the group") << int(QFileDevice::WriteGroup);
    QTest::newRow("writable by others") << int(QFileDevice::WriteOther);
}

void TestSecretSource::file_that_others_can_read_is_refused()
{
    QFETCH(int, permission);
    const QString path = saveSecretsFile(R"({"mysql.password": "s3cret"})");
    QVERIFY(QFile::setPermissions(path, kPrivateFileMode | QFileDevice::Permissions(permission)));
    const Result<Secrets> secrets = readFromFileOrEnvironment(path, {});
    QVERIFY_ERROR(secrets, u"chmod 600"_s);
    QCOMPARE(secrets.error().file, path);
}

void TestSecretSource::invalid_file_is_refused_data()
{
    QTest::addColumn<QByteArray>("json");
    QTest::addColumn<QString>("error");
    QTest::newRow("not JSON") << QByteArray("s3cret") << u"1: not valid JSON"_s;
    QTest::newRow("JSON array") << QByteArray(R"(["s3cret"])") << u"must be a JSON object"_s;
    QTest::newRow("nested object") << QByteArray("{\n\"mysql\": {\"password\": \"s3cret\"}}")
                                   << u"2: unknown key; use mysql.password and svn.password"_s;
    QTest::newRow("the password as key") << QByteArray(R"({"s3cret": ""})") << u"unknown key"_s;
    QTest::newRow("number as the password")
        << QByteArray(R"({"mysql.password": 1})") << u"mysql.password: must be text in quotes"_s;
    QTest::newRow("duplicate key")
        << QByteArray(R"({"svn.password": "s3cret", "svn.password": ""})")
        << u"svn.password: duplicate key"_s;
}

void TestSecretSource::invalid_file_is_refused()
{
    QFETCH(QByteArray, json);
    QFETCH(QString, error);
    const Result<Secrets> secrets = readFromFileOrEnvironment(saveSecretsFile(json), {});
    QVERIFY_ERROR(secrets, error);
    QVERIFY(!secrets.error().text().contains("s3cret"_L1));
    QVERIFY_ERROR(readFromFileOrEnvironment(m_folder.filePath(u"absent"_s), {}),
                  u"absent: cannot be read"_s);
}

const test::Registration<TestSecretSource> registration;

} // namespace das::tst_secretsource

#include "tst_secretsource.moc"
