#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "support/clirun.h"
#include "support/logcluster.h"
#include "support/sanitizers.h"
#include "support/wizarddriver.h"
#include "verify/clusterlogs.h"
#include "verify/logrows.h"
#include "verify/verifypage.h"
#include "widgets/elidedlabel.h"
#include "widgets/issuepanel.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QClipboard>
#include <QDir>
#include <QDragEnterEvent>
#include <QDropEvent>
#include <QLabel>
#include <QMimeData>
#include <QProgressBar>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das {

using test::LogCluster;
using test::WizardDriver;

namespace {

constexpr int kBigLogPieces = DAS_HAS_SANITIZER ? 100 : 1000;
constexpr int kReading = 30000; // ms that a big log may take in a slow build

ClusterPlan planWithoutHomes()
{
    ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
    for (NodePlan &node : plan.nodes)
        node.home.clear();
    return plan;
}

ClusterPlan planIn(const QString &folder)
{
    ClusterPlan plan = planWithoutHomes();
    for (NodePlan &node : plan.nodes)
        node.home = folder + u'/' + node.id;
    return plan;
}

void save(const QString &path, const QByteArray &bytes)
{
    QVERIFY(QDir().mkpath(QFileInfo(path).path()));
    QFile file(path);
    QVERIFY(file.open(QIODevice::WriteOnly));
    QCOMPARE(file.write(bytes), bytes.size());
}

/// The homes of a cluster on this machine, and the wizard on Verify.
class Sample {
public:
    explicit Sample(bool withHomes = true)
        : plan(withHomes ? planIn(m_folder.path()) : planWithoutHomes()),
          cluster(plan),
          driver(plan)
    {
        driver.wizard().resize(1180, 800);
        page()->logs().setPollInterval(50ms);
        driver.session().markVisited(u"next-steps"_s);
        driver.session().markVisited(u"verify"_s);
        QVERIFY(driver.wizard().goToStep(u"verify"_s));
    }

    VerifyPage *page() { return qobject_cast<VerifyPage *>(driver.wizard().page(u"verify"_s)); }
    QString headline() { return driver.find<QLabel>(u"verifyHeadline"_s)->text(); }
    QString summary() { return page()->status().summary; }
    QString path(const QString &name) const { return m_folder.filePath(name); }
    QString logOf(const QString &node) const
    {
        return path(node + u"/repository/logs/wso2carbon.log"_s);
    }
    /// Adds to a log what its node has said since.
    void append(const QString &node)
    {
        QVERIFY(QDir().mkpath(QFileInfo(logOf(node)).path()));
        QFile file(logOf(node));
        QVERIFY(file.open(QIODevice::Append));
        file.write(cluster.log(node).mid(m_written[node]));
        m_written[node] = cluster.log(node).size();
    }
    /// At once: a reading in between would judge some logs without the others.
    void appendAll()
    {
        const bool isFollowing = page()->logs().isFollowing();
        page()->logs().stop();
        for (const NodePlan &node : plan.nodes)
            append(node.id);
        if (isFollowing)
            page()->logs().follow();
    }
    /// All nodes have started, and the page shows it.
    void startAll()
    {
        cluster.startAll();
        appendAll();
        QTRY_COMPARE(headline(), u"All 7 nodes have joined the cluster"_s);
    }

    /// All have started; the log of receiver2 takes a while to read, and nothing was read yet.
    void writeBigLog()
    {
        QVERIFY(driver.wizard().goToStep(u"next-steps"_s));
        cluster.startAll();
        appendAll();
        const QByteArray noise =
            test::logLine(u"2016-09-21 12:00:00,001"_s, u"INFO"_s, u"a.B"_s, u"noise"_s);
        QFile log(logOf(u"receiver2"_s));
        QVERIFY(log.open(QIODevice::Append));
        for (int i = 0; i < kBigLogPieces; ++i)
            log.write(noise.repeated(4000));
        log.close();
        driver.session().start(plan); // what was read is forgotten
        driver.session().markVisited(u"next-steps"_s);
        driver.session().markVisited(u"verify"_s);
    }

