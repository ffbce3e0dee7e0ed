#include "base/plan/planjson.h"
#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/startplan.h"
#include "setup/changes/plannedchanges.h"
#include "setup/databases/databasemodel.h"
#include "setup/eventstore/hostsmodel.h"
#include "setup/nodes/nodecolumns.h"
#include "setup/rules/initialplan.h"
#include "support/clirun.h"
#include "support/fixedbundletime.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/simulateduser.h"
#include "support/testmain.h"

#include <QApplication>
#include <QComboBox>
#include <QLabel>
#include <QSettings>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_walkthrough {

using test::kBackgroundWorkTimeoutMs;
using test::readFilesBelow;
using test::SimulatedUser;

namespace {

const QString kMySqlPassword = u"My5ql-secret"_s;
const QString kSvnPassword = u"Svn-s3cret"_s;

} // namespace

/// A simulated user goes through every page, from an empty wizard to the node bundles. The test
/// functions then check the results.
class TestWalkthrough : public QObject {
    Q_OBJECT

private slots:
    void initTestCase();
    void cleanupTestCase() { m_user.reset(); }
    void sample_plan_can_be_typed_and_bundled();

private:
    void choosePattern();
    void choosePack();
    void fillDatabasesPage();
    void fillEventStorePage();
    void fillNodesPage();
    void enterDeploymentSyncSettings();
    void enterClusterSettings();
    void reviewChanges();
    void createBundles();
    void plan_contains_the_typed_values();
    void bundles_equal_those_from_the_command_line_for_the_saved_plan();
    void going_back_and_forward_keeps_every_input();
    void recovery_file_contains_no_password();

    void advanceToPage(const QString &step);
    void verifyNoPasswordLeaks();

    std::unique_ptr<SimulatedUser> m_user;
    /// The plan that `das-setup sample` wrote, with the absolute path of its product pack.
    const test::FixedBundleTime m_fixedTime;
    ClusterPlan m_samplePlan;
};

void TestWalkthrough::initTestCase()
{
    m_user = std::make_unique<SimulatedUser>(
        createInitialPlan(Pattern::FullyDistributed, kDefaultProductId));
    const QString folder = m_user->path(u"sample"_s);
    QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, folder}).exitCode, 0);
    const Result<QByteArray> bytes = readFile(folder + u"/sample.dasplan"_s);
    QVERIFY_OK(bytes);
    const Result<ClusterPlan> sample = planFromJson(*bytes, folder);
    QVERIFY_OK(sample);
    m_samplePlan = *sample;
    m_samplePlan.name = u"Orders"_s;
    for (NodePlan &node : m_samplePlan.nodes)
        node.database.prepend(u"orders_"_s);
    m_samplePlan.source = folder + u'/' + m_samplePlan.source;
}

void TestWalkthrough::sample_plan_can_be_typed_and_bundled()
{
    DAS_RUN_STEP(choosePattern());
    DAS_RUN_STEP(choosePack());
    DAS_RUN_STEP(fillNodesPage());
    DAS_RUN_STEP(fillDatabasesPage());
    DAS_RUN_STEP(fillEventStorePage());
    DAS_RUN_STEP(enterDeploymentSyncSettings());
    DAS_RUN_STEP(enterClusterSettings());
    DAS_RUN_STEP(reviewChanges());
    DAS_RUN_STEP(createBundles());
    DAS_RUN_STEP(plan_contains_the_typed_values());
    DAS_RUN_STEP(bundles_equal_those_from_the_command_line_for_the_saved_plan());
    DAS_RUN_STEP(going_back_and_forward_keeps_every_input());
    DAS_RUN_STEP(recovery_file_contains_no_password());
}

void TestWalkthrough::plan_contains_the_typed_values()
{
    QCOMPARE(m_user->plan(), m_samplePlan);
}

void TestWalkthrough::recovery_file_contains_no_password()
{
    const auto listJsonDataFiles = [this] {
        return readFilesBelow(m_user->driver().files().path(u"data"_s)).keys().filter(u".json"_s);
    };
    m_user->driver().session().update({}, [](ClusterPlan &plan) { plan.spark.masterCount = 1; });
    QTRY_VERIFY(!listJsonDataFiles().filter(u"recovery-"_s).isEmpty());
    verifyNoPasswordLeaks();
    m_user->driver().session().undoStack().undo();
}

