#include "nodes/nodespage.h"
#include "plan/secretsfile.h"
#include "session/generatedpasswords.h"
#include "support/fakekeyring.h"
#include "support/fileio.h"
#include "support/pagetest.h"
#include "support/resultmacros.h"

#include <QClipboard>
#include <QTemporaryDir>

using namespace das;
using namespace das::test;
using namespace Qt::StringLiterals;

namespace {

ClusterPlan planWithOwnPassword()
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
    plan.security.ownAdminPassword = true;
    return plan;
}

/// Shows the Security tab of a new plan.
struct SecurityScene {
    explicit SecurityScene(KeyringReply::Kind keyringStatus = KeyringReply::Done)
    {
        keyring.replyStatus = keyringStatus;
        passwords().setKeyring(keyring);
        screen.page->focusField(u"admin/password"_s);
    }

    GeneratedPasswords &passwords() { return GeneratedPasswords::of(screen.session); }
    QString password() const { return screen.session.secrets().value(kAdminPasswordName); }
    QString planFile(const QString &name = u"orders"_s) const
    {
        return folder.filePath(name + u".dasplan"_s);
    }
    /// Waits until the passwords are saved, as a deployment does, and returns the result.
    Result<> finishSaving()
    {
        std::optional<Result<>> result;
        passwords().saveThenCall([&result](const Result<> &saved) { result = saved; });
        return QTest::qWaitFor([&result] { return result.has_value(); }) ? *result
                                                                         : fail(u"no reply"_s);
    }

    QTemporaryDir folder;
    FakeKeyring keyring; // It must outlive the session.
    ShownPageFixture<NodesPage> screen{planWithOwnPassword()};
};

} // namespace

class TestGeneratedPasswords : public QObject {
    Q_OBJECT

private slots:
    void each_new_plan_gets_its_own_password()
    {
        SecurityScene scene;
        const QString first = scene.password();
        QCOMPARE(first.size(), 20);
        QCOMPARE(scene.screen.find<QLineEdit>("adminPasswordEdit")->text(), first);
        scene.screen.click("adminPasswordCopyButton");
        QCOMPARE(QGuiApplication::clipboard()->text(), first);
        scene.screen.session.start(planWithOwnPassword());
        QCOMPARE(scene.password().size(), 20);
        QVERIFY(scene.password() != first);
    }

    void keyring_keeps_the_password_when_the_hosts_change()
    {
        SecurityScene scene;
        const QString password = scene.password();
        PlanSession &session = scene.screen.session;
        QVERIFY_OK(session.save(scene.planFile()));
        QVERIFY_OK(scene.finishSaving());
        session.update({}, [](ClusterPlan &plan) { plan.nodes[0].ip = u"192.0.2.99"_s; });
        QVERIFY_OK(session.save(scene.planFile()));
        QVERIFY_OK(session.open(scene.planFile()));
        QTRY_COMPARE(scene.password(), password);
        QCOMPARE(scene.keyring.entries.values(), QStringList{password});
        QCOMPARE(QDir(scene.folder.path()).entryList(QDir::Files),
                 QStringList{u"orders.dasplan"_s});
        QVERIFY(!readFile(scene.planFile())->contains(password.toUtf8()));
    }

    void private_file_replaces_an_unusable_keyring_data()
    {
        QTest::addColumn<int>("status");
        QTest::newRow("no keyring") << int(KeyringReply::NoKeyring);
        QTest::newRow("locked") << int(KeyringReply::Denied);
    }

    void private_file_replaces_an_unusable_keyring()
    {
        QFETCH(int, status);
        SecurityScene scene{KeyringReply::Kind(status)};
        scene.screen.fill("adminPasswordEdit", u"Typed-Passw0rd"_s);
        QVERIFY_OK(scene.screen.session.save(scene.planFile()));
        QVERIFY_OK(scene.finishSaving());
        const QString file = scene.folder.filePath(u"orders.secrets.json"_s);
        // readSecretsFile() refuses a file that other users can access.
        QCOMPARE(readSecretsFile(file).value(), (Secrets{{kAdminPasswordName, scene.password()}}));
        QVERIFY(scene.passwords().storageText(kAdminPasswordName).contains(file));
        QVERIFY_OK(scene.screen.session.open(scene.planFile()));
        QCOMPARE(scene.password(), u"Typed-Passw0rd"_s);
    }

    void copy_of_a_plan_gets_the_password_too()
    {
        SecurityScene scene;
        const QString password = scene.password();
        for (const QString &name : {u"orders"_s, u"copy"_s}) {
            QVERIFY_OK(scene.screen.session.save(scene.planFile(name)));
            QVERIFY_OK(scene.finishSaving());
        }
        QCOMPARE(scene.keyring.entries.values(), (QStringList{password, password}));
    }

    void opened_plan_gets_no_new_password_until_the_user_asks()
    {
        SecurityScene scene(KeyringReply::NoKeyring);
        QVERIFY_OK(scene.screen.session.save(scene.planFile()));
        QVERIFY_OK(scene.finishSaving());
        auto *generate = scene.screen.find<QAction>("adminPasswordEditGenerate");
        QVERIFY(!generate->isVisible());
        QVERIFY(QFile::copy(scene.planFile(), scene.planFile(u"colleague"_s)));
        QVERIFY_OK(scene.screen.session.open(scene.planFile(u"colleague"_s)));
        QCoreApplication::processEvents();
        QCOMPARE(scene.password(), QString());
        QVERIFY(generate->isVisible());
        generate->trigger();
        QCOMPARE(scene.password().size(), 20);
    }

    void turning_the_password_off_and_on_restores_it()
    {
        SecurityScene scene;
        const QString password = scene.password();
        QVERIFY_OK(scene.screen.session.save(scene.planFile()));
        QVERIFY_OK(scene.finishSaving());
        scene.screen.find<QAbstractButton>("ownAdminPasswordCheck")->click();
        QCOMPARE(scene.password(), QString());
        QVERIFY(!scene.screen.find<QLineEdit>("adminPasswordEdit")->isVisible());
        scene.screen.session.undoStack().undo();
        QTRY_COMPARE(scene.password(), password);
    }

    void saving_fails_without_a_place_for_the_password()
    {
        SecurityScene scene(KeyringReply::NoKeyring);
        QVERIFY_ERROR(scene.finishSaving(), u"Save the plan first"_s);
        QVERIFY(QDir(scene.folder.path()).mkdir(u"orders.secrets.json"_s));
        QVERIFY_OK(scene.screen.session.save(scene.planFile()));
        QVERIFY_ERROR(scene.finishSaving(), u"orders.secrets.json"_s);
    }
};

QTEST_MAIN(TestGeneratedPasswords)
#include "tst_generatedpasswords.moc"
