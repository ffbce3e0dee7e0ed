#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/connectiontests.h"
#include "frame/session/sessioninput.h"
#include "operate/rollout/deployonhosts.h"
#include "setup/nodes/nodecolumns.h"
#include "setup/run/deployment.h"
#include "setup/services/probecatalog.h"
#include "support/networksandbox.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/simulateduser.h"
#include "support/standinjava.h"
#include "support/testmain.h"

#include <QAbstractButton>
#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QTableView>

using namespace Qt::StringLiterals;

namespace das::tst_pictures {

/// Enters the seven nodes of WSO2's first guide as a new user would, and saves a screenshot of each
/// page for packaging/pictures.sh. pictures.py provides the services and the files that it names.
class Pictures : public QObject {
    Q_OBJECT

    test::SimulatedUser m_user{ClusterPlan()};
    test::StandInJava m_java;

    test::WizardDriver &driver() { return m_user.driver(); }
    ConnectionTests &connectionTests() { return driver().session().connectionTests(); }

private slots:
    void initTestCase()
    {
        qputenv("USER", "wso2");
        qputenv("HOME", "/srv/admin");
        qputenv("XDG_DATA_HOME", "/srv/admin/.local/share");
        connectionTests().setTaskFactory([](const ProbeInput &input) { return probeTasks(input); });
        driver().wizard().resize(1366, 800);
        QVERIFY(QDir().mkpath(u"screenshots"_s));
    }

    void cleanup() { driver().saveScreenshot(u"pictures-end"_s); }

    void seven_nodes_pass_all_tests_and_become_bundles()
    {
        DAS_RUN_STEP(chooseProduct());
        DAS_RUN_STEP(enterNodes());
        DAS_RUN_STEP(createDatabases());
        DAS_RUN_STEP(enterEventStore());
        DAS_RUN_STEP(enterRepository());
        DAS_RUN_STEP(createBundles());
        DAS_RUN_STEP(watchStandInServers());
    }

private:
    /// Waits until the current page is green, saves its screenshot, and continues to `nextStep`.
    void finishPage(const QString &nextStep)
    {
        const auto isGreen = [this] {
            // Only the hosts file of this computer has the names of the services.
            auto *offer = driver().wizard().currentPage()->findChild<QAbstractButton *>(
                u"connectionFixButton"_s);
            if (offer != nullptr && offer->isVisible())
                offer->click();
            const State state = driver().wizard().currentPage()->status().state;
            if (state == State::Error) // On a busy computer, a service can respond too late.
                connectionTests().startMissing();
            return state == State::Passed && connectionTests().counts().runningCount == 0;
        };
        QVERIFY2(QTest::qWaitFor(isGreen, test::kBackgroundWorkTimeoutMs),
                 qPrintable(driver().detail()));
        takePicture(driver().step());
        m_user.advanceToPage(nextStep);
    }

    /// Saves a screenshot of the window, or of its `part`, without a focus or a selection.
    void takePicture(const QString &name, QWidget *part = nullptr)
    {
        if (QWidget *field = QApplication::focusWidget())
            field->clearFocus();
        for (QTableView *table : driver().wizard().findChildren<QTableView *>())
            table->clearSelection();
        QTest::qWait(1000); // The window shows some changes after a short delay.
        QWidget *shown = part != nullptr ? part : &driver().wizard();
        QVERIFY(shown->grab().save(u"screenshots/pictures-%1.png"_s.arg(name)));
    }

    void chooseProduct()
    {
        driver().wizard().showStartPage();
        takePicture(u"start"_s);
        m_user.click(u"newClusterButton"_s);
        m_user.type(u"Orders"_s);
        m_user.fill(u"sourceEdit"_s, QDir::home().filePath(u"wso2das-3.0.0.zip"_s));
        QTRY_COMPARE(m_user.plan().product, u"wso2das-3.0.0"_s);
        finishPage(u"nodes"_s);
    }

    void enterNodes()
    {
        m_user.clickCell(driver().find<QAbstractItemView>(u"nodesTable"_s), 0,
                         int(NodeColumn::Address));
        m_user.type(u"10.20.0.[11-17]"_s);
        m_user.press(Qt::Key_Return);
        finishPage(u"databases"_s);
    }