void TestWalkthrough::bundles_equal_those_from_the_command_line_for_the_saved_plan()
{
    const QString savedPlanFile = m_user->path(u"typed.dasplan"_s);
    m_user->driver().dialogs().path = savedPlanFile;
    m_user->press(Qt::Key_S, Qt::ControlModifier | Qt::ShiftModifier);
    const Result<QByteArray> bytes = readFile(savedPlanFile);
    QVERIFY_OK(bytes);
    ClusterPlan savedPlan = m_samplePlan;
    savedPlan.security.adminPasswordExists = savedPlan.security.hasCustomAdminPassword;
    savedPlan.security.clusterPasswordExists = savedPlan.security.hasClusterPassword;
    savedPlan.cluster.exists = true;
    QCOMPARE(*bytes, planToJson(savedPlan));
    QVERIFY(!bytes->contains(kMySqlPassword.toUtf8()) && !bytes->contains(kSvnPassword.toUtf8()));
    verifyNoPasswordLeaks();
    QVERIFY(!readFilesBelow(m_user->driver().files().path(u"settings"_s)).isEmpty());

    qputenv("DAS_SETUP_MYSQL_PASSWORD", kMySqlPassword.toUtf8());
    qputenv("DAS_SETUP_SVN_PASSWORD", kSvnPassword.toUtf8());
    savedPlan.cluster.exists = false; // The wizard has made a first set.
    QVERIFY_OK(writeFile(savedPlanFile, planToJson(savedPlan), kPublicFileMode));
    const test::CliRun run =
        test::runCliCommand({u"bundle"_s, savedPlanFile, u"--out"_s, m_user->path(u"command"_s)});
    QVERIFY2(run.exitCode == 0, run.err.constData());
    const QMap<QString, QByteArray> wizardFiles = readFilesBelow(m_user->path(u"wizard"_s));
    for (const NodePlan &node : std::as_const(m_samplePlan.nodes))
        QVERIFY2(wizardFiles.contains(node.id + u".zip"_s), qPrintable(node.id));
    const QMap<QString, QByteArray> filesCreatedByCli = readFilesBelow(m_user->path(u"command"_s));
    QCOMPARE(wizardFiles.keys(), filesCreatedByCli.keys());
    // Do not compare .das-setup-files, which records the name of the plan file. That name differs,
    // because the wizard created its bundles before the plan was saved.
    for (auto file = wizardFiles.cbegin(); file != wizardFiles.cend(); ++file)
        if (file.key() != ".das-setup-files"_L1)
            QVERIFY2(file.value() == filesCreatedByCli[file.key()], qPrintable(file.key()));
}

void TestWalkthrough::going_back_and_forward_keeps_every_input()
{
    PlanSession &session = m_user->driver().session();
    const Secrets secrets = session.passwords().all();
    const int undoStepCount = session.undoStack().count();
    const QStringList ids = m_user->driver().wizard().stepIds();
    for (qsizetype i = ids.indexOf(u"review"_s); i > 0; --i) {
        QCOMPARE(m_user->driver().step(), ids[i]);
        m_user->press(Qt::Key_Left, Qt::AltModifier);
        QCOMPARE(m_user->plan(), m_samplePlan);
    }
    QCOMPARE(m_user->driver().step(), u"product"_s);
    for (qsizetype i = 1; i <= ids.indexOf(u"review"_s); ++i) {
        m_user->press(Qt::Key_Right, Qt::AltModifier);
        QCOMPARE(m_user->driver().step(), ids[i]);
        QCOMPARE(m_user->plan(), m_samplePlan);
    }
    QCOMPARE(session.passwords().all(), secrets);
    QCOMPARE(session.undoStack().count(), undoStepCount);
}

void TestWalkthrough::choosePattern()
{
    QCOMPARE(m_user->driver().step(), u"product"_s);
    m_user->fill(u"clusterNameEdit"_s, m_samplePlan.name);
    m_user->click(u"minimum-haRadio"_s);
    QCOMPARE(m_user->plan().pattern, Pattern::MinimumHa);
    m_user->click(u"fully-distributedRadio"_s);
    QCOMPARE(m_user->plan().pattern, Pattern::FullyDistributed);
}

