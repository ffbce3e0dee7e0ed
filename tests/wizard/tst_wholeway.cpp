#include "databases/databasemodel.h"
#include "nodes/nodecolumns.h"
#include "plan/planjson.h"
#include "review/plannedchanges.h"
#include "session/startplan.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"

#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QSettings>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

using test::kBackgroundWorkTimeoutMs;
using test::readFilesBelow;
using test::SimulatedUser;

namespace {

const QString kMySqlPassword = u"My5ql-secret"_s;
const QString kSvnPassword = u"Svn-s3cret"_s;

} // namespace

/// One person goes the whole way, from the empty wizard to the bundles; then it is looked at what
/// came out.
class WholeWayTest : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void cleanupTestCase() { m_person.reset(); }
    void plan_contains_the_typed_values();
    void bundles_equal_those_from_the_command_line_for_the_saved_plan();
    void going_back_and_forward_keeps_every_input();
    void recovery_file_contains_no_password();

private:
    void choosePattern();
    void choosePack();
    void enterDatabases();
    void enterEventStore();
    void enterNodes();
    void enterSynchronizer();
    void enterCluster();
    void review();
    void writeBundles();
    void advanceToPage(const QString &step);
    void lookForPasswords();

    std::unique_ptr<SimulatedUser> m_person;
    ClusterPlan m_sample; ///< what `das-setup sample` wrote, with the place of its pack
};

void WholeWayTest::initTestCase()
{
    m_person = std::make_unique<SimulatedUser>(
        createInitialPlan(Pattern::FullyDistributed, defaultProductId()));
    const QString folder = m_person->path(u"sample"_s);
    QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, folder}).exitCode, 0);
    const Result<QByteArray> bytes = readFile(folder + u"/sample.dasplan"_s);
    QVERIFY_OK(bytes);
    const Result<ClusterPlan> sample = planFromJson(*bytes, folder);
    QVERIFY_OK(sample);
    m_sample = *sample;
    m_sample.name = u"Orders"_s;
    m_sample.source = folder + u'/' + m_sample.source;
    for (const auto step :
         {&WholeWayTest::choosePattern, &WholeWayTest::choosePack, &WholeWayTest::enterNodes,
          &WholeWayTest::enterDatabases, &WholeWayTest::enterEventStore,
          &WholeWayTest::enterSynchronizer, &WholeWayTest::enterCluster, &WholeWayTest::review,
          &WholeWayTest::writeBundles}) {
        (this->*step)();
        if (QTest::currentTestFailed())
            return;
    }
}

void WholeWayTest::plan_contains_the_typed_values()
{
    QCOMPARE(m_person->plan(), m_sample);
}

void WholeWayTest::recovery_file_contains_no_password()
{
    const auto recoveries = [this] {
        return readFilesBelow(m_person->driver().files().path(u"data"_s)).keys().filter(u".json"_s);
    };
    m_person->driver().session().update({}, [](ClusterPlan &plan) { plan.spark.masterCount = 1; });
    QTRY_VERIFY(!recoveries().filter(u"recovery-"_s).isEmpty());
    lookForPasswords();
    m_person->driver().session().undoStack().undo();
}

