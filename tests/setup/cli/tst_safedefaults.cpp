#include "base/plan/planvalues.h"
#include "base/plan/secretsfile.h"
#include "cli/frame/cli.h"
#include "support/keystorefixture.h"
#include "support/localpair.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_safedefaults {

namespace {

const QString kSparkFile = u"analytics/spark/spark-defaults.conf"_s;
const QString kAxis2File = u"axis2/axis2.xml"_s;

QByteArray capturedIn(const QByteArray &file, const QString &pattern)
{
    const QRegularExpression expression(pattern, QRegularExpression::MultilineOption);
    return expression.match(QString::fromUtf8(file)).captured(1).toUtf8();
}

} // namespace

/// Tests what a plan with the default values gives its nodes, and how another plan gets them.
class TestSafeDefaults : public QObject, private test::KeystoreFixture {
    Q_OBJECT

    /// Starts with a pair whose plan has the values of a new one.
    void startPair(const QString &product = u"wso2das-3.1.0"_s)
    {
        m_pair = std::make_unique<test::LocalPair>(product);
        useDefaultSettings(m_pair->plan);
        m_pair->plan.spark.symbolicLink = m_pair->path(u"link"_s);
    }
    QString pairFile() const { return m_pair->path(u"pair.dasplan"_s); }
    /// Runs a command, and takes over what it has entered in the plan.
    test::CliRun runOnPair(const QString &command)
    {
        const QStringList words =
            QString(command).replace("OUT"_L1, m_pair->path(u"out"_s)).split(u' ');
        const test::CliRun result = m_pair->run(words.first(), words.sliced(1));
        m_pair->plan = planFromJson(fileContent(pairFile()), {}).value();
        return result;
    }
    test::CliRun shell(const QString &script) const
    {
        return runShell(m_pair->path({}), {u"-ec"_s, script});
    }
    test::CliRun installBundle(const QString &options = {}) const
    {
        return shell(u"rm -rf x; unzip -q out/node1.zip -d x; "
                     "sh x/das-setup/node.sh install --home node1 "_s +
                     options);
    }
    QByteArray hazelcastPassword(const QString &node = u"node1"_s) const
    {
        return capturedIn(m_pair->file(kAxis2File, node), u"\"groupPassword\">(\\w{32})<"_s);
    }
    QByteArray sparkSetting(const QString &key) const
    {
        return capturedIn(m_pair->file(kSparkFile), u"^%1[ =]+(\\S+)"_s.arg(key));
    }
    Secrets savedSecrets() const { return readSecretsFileOfPlan(pairFile()).value(); }

    std::unique_ptr<test::LocalPair> m_pair;

private slots:
    void init()
    {
        qputenv(kDatabasePasswordVariable, "database");
        qunsetenv(kClusterPasswordVariable);
        startPair();
    }

    void missing_key_has_the_value_of_a_new_plan_and_null_leaves_the_nodes_alone()
    {
        const QJsonObject complete = QJsonDocument::fromJson(planToJson(m_pair->plan)).object();
        const auto planWith = [&complete](const QString &section, const QString &key,
                                          const QJsonValue &value) {
            QJsonObject plan = complete;
            QJsonObject members = plan[section].toObject();
            members.insert(key, value);
            plan.insert(section, members);
            return planFromJson(QJsonDocument(plan).toJson(), {}).value();
        };
        int count = 0;
        for (const PlanValue &value : allPlanValues(m_pair->plan)) {
            if (value.setting->defaultValue == nullptr || value.key.count(u'/') != 1)
                continue;
            const QString section = value.key.section(u'/', 0, 0);
            const QString key = value.setting->key;
            QVERIFY2(planWith(section, key, QJsonValue::Undefined) == m_pair->plan,
                     qPrintable(key));
            const ClusterPlan withNull = planWith(section, key, QJsonValue::Null);
            QCOMPARE(valueAt(withNull, value.key).value().value,
                     valueAt(ClusterPlan(), value.key).value().value);
            QVERIFY2(planFromJson(planToJson(withNull), {}).value() == withNull, qPrintable(key));
            ++count;
        }
        QVERIFY(count > 10);
    }

