#include "change/computechanges.h"
#include "change/planpaths.h"
#include "cli/cli.h"
#include "pack/home.h"
#include "plan/planjson.h"
#include "plan/planvalues.h"
#include "plan/secretsfile.h"
#include "profile/profilecatalog.h"
#include "support/exhaustive.h"
#include "support/localpair.h"
#include "support/networksandbox.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/samplekeystores.h"
#include "support/scenario.h"
#include "support/standinjava.h"
#include "support/testmain.h"

#include <QRandomGenerator>
#include <QTest>

namespace das::tst_planlaw {

namespace {

/// A stand-in for ssh that runs the remote command on this computer.
const QByteArray kLocalSsh = R"sh(#!/bin/sh
for command; do :; done
case " $* " in *" -- "*) exec sh -c "$command" ;; esac
)sh";

const Secrets kPasswords{{kDatabasePasswordName, u"mysql-Passw0rd"_s},
                         {kSvnPasswordName, u"svn-Passw0rd"_s},
                         {kAdminPasswordName, u"admin-Passw0rd"_s}};

/// An optional setting and the values that it can get. The first value clears it.
struct OptionalSetting {
    QString key;
    QVariantList values;
    bool needsPassword = false; ///< True if a colleague may be unable to set it.
};

/// Returns the optional settings. `folder` is the place for symbolic links.
QList<OptionalSetting> optionalSettings(const QString &folder)
{
    return {{u"eventStore/keepDays"_s, {0, 30, 7}},
            {u"nodes/0/heapSize"_s, {QString(), u"3g"_s, u"4g"_s}},
            {u"cluster/failoverSeconds"_s, {0, 45, 90}},
            {u"nodes/1/hostName"_s, {QString(), u"two.example.com"_s, u"second.example.com"_s}},
            {u"nodes/0/managementHostName"_s, {QString(), u"mgt.example.com"_s}},
            {u"cluster/publicName"_s, {QString(), u"das.example.com"_s, u"www.example.com"_s}},
            {u"spark/symbolicLink"_s, {QString(), QString(folder + u"/link"_s)}},
            {u"spark/master"_s, {QString(), u"spark://192.0.2.9:7077"_s}},
            {u"eventStore/innoDb"_s, {false, true}},
            {u"registry/configPath"_s, {QString(), u"/_system/a"_s, u"/_system/b"_s}},
            {u"registry/mount"_s, {QString(), u"replace"_s, u"virtual"_s}},
            {u"databases/configRegistry/name"_s, {QString(), u"config_db"_s}, true}};
}

/// Returns the value of each setting that DAS Setup edits in `files`, including the passwords.
QMap<QString, QString> settingValues(const PackSource &files, const ProductProfile &profile)
{
    PackFiles settings(files, profile);
    const InstalledSettings installed = readHome(settings, profile).names;
    const ClusterPlan plan;
    const Secrets secrets;
    const TemplateVariables variables =
        TemplateVariableBuilder(profile, plan, secrets, installed).forNode({});
    QMap<QString, QString> values;
    for (const EditRule &rule : profile.settingRules) {
        const ConfigValue value = settings.value(rule, variables);
        values[rule.op.id] = value.exists ? u'=' + value.text.trimmed() : u"missing"_s;
    }
    // The number of task servers is only ever lowered (facts: clustering, task servers).
    values.remove(u"tasks.serverCount"_s);
    return values;
}

} // namespace

/// Tests the law of a deployment: after one that succeeds, the nodes have what the plan says and
/// nothing else has changed, whoever has deployed it and in whichever way.
class TestPlanLaw : public QObject {
    Q_OBJECT

    enum class Person : quint8 {
        Author,    ///< Has the product pack, the keystore and all passwords.
        Colleague, ///< Has only the plan.
    };

    test::NetworkSandbox m_network;
    const QByteArray m_searchPath = qgetenv("PATH");
    std::unique_ptr<test::LocalPair> m_pair;
    std::unique_ptr<test::StandInJava> m_java;
    ClusterPlan m_plan;
    bool m_isOverSsh = false;
    QByteArray m_keystore;
    Secrets m_passwords;
    QList<std::pair<QString, QByteArray>> m_edits; ///< The files and texts of the edits by hand.

    const ProductProfile &profile() const { return *profileById(m_plan.product); }
    QString keystorePath(const NodePlan &node) const
    {
        return node.home + u'/' + deployedKeystorePaths(profile()).first();
    }

    test::CliRun run(Person person, const QString &command) const
    {
        const QString folder = m_pair->path(person == Person::Author ? u"."_s : u"colleague"_s);
        const QString planFile = folder + u"/pair.dasplan"_s;
        QDir().mkpath(folder);
        if (!writeFile(planFile, planToJson(m_plan), kPublicFileMode))
            qFatal("The plan cannot be saved.");
        QStringList arguments = command.split(u' ') << planFile;
        if (person == Person::Author)
            arguments += {u"--secrets"_s, m_pair->path(u"passwords.json"_s)};
        if (command.startsWith("deploy"_L1))
            arguments += m_isOverSsh
                             ? u"--no-databases --skip-host-checks --accept root"_s.split(u' ')
                             : QStringList(u"--local"_s);
        if (command.startsWith("deploy"_L1))
            arguments += u"--accept registry-loss --accept data-left-behind"_s.split(u' ');
        return test::runCliCommand(arguments);
    }

