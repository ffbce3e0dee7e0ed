#include "base/plan/planjson.h"
#include "base/plan/secretsfile.h"
#include "base/support/fileio.h"
#include "frame/session/clusterkeys.h"
#include "frame/session/generatedpasswords.h"
#include "frame/session/startplan.h"
#include "setup/changes/plannedchanges.h"
#include "setup/security/securitypage.h"
#include "support/pagetest.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QApplication>
#include <QCheckBox>
#include <QLabel>

using namespace Qt::StringLiterals;

namespace das::tst_keypairrows {

using namespace test;

namespace {

constexpr int kKeytoolTimeoutMs = 120'000;

ClusterPlan planWithKeystore(const QString &keystore)
{
    ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
    plan.security.keystore = keystore;
    return plan;
}

/// Shows the Security page of a saved plan.
struct KeyPairFixture {
    explicit KeyPairFixture(const QString &keystore) : screen(planWithKeystore(keystore))
    {
        screen.page->focusField(u"security/keystore"_s);
        QVERIFY_OK(screen.session.save(path(u"orders.dasplan"_s)));
    }

    QString path(const QString &name) const { return folder.filePath(name); }
    QString keystore() const { return screen.session.plan().security.keystore; }
    QStringList keystoreFiles() const { return QDir(folder.path()).entryList({u"*.jks"_s}); }
    bool hasIssue(const QString &id) const
    {
        return std::ranges::count(screen.session.issues().ofRules(), id, &Issue::id) > 0;
    }
    bool showsText(const QString &text) const
    {
        return std::ranges::any_of(screen.page->findChildren<QLabel *>(), [&](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }
    /// Starts computing the planned file changes, as opening the Review page does. Waits until the
    /// button that renews the keystore's certificate appears, and returns false on timeout.
    bool requestPreviewAndAwaitKeystore()
    {
        PlannedChanges(screen.session).request();
        return QTest::qWaitFor(
            [this] { return screen.find<QWidget>("renewCertificateButton")->isVisible(); },
            kKeytoolTimeoutMs);
    }

    QTemporaryDir folder;
    ShownPageFixture<SecurityPage> screen;
};

} // namespace

class TestKeyPairRows : public QObject {
    Q_OBJECT

private slots:
    void key_pair_is_generated_when_a_new_plan_is_reviewed()
    {
        KeyPairFixture fixture(createDefaultPlan().security.keystore);
        PlanSession &session = fixture.screen.session;
        QVERIFY(fixture.screen.find<QCheckBox>("ownKeyPairCheck")->isChecked());
        QVERIFY(!session.clusterKeys().reasonNotReady().isEmpty());
        QVERIFY(fixture.requestPreviewAndAwaitKeystore());
        QCOMPARE(session.clusterKeys().reasonNotReady(), u""_s);
        QCOMPARE(planFromJson(readFile(session.filePath()).value(), {}).value().security.keystore,
                 u"orders.jks"_s);
        const QString password =
            readSecretsFileOfPlan(session.filePath()).value().value(kKeystorePasswordName);
        QVERIFY(isJksPasswordCorrect(readFile(fixture.path(u"orders.jks"_s)).value(), password));
        QVERIFY(fixture.showsText(u"Valid until 2"_s));
        QVERIFY(!fixture.showsText(u"keytool"_s));
        fixture.screen.click("exportCertificateButton");
        QTRY_VERIFY_WITH_TIMEOUT(fixture.showsText(u"-file orders-certificate.pem"_s),
                                 kKeytoolTimeoutMs);
        QVERIFY_ERROR(session.generatedPasswords().change(kKeystorePasswordName, u"another"_s),
                      u"does not open the keystore"_s);
        QVERIFY_OK(session.open(session.filePath()));
        QCOMPARE(fixture.keystore(), fixture.path(u"orders.jks"_s));
        QCOMPARE(session.passwords().all().value(kKeystorePasswordName), password);
    }

    void key_pair_is_reused_after_undo_or_toggling_its_option()
    {
        KeyPairFixture fixture(kNewKeystorePathPlaceholder);
        QVERIFY(fixture.requestPreviewAndAwaitKeystore());
        fixture.screen.session.undoStack().undo();
        QCOMPARE(fixture.keystore(), kNewKeystorePathPlaceholder);
        QVERIFY(fixture.requestPreviewAndAwaitKeystore());
        auto *box = fixture.screen.find<QCheckBox>("ownKeyPairCheck");
        box->click();
        QCOMPARE(fixture.keystore(), u""_s);
        box->click();
        QCOMPARE(fixture.keystore(), fixture.path(u"orders.jks"_s));
        QCOMPARE(fixture.keystoreFiles(), QStringList{u"orders.jks"_s});
    }

    void renewed_certificate_includes_a_changed_host_name()
    {
        KeyPairFixture fixture(kNewKeystorePathPlaceholder);
        QVERIFY(fixture.requestPreviewAndAwaitKeystore());
        fixture.screen.session.update(
            {}, [](ClusterPlan &plan) { plan.nodes[0].hostName = u"new.example.com"_s; });
        QVERIFY(fixture.hasIssue(u"keystore.names"_s));
        fixture.screen.click("renewCertificateButton");
        QTRY_VERIFY_WITH_TIMEOUT(!fixture.hasIssue(u"keystore.names"_s), kKeytoolTimeoutMs);
    }

    void user_supplied_keystore_is_checked_with_its_password()
    {
        KeyPairFixture fixture({});
        const Result<KeyPair> userSuppliedKeyPair =
            ensureKeyPairExists(fixture.screen.session.plan(), fixture.path(u"own"_s),
                                u"Own-Secret"_s, CertificateRenewal::Keep);
        QVERIFY_OK(userSuppliedKeyPair);
        fixture.screen.dialogs.path = userSuppliedKeyPair->keystore;
        fixture.screen.click("chooseKeystoreButton");
        fixture.screen.fill("keystorePasswordEdit", u"wrong"_s);
        QTRY_VERIFY_WITH_TIMEOUT(fixture.hasIssue(u"keystore.unusable"_s), kKeytoolTimeoutMs);
        QVERIFY(readSecretsFileOfPlan(fixture.screen.session.filePath()).value().isEmpty());
        fixture.screen.fill("keystorePasswordEdit", u"Own-Secret"_s);
        QVERIFY(fixture.requestPreviewAndAwaitKeystore());
        QVERIFY(!fixture.hasIssue(u"keystore.unusable"_s));
        QCOMPARE(fixture.keystoreFiles(), QStringList{u"own.jks"_s});
    }
};

const test::Registration<TestKeyPairRows, QApplication> registration;

} // namespace das::tst_keypairrows

#include "tst_keypairrows.moc"