    void first_bundles_get_a_key_and_passwords_and_close_the_servers()
    {
        QVERIFY_EXIT(runOnPair(u"check"_s), ExitDone);
        QVERIFY_EXIT(runOnPair(u"bundle --out OUT"_s), ExitDone);
        QCOMPARE(m_pair->plan.security.keystore, u"pair.jks"_s);
        QVERIFY(m_pair->plan.security.clusterPasswordExists);
        QVERIFY_EXIT(installBundle(), 0);
        QCOMPARE(fileContent(m_pair->path(u"node1"_s) + kKeystore),
                 fileContent(m_pair->path(u"pair.jks"_s)));
        QCOMPARE(shell(u"unzip -p out/node1.zip | grep -q 'PRIVATE KEY'"_s).exitCode, 1);

        const QByteArray sparkPassword = sparkSetting(u"spark.authenticate.secret"_s);
        QVERIFY(!hazelcastPassword().isEmpty() && sparkPassword.size() == 32);
        QVERIFY(hazelcastPassword() != sparkPassword);
        QCOMPARE(sparkSetting(u"spark.authenticate"_s), "true"_ba);
        QCOMPARE(sparkSetting(u"spark.ui.enabled"_s), "false"_ba);
        QCOMPARE(sparkSetting(u"spark.master.rest.enabled"_s), "false"_ba);
        QVERIFY(m_pair->file(u"hazelcast.properties"_s).contains("hazelcast.rest.enabled"));
        QVERIFY(!fileContent(m_pair->path(u"out/cluster/ports.csv"_s)).contains("KEEP CLOSED"));

        // The passwords are only in the three private files that need them.
        const test::CliRun files = shell(
            u"grep -r -l -e %1 -e %2 -e %3 node1 out/cluster pair.dasplan | xargs stat -c %a"_s.arg(
                QString::fromUtf8(hazelcastPassword()), QString::fromUtf8(sparkPassword),
                savedSecrets().value(kClusterPasswordName)));
        QCOMPARE(files.out, "600\n600\n600\n"_ba);
    }

    void every_product_closes_the_pages_of_spark_or_has_the_command_data()
    {
        QTest::addColumn<QString>("product");
        for (const ProductProfile &profile : builtInProfiles())
            QTest::newRow(qPrintable(profile.id)) << profile.id;
    }

    void every_product_closes_the_pages_of_spark_or_has_the_command()
    {
        QFETCH(const QString, product);
        startPair(product);
        m_pair->plan.security.keystore.clear();
        QVERIFY_EXIT(runOnPair(u"deploy --local"_s), ExitDone);
        QCOMPARE(sparkSetting(u"spark.ui.enabled"_s), "false"_ba);
        QVERIFY(!hazelcastPassword().isEmpty());
        QCOMPARE(hazelcastPassword(u"node2"_s), hazelcastPassword());
        const bool hasFilter = !sparkSetting(u"spark.ui.filters"_s).isEmpty();
        QCOMPARE(hasFilter, profileById(product)->traits.sparkLoadsFilters);
        QCOMPARE(fileContent(m_pair->path(u"node1/START-HERE.txt"_s)).contains("-j REJECT"),
                 !hasFilter);
        QVERIFY_EXIT(runOnPair(u"diff"_s), ExitDone);
    }

    void external_spark_gets_no_password()
    {
        m_pair->plan.spark.master = u"spark://spark.example.com:7077"_s;
        QVERIFY_EXIT(runOnPair(u"deploy --local"_s), ExitDone);
        QVERIFY(!hazelcastPassword().isEmpty());
        QCOMPARE(sparkSetting(u"spark.authenticate.secret"_s), ""_ba);
    }

    void preview_and_single_node_create_nothing_data()
    {
        QTest::addColumn<QString>("command");
        for (const char *command :
             {"check", "diff", "deploy --local --dry-run", "deploy --local --node node1"})
            QTest::newRow(command) << QString::fromLatin1(command);
    }

    void preview_and_single_node_create_nothing()
    {
        QFETCH(const QString, command);
        runOnPair(command);
        QCOMPARE(QDir(m_pair->path({})).entryList(QDir::Files), QStringList(u"pair.dasplan"_s));
        QCOMPARE(m_pair->plan.security.keystore, kNewKeystorePathPlaceholder);
        QCOMPARE(hazelcastPassword(), ""_ba);
    }

