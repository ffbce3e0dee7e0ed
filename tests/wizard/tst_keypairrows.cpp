#include "nodes/nodespage.h"
#include "plan/planjson.h"
#include "plan/secretsfile.h"
#include "review/plannedchanges.h"
#include "session/clusterkeys.h"
#include "session/startplan.h"
#include "support/fileio.h"
#include "support/pagetest.h"
#include "support/resultmacros.h"

#include <QCheckBox>
#include <QLabel>

using namespace das;
using namespace das::test;
using namespace Qt::StringLiterals;

namespace {

constexpr int kKeytoolTimeoutMs = 120'000;

ClusterPlan pairWithKeystore(const QString &keystore)
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
    plan.security.keystore = keystore;
    return plan;
}

/// Shows the Security tab of a saved plan.
struct KeyPairScene {
    explicit KeyPairScene(const QString &keystore) : screen(pairWithKeystore(keystore))
    {
        screen.page->focusField(u"security/keystore"_s);
        QVERIFY_OK(screen.session.save(path(u"orders.dasplan"_s)));
    }

    QString path(const QString &name) const { return folder.filePath(name); }
    QString keystore() const { return screen.session.plan().security.keystore; }
    QStringList keystoreFiles() const { return QDir(folder.path()).entryList({u"*.jks"_s}); }
    bool hasIssue(const QString &id) const
    {
        return std::ranges::count(screen.session.issues(), id, &Issue::id) > 0;
    }
    /// Requests the changes as the Review page does, and waits until the keystore is inspected.
    bool review()
    {
        PlannedChanges::of(screen.session).request();
        return QTest::qWaitFor(
            [this] { return screen.find<QWidget>("renewCertificateButton")->isVisible(); },
            kKeytoolTimeoutMs);
    }

    QTemporaryDir folder;
    ShownPageFixture<NodesPage> screen;
};

} // namespace

class TestKeyPairRows : public QObject {
    Q_OBJECT

private slots:
    void new_plan_gets_its_key_pair_at_the_review()
    {
        KeyPairScene scene(createDefaultPlan().security.keystore);
        PlanSession &session = scene.screen.session;
        QVERIFY(scene.screen.find<QCheckBox>("ownKeyPairCheck")->isChecked());
        QVERIFY(!scene.hasIssue(u"keystore.pending"_s));
        QVERIFY(!ClusterKeys::of(session).reasonNotReady().isEmpty());
        QVERIFY(scene.review());
        QCOMPARE(ClusterKeys::of(session).reasonNotReady(), u""_s);
        QCOMPARE(planFromJson(readFile(session.filePath()).value(), {}).value().security.keystore,
                 u"orders.jks"_s);
        const QString password =
            readSecretsBeside(session.filePath()).value().value(kKeystorePasswordName);
        QVERIFY(hasJksPassword(readFile(scene.path(u"orders.jks"_s)).value(), password));
        QVERIFY(std::ranges::any_of(
            scene.screen.page->findChildren<QLabel *>(), [](const QLabel *label) {
                return label->isVisible() &&
                       label->text().contains("-file orders-certificate.pem"_L1);
            }));
        QVERIFY_OK(session.open(session.filePath()));
        QCOMPARE(scene.keystore(), scene.path(u"orders.jks"_s));
        QCOMPARE(session.secrets().value(kKeystorePasswordName), password);
    }

    void turning_off_or_undoing_creates_no_second_key()
    {
        KeyPairScene scene(kNewKeystore);
        QVERIFY(scene.review());
        scene.screen.session.undoStack().undo();
        QCOMPARE(scene.keystore(), kNewKeystore);
        QVERIFY(scene.review());
        auto *box = scene.screen.find<QCheckBox>("ownKeyPairCheck");
        box->click();
        QCOMPARE(scene.keystore(), u""_s);
        box->click();
        QCOMPARE(scene.keystore(), scene.path(u"orders.jks"_s));
        QCOMPARE(scene.keystoreFiles(), QStringList{u"orders.jks"_s});
    }

    void renewal_adds_the_name_of_a_changed_node()
    {
        KeyPairScene scene(kNewKeystore);
        QVERIFY(scene.review());
        scene.screen.session.update(
            {}, [](ClusterPlan &plan) { plan.nodes[0].hostName = u"new.example.com"_s; });
        QVERIFY(scene.hasIssue(u"keystore.names"_s));
        scene.screen.click("renewCertificateButton");
        QTRY_VERIFY_WITH_TIMEOUT(!scene.hasIssue(u"keystore.names"_s), kKeytoolTimeoutMs);
    }

    void own_keystore_is_checked_with_its_password()
    {
        KeyPairScene scene({});
        const Result<KeyPair> own =
            provideKeyPair(scene.screen.session.plan(), scene.path(u"own"_s), u"Own-Secret"_s,
                           CertificateRenewal::Keep);
        QVERIFY_OK(own);
        scene.screen.dialogs.path = own->keystore;
        scene.screen.click("chooseKeystoreButton");
        scene.screen.fill("keystorePasswordEdit", u"wrong"_s);
        QTRY_VERIFY_WITH_TIMEOUT(scene.hasIssue(u"keystore.unusable"_s), kKeytoolTimeoutMs);
        QVERIFY(readSecretsBeside(scene.screen.session.filePath()).value().isEmpty());
        scene.screen.fill("keystorePasswordEdit", u"Own-Secret"_s);
        QVERIFY(scene.review());
        QVERIFY(!scene.hasIssue(u"keystore.unusable"_s));
        QCOMPARE(scene.keystoreFiles(), QStringList{u"own.jks"_s});
    }

    void without_keytool_the_box_is_off_and_says_why()
    {
        const QByteArray searchPath = qgetenv("PATH");
        const auto restore = qScopeGuard([&searchPath] { qputenv("PATH", searchPath); });
        qputenv("PATH", "/nonexistent");
        qunsetenv("JAVA_HOME");
        const KeyPairScene scene(createDefaultPlan().security.keystore);
        const auto *box = scene.screen.find<QCheckBox>("ownKeyPairCheck");
        QVERIFY(!box->isChecked() && !box->isEnabled());
        QVERIFY(std::ranges::any_of(
            scene.screen.page->findChildren<QLabel *>(), [](const QLabel *label) {
                return label->isVisible() && label->text().contains("keytool is missing"_L1);
            }));
    }
};

QTEST_MAIN(TestKeyPairRows)
#include "tst_keypairrows.moc"
