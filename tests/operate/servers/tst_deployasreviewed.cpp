#include "cli/frame/cli.h"
#include "support/planlawfixture.h"
#include "support/scenario.h"
#include "support/testmain.h"

#include <QTest>

namespace das::tst_deployasreviewed {

/// Deploys and changes a pair, in folders and over SSH, and checks that the nodes get what the
/// review has shown. tst_planlaw follows longer sequences of plans.
class TestDeployAsReviewed : public QObject, private test::PlanLawFixture {
    Q_OBJECT

    /// Verifies that `diff`, the dry run and the deployment show the same review. Returns it in
    /// `review`.
    void deployAsReviewed(Person person, QByteArray &review) const
    {
        const test::CliRun diff = run(person, u"diff"_s);
        const test::CliRun dryRun = run(person, u"deploy --dry-run"_s);
        const test::CliRun deployment = run(person, u"deploy --yes"_s);
        QVERIFY2(deployment.exitCode == ExitDone, (deployment.err + deployment.out).constData());
        review = diff.err.sliced(diff.err.indexOf('\n', diff.err.indexOf("Compared with")) + 1);
        review.truncate(review.indexOf("files to change:"));
        const QByteArrayList lines = review.trimmed().split('\n');
        for (const test::CliRun &other : {dryRun, deployment}) {
            const QByteArrayList otherLines = other.err.split('\n');
            QCOMPARE(otherLines.mid(otherLines.indexOf(lines.first()), lines.size()), lines);
        }
    }

private slots:
    void initTestCase() { std::ignore = m_network.enterNamespaces(); }
    void cleanup() { stopCluster(); }

    void diff_dry_run_and_deployment_agree_data()
    {
        QTest::addColumn<bool>("isOverSsh");
        QTest::newRow("folders") << false;
        QTest::newRow("ssh") << true;
    }
    void diff_dry_run_and_deployment_agree()
    {
        QFETCH(const bool, isOverSsh);
        DAS_RUN_STEP(createCluster(isOverSsh, kSamplePackProductId));
        QByteArray review;
        m_plan.eventStore.eventRetentionDays = 30;
        m_plan.nodes.first().heapSize = u"3g"_s;
        m_passwords[kDatabasePasswordName] = u"another-Passw0rd"_s;
        savePasswords();
        if (isOverSsh) {
            // A deployment would first test the new password, and there is no database server.
            QVERIFY(run(Person::Author, u"diff"_s)
                        .err.contains("because the database password changes"));
            m_passwords.insert(test::kPasswords);
            savePasswords();
        }
        m_plan.cluster.domain = u"another.domain"_s;
        DAS_RUN_STEP(deployAsReviewed(Person::Author, review));
        QVERIFY2(review.contains("Events older than 30 days will be deleted"), review.constData());
        QCOMPARE(review.contains("The database password changes"), !isOverSsh);
        QVERIFY2(!review.contains("is not changed"), review.constData());
        QCOMPARE(review.contains("restarts together with all others"), isOverSsh);

        m_plan.eventStore.eventRetentionDays = 0;
        m_plan.nodes.first().heapSize.clear();
        DAS_RUN_STEP(deployAsReviewed(Person::Colleague, review));
        QVERIFY2(review.contains("purging-enable in analytics-config.xml returns to false"),
                 review.constData());
        QVERIFY2(review.contains("-Xmx in wso2server.sh returns to 1024m"), review.constData());
        QVERIFY2(!review.contains("password changes"), review.constData());
        verifyNodes();
    }

    void first_own_key_of_running_servers_is_announced_and_confirmed()
    {
        DAS_RUN_STEP(createCluster(true, kSamplePackProductId));
        test::addSampleKeystore(m_plan, m_pair->folder.path());
        m_passwords[kKeystorePasswordName] = QString::fromLatin1(test::kSampleKeystorePassword);
        savePasswords();
        const QString keystore = keystorePath(m_plan.nodes.first());
        const test::CliRun refused = run(Person::Author, u"deploy --yes"_s);
        const qsizetype warning = refused.err.indexOf(
            "All publishers must trust its certificate before any node restarts");
        QVERIFY2(refused.exitCode == ExitUsage && warning >= 0 &&
                     warning < refused.err.indexOf("--accept key-change"),
                 refused.err.constData());
        QCOMPARE(readFile(keystore).value_or(QByteArray()), m_keystore);
        const test::CliRun accepted = run(Person::Author, u"deploy --accept key-change --yes"_s);
        QVERIFY2(accepted.exitCode == ExitDone, (accepted.err + accepted.out).constData());
        QCOMPARE_NE(readFile(keystore).value(), m_keystore);
    }
};

const test::Registration<TestDeployAsReviewed> registration;

} // namespace das::tst_deployasreviewed

#include "tst_deployasreviewed.moc"
