#include "frame/session/rememberedpasswords.h"
#include "setup/databases/databasespage.h"
#include "setup/deploymentsync/deploymentsyncpage.h"
#include "support/fakekeyring.h"
#include "support/pagetest.h"
#include "support/testmain.h"

#include <QApplication>
#include <QCheckBox>
#include <QLabel>

using namespace Qt::StringLiterals;

namespace das::tst_rememberedpasswords {

using namespace test;

namespace {

const QString kMysqlKeyringEntry = u"mysql://root@192.0.2.53:3306"_s;
const QString kSvnKeyringEntry = u"svn das https://svn.example.com/svn/das300rc_repo"_s;

void waitForReplies(const FakeKeyring &keyring)
{
    QTRY_COMPARE(keyring.pendingReplyCount, 0);
}

/// Waits for the delayed keyring lookup that follows a change of the plan, and for its replies.
void waitForLookup(const FakeKeyring &keyring)
{
    const int readCountBefore = keyring.readCount;
    QTRY_VERIFY(keyring.readCount > readCountBefore);
    waitForReplies(keyring);
}

/// Shows a page whose session looks up passwords in a simulated keyring.
template <typename Page>
struct PageWithKeyring {
    explicit PageWithKeyring(const QMap<QString, QString> &entries = {},
                             KeyringReply::Kind keyringStatus = KeyringReply::Done)
    {
        keyring.entries = entries;
        keyring.replyStatus = keyringStatus;
        screen.session.rememberedPasswords().setKeyring(keyring);
        waitForLookup(keyring);
    }

    QString databasePassword() const
    {
        return screen.session.passwords().all().value(kDatabasePasswordName);
    }
    bool showsText(const QString &text) const
    {
        const auto labels = screen.page->template findChildren<QLabel *>();
        return std::ranges::any_of(labels, [&text](const QLabel *label) {
            return label->isVisible() && label->text().contains(text);
        });
    }