    void createDatabases()
    {
        m_user.fill(u"mysqlHostEdit"_s, u"db.example.com"_s);
        m_user.fill(u"mysqlUserEdit"_s, u"wso2"_s);
        m_user.fill(u"mysqlPasswordEdit"_s, u"pictures"_s);
        QTRY_VERIFY(driver().find(u"createDatabasesButton"_s)->isEnabled());
        m_user.click(u"createDatabasesButton"_s);
        finishPage(u"event-store"_s);
    }

    void enterEventStore()
    {
        QApplication::clipboard()->setText(u"10.20.0.31 hadoop1.example.com\n"
                                           "10.20.0.32 hadoop2.example.com\n"
                                           "10.20.0.33 hadoop3.example.com"_s);
        m_user.press(Qt::Key_V, Qt::ControlModifier);
        m_user.fill(u"zookeeperQuorumEdit"_s, u"hadoop[1-3].example.com"_s);
        m_user.fill(u"hdfsEdit"_s, u"hdfs://hadoop1.example.com:9000"_s);
        finishPage(u"deployment-synchronizer"_s);
    }

    void enterRepository()
    {
        m_user.fill(u"svnUrlEdit"_s, u"svn://repo.example.com/das"_s);
        m_user.fill(u"svnUserEdit"_s, u"das"_s);
        m_user.fill(u"svnPasswordEdit"_s, u"for <the> repository"_s);
        DAS_RUN_STEP(finishPage(u"security"_s));
        finishPage(u"review"_s);
    }

    void createBundles()
    {
        DAS_RUN_STEP(driver().waitForDetail(u"5 services respond"_s));
        QTRY_VERIFY(driver().isNextEnabled() && connectionTests().counts().runningCount == 0);
        takePicture(u"review"_s);
        QCOMPARE(errorAndWarningCountText(countIssues(driver().session().issues().all())),
                 QString());
        driver().showTab(ReviewTab::Network);
        const QSize size = driver().wizard().size();
        driver().wizard().resize(size + QSize(120, 200)); // The whole network is to be seen.
        takePicture(u"network"_s);
        driver().wizard().resize(size);
        driver().showTab(ReviewTab::Files);
        takePicture(u"files"_s);
        driver().next();
        QTRY_COMPARE(driver().headline(), u"7 bundles are ready to hand over"_s);
        takePicture(u"bundles"_s);
    }

    /// Turns this computer into the host of all nodes, and starts a stand-in server for each.
    void watchStandInServers()
    {
        qputenv("JAVA_HOME", m_java.home().toUtf8());
        driver().session().update({}, [](ClusterPlan &plan) {
            for (NodePlan &node : plan.nodes)
                node.home = u"/srv/wso2/"_s + node.id;
        });
        for (const NodePlan &node : m_user.plan().nodes)
            QVERIFY(test::NetworkSandbox::addLoopbackAddress(node.ip.toLatin1()));
        const DeploymentInput input = deploymentInputFromSession(driver().session());
        const Result<DeploymentResult> deployment = deployInFolders(input, {});
        QVERIFY_OK(deployment);
        QVERIFY2(deployment->outcome.isComplete(), qPrintable(deployment->outcome.cause));
        QVERIFY_OK(operateHosts(input, HostOperation::Start, {.isLocal = true}));
        // Only one analyzer leads Spark, but every stand-in server logs that it does.
        const QString log = u"/srv/wso2/analyzer2/repository/logs/wso2carbon.log"_s;
        QVERIFY_OK(writeFile(log, readFile(log).value().replace("Started Spark CLIENT", "-"),
                             kPublicFileMode));
        // With this password, the page would ask for the REST API, which the stand-ins lack.
        driver().session().passwords().set(kAdminPasswordName, {});
        driver().wizard().goToStep(u"cluster"_s);
        QTRY_COMPARE(driver().headline(), u"The cluster works"_s);
        // The other pages now warn about the stand-ins, so the picture omits their list.
        takePicture(u"cluster"_s, driver().wizard().currentPage());
    }
};

const test::Registration<Pictures, QApplication> registration;

} // namespace das::tst_pictures

#include "tst_pictures.moc"
