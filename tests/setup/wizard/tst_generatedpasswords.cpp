#include "base/plan/planjson.h"
#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "frame/session/generatedpasswords.h"
#include "setup/security/securitypage.h"
#include "support/fakekeyring.h"
#include "support/pagetest.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QApplication>
#include <QClipboard>
#include <QLabel>
#include <QLineEdit>
#include <QTemporaryDir>

using namespace Qt::StringLiterals;

namespace das::tst_generatedpasswords {

using namespace test;

namespace {

ClusterPlan planWithCustomAdminPassword()
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
    plan.security.hasCustomAdminPassword = true;
    return plan;
}

/// Shows the Security page of a new plan.
struct SecurityPageFixture {
    explicit SecurityPageFixture(KeyringReply::Kind keyringStatus = KeyringReply::Done)
    {
        keyring.replyStatus = keyringStatus;
        passwords().setKeyring(keyring);
        screen.page->focusField(u"admin/password"_s);
    }

    GeneratedPasswords &passwords() { return screen.session.generatedPasswords(); }
    QString password() const { return screen.session.passwords().all().value(kAdminPasswordName); }
    QString planFile(const QString &name = u"orders"_s) const
    {
        return folder.filePath(name + u".dasplan"_s);
    }
    /// Saves the generated passwords, waits until the save has finished, and returns its result.
    Result<> savePasswordsAndWait()
    {
        std::optional<Result<>> result;
        passwords().saveAsync([&result](const Result<> &saved) { result = saved; });
        return QTest::qWaitFor([&result] { return result.has_value(); },
                               test::kBackgroundWorkTimeoutMs)
                   ? *result
                   : fail(u"no reply"_s);
    }
    void changePassword(const QString &password) const
    {
        screen.click("adminPasswordChangeButton");
        screen.fill("adminPasswordChangeEdit", password);
    }
    /// Returns the text of the secrets file and all keys and passwords of the keyring.
    QString allThatIsSaved() const
    {
        return QString::fromUtf8(readFile(secretsFilePathForPlan(planFile())).value_or("")) +
               (keyring.entries.keys() + keyring.entries.values()).join(u'\n');
    }

    QTemporaryDir folder;
    FakeKeyring keyring; // The keyring must outlive the session.
    ShownPageFixture<SecurityPage> screen{planWithCustomAdminPassword()};
};

} // namespace

class TestGeneratedPasswords : public QObject {
    Q_OBJECT

private slots:
    void only_an_edit_in_an_existing_plan_changes_the_password_of_the_nodes()
    {
        SecurityPageFixture tab;
        PlanSession &session = tab.screen.session;
        auto *field = tab.screen.page->findChild<QLineEdit *>(u"adminPasswordEdit"_s);
        tab.changePassword(u"for-a-new-cluster"_s);
        QCOMPARE(tab.password(), u"for-a-new-cluster"_s);
        QCOMPARE(session.passwords().newNames(), QStringList());

        session.start(planWithCustomAdminPassword(), true);
        session.passwords().set(kAdminPasswordName, u"remembered"_s);
        QCOMPARE(session.passwords().newNames(), QStringList());
        tab.changePassword(u"changed"_s);
        QCOMPARE(session.passwords().newNames(), QStringList(kAdminPasswordName));

        session.start(planWithCustomAdminPassword(), true);
        field->setText(u"entered"_s);
        QCOMPARE(session.passwords().newNames(), QStringList(kAdminPasswordName));
        field->clear();
        QCOMPARE(session.passwords().newNames(), QStringList());
    }

    void each_new_plan_gets_its_own_password()
    {
        SecurityPageFixture fixture;
        const QString firstPassword = fixture.password();
        QCOMPARE(firstPassword.size(), 20);
        QCOMPARE(fixture.screen.find<QLineEdit>("adminPasswordEdit")->text(), firstPassword);
        fixture.screen.click("adminPasswordCopyButton");
        QCOMPARE(QGuiApplication::clipboard()->text(), firstPassword);
        fixture.screen.session.start(planWithCustomAdminPassword());
        QCOMPARE(fixture.password().size(), 20);
        QVERIFY(fixture.password() != firstPassword);
    }

    void keyring_keeps_the_password_when_the_hosts_change()
    {
        SecurityPageFixture fixture;
        const QString password = fixture.password();
        PlanSession &session = fixture.screen.session;
        QVERIFY_OK(session.save(fixture.planFile()));
        QVERIFY_OK(fixture.savePasswordsAndWait());
        session.update({}, [](ClusterPlan &plan) { plan.nodes[0].ip = u"192.0.2.99"_s; });
        QVERIFY_OK(session.save(fixture.planFile()));
        QVERIFY_OK(session.open(fixture.planFile()));
        QTRY_COMPARE(fixture.password(), password);
        QCOMPARE(fixture.keyring.entries.values(), QStringList{password});
        QCOMPARE(QDir(fixture.folder.path()).entryList(QDir::Files),
                 QStringList{u"orders.dasplan"_s});
        QVERIFY(!readFile(fixture.planFile())->contains(password.toUtf8()));
    }