    void savePasswords() const
    {
        QJsonObject json;
        for (const auto &[name, password] : m_passwords.asKeyValueRange())
            json[name] = password;
        QVERIFY_OK(writeFile(m_pair->path(u"passwords.json"_s), QJsonDocument(json).toJson(),
                             kPrivateFileMode));
    }

    /// Deploys a pair of `product` for the first time. The stand-in for Java can start only the
    /// sample pack, so that is the product over SSH.
    void createCluster(bool isOverSsh, const QString &product)
    {
        m_isOverSsh = isOverSsh;
        m_edits.clear();
        m_passwords = kPasswords;
        m_pair = std::make_unique<test::LocalPair>(product);
        m_pair->addLaunchers();
        m_plan = m_pair->plan;
        m_plan.source = u"pack"_s;
        // With one analyzer, the symbolic link is optional.
        m_plan.pattern = Pattern::Custom;
        m_plan.nodes.last().roles.setFlag(Role::Analyzer, false);
        m_plan.spark.masterCount = 1;
        m_plan.spark.symbolicLink.clear();
        m_plan.security.hasCustomAdminPassword = true;
        if (isOverSsh)
            prepareHosts();
        if (QFileInfo::exists(keystorePath(m_plan.nodes.first())) || !isOverSsh) {
            test::addSampleKeystore(m_plan, m_pair->folder.path());
            m_passwords[kKeystorePasswordName] = QString::fromLatin1(test::kSampleKeystorePassword);
        }
        savePasswords();
        const test::CliRun first = run(Person::Author, u"deploy --yes"_s);
        QVERIFY2(first.exitCode == ExitDone, (first.err + first.out).constData());
        m_keystore = readFile(keystorePath(m_plan.nodes.first())).value_or(QByteArray());
    }

    void prepareHosts()
    {
        m_java = std::make_unique<test::StandInJava>();
        const QString bin = m_pair->path(u"bin"_s);
        QVERIFY(QDir().mkpath(bin));
        QVERIFY_OK(writeFile(bin + u"/ssh"_s, kLocalSsh, kPublicFileMode | QFile::ExeOwner));
        qputenv("PATH", bin.toUtf8() + ':' + m_searchPath);
        m_plan.connection().driverJar = u"mysql-connector-java-5.1.49.jar"_s;
        QVERIFY_OK(
            writeFile(m_pair->path(m_plan.connection().driverJar), "driver", kPublicFileMode));
        QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, m_pair->path(u"sample"_s)}).exitCode,
                 0);
        m_plan.source = u"sample/wso2das-3.0.0-sample.zip"_s;
        for (NodePlan &node : m_plan.nodes)
            node.home = m_pair->path(u"hosts/"_s + node.id);
        test::giveNodesDistinctPorts(m_plan);
        m_plan.cluster.javaHome = m_java->home();
        m_plan.ssh.user = u"admin"_s;
        m_plan.ssh.installsService = false;
        m_plan.ssh.managesHostsFile = false;
        m_plan.ssh.timeoutSeconds = 60;
    }

    /// Adds a line to a file of one node that no plan sets.
    void editByHand(QRandomGenerator &random)
    {
        const QString conf = profile().configuration;
        const QStringList paths{profile().launcher,
                                conf + u"/carbon.xml"_s,
                                conf + u"/analytics/analytics-config.xml"_s,
                                conf + u"/analytics/spark/spark-defaults.conf"_s,
                                conf + u"/registry.xml"_s,
                                conf + u"/datasources/master-datasources.xml"_s};
        const QString path =
            m_plan.nodes[random.bounded(2)].home + u'/' + paths[random.bounded(int(paths.size()))];
        const QByteArray text = "edit " + QByteArray::number(m_edits.size());
        const QByteArray line =
            path.endsWith(".xml"_L1) ? "<!-- " + text + " -->\n" : QByteArray("# " + text + '\n');
        QFile file(path);
        QVERIFY(file.open(QIODevice::Append) && file.write('\n' + line) > 0);
        m_edits.append({path, line});
    }

    /// Verifies that each node has the values of a first deployment of the plan, with the first
    /// passwords and key, and that it has kept the edits.
    void verifyNodes() const
    {
        ClusterPlan plan = m_plan;
        resolvePlanPaths(plan, m_pair->path(u"pair.dasplan"_s));
        const std::unique_ptr<PackSource> pack = openPack(m_pair->path(m_plan.source)).value();
        for (const NodePlan &node : std::as_const(plan.nodes)) {
            const Result<ChangeSet> first =
                computeChanges(profile(), plan, node, m_passwords, *pack);
            QVERIFY_OK(first);
            const QMap<QString, QString> expected =
                settingValues(withChanges(*pack, first->files), profile());
            const QMap<QString, QString> actual =
                settingValues(*openPack(node.home).value(), profile());
            for (const QString &id : expected.keys())
                QVERIFY2(actual[id] == expected[id], qPrintable(u"%1: %2 is %3, not %4"_s.arg(
                                                         node.id, id, actual[id], expected[id])));
            QCOMPARE(readFile(keystorePath(node)).value_or(QByteArray()), m_keystore);
            const QString datasources = node.home + u'/' + profile().configuration +
                                        u"/datasources/master-datasources.xml"_s;
            QVERIFY(!QFileInfo(datasources).permission(QFile::ReadOther));
        }
        for (const auto &[path, line] : m_edits)
            QVERIFY2(readFile(path).value().contains(line), qPrintable(path));
    }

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

    /// Gives `setting` the `value`, and deploys that as `person`.
    void change(const OptionalSetting &setting, const QVariant &value, Person person)
    {
        const ClusterPlan before = m_plan;
        setValueAt(m_plan, setting.key, value);
        if (setting.key == "registry/mount"_L1 && value.toString().isEmpty())
            m_plan.registry.mount.reset();
        qInfo() << setting.key << value
                << (person == Person::Author ? "by the author" : "by a colleague");
        const test::CliRun deployment = run(person, u"deploy --yes"_s);
        const bool mayBeRefused =
            setting.needsPassword && value != setting.values.first() && person == Person::Colleague;
        if (mayBeRefused && deployment.exitCode == ExitUsage &&
            deployment.err.contains("mysql.password is missing"))
            m_plan = before;
        else
            QVERIFY2(deployment.exitCode == ExitDone,
                     (deployment.err + deployment.out).constData());
        QVERIFY2(!deployment.err.contains("password changes") &&
                     !deployment.err.contains("overwrites"),
                 deployment.err.constData());
        const test::CliRun diff =
            run(person == Person::Author ? Person::Colleague : Person::Author, u"diff"_s);
        QVERIFY2(diff.exitCode == ExitDone, (diff.err + diff.out).constData());
        verifyNodes();
    }

    static void addTransportRows()
    {
        QTest::addColumn<bool>("isOverSsh");
        QTest::newRow("folders") << false;
        QTest::newRow("ssh") << true;
    }