    QTableView *table() { return driver.find<QTableView>(u"logsTable"_s); }
    QString cell(int row, LogColumn column)
    {
        return table()->model()->index(row, column).data().toString();
    }
    void select(const QString &node)
    {
        for (int row = 0; row < table()->model()->rowCount(); ++row) {
            if (cell(row, LogNodeColumn) == node)
                table()->selectRow(row);
        }
    }
    /// Title, what to do and place of each cause that is shown.
    QStringList issues()
    {
        QStringList texts;
        for (const auto *panel : page()->findChildren<IssuePanel *>())
            texts.append(panel->accessibleName() + u". "_s + panel->accessibleDescription());
        return texts;
    }
    void drop(const QStringList &files, const QPoint &place)
    {
        QMimeData data;
        QList<QUrl> urls;
        for (const QString &file : files)
            urls.append(QUrl::fromLocalFile(file));
        data.setUrls(urls);
        QDragEnterEvent enter(place, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(page(), &enter);
        QVERIFY(enter.isAccepted());
        QDropEvent event(place, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        QApplication::sendEvent(page(), &event);
    }

private:
    QTemporaryDir m_folder;
    QHash<QString, qsizetype> m_written;

public:
    ClusterPlan plan;
    LogCluster cluster;
    WizardDriver driver;
};

} // namespace

class TestVerifyPage : public QObject {
    Q_OBJECT

private slots:
    void page_is_last_and_always_complete()
    {
        Sample sample;
        QTRY_COMPARE(sample.headline(), u"No node has started"_s);
        QCOMPARE(sample.driver.wizard().stepIds().last(), u"verify"_s);
        QVERIFY(sample.page()->isComplete());
        QVERIFY(sample.driver.find(u"closeButton"_s)->isVisible());
        QVERIFY(sample.driver.find(u"closeButton"_s)->isEnabled());
        QVERIFY(!sample.driver.find(u"nextButton"_s)->isVisible());
    }

    void page_without_logs_explains_what_is_missing()
    {
        Sample sample;
        const QAbstractItemModelTester tester(sample.table()->model());
        QTRY_COMPARE(sample.summary(), u"Not started"_s);
        QCOMPARE(sample.page()->status().state, StepState::NotVisited);
        QCOMPARE(sample.table()->model()->rowCount(), 7);
        QCOMPARE(sample.cell(0, LogStateColumn), u"no log"_s);
        QCOMPARE(sample.cell(0, LogSaysColumn), sample.logOf(u"receiver1"_s));
        QCOMPARE(sample.issues(), QStringList());
        QVERIFY(!sample.driver.find(u"clusterAccess"_s)->isVisible());
        sample.driver.saveScreenshot(u"verify-not-started"_s);

        Sample elsewhere(false);
        QTRY_COMPARE(elsewhere.headline(), u"No logs found"_s);
        QCOMPARE(elsewhere.summary(), u"No log chosen"_s);
        QCOMPARE(elsewhere.cell(0, LogStateColumn), u"no log chosen"_s);
        elsewhere.driver.saveScreenshot(u"verify-no-homes"_s);
    }

    void plan_without_nodes_links_to_the_nodes_page()
    {
        WizardDriver driver(ClusterPlan{});
        driver.session().markVisited(u"verify"_s);
        QVERIFY(driver.wizard().goToStep(u"verify"_s));
        QVERIFY(!driver.find<QPushButton>(u"copyReportButton"_s)->isEnabled());
        QSignalSpy asked(driver.wizard().page(u"verify"_s), &PlanPage::stepRequested);
        driver.click(u"goButton"_s);
        QCOMPARE(asked.size(), 1);
    }

    void status_follows_the_logs_as_they_grow()
    {
        Sample sample;
        const QAbstractItemModelTester tester(sample.table()->model());
        QTRY_COMPARE(sample.headline(), u"No node has started"_s);
        sample.cluster.start(u"receiver1"_s);
        sample.append(u"receiver1"_s);
        QTRY_COMPARE(sample.headline(), u"No nodes have joined yet"_s);
        sample.cluster.start(u"receiver2"_s);
        sample.append(u"receiver1"_s);
        QTRY_COMPARE(sample.summary(), u"2 of 7 joined"_s);
        QCOMPARE(sample.headline(), u"2 of 7 have joined so far"_s);
        QCOMPARE(sample.page()->status().state, StepState::Running);
        QCOMPARE(sample.cell(0, LogStateColumn), u"joined"_s);
        QCOMPARE(sample.cell(0, LogJoinedColumn), u"1 of 6"_s);
        QCOMPARE(sample.cell(1, LogStateColumn), u"no log"_s);
        const QStringList withoutLog = sample.issues().filter(u"no log"_s);
        QCOMPARE(withoutLog.size(), 1);
        QVERIFY(withoutLog.first().startsWith(u"receiver2, analyzer1"_s));
        sample.driver.saveScreenshot(u"verify-starting"_s);
        sample.table()->setFocus();
        QTRY_VERIFY(sample.table()->hasFocus());
        for (const NodePlan &node : sample.plan.nodes.mid(2))
            sample.cluster.start(node.id);
        sample.appendAll();
        QTRY_COMPARE(sample.headline(), u"All 7 nodes have joined the cluster"_s);
        QTRY_COMPARE(sample.summary(), u"7 of 7 joined"_s);
        QVERIFY(sample.table()->hasFocus());
        QCOMPARE(sample.cell(0, LogStateColumn), u"joined"_s);
    }