    FakeKeyring keyring; // The keyring must outlive the session.
    ShownPageFixture<Page> screen;
};

using DatabasesFixture = PageWithKeyring<DatabasesPage>;
using DeploymentSyncFixture = PageWithKeyring<DeploymentSyncPage>;

} // namespace

class TestRememberedPasswords : public QObject {
    Q_OBJECT

private slots:
    void remember_checkbox_is_hidden_without_a_keyring();
    void keyring_fills_the_passwords_of_both_pages();
    void typed_password_takes_precedence_over_the_keyring();
    void changing_host_or_user_looks_up_the_matching_password();
    void new_plan_looks_up_the_password_again();
    void password_is_not_stored_unless_requested();
    void checkbox_stores_and_deletes_the_password();
    void remembered_password_is_kept_up_to_date();
    void locked_keyring_is_reported();
    void keyring_reply_for_a_destroyed_session_is_ignored();
};

void TestRememberedPasswords::remember_checkbox_is_hidden_without_a_keyring()
{
    const ShownPageFixture<DatabasesPage> pageWithoutKeyring;
    QVERIFY(!pageWithoutKeyring.find<QCheckBox>("mysqlRememberCheck")->isVisible());
    const DatabasesFixture unavailableKeyringPage({}, KeyringReply::NoKeyring);
    QVERIFY(!unavailableKeyringPage.screen.find<QCheckBox>("mysqlRememberCheck")->isVisible());
}

void TestRememberedPasswords::keyring_fills_the_passwords_of_both_pages()
{
    const DatabasesFixture databasesPage(
        {{kMysqlKeyringEntry, u"s3cret"_s}, {kSvnKeyringEntry, u"other"_s}});
    QCOMPARE(databasesPage.screen.find<QLineEdit>("mysqlPasswordEdit")->text(), u"s3cret"_s);
    const auto *box = databasesPage.screen.find<QCheckBox>("mysqlRememberCheck");
    QVERIFY(box->isVisible() && box->isEnabled() && box->isChecked());
    QVERIFY(databasesPage.showsText(u"in the keyring, not in the plan"_s));
    const DeploymentSyncFixture syncPage(
        {{kMysqlKeyringEntry, u"s3cret"_s}, {kSvnKeyringEntry, u"other"_s}});
    QCOMPARE(syncPage.screen.find<QLineEdit>("svnPasswordEdit")->text(), u"other"_s);
    QVERIFY(syncPage.screen.find<QCheckBox>("svnRememberCheck")->isChecked());
}

void TestRememberedPasswords::typed_password_takes_precedence_over_the_keyring()
{
    FakeKeyring keyring;
    keyring.entries = {{kMysqlKeyringEntry, u"s3cret"_s}};
    ShownPageFixture<DatabasesPage> screen;
    screen.session.rememberedPasswords().setKeyring(keyring);
    QTest::keyClicks(screen.find<QLineEdit>("mysqlPasswordEdit"), u"typed"_s);
    waitForLookup(keyring);
    QCOMPARE(screen.find<QLineEdit>("mysqlPasswordEdit")->text(), u"typed"_s);
    QCOMPARE(keyring.entries.value(kMysqlKeyringEntry), u"s3cret"_s);
}

void TestRememberedPasswords::changing_host_or_user_looks_up_the_matching_password()
{
    const DatabasesFixture databasesPage(
        {{kMysqlKeyringEntry, u"s3cret"_s}, {u"mysql://root@db2:3306"_s, u"two"_s}});
    const int keyringReadCountBefore = databasesPage.keyring.readCount;
    databasesPage.screen.fill("mysqlHostEdit", u"db2"_s);
    QCOMPARE(databasesPage.databasePassword(), QString());
    waitForLookup(databasesPage.keyring);
    QCOMPARE(databasesPage.databasePassword(), u"two"_s);
    // The keyring is read once, not for each typed letter.
    QCOMPARE(databasesPage.keyring.readCount, keyringReadCountBefore + 1);
    databasesPage.screen.fill("mysqlUserEdit", u"das"_s);
    waitForLookup(databasesPage.keyring);
    QCOMPARE(databasesPage.databasePassword(), QString());
    QVERIFY(!databasesPage.screen.find<QCheckBox>("mysqlRememberCheck")->isChecked());
}

void TestRememberedPasswords::new_plan_looks_up_the_password_again()
{
    DatabasesFixture databasesPage({{kMysqlKeyringEntry, u"s3cret"_s}});
    databasesPage.screen.session.start(databasesPage.screen.session.plan());
    QCOMPARE(databasesPage.databasePassword(), QString());
    waitForLookup(databasesPage.keyring);
    QCOMPARE(databasesPage.databasePassword(), u"s3cret"_s);
}

void TestRememberedPasswords::password_is_not_stored_unless_requested()
{
    const DatabasesFixture databasesPage;
    const auto *box = databasesPage.screen.find<QCheckBox>("mysqlRememberCheck");
    QVERIFY(box->isVisible() && !box->isEnabled() && !box->isChecked());
    databasesPage.screen.fill("mysqlPasswordEdit", u"s3cret"_s);
    waitForReplies(databasesPage.keyring);
    QVERIFY(box->isEnabled() && !box->isChecked());
    QVERIFY(databasesPage.keyring.entries.isEmpty());
}

void TestRememberedPasswords::checkbox_stores_and_deletes_the_password()
{
    const DatabasesFixture databasesPage;
    databasesPage.screen.fill("mysqlPasswordEdit", u"s3cret"_s);
    databasesPage.screen.click("mysqlRememberCheck");
    waitForReplies(databasesPage.keyring);
    QCOMPARE(databasesPage.keyring.entries,
             (QMap<QString, QString>{{kMysqlKeyringEntry, u"s3cret"_s}}));
    QVERIFY(databasesPage.showsText(u"in the keyring, not in the plan"_s));
    databasesPage.screen.click("mysqlRememberCheck");
    waitForReplies(databasesPage.keyring);
    QVERIFY(databasesPage.keyring.entries.isEmpty());
    QVERIFY(!databasesPage.screen.find<QCheckBox>("mysqlRememberCheck")->isChecked());
    QCOMPARE(databasesPage.databasePassword(), u"s3cret"_s);
}

void TestRememberedPasswords::remembered_password_is_kept_up_to_date()
{
    const DatabasesFixture databasesPage({{kMysqlKeyringEntry, u"s3cret"_s}});
    databasesPage.screen.fill("mysqlPasswordEdit", u"new"_s);
    waitForReplies(databasesPage.keyring);
    QCOMPARE(databasesPage.keyring.entries.value(kMysqlKeyringEntry), u"new"_s);
    databasesPage.screen.fill("mysqlPasswordEdit", {});
    waitForReplies(databasesPage.keyring);
    QVERIFY(databasesPage.keyring.entries.isEmpty());
}

void TestRememberedPasswords::locked_keyring_is_reported()
{
    const DatabasesFixture databasesPage({}, KeyringReply::Denied);
    databasesPage.screen.fill("mysqlPasswordEdit", u"s3cret"_s);
    databasesPage.screen.click("mysqlRememberCheck");
    waitForReplies(databasesPage.keyring);
    QVERIFY(databasesPage.showsText(u"The keyring is locked"_s));
    QVERIFY(!databasesPage.screen.find<QCheckBox>("mysqlRememberCheck")->isChecked());
}

void TestRememberedPasswords::keyring_reply_for_a_destroyed_session_is_ignored()
{
    FakeKeyring keyring;
    {
        PlanSession session;
        session.start(samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        session.rememberedPasswords().setKeyring(keyring);
        // Process one batch of events at a time, so that the replies are still pending afterwards.
        while (keyring.readCount == 0)
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        QCOMPARE(keyring.pendingReplyCount, 2);
    }
    waitForReplies(keyring);
}

const test::Registration<TestRememberedPasswords, QApplication> registration;

} // namespace das::tst_rememberedpasswords

#include "tst_rememberedpasswords.moc"