private slots:
    void initTestCase() { std::ignore = m_network.enterNamespaces(); }
    void cleanup()
    {
        m_java.reset();
        qputenv("PATH", m_searchPath);
    }

    void diff_dry_run_and_deployment_agree_data() { addTransportRows(); }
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
            m_passwords.insert(kPasswords);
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

    void nodes_follow_a_random_sequence_of_plans_data()
    {
        QTest::addColumn<bool>("isOverSsh");
        QTest::addColumn<QString>("product");
        QTest::addColumn<int>("seed");
        QTest::addColumn<int>("stepCount");
        QTest::newRow("folders") << false << u"wso2das-3.1.0"_s << 1 << 6;
        QTest::newRow("ssh") << true << kSamplePackProductId << 2 << 2;
        if (!test::isExhaustiveRun())
            return;
        for (int seed = 10; const ProductProfile &product : builtInProfiles())
            QTest::newRow(qPrintable(product.id)) << false << product.id << ++seed << 30;
        for (const int seed : {3, 4})
            QTest::addRow("ssh %d", seed) << true << kSamplePackProductId << seed << 30;
    }
    void nodes_follow_a_random_sequence_of_plans()
    {
        QFETCH(const bool, isOverSsh);
        QFETCH(const QString, product);
        QFETCH(const int, seed);
        QFETCH(const int, stepCount);
        DAS_RUN_STEP(createCluster(isOverSsh, product));
        QRandomGenerator random(static_cast<quint32>(seed));
        const QList<OptionalSetting> settings = optionalSettings(m_pair->folder.path());
        const auto anyPerson = [&random] {
            return random.bounded(2) == 0 ? Person::Author : Person::Colleague;
        };

        // Each step changes several settings, so that a short run still reaches all of them.
        for (int step = 0; step < stepCount; ++step) {
            if (random.bounded(2) == 0)
                editByHand(random);
            for (const OptionalSetting &other : settings) {
                if (!other.needsPassword && random.bounded(4) == 0)
                    setValueAt(m_plan, other.key,
                               other.values[random.bounded(int(other.values.size()))]);
            }
            const OptionalSetting &setting = settings[random.bounded(int(settings.size()))];
            DAS_RUN_STEP(change(setting, setting.values[random.bounded(int(setting.values.size()))],
                                anyPerson()));
        }
        // In the end, the author sets everything, and a colleague clears it.
        for (const auto &[person, valueIndex] :
             {std::pair(Person::Author, 1), std::pair(Person::Colleague, 0)}) {
            for (const OptionalSetting &setting : settings)
                setValueAt(m_plan, setting.key, setting.values[valueIndex]);
            m_plan.registry.mount = valueIndex == 0 ? std::nullopt : m_plan.registry.mount;
            DAS_RUN_STEP(change(settings.first(), settings.first().values[valueIndex], person));
        }
    }
};

const test::Registration<TestPlanLaw> registration;

} // namespace das::tst_planlaw

#include "tst_planlaw.moc"
