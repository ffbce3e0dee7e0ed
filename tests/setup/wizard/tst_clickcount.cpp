#include "base/support/fileio.h"
#include "frame/page/planpage.h"
#include "frame/session/connectiontests.h"
#include "setup/change/nodefiles.h"
#include "setup/databases/databasecreation.h"
#include "setup/nodes/nodecolumns.h"
#include "setup/output/zipwriter.h"
#include "setup/prerequisites/databasesql.h"
#include "setup/services/probecatalog.h"
#include "support/resultmacros.h"
#include "support/scenario.h"
#include "support/scriptedprobes.h"
#include "support/simulateduser.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QApplication>
#include <QFileInfo>
#include <QWindow>

using namespace Qt::StringLiterals;

namespace das::tst_clickcount {

using test::kBackgroundWorkTimeoutMs;

/// Counts the clicks with which a new user completes WSO2's second guide, the minimum high
/// availability of Enterprise Integrator, into two unpacked packs. The user clicks each field, and
/// never presses Tab. The clicks within a file dialog are not counted.
///
/// Only the real driver passes the checksum of a download. So the user clicks "Choose files...",
/// which is beside Download, and has the same effect on the plan.
class TestClickCount : public QObject {
    Q_OBJECT

private slots:
    void second_guide_takes_at_most_16_clicks_into_folders_data()
    {
        QTest::addColumn<QString>("stepOfDriver");
        QTest::newRow("driver before the password") << u"host"_s;
        QTest::newRow("driver after the password") << u"password"_s;
        QTest::newRow("driver on Review") << u"review"_s;
    }

    void second_guide_takes_at_most_16_clicks_into_folders()
    {
        QFETCH(const QString, stepOfDriver);
        m_stepOfDriver = stepOfDriver;
        m_clickCount = 0;
        m_haveDatabases = false;
        m_user = std::make_unique<test::SimulatedUser>(ClusterPlan());
        driver().wizard().windowHandle()->installEventFilter(this);
        DAS_RUN_STEP(chooseProduct());
        DAS_RUN_STEP(enterNodes());
        DAS_RUN_STEP(prepareDatabases());
        DAS_RUN_STEP(writeFolders());
        qInfo("%d clicks", m_clickCount);
        QCOMPARE_LE(m_clickCount, 16);
    }

    void cleanup() { m_user.reset(); }

protected:
    bool eventFilter(QObject * /*watched*/, QEvent *event) override
    {
        if (event->type() == QEvent::MouseButtonRelease)
            ++m_clickCount;
        return false;
    }

private:
    test::WizardDriver &driver() { return m_user->driver(); }

    void chooseProduct()
    {
        for (const QString &folder : {u"pack"_s, u"srv/node1"_s, u"srv/node2"_s})
            QVERIFY_OK(test::StandInPack(u"wso2ei-6.1.1"_s).writeTo(m_user->path(folder)));
        driver().wizard().showStartPage();
        m_user->click(u"newClusterButton"_s);
        m_user->type(u"Orders"_s);
        driver().dialogs().path = m_user->path(u"pack"_s);
        m_user->click(u"chooseFolderButton"_s);
        QTRY_COMPARE(m_user->plan().product, u"wso2ei-6.1.1"_s);
        m_user->click(u"minimum-haRadio"_s);
        m_user->advanceToPage(u"nodes"_s);
    }

    void enterNodes()
    {
        m_user->clickCell(driver().find<QAbstractItemView>(u"nodesTable"_s), 0,
                          int(NodeColumn::Address));
        m_user->type(u"192.0.2.[11-12]"_s);
        m_user->press(Qt::Key_Return);
        m_user->advanceToPage(u"databases"_s);
    }