    void earlier_copy_of_the_plan_gives_the_nodes_no_second_key()
    {
        const ClusterPlan copy = m_pair->plan;
        QVERIFY_EXIT(runOnPair(u"deploy --local"_s), ExitDone);
        const QByteArray key = fileContent(m_pair->path(u"node1"_s) + kKeystore);
        QVERIFY_EXIT(shell(u"rm pair.*"_s), 0);
        m_pair->plan = copy;
        m_pair->plan.nodes[0].portOffset = 3;
        runOnPair(u"deploy --local --yes"_s);
        QVERIFY(!QFileInfo::exists(m_pair->path(u"pair.jks"_s)));
        QCOMPARE(fileContent(m_pair->path(u"node1"_s) + kKeystore), key);
        QVERIFY(!savedSecrets().contains(kClusterPasswordName));
    }

    void colleague_gets_no_second_cluster_password()
    {
        m_pair->plan.security.keystore.clear();
        m_pair->plan.security.hasCustomAdminPassword = false;
        QVERIFY_EXIT(runOnPair(u"bundle --out OUT"_s), ExitDone);
        QVERIFY(QFile::remove(secretsFilePathForPlan(pairFile())));
        const test::CliRun refused = runOnPair(u"bundle --out OUT"_s);
        QVERIFY2(refused.exitCode != ExitDone && refused.err.contains(kClusterPasswordVariable),
                 refused.err.constData());
    }

    void added_node_gets_the_password_of_its_peers()
    {
        QVERIFY_EXIT(runOnPair(u"deploy --local"_s), ExitDone);
        QVERIFY(QFile::remove(secretsFilePathForPlan(pairFile())));
        NodePlan node = m_pair->plan.nodes.last();
        node.id = node.hostName = node.managementHostName = node.database = u"node3"_s;
        node.ip = u"192.0.2.99"_s;
        node.roles = Role::Dashboard;
        node.home = m_pair->unpack(node.id);
        m_pair->plan.nodes.append(node);
        m_pair->plan.pattern = Pattern::Custom;
        QVERIFY_EXIT(runOnPair(u"deploy --local --yes"_s), ExitDone);
        QVERIFY(!hazelcastPassword().isEmpty());
        QCOMPARE(hazelcastPassword(u"node3"_s), hazelcastPassword());
    }

    void node_asks_before_its_cluster_password_changes()
    {
        QVERIFY_EXIT(runOnPair(u"bundle --out OUT"_s), ExitDone);
        QVERIFY_EXIT(installBundle(), 0);
        const QByteArray previous = hazelcastPassword();
        qputenv(kClusterPasswordVariable, "short");
        QVERIFY(runOnPair(u"bundle --out OUT"_s).err.contains("at least 8 characters"));
        qputenv(kClusterPasswordVariable, "another password");
        QVERIFY_EXIT(runOnPair(u"bundle --out OUT"_s), ExitDone);
        const test::CliRun refused = installBundle();
        QVERIFY2(refused.err.contains("--accept cluster-password"), refused.err.constData());
        QCOMPARE(hazelcastPassword(), previous);
        const test::CliRun accepted = installBundle(u"--accept cluster-password"_s);
        QVERIFY2(accepted.out.contains("together"), accepted.out.constData());
        QVERIFY(hazelcastPassword() != previous);
    }

    void cleared_box_opens_the_page_of_spark_again()
    {
        const QByteArray original = sparkSetting(u"spark.ui.enabled"_s);
        QVERIFY_EXIT(runOnPair(u"deploy --local"_s), ExitDone);
        m_pair->plan.security.closesSparkPage = false;
        QVERIFY_EXIT(runOnPair(u"deploy --local --yes"_s), ExitDone);
        QCOMPARE(sparkSetting(u"spark.ui.enabled"_s), original);
        QCOMPARE(sparkSetting(u"spark.ui.filters"_s), ""_ba);
        QVERIFY(fileContent(m_pair->path(u"node1/das-setup/cluster/ports.csv"_s))
                    .contains(R"("KEEP CLOSED","all nodes","4040")"));
    }