void WholeWayTest::bundles_equal_those_from_the_command_line_for_the_saved_plan()
{
    const QString saved = m_person->path(u"typed.dasplan"_s);
    m_person->driver().dialogs().path = saved;
    m_person->press(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
    const Result<QByteArray> bytes = readFile(saved);
    QVERIFY_OK(bytes);
    QCOMPARE(*bytes, planToJson(m_sample));
    QVERIFY(!bytes->contains(kMySqlPassword.toUtf8()) && !bytes->contains(kSvnPassword.toUtf8()));
    lookForPasswords();
    QVERIFY(!readFilesBelow(m_person->driver().files().path(u"settings"_s)).isEmpty());

    qputenv("DAS_SETUP_MYSQL_PASSWORD", kMySqlPassword.toUtf8());
    qputenv("DAS_SETUP_SVN_PASSWORD", kSvnPassword.toUtf8());
    const test::CliRun run =
        test::runCliCommand({u"bundle"_s, saved, u"--out"_s, m_person->path(u"command"_s)});
    QVERIFY2(run.exitCode == 0, run.err.constData());
    const QMap<QString, QByteArray> written = readFilesBelow(m_person->path(u"wizard"_s));
    for (const NodePlan &node : std::as_const(m_sample.nodes))
        QVERIFY2(written.contains(node.id + u".zip"_s), qPrintable(node.id));
    const QMap<QString, QByteArray> expected = readFilesBelow(m_person->path(u"command"_s));
    QCOMPARE(written.keys(), expected.keys());
    for (auto file = written.cbegin(); file != written.cend(); ++file)
        if (file.key() != ".das-setup-files"_L1) // names the plan's file, which was saved later
            QVERIFY2(file.value() == expected[file.key()], qPrintable(file.key()));
}

void WholeWayTest::going_back_and_forward_keeps_every_input()
{
    PlanSession &session = m_person->driver().session();
    const Secrets secrets = session.secrets();
    const int steps = session.undoStack().count();
    const QStringList ids = m_person->driver().wizard().stepIds();
    for (qsizetype i = ids.size() - 1; i > 0; --i) {
        QCOMPARE(m_person->driver().step(), ids[i]);
        m_person->click(u"backButton"_s);
        QCOMPARE(m_person->plan(), m_sample);
    }
    QCOMPARE(m_person->driver().step(), u"start"_s);
    for (qsizetype i = 1; i < ids.size(); ++i) {
        advanceToPage(ids[i]);
        if (QTest::currentTestFailed())
            return;
        QCOMPARE(m_person->plan(), m_sample);
    }
    QCOMPARE(session.secrets(), secrets);
    QCOMPARE(session.undoStack().count(), steps);
}

void WholeWayTest::choosePattern()
{
    QCOMPARE(m_person->driver().step(), u"start"_s);
    m_person->fill(u"clusterNameEdit"_s, m_sample.name);
    m_person->click(u"minimum-haRadio"_s);
    QCOMPARE(m_person->plan().pattern, Pattern::MinimumHa);
    m_person->click(u"fully-distributedRadio"_s);
    QCOMPARE(m_person->plan().pattern, Pattern::FullyDistributed);
}

void WholeWayTest::choosePack()
{
    m_person->fill(u"sourceEdit"_s, m_sample.source);
    advanceToPage(u"nodes"_s);
}

void WholeWayTest::enterDatabases()
{
    m_person->fill(u"mysqlHostEdit"_s, m_sample.connection().host);
    m_person->fill(u"mysqlUserEdit"_s, m_sample.connection().user);
    m_person->fill(u"mysqlPasswordEdit"_s, kMySqlPassword);
    auto *table = m_person->driver().find<QAbstractItemView>(u"databasesTable"_s);
    const Databases &names = m_sample.databases;
    int row = 0;
    for (const Database &database :
         {names.users, names.registry, names.metrics, names.processedData})
        m_person->fillCell(table, row++, DatabaseModel::NameColumn, database.name);
    m_person->clickCell(table, row, DatabaseModel::NameColumn);
    auto *places = table->findChild<QComboBox *>(u"cellChoiceBox"_s);
    QVERIFY(places != nullptr);
    QTRY_VERIFY(places->view()->isVisible());
    QTest::keyClick(places->view(), Qt::Key_Home);
    QTest::keyClick(places->view(), Qt::Key_Return);
    advanceToPage(u"event-store"_s);
}

void WholeWayTest::enterEventStore()
{
    const EventStorePlan &store = m_sample.eventStore;
    m_person->fill(u"zookeeperQuorumEdit"_s, store.zookeeperQuorum.join(u", "_s));
    m_person->fill(u"zookeeperPortEdit"_s, QString::number(store.zookeeperPort));
    if (!m_person->driver().find(u"hbaseMasterEdit"_s)->isVisible())
        m_person->click(u"advancedButton"_s);
    m_person->fill(u"hbaseMasterEdit"_s, store.hbaseMaster);
    m_person->fill(u"hdfsEdit"_s, store.hdfs);
    m_person->fill(u"dfsDataDirEdit"_s, store.dfsDataDir);
    for (const HostEntry &host : m_sample.hosts) {
        m_person->click(u"addHostButton"_s);
        m_person->type(host.name);
        m_person->press(Qt::Key_Tab);
        m_person->type(host.address);
        m_person->press(Qt::Key_Return);
    }
    QCOMPARE(m_person->plan().hosts, m_sample.hosts);
    advanceToPage(u"deployment-synchronizer"_s);
}

void WholeWayTest::enterNodes()
{
    auto *table = m_person->driver().find<QAbstractItemView>(u"nodesTable"_s);
    m_person->clickCell(table, 0, int(NodeColumn::Address));
    for (const NodePlan &node : m_sample.nodes) {
        m_person->type(node.ip);
        m_person->press(Qt::Key_Return);
    }
    m_person->clickTab(m_person->driver().find<QTabBar>(u"nodesViewTabs"_s), 1);
    for (int row = 0; row < m_sample.nodes.size(); ++row) {
        const NodePlan &node = m_sample.nodes[row];
        m_person->clickCell(table, row, int(NodeColumn::HostName));
        m_person->type(node.hostName);
        m_person->press(Qt::Key_Tab);
        m_person->type(node.managementHostName);
        m_person->press(Qt::Key_Tab);
        m_person->type(node.home);
        m_person->press(Qt::Key_Return);
    }
    advanceToPage(u"databases"_s);
}

void WholeWayTest::enterSynchronizer()
{
    const DeploymentSyncPlan &sync = m_sample.deploymentSync;
    m_person->fill(u"svnUrlEdit"_s, sync.url);
    m_person->fill(u"svnUserEdit"_s, sync.user);
    m_person->fill(u"svnPasswordEdit"_s, kSvnPassword);
    QCOMPARE(m_person->plan().deploymentSync, sync);
}

void WholeWayTest::enterCluster()
{
    m_person->driver().wizard().goToField(u"cluster/domain"_s);
    m_person->fill(u"clusterDomainEdit"_s, m_sample.cluster.domain);
    m_person->fill(u"sparkMasterCountEdit"_s, QString::number(m_sample.spark.masterCount));
    m_person->fill(u"sparkSymbolicLinkEdit"_s, m_sample.spark.symbolicLink);
    QVERIFY(m_person->driver().wizard().goToStep(u"deployment-synchronizer"_s));
    advanceToPage(u"review"_s);
}

void WholeWayTest::review()
{
    QVERIFY(m_person->driver().find(u"topologyView"_s)->isVisible());
    QTRY_VERIFY_WITH_TIMEOUT(hasKeystoreFile(m_person->plan()), kBackgroundWorkTimeoutMs);
    m_sample.security.keystore = m_person->plan().security.keystore;
    const PlannedChanges &changes = PlannedChanges::of(m_person->driver().session());
    QTRY_COMPARE_WITH_TIMEOUT(changes.state(), PlannedChanges::State::Ready,
                              kBackgroundWorkTimeoutMs);
    QVERIFY(changes.preview().passwords.missing.isEmpty());
    QCOMPARE(changes.preview().nodes.size(), m_sample.nodes.size());
    advanceToPage(u"write"_s);
}

void WholeWayTest::writeBundles()
{
    m_person->fill(u"writeFolderEdit"_s, m_person->path(u"wizard"_s));
    QTRY_VERIFY2_WITH_TIMEOUT(m_person->driver().isNextEnabled(),
                              qPrintable(m_person->driver().reason()), kBackgroundWorkTimeoutMs);
    m_person->click(u"nextButton"_s); // "Create 7 bundles"
    QTRY_COMPARE_WITH_TIMEOUT(m_person->driver().find<QLabel>(u"writeHeadline"_s)->text(),
                              u"7 bundles created"_s, kBackgroundWorkTimeoutMs);
    advanceToPage(u"cluster"_s);
}

void WholeWayTest::advanceToPage(const QString &step)
{
    m_person->advanceToPage(step);
    lookForPasswords();
}

/// In titles, and in every file of the settings and of the program's data, recovery included.
void WholeWayTest::lookForPasswords()
{
    QSettings().sync();
    QStringList texts;
    for (const QWidget *window : QApplication::topLevelWidgets())
        texts.append(window->windowTitle());
    const QMap<QString, QByteArray> files = readFilesBelow(m_person->driver().files().path(u"."_s));
    for (const QByteArray &bytes : files)
        texts.append(QString::fromLatin1(bytes));
    for (const QString &text : std::as_const(texts))
        QVERIFY2(!text.contains(kMySqlPassword) && !text.contains(kSvnPassword), qPrintable(text));
}

} // namespace das

QTEST_MAIN(das::WholeWayTest)

#include "tst_wholeway.moc"
