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
    QString password() const { return screen.session.secrets().value(kAdminPasswordName); }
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
        field->setText(u"for-a-new-cluster"_s);
        QCOMPARE(session.newPasswordNames(), QStringList());

        session.start(planWithCustomAdminPassword(), true);
        session.setSecret(kAdminPasswordName, u"remembered"_s);
        QCOMPARE(session.newPasswordNames(), QStringList());
        field->setText(u"edited"_s);
        QCOMPARE(session.newPasswordNames(), QStringList(kAdminPasswordName));
        field->clear();
        QCOMPARE(session.newPasswordNames(), QStringList());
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
        fixture.screen.fill("adminPasswordEdit", u"Typed-Passw0rd"_s);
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

    void opened_plan_gets_no_new_password_until_the_user_asks()
    {
        SecurityPageFixture fixture(KeyringReply::NoKeyring);
        QVERIFY_OK(fixture.screen.session.save(fixture.planFile()));
        QVERIFY_OK(fixture.savePasswordsAndWait());
        auto *generateAction = fixture.screen.find<QAction>("adminPasswordEditGenerate");
        QVERIFY(!generateAction->isVisible());
        QVERIFY(QFile::copy(fixture.planFile(), fixture.planFile(u"colleague"_s)));
        QVERIFY_OK(fixture.screen.session.open(fixture.planFile(u"colleague"_s)));
        QCoreApplication::processEvents();
        QCOMPARE(fixture.password(), QString());
        QVERIFY(generateAction->isVisible());
        generateAction->trigger();
        QCOMPARE(fixture.password().size(), 20);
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