    void password_is_saved_to_a_file_if_the_keyring_is_unusable_data()
    {
        QTest::addColumn<int>("status");
        QTest::newRow("no keyring") << int(KeyringReply::NoKeyring);
        QTest::newRow("locked") << int(KeyringReply::Denied);
    }

    void password_is_saved_to_a_file_if_the_keyring_is_unusable()
    {
        QFETCH(int, status);
        SecurityPageFixture fixture{KeyringReply::Kind(status)};
        fixture.changePassword(u"Typed-Passw0rd"_s);
        QVERIFY_OK(fixture.screen.session.save(fixture.planFile()));
        QVERIFY_OK(fixture.savePasswordsAndWait());
        const QString file = fixture.folder.filePath(u"orders.secrets.json"_s);
        // This also proves that the file is private, because readSecretsFile() fails for a file
        // that other users can access.
        QCOMPARE(readSecretsFile(file).value(),
                 (Secrets{{kAdminPasswordName, fixture.password()}}));
        QVERIFY(fixture.passwords().storageLocationMessage(kAdminPasswordName).contains(file));
        QVERIFY_OK(fixture.screen.session.open(fixture.planFile()));
        QCOMPARE(fixture.password(), u"Typed-Passw0rd"_s);
    }

    void copy_of_a_plan_gets_the_password_too()
    {
        SecurityPageFixture fixture;
        const QString password = fixture.password();
        for (const QString &name : {u"orders"_s, u"copy"_s}) {
            QVERIFY_OK(fixture.screen.session.save(fixture.planFile(name)));
            QVERIFY_OK(fixture.savePasswordsAndWait());
        }
        QCOMPARE(fixture.keyring.entries.values(), (QStringList{password, password}));
    }

    void password_is_generated_on_request_unless_the_plan_says_that_it_exists()
    {
        SecurityPageFixture fixture(KeyringReply::NoKeyring);
        QVERIFY_OK(fixture.screen.session.save(fixture.planFile()));
        QVERIFY_OK(fixture.savePasswordsAndWait());
        auto *generateAction = fixture.screen.find<QAction>("adminPasswordEditGenerate");
        QVERIFY(!generateAction->isVisible());
        QVERIFY(QFile::copy(fixture.planFile(), fixture.planFile(u"colleague"_s)));
        QVERIFY_OK(fixture.screen.session.open(fixture.planFile(u"colleague"_s)));
        QTRY_COMPARE(fixture.keyring.pendingReplyCount, 0);
        QCOMPARE(fixture.password(), QString());
        QVERIFY(!generateAction->isVisible());
        QVERIFY(!fixture.passwords().storageLocationMessage(kAdminPasswordName).contains(u"gener"));

        QVERIFY_OK(writeFile(fixture.planFile(u"unused"_s),
                             planToJson(planWithCustomAdminPassword()), kPublicFileMode));
        QVERIFY_OK(fixture.screen.session.open(fixture.planFile(u"unused"_s)));
        QTRY_COMPARE(fixture.keyring.pendingReplyCount, 0);
        QCOMPARE(fixture.password(), QString());
        QVERIFY(generateAction->isVisible());
        generateAction->trigger();
        QCOMPARE(fixture.password().size(), 20);
    }

    void changed_password_becomes_the_saved_one_and_the_previous_one_is_kept_data()
    {
        QTest::addColumn<int>("status");
        QTest::newRow("keyring") << int(KeyringReply::Done);
        QTest::newRow("file") << int(KeyringReply::NoKeyring);
    }

    void changed_password_becomes_the_saved_one_and_the_previous_one_is_kept()
    {
        QFETCH(const int, status);
        SecurityPageFixture fixture{KeyringReply::Kind(status)};
        const QString first = fixture.password();
        QVERIFY_OK(fixture.screen.session.save(fixture.planFile()));
        QVERIFY_OK(fixture.savePasswordsAndWait());
        fixture.changePassword(u"x"_s);
        QVERIFY(fixture.screen.find<QLabel>("adminPasswordChangeAdvice")->text().contains(u"5 to"));
        QCOMPARE(fixture.password(), first);
        fixture.screen.fill("adminPasswordChangeEdit", u"Second-Passw0rd"_s);
        QTRY_COMPARE(fixture.keyring.pendingReplyCount, 0);
        QVERIFY_OK(fixture.screen.session.open(fixture.planFile()));
        QTRY_COMPARE(fixture.password(), u"Second-Passw0rd"_s);
        QVERIFY(fixture.allThatIsSaved().contains(first));
        QVERIFY(fixture.allThatIsSaved().contains(QRegularExpression(uR"(\d{4}-\d\d-\d\dT)"_s)));
    }