void TestWalkthrough::choosePack()
{
    m_user->fill(u"sourceEdit"_s, m_samplePlan.source);
    advanceToPage(u"nodes"_s);
}

void TestWalkthrough::fillDatabasesPage()
{
    m_user->fill(u"mysqlHostEdit"_s, m_samplePlan.connection().host);
    m_user->fill(u"mysqlUserEdit"_s, m_samplePlan.connection().user);
    m_user->fill(u"mysqlPasswordEdit"_s, kMySqlPassword);
    m_user->click(u"showDatabasesButton"_s);
    auto *table = m_user->driver().find<QAbstractItemView>(u"databasesTable"_s);
    const Databases &sampleDatabases = m_samplePlan.databases;
    int row = 0;
    for (const Database &database : {sampleDatabases.users, sampleDatabases.registry,
                                     sampleDatabases.metrics, sampleDatabases.processedData})
        m_user->fillCell(table, row++, DatabaseModel::NameColumn, database.name);
    m_user->clickCell(table, row, DatabaseModel::NameColumn);
    auto *databaseLocationComboBox = table->findChild<QComboBox *>(u"cellChoiceBox"_s);
    QVERIFY(databaseLocationComboBox != nullptr);
    QTRY_VERIFY(databaseLocationComboBox->view()->isVisible());
    QTest::keyClick(databaseLocationComboBox->view(), Qt::Key_Home);
    QTest::keyClick(databaseLocationComboBox->view(), Qt::Key_Return);
    advanceToPage(u"event-store"_s);
}

void TestWalkthrough::fillEventStorePage()
{
    const EventStorePlan &store = m_samplePlan.eventStore;
    m_user->fill(u"zookeeperQuorumEdit"_s, store.zookeeperQuorum.join(u", "_s));
    if (!m_user->driver().find(u"hbaseMasterEdit"_s)->isVisible())
        m_user->click(u"advancedButton"_s);
    m_user->fill(u"hbaseMasterEdit"_s, store.hbaseMaster);
    m_user->fill(u"hdfsEdit"_s, store.hdfs);
    m_user->fill(u"dfsDataDirEdit"_s, store.dfsDataDir);
    m_user->clickCell(m_user->driver().find<QAbstractItemView>(u"hostsTable"_s), 0,
                      HostsModel::AddressColumn);
    for (const HostEntry &host : m_samplePlan.hosts) {
        m_user->type(host.address);
        m_user->press(Qt::Key_Return);
    }
    QCOMPARE(m_user->plan().hosts, m_samplePlan.hosts);
    advanceToPage(u"deployment-synchronizer"_s);
}

void TestWalkthrough::fillNodesPage()
{
    auto *table = m_user->driver().find<QAbstractItemView>(u"nodesTable"_s);
    m_user->clickCell(table, 0, int(NodeColumn::Address));
    for (const NodePlan &node : m_samplePlan.nodes) {
        m_user->type(node.ip);
        m_user->press(Qt::Key_Return);
    }
    // A change of the model, such as a new issue, must not discard the selection in an open editor.
    const QModelIndex address = table->model()->index(0, int(NodeColumn::Address));
    table->setCurrentIndex(address);
    table->edit(address);
    const auto *editor = qobject_cast<QLineEdit *>(table->indexWidget(address));
    QVERIFY(editor != nullptr && editor->hasSelectedText());
    emit table->model()->dataChanged(address, address);
    QCOMPARE(editor->selectedText(), m_samplePlan.nodes[0].ip);
    m_user->press(Qt::Key_Escape);
    for (int row = 0; row < m_samplePlan.nodes.size(); ++row) {
        m_user->clickCell(table, row, int(NodeColumn::Home));
        m_user->type(m_samplePlan.nodes[row].home);
        m_user->press(Qt::Key_Return);
    }
    m_user->click(u"nodeColumnsButton"_s);
    for (int row = 0; row < m_samplePlan.nodes.size(); ++row) {
        const NodePlan &node = m_samplePlan.nodes[row];
        m_user->clickCell(table, row, int(NodeColumn::HostName));
        m_user->type(node.hostName);
        m_user->press(Qt::Key_Tab);
        m_user->type(node.managementHostName);
        m_user->press(Qt::Key_Return);
    }
    advanceToPage(u"databases"_s);
}