    void healthy_cluster_is_shown_as_joined()
    {
        Sample sample;
        sample.cluster.startAll();
        sample.appendAll();
        QTRY_COMPARE(sample.page()->status().state, StepState::Complete);
        QCOMPARE(sample.summary(), u"7 of 7 joined"_s);
        QCOMPARE(sample.issues(), QStringList());
        QVERIFY(!sample.driver.wizard().findChild<QWidget *>(u"causesView"_s)->isVisible());
        sample.driver.saveScreenshot(u"verify-joined"_s);
        QVERIFY(sample.driver.find(u"openConsoleButton"_s)->isVisible());
        sample.driver.click(u"copyPublishersButton"_s);
        QVERIFY(QGuiApplication::clipboard()->text().contains("{tcp://"_L1));
        QVERIFY(sample.cell(2, LogSaysColumn).contains(u"Spark master"_s));
    }

    void split_brain_is_reported()
    {
        Sample sample;
        sample.startAll();
        sample.cluster.partitionNetwork({u"analyzer1"_s, u"indexer1"_s});
        sample.appendAll();
        QTRY_COMPARE(sample.headline(), u"The nodes form more than one cluster"_s);
        QCOMPARE(sample.summary(), u"More than one cluster"_s);
        QCOMPARE(sample.page()->status().state, StepState::Error);
        QVERIFY(sample.page()->isComplete());
        QVERIFY(sample.issues().first().contains(u"Split brain"_s));
        sample.driver.saveScreenshot(u"verify-split"_s);
        sample.driver.wizard().resize(1024, 700);
        QTest::qWait(0);
        sample.driver.saveScreenshot(u"verify-split-1024x700"_s);
    }

    void known_error_is_explained_without_the_password()
    {
        Sample sample;
        sample.startAll();
        for (int i = 0; i < 3; ++i)
            sample.cluster.add(u"indexer1"_s, u"ERROR"_s, u"a.B"_s,
                               u"Error in activating analytics data service: password=s3cret"_s);
        sample.append(u"indexer1"_s);
        QTRY_COMPARE(sample.page()->status().state, StepState::Error);
        QVERIFY(sample.headline().startsWith(u"1 error"_s));
        QVERIFY(sample.summary().startsWith(u"1 error"_s));
        QCOMPARE(sample.cell(0, LogNodeColumn), u"indexer1"_s);
        QCOMPARE(sample.issues().size(), 1);
        const QString issue = sample.issues().last();
        QVERIFY2(issue.startsWith(u"indexer1: "_s), qPrintable(issue));
        QVERIFY2(issue.contains(sample.logOf(u"indexer1"_s) + u':'), qPrintable(issue));
        QVERIFY2(issue.contains(u"the first of 3"_s), qPrintable(issue));
        QVERIFY2(!issue.contains(u"s3cret"_s), qPrintable(issue));
        sample.driver.saveScreenshot(u"verify-known-error"_s);
        sample.driver.click(u"copyReportButton"_s);
        QVERIFY(!QGuiApplication::clipboard()->text().contains(u"s3cret"_s));
        QVERIFY(sample.page()->goToNextItem(true));
        QTRY_VERIFY(qobject_cast<IssuePanel *>(QApplication::focusWidget()) != nullptr);
    }