    void plan_that_overwrites_another_one_keeps_the_password_of_that_one_data()
    {
        changed_password_becomes_the_saved_one_and_the_previous_one_is_kept_data();
    }

    void plan_that_overwrites_another_one_keeps_the_password_of_that_one()
    {
        QFETCH(const int, status);
        SecurityPageFixture fixture{KeyringReply::Kind(status)};
        QStringList passwords;
        for (int i = 0; i < 2; ++i) {
            fixture.screen.session.start(planWithCustomAdminPassword());
            passwords.append(fixture.password());
            QVERIFY_OK(fixture.screen.session.save(fixture.planFile()));
            QVERIFY_OK(fixture.savePasswordsAndWait());
        }
        QVERIFY_OK(fixture.screen.session.open(fixture.planFile()));
        QTRY_COMPARE(fixture.password(), passwords[1]);
        QVERIFY(fixture.allThatIsSaved().contains(passwords[0]));
    }

    void entered_password_can_be_corrected_until_it_goes_into_an_output()
    {
        SecurityPageFixture fixture(KeyringReply::NoKeyring);
        fixture.screen.session.start(planWithCustomAdminPassword(), true);
        QVERIFY_OK(fixture.screen.session.save(fixture.planFile()));
        fixture.screen.fill("adminPasswordEdit", u"Mistyped"_s);
        fixture.screen.fill("adminPasswordEdit", u"Corrected"_s);
        QVERIFY_OK(fixture.savePasswordsAndWait());
        fixture.screen.fill("adminPasswordEdit", u"x"_s);
        QCOMPARE(fixture.password(), u"Corrected"_s);
        QVERIFY(fixture.screen.find<QWidget>("adminPasswordChangeButton")->isVisible());
    }

    void secrets_file_that_a_colleague_copies_beside_the_open_plan_wins()
    {
        SecurityPageFixture fixture(KeyringReply::NoKeyring);
        const QString own = fixture.password();
        QVERIFY_OK(fixture.screen.session.save(fixture.planFile()));
        QVERIFY_OK(fixture.savePasswordsAndWait());
        const QString file = secretsFilePathForPlan(fixture.planFile());
        QVERIFY_OK(writeFile(file, R"({"admin.password": "Of-The-Cluster"})", kPrivateFileMode));
        QVERIFY_OK(fixture.savePasswordsAndWait());
        QCOMPARE(fixture.password(), u"Of-The-Cluster"_s);
        QCOMPARE(readSecretsFile(file).value().value(kAdminPasswordName), fixture.password());
        QVERIFY(fixture.allThatIsSaved().contains(own));

        // No output gets a password whose file has disappeared.
        QVERIFY(QFile::remove(file));
        QVERIFY_OK(fixture.savePasswordsAndWait());
        QCOMPARE(readSecretsFile(file).value().value(kAdminPasswordName), u"Of-The-Cluster"_s);
    }

    void undo_restores_the_admin_password_after_its_option_was_turned_off()
    {
        SecurityPageFixture fixture;
        const QString password = fixture.password();
        QVERIFY_OK(fixture.screen.session.save(fixture.planFile()));
        QVERIFY_OK(fixture.savePasswordsAndWait());
        fixture.screen.find<QAbstractButton>("ownAdminPasswordCheck")->click();
        QCOMPARE(fixture.password(), QString());
        QVERIFY(!fixture.screen.find<QLineEdit>("adminPasswordEdit")->isVisible());
        fixture.screen.session.undoStack().undo();
        QTRY_COMPARE(fixture.password(), password);
    }

    void saving_the_password_fails_without_a_keyring_or_a_writable_file()
    {
        SecurityPageFixture fixture(KeyringReply::NoKeyring);
        QVERIFY_ERROR(fixture.savePasswordsAndWait(), u"Save the plan first"_s);
        QVERIFY(QDir(fixture.folder.path()).mkdir(u"orders.secrets.json"_s));
        QVERIFY_OK(fixture.screen.session.save(fixture.planFile()));
        QVERIFY_ERROR(fixture.savePasswordsAndWait(), u"orders.secrets.json"_s);
    }
};

const test::Registration<TestGeneratedPasswords, QApplication> registration;

} // namespace das::tst_generatedpasswords

#include "tst_generatedpasswords.moc"