    QList<ProbeTask> simulatedDatabaseTests(const ProbeInput &input) const
    {
        test::FakeCheckResult databases{CheckId::Databases};
        databases.facts.databases.emplace();
        for (const PlannedDatabase &database : plannedDatabases(input.plan)) {
            if (!m_haveDatabases)
                databases.facts.databases->missing.append(database.name);
        }
        const test::FakeCheckResult jdbc{
            .id = CheckId::Driver,
            .facts = {.wasDriverRun = !input.plan.connection().driverJar.isEmpty()}};
        QList<ProbeTask> tasks = probeTasks(input, ServiceId::Databases);
        for (ProbeTask &task : tasks)
            task =
                test::fakeConnectionTest(task.service, task.target, task.where,
                                         {{CheckId::Server}, {CheckId::SignIn}, databases, jdbc});
        return tasks;
    }

    void prepareDatabases()
    {
        driver().session().connectionTests().setTaskFactory(
            [this](const ProbeInput &input) { return simulatedDatabaseTests(input); });
        driver().wizard().findChild<DatabaseCreation *>()->setDatabaseCreator(
            [this](const ProbeInput &, const CancelCheck &, const auto &) {
                m_haveDatabases = true;
                return Result<QStringList>();
            });
        m_user->type(u"192.0.2.53"_s);
        addDriverAt(u"host"_s);
        m_user->click(u"mysqlPasswordEdit"_s);
        m_user->type(u"secret"_s);
        addDriverAt(u"password"_s);
        QTRY_VERIFY(driver().find(u"createDatabasesButton"_s)->isEnabled());
        m_user->click(u"createDatabasesButton"_s);
        QTRY_VERIFY(m_haveDatabases);
        for (const QString &step : {u"deployment-synchronizer"_s, u"security"_s, u"review"_s})
            m_user->advanceToPage(step);
    }

    void addDriverAt(const QString &step)
    {
        if (step != m_stepOfDriver)
            return;
        const auto jar = createZipInMemory({{u"META-INF/MANIFEST.MF"_s, "Manifest-Version: 1.0\n"},
                                            {u"com/mysql/jdbc/Driver.class"_s, "x"}});
        driver().dialogs().path = m_user->path(u"mysql-connector-java-5.1.49.jar"_s);
        QVERIFY_OK(writeFile(driver().dialogs().path, jar.value(), kPublicFileMode));
        QTRY_VERIFY(driver().wizard().currentPage()->findChild<QWidget *>(u"chooseJarsButton"_s));
        m_user->click(u"chooseJarsButton"_s);
        QCOMPARE(m_user->plan().connection().driverJar, driver().dialogs().path);
    }

    void writeFolders()
    {
        addDriverAt(u"review"_s);
        m_user->click(u"homesTargetRadio"_s);
        driver().dialogs().path = m_user->path(u"srv"_s);
        m_user->click(u"chooseParentFolderButton"_s);
        const PlanPage *page = driver().wizard().currentPage();
        QTRY_VERIFY2_WITH_TIMEOUT(!m_user->plan().nodes.last().localFolder.isEmpty() &&
                                      page->isComplete(),
                                  qPrintable(driver().reason()), kBackgroundWorkTimeoutMs);
        // No further click is needed to get the results of the final values.
        const Readiness readiness =
            driver().session().connectionTests().readiness(driver().session().packs());
        QCOMPARE(readiness.rows.first().stateKeyword(), u"ok"_s);
        m_user->click(u"nextButton"_s);
        QTRY_COMPARE_WITH_TIMEOUT(page->nextButtonText(), u"&Open folder"_s,
                                  kBackgroundWorkTimeoutMs);
        QVERIFY(QFileInfo::exists(m_user->path(u"srv/node2/"_s + kRecordPath)));
        // Each question would have cost another click.
        m_clickCount += int(driver().dialogs().shownDialogTexts.filter(u"?"_s).size());
    }

    std::unique_ptr<test::SimulatedUser> m_user;
    QString m_stepOfDriver;
    int m_clickCount = 0;
    std::atomic_bool m_haveDatabases = false;
};

const test::Registration<TestClickCount, QApplication> registration;

} // namespace das::tst_clickcount

#include "tst_clickcount.moc"