    void report_equals_the_output_of_the_verify_command()
    {
        Sample sample;
        sample.cluster.startAll();
        sample.cluster.kill(u"dashboard"_s);
        sample.appendAll();
        QTRY_COMPARE(sample.summary(), u"1 of 7 missing"_s);
        sample.driver.click(u"copyReportButton"_s);
        QStringList report = QGuiApplication::clipboard()->text().split(u'\n');
        save(sample.path(u"a.dasplan"_s), planToJson(sample.plan));
        const test::CliRun run = test::runCliCommand({u"verify"_s, sample.path(u"a.dasplan"_s)});
        QStringList printed = QString::fromUtf8(run.out + run.err).split(u'\n');
        QCOMPARE_GT(report.size(), 8);
        report.removeAll({});
        printed.removeAll({});
        report.sort();
        printed.sort();
        QCOMPARE(report, printed);

        sample.driver.dialogs().path = sample.path(u"report.txt"_s);
        sample.driver.click(u"saveReportButton"_s);
        QFile saved(sample.path(u"report.txt"_s));
        QVERIFY(saved.open(QIODevice::ReadOnly));
        QCOMPARE(QString::fromUtf8(saved.readAll()), QGuiApplication::clipboard()->text());
        sample.driver.dialogs().path = u"/nowhere/report.txt"_s;
        sample.driver.click(u"saveReportButton"_s);
        QVERIFY(sample.driver.dialogs().shownTexts.last().contains(u"The report was not saved"_s));
    }

    void rotated_and_removed_logs_are_noticed()
    {
        Sample sample;
        sample.startAll();
        const QString log = sample.logOf(u"receiver1"_s);
        QVERIFY(QFile::rename(log, log + u".2016-09-21"_s));
        sample.cluster.add(u"receiver1"_s, u"ERROR"_s, u"a.B"_s, u"after midnight"_s);
        sample.append(u"receiver1"_s);
        QTRY_COMPARE(sample.cell(0, LogStateColumn), u"joined, 1 warning"_s);
        QVERIFY(sample.headline().startsWith(u"All 7 nodes have joined the cluster, 1 warning"_s));
        QCOMPARE(sample.summary(), u"7 of 7 joined"_s); // from the rotated file
        QVERIFY(sample.issues().join(u' ').contains(log + u":1"_s));
        QVERIFY(QFile::remove(log));
        QVERIFY(QFile::remove(log + u".2016-09-21"_s));
        QTRY_COMPARE(sample.cell(0, LogStateColumn), u"no log"_s);
    }

    void chosen_log_overrides_the_log_in_the_home()
    {
        Sample sample;
        sample.startAll();
        const QString other = sample.path(u"other/stopped.log"_s);
        sample.cluster.stop(u"dashboard"_s);
        save(other, sample.cluster.log(u"dashboard"_s));
        sample.driver.dialogs().path = other;
        QVERIFY(!sample.driver.find(u"chooseLogButton"_s)->isEnabled());
        sample.select(u"dashboard"_s);
        sample.driver.click(u"chooseLogButton"_s);
        QTRY_COMPARE(sample.cell(0, LogStateColumn), u"stopped"_s);
        QCOMPARE(sample.driver.find<ElidedLabel>(u"logLabel"_s)->text(), other);
        sample.driver.click(u"homeLogButton"_s);
        QTRY_COMPARE(sample.cell(6, LogStateColumn), u"joined"_s);
        QVERIFY(!sample.driver.find(u"homeLogButton"_s)->isVisible());
        QTest::keyClick(sample.table(), Qt::Key_Space);
        QTRY_COMPARE(sample.driver.find<ElidedLabel>(u"logLabel"_s)->text(), other);
    }

    void dropped_logs_are_assigned_to_nodes_by_path()
    {
        Sample sample(false);
        sample.cluster.startAll();
        QStringList files;
        for (const NodePlan &node : sample.plan.nodes.mid(1)) {
            files.append(sample.path(node.id + u"/wso2carbon.log"_s));
            save(files.last(), sample.cluster.log(node.id));
        }
        files.append(sample.path(u"receiver17.log"_s)); // not receiver1
        save(files.last(), {});
        sample.drop(files, {5, 5});
        QVERIFY(sample.driver.dialogs().shownTexts.join(u' ').contains(u"receiver17.log"_s));
        QTRY_COMPARE(sample.summary(), u"6 of 7 joined"_s); // receiver1 alone logs the others
        QCOMPARE(sample.cell(0, LogStateColumn), u"no log chosen"_s);
        const QString first = sample.path(u"any.log"_s);
        save(first, sample.cluster.log(u"receiver1"_s));
        QTableView *table = sample.table();
        const QRect row = table->visualRect(table->model()->index(0, 0));
        sample.drop({first}, table->viewport()->mapTo(sample.page(), row.center()));
        QTRY_COMPARE(sample.cell(0, LogStateColumn), u"joined"_s);
        QTRY_COMPARE(sample.headline(), u"All 7 nodes have joined the cluster"_s);
    }

