#include "base/plan/planvalues.h"
#include "base/profile/profilecatalog.h"
#include "cli/frame/cli.h"
#include "support/exhaustive.h"
#include "support/planlawfixture.h"
#include "support/scenario.h"
#include "support/testmain.h"

#include <QRandomGenerator>
#include <QTest>

namespace das::tst_planlaw {

namespace {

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
            {u"cluster/timeZone"_s, {QString(), u"UTC"_s, u"Asia/Colombo"_s}},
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

} // namespace

/// Tests the law of a deployment: after one that succeeds, the nodes have what the plan says and
/// nothing else has changed, whoever has deployed it and in whichever way.
class TestPlanLaw : public QObject, private test::PlanLawFixture {
    Q_OBJECT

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
        // No record has a password, so one that leaves an edited file counts as edited.
        const bool mayRemoveEditedPassword =
            setting.needsPassword && std::ranges::any_of(m_edits, [](const auto &edit) {
                return edit.first.endsWith("master-datasources.xml"_L1);
            });
        QVERIFY2(!deployment.err.contains("password changes") &&
                     (mayRemoveEditedPassword || !deployment.err.contains("overwrites")),
                 deployment.err.constData());
        const test::CliRun diff =
            run(person == Person::Author ? Person::Colleague : Person::Author, u"diff"_s);
        QVERIFY2(diff.exitCode == ExitDone, (diff.err + diff.out).constData());
        verifyNodes();
    }

private slots:
    void initTestCase() { std::ignore = m_network.enterNamespaces(); }
    void cleanup() { stopCluster(); }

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