    void one_command_gives_a_deployed_cluster_all_safe_values()
    {
        m_pair->plan.security = {};
        m_pair->plan.cluster.closesEventPorts = false;
        m_pair->plan.connection().urlOptions = u"useSSL=false"_s;
        QVERIFY_EXIT(runOnPair(u"deploy --local"_s), ExitDone);
        QVERIFY(runOnPair(u"check"_s).out.contains("[security.safe-values]"));
        const test::CliRun taken = runOnPair(u"check --make-safe"_s);
        QVERIFY2(taken.err.contains("JMX is open") && !taken.out.contains("[security.safe-values]"),
                 (taken.out + taken.err).constData());
        QVERIFY(m_pair->plan.connection().urlOptions.contains("sslMode=PREFERRED"_L1));
        QCOMPARE(m_pair->plan.connection().driverJar, u"mysql-connector-j-8.0.33.jar"_s);
        m_pair->plan.connection().driverJar.clear();
        QVERIFY_EXIT(runOnPair(u"deploy --local --yes"_s), ExitDone);
        QVERIFY(!hazelcastPassword().isEmpty());
        QCOMPARE(hazelcastPassword(u"node2"_s), hazelcastPassword());
    }

    void unit_runs_only_the_guard_that_root_has_installed()
    {
        QVERIFY_EXIT(runOnPair(u"deploy --local"_s), ExitDone);
        const QByteArray unit = fileContent(m_pair->path(u"node1/das-setup/das-node1.service"_s));
        QCOMPARE(unit.count("=-+/usr/bin/env -i"), 3);
        QCOMPARE(unit.count(R"(/bin/sh "/etc/systemd/system/das-node1.ports.sh")"), 3);
        QVERIFY(unit.contains("\nUMask=027\n"));
        QVERIFY_EXIT(shell(u"sh -n node1/das-setup/das-node1.ports.sh"_s), 0);
        QVERIFY_EXIT(
            shell(u"grep -x '    install .*ports.sh /etc/systemd/system' node1/START-HERE.txt"_s),
            0);
    }

    void publishers_are_asked_to_import_only_for_another_signer_data()
    {
        QTest::addColumn<bool>("keepsSigningKey");
        QTest::newRow("same signing key") << true;
        QTest::newRow("signing key is lost") << false;
    }

    void publishers_are_asked_to_import_only_for_another_signer()
    {
        QFETCH(const bool, keepsSigningKey);
        QVERIFY_EXIT(runOnPair(u"bundle --out OUT"_s), ExitDone);
        if (!keepsSigningKey)
            QVERIFY(QFile::remove(m_pair->path(u"pair-signing.key"_s)));
        QVERIFY_EXIT(runOnPair(u"keys --renew"_s), ExitDone);
        QVERIFY_EXIT(runOnPair(u"bundle --out OUT"_s), ExitDone);
        const QByteArray update = shell(u"unzip -p out/node1.zip UPDATE.txt"_s).out.simplified();
        QVERIFY(update.contains("The certificate of the nodes changes"));
        QCOMPARE(update.contains("trust the new certificate"), !keepsSigningKey);
    }

    void another_keystore_password_is_no_other_certificate()
    {
        DAS_NEEDS_PROGRAM("keytool");
        QVERIFY_EXIT(runOnPair(u"bundle --out OUT"_s), ExitDone);
        QVERIFY_EXIT(
            shell(u"keytool -keypasswd -alias wso2carbon -keystore pair.jks -storepass %1 -new "
                  u"other-pass; "
                  "keytool -storepasswd -keystore pair.jks -storepass %1 -new other-pass"_s.arg(
                      savedSecrets().value(kKeystorePasswordName))),
            0);
        qputenv(kKeystorePasswordVariable, "other-pass");
        const test::CliRun next = runOnPair(u"bundle --out OUT"_s);
        qunsetenv(kKeystorePasswordVariable);
        QVERIFY2(next.exitCode == ExitDone, next.err.constData());
        const QByteArray update = shell(u"unzip -p out/node1.zip UPDATE.txt"_s).out.simplified();
        QVERIFY2(update.contains("The keystore password changes") &&
                     !update.contains("certificate"),
                 update.constData());
    }
};

const test::Registration<TestSafeDefaults> registration;

} // namespace das::tst_safedefaults

#include "tst_safedefaults.moc"