    void dropped_plan_is_not_treated_as_a_log()
    {
        Sample sample;
        QMimeData data;
        data.setUrls({QUrl::fromLocalFile(u"/tmp/a.dasplan"_s)});
        QDragEnterEvent enter({5, 5}, Qt::CopyAction, &data, Qt::LeftButton, Qt::NoModifier);
        enter.ignore();
        QApplication::sendEvent(sample.page(), &enter);
        // The window takes it.
        QVERIFY(enter.isAccepted());
    }

    void leaving_the_page_stops_watching_the_logs()
    {
        Sample sample;
        sample.startAll();
        QTRY_VERIFY(sample.page()->logs().watched().contains(sample.logOf(u"receiver1"_s)));
        QSignalSpy changes(&sample.page()->logs(), &ClusterLogs::changed);
        QVERIFY(sample.driver.wizard().goToStep(u"next-steps"_s));
        QTRY_COMPARE(sample.page()->logs().watched(), QStringList());
        QVERIFY(!sample.page()->logs().isFollowing());
        sample.cluster.kill(u"dashboard"_s);
        sample.appendAll();
        QTest::qWait(200); // several times the poll interval
        QCOMPARE(changes.size(), 0);
        QCOMPARE(sample.summary(), u"7 of 7 joined"_s);
        QVERIFY(sample.driver.wizard().goToStep(u"verify"_s));
        QTRY_COMPARE(sample.summary(), u"1 of 7 missing"_s);
    }

    void changed_plan_is_verified_again()
    {
        Sample sample;
        sample.startAll();
        sample.driver.session().update(u"domain"_s,
                                       [](ClusterPlan &plan) { plan.cluster.domain = u"other"_s; });
        QTRY_COMPARE(sample.page()->status().state, StepState::Error);
        QVERIFY(sample.issues().first().contains(u"The cluster domain is"_s));
        sample.driver.session().update(u"removal"_s,
                                       [](ClusterPlan &plan) { plan.nodes.removeLast(); });
        QTRY_COMPARE(sample.table()->model()->rowCount(), 6);
        sample.driver.session().start({});
        QTRY_COMPARE(sample.headline(), u"Nothing to verify"_s);
    }

    void window_stays_responsive_while_a_big_log_is_read()
    {
        Sample sample;
        sample.writeBigLog();
        int turns = 0;
        QTimer timer;
        bool wasTold = false;
        connect(&timer, &QTimer::timeout, this, [&] {
            turns += sample.page()->logs().isReading() ? 1 : 0;
            if (!wasTold && sample.headline() == u"Reading the log of receiver2"_s &&
                sample.driver.find<QProgressBar>(u"verifyProgressBar"_s)->isVisible()) {
                wasTold = true;
                sample.driver.saveScreenshot(u"verify-reading"_s);
            }
        });
        timer.start(1ms);
        QVERIFY(sample.driver.wizard().goToStep(u"verify"_s));
        QTRY_COMPARE_WITH_TIMEOUT(sample.headline(), u"All 7 nodes have joined the cluster"_s,
                                  kReading);
        QCOMPARE_GT(turns, 20);
        QVERIFY(wasTold);
        QVERIFY(!sample.driver.find(u"verifyProgressBar"_s)->isVisible());
    }

    void leaving_the_page_cancels_a_long_read()
    {
        Sample sample;
        sample.writeBigLog();
        QVERIFY(sample.driver.wizard().goToStep(u"verify"_s));
        QVERIFY(sample.page()->logs().isReading());
        QCOMPARE(sample.page()->status().state, StepState::Running);
        QVERIFY(sample.driver.wizard().goToStep(u"next-steps"_s));
        QTRY_VERIFY(!sample.page()->logs().isReading());
        QVERIFY(sample.page()->logs().isUnread());
        QVERIFY(sample.driver.wizard().goToStep(u"verify"_s));
        QTRY_COMPARE_WITH_TIMEOUT(sample.summary(), u"7 of 7 joined"_s, kReading);
    }
};

} // namespace das

QTEST_MAIN(das::TestVerifyPage)

#include "tst_verifypage.moc"
