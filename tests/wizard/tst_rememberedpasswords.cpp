#include "databases/databasespage.h"
#include "deploymentsync/deploymentsyncpage.h"
#include "session/rememberedpasswords.h"
#include "support/fakekeyring.h"
#include "support/pagetest.h"

#include <QCheckBox>
#include <QLabel>

using namespace das;
using namespace das::test;
using namespace Qt::StringLiterals;

namespace {

const QString kMysqlKey = u"mysql://root@192.0.2.53:3306"_s;
const QString kSvnKey = u"svn das http://svn.example.com/svn/das300rc_repo"_s;

/// A page over a session whose passwords are looked for in a ring.
template <typename Page>
struct PageWithKeyring {
    explicit PageWithKeyring(const QMap<QString, QString> &entries = {},
                             KeyringReply::Kind refusal = KeyringReply::Done)
    {
        ring.entries = entries;
        ring.replyStatus = refusal;
        RememberedPasswords::of(screen.session).setKeyring(ring);
        settle();
    }

    /// Long enough for what is typed to be looked up.
    static void settle() { QTest::qWait(600); }
    QString databasePassword() const
    {
        return screen.session.secrets().value(kDatabasePasswordName);
    }
    bool says(const QString &text) const
    {
        const auto labels = screen.page->template findChildren<QLabel *>();
        return std::ranges::any_of(labels, [&text](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }

    FakeKeyring ring; // outlives the session
    ShownPageFixture<Page> screen;
};

using DatabasesScene = PageWithKeyring<DatabasesPage>;
using DeploymentSync = PageWithKeyring<DeploymentSyncPage>;

} // namespace

class TestRememberedPasswords : public QObject {
    Q_OBJECT

private slots:
    void remember_checkbox_is_hidden_without_a_keyring();
    void keyring_fills_the_passwords_of_both_pages();
    void typed_password_takes_precedence_over_the_keyring();
    void changing_host_or_user_looks_up_its_own_password();
    void new_plan_looks_up_the_password_again();
    void password_is_not_stored_unless_requested();
    void checkbox_stores_and_deletes_the_password();
    void remembered_password_is_kept_up_to_date();
    void locked_keyring_is_reported();
    void reply_for_a_destroyed_session_is_ignored();
};

void TestRememberedPasswords::remember_checkbox_is_hidden_without_a_keyring()
{
    const ShownPageFixture<DatabasesPage> alone;
    QVERIFY(!alone.find<QCheckBox>("mysqlRememberCheck")->isVisible());
    const DatabasesScene absent({}, KeyringReply::NoKeyring);
    QVERIFY(!absent.screen.find<QCheckBox>("mysqlRememberCheck")->isVisible());
    QVERIFY(absent.says(u"are not stored in the plan"_s));
}

void TestRememberedPasswords::keyring_fills_the_passwords_of_both_pages()
{
    const DatabasesScene databases({{kMysqlKey, u"s3cret"_s}, {kSvnKey, u"other"_s}});
    QCOMPARE(databases.screen.find<QLineEdit>("mysqlPasswordEdit")->text(), u"s3cret"_s);
    const auto *box = databases.screen.find<QCheckBox>("mysqlRememberCheck");
    QVERIFY(box->isVisible() && box->isEnabled() && box->isChecked());
    QVERIFY(databases.says(u"in the keyring, not in the plan"_s));
    const DeploymentSync sync({{kMysqlKey, u"s3cret"_s}, {kSvnKey, u"other"_s}});
    QCOMPARE(sync.screen.find<QLineEdit>("svnPasswordEdit")->text(), u"other"_s);
    QVERIFY(sync.screen.find<QCheckBox>("svnRememberCheck")->isChecked());
}

void TestRememberedPasswords::typed_password_takes_precedence_over_the_keyring()
{
    FakeKeyring ring;
    ring.entries = {{kMysqlKey, u"s3cret"_s}};
    ShownPageFixture<DatabasesPage> screen;
    RememberedPasswords::of(screen.session).setKeyring(ring);
    QTest::keyClicks(screen.find<QLineEdit>("mysqlPasswordEdit"), u"typed"_s);
    DatabasesScene::settle();
    QCOMPARE(screen.find<QLineEdit>("mysqlPasswordEdit")->text(), u"typed"_s);
    QCOMPARE(ring.entries.value(kMysqlKey), u"s3cret"_s);
}

void TestRememberedPasswords::changing_host_or_user_looks_up_its_own_password()
{
    const DatabasesScene databases(
        {{kMysqlKey, u"s3cret"_s}, {u"mysql://root@db2:3306"_s, u"two"_s}});
    const int before = databases.ring.readCount;
    databases.screen.fill("mysqlHostEdit", u"db2"_s);
    QCOMPARE(databases.databasePassword(), QString());
    databases.settle();
    QCOMPARE(databases.databasePassword(), u"two"_s);
    QCOMPARE(databases.ring.readCount, before + 1); // not for each letter
    databases.screen.fill("mysqlUserEdit", u"das"_s);
    databases.settle();
    QCOMPARE(databases.databasePassword(), QString());
    QVERIFY(!databases.screen.find<QCheckBox>("mysqlRememberCheck")->isChecked());
}

void TestRememberedPasswords::new_plan_looks_up_the_password_again()
{
    DatabasesScene databases({{kMysqlKey, u"s3cret"_s}});
    databases.screen.session.start(databases.screen.session.plan());
    QCOMPARE(databases.databasePassword(), QString());
    databases.settle();
    QCOMPARE(databases.databasePassword(), u"s3cret"_s);
}

void TestRememberedPasswords::password_is_not_stored_unless_requested()
{
    const DatabasesScene databases;
    const auto *box = databases.screen.find<QCheckBox>("mysqlRememberCheck");
    QVERIFY(box->isVisible() && !box->isEnabled() && !box->isChecked());
    databases.screen.fill("mysqlPasswordEdit", u"s3cret"_s);
    databases.settle();
    QVERIFY(box->isEnabled() && !box->isChecked());
    QVERIFY(databases.ring.entries.isEmpty());
}

void TestRememberedPasswords::checkbox_stores_and_deletes_the_password()
{
    const DatabasesScene databases;
    databases.screen.fill("mysqlPasswordEdit", u"s3cret"_s);
    databases.screen.click("mysqlRememberCheck");
    databases.settle();
    QCOMPARE(databases.ring.entries, (QMap<QString, QString>{{kMysqlKey, u"s3cret"_s}}));
    QVERIFY(databases.says(u"in the keyring, not in the plan"_s));
    databases.screen.click("mysqlRememberCheck");
    databases.settle();
    QVERIFY(databases.ring.entries.isEmpty());
    QVERIFY(!databases.screen.find<QCheckBox>("mysqlRememberCheck")->isChecked());
    QCOMPARE(databases.databasePassword(), u"s3cret"_s);
}

void TestRememberedPasswords::remembered_password_is_kept_up_to_date()
{
    const DatabasesScene databases({{kMysqlKey, u"s3cret"_s}});
    databases.screen.fill("mysqlPasswordEdit", u"new"_s);
    databases.settle();
    QCOMPARE(databases.ring.entries.value(kMysqlKey), u"new"_s);
    databases.screen.fill("mysqlPasswordEdit", {});
    databases.settle();
    QVERIFY(databases.ring.entries.isEmpty());
}

void TestRememberedPasswords::locked_keyring_is_reported()
{
    const DatabasesScene databases({}, KeyringReply::Denied);
    databases.screen.fill("mysqlPasswordEdit", u"s3cret"_s);
    databases.screen.click("mysqlRememberCheck");
    databases.settle();
    QVERIFY(databases.says(u"The keyring is locked"_s));
    QVERIFY(!databases.screen.find<QCheckBox>("mysqlRememberCheck")->isChecked());
}

void TestRememberedPasswords::reply_for_a_destroyed_session_is_ignored()
{
    FakeKeyring ring;
    {
        PlanSession session;
        session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        RememberedPasswords::of(session).setKeyring(ring);
        QTRY_COMPARE(ring.readCount, 2);
    }
    QTest::qWait(50);
}

QTEST_MAIN(TestRememberedPasswords)
#include "tst_rememberedpasswords.moc"