void TestWalkthrough::enterDeploymentSyncSettings()
{
    const DeploymentSyncPlan &sync = m_samplePlan.deploymentSync;
    m_user->fill(u"svnUrlEdit"_s, sync.url);
    m_user->fill(u"svnUserEdit"_s, sync.user);
    m_user->fill(u"svnPasswordEdit"_s, kSvnPassword);
    QCOMPARE(m_user->plan().deploymentSync, sync);
}

void TestWalkthrough::enterClusterSettings()
{
    m_user->driver().wizard().goToField(u"cluster/domain"_s);
    m_user->fill(u"clusterDomainEdit"_s, m_samplePlan.cluster.domain);
    m_user->fill(u"sparkMasterCountEdit"_s, QString::number(m_samplePlan.spark.masterCount));
    m_user->fill(u"sparkSymbolicLinkEdit"_s, m_samplePlan.spark.symbolicLink);
    QVERIFY(m_user->driver().wizard().goToStep(u"security"_s));
    advanceToPage(u"review"_s);
}

void TestWalkthrough::reviewChanges()
{
    m_user->driver().showTab(ReviewTab::Drawing);
    QVERIFY(m_user->driver().find(u"topologyView"_s)->isVisible());
    QTRY_VERIFY_WITH_TIMEOUT(hasKeystoreFile(m_user->plan()), kBackgroundWorkTimeoutMs);
    m_samplePlan.security.keystore = m_user->plan().security.keystore;
    const PlannedChanges &changes = m_user->driver().plannedChanges();
    QTRY_COMPARE_WITH_TIMEOUT(changes.state(), PlannedChanges::State::Ready,
                              kBackgroundWorkTimeoutMs);
    QVERIFY(namesOf(changes.review().passwords, Password::State::Missing).isEmpty());
    QCOMPARE(changes.diffs().nodes.size(), m_samplePlan.nodes.size());
}

void TestWalkthrough::createBundles()
{
    // Background work can refresh the page just after the user has selected the proposed folder.
    auto *folderEdit = m_user->driver().find<QLineEdit>(u"writeFolderEdit"_s);
    folderEdit->selectAll();
    m_user->driver().wizard().page(u"review"_s)->reload();
    QVERIFY(folderEdit->hasSelectedText());
    m_user->fill(u"writeFolderEdit"_s, m_user->path(u"wizard"_s));
    QTRY_VERIFY2_WITH_TIMEOUT(m_user->driver().isNextEnabled(),
                              qPrintable(m_user->driver().reason()), kBackgroundWorkTimeoutMs);
    m_user->click(u"nextButton"_s); // It reads "Create 7 bundles anyway", for lack of a driver.
    QTRY_COMPARE_WITH_TIMEOUT(m_user->driver().headline(),
                              u"The files were written, but 1 error remains"_s,
                              kBackgroundWorkTimeoutMs);
}

void TestWalkthrough::advanceToPage(const QString &step)
{
    m_user->advanceToPage(step);
    verifyNoPasswordLeaks();
}

/// Verifies that no password appears in a window title, or in a settings, data or recovery file.
void TestWalkthrough::verifyNoPasswordLeaks()
{
    QSettings().sync();
    QStringList texts;
    for (const QWidget *window : QApplication::topLevelWidgets())
        texts.append(window->windowTitle());
    const QMap<QString, QByteArray> files = readFilesBelow(m_user->driver().files().path(u"."_s));
    for (const QByteArray &bytes : files)
        texts.append(QString::fromLatin1(bytes));
    for (const QString &text : std::as_const(texts))
        QVERIFY2(!text.contains(kMySqlPassword) && !text.contains(kSvnPassword), qPrintable(text));
}

const test::Registration<TestWalkthrough, QApplication> registration;

} // namespace das::tst_walkthrough

#include "tst_walkthrough.moc"
