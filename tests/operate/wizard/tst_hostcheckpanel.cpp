#include "base/plan/sampleplan.h"
#include "frame/page/planpage.h"
#include "operate/ssh/checkednodespage.h"
#include "operate/ssh/nodecheck.h"
#include "setup/nodes/nodetable.h"
#include "setup/nodes/nodetablemodel.h"
#include "setup/output/nodescript.h"
#include "support/clirun.h"
#include "support/fakenodes.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"
#include "support/testmain.h"

#include <QApplication>
#include <QLineEdit>

using namespace Qt::StringLiterals;

namespace das::tst_hostcheckpanel {

/// Checks the hosts on the Nodes page.
class TestHostCheckPanel : public QObject {
    Q_OBJECT

private slots:
    void init()
    {
        m_driver = std::make_unique<test::WizardDriver>(
            samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s));
        QVERIFY(m_driver->wizard().goToStep(u"nodes"_s));
    }
    void cleanup() { m_driver.reset(); }

    void ssh_is_one_closed_line_until_it_is_used()
    {
        const test::FakeNodes hosts;
        const auto isColumnShown = [this] {
            return !m_driver->find<NodeTable>(u"nodesTable"_s)
                        ->isColumnHidden(int(NodeColumn::HostCheck));
        };
        const QWidget *userField = m_driver->find(u"sshUserEdit"_s);
        m_driver->saveScreenshot(u"nodes-without-ssh"_s);
        QVERIFY(m_driver->find(u"sshSectionButton"_s)->isVisible());
        QVERIFY(!userField->isVisible() && !isColumnShown());

        openSampleCluster();
        QVERIFY(userField->isVisible() && !isColumnShown());
        clickAndWaitForHostCheck(u"checkHostsButton"_s);
        m_driver->fill(u"sshUserEdit"_s, u"admin"_s);
        QVERIFY(isColumnShown());

        ClusterPlan other = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        m_driver->session().start(other);
        QVERIFY(!userField->isVisible() && !isColumnShown());
        other.ssh.user = u"admin"_s;
        m_driver->session().start(other);
        QVERIFY(userField->isVisible());
    }

    void host_check_shows_all_obstacles_at_once()
    {
        const test::FakeNodes hosts;
        openSampleCluster();
        const QList<NodePlan> nodes = plan().nodes;
        hosts.setSshError(nodes[0].ip, "me@host: Permission denied (publickey).");
        for (const int index : {1, 2})
            hosts.setCommandFailure(
                nodes[index].ip, u"check"_s,
                "failed=\002%1 is version %2, but the server needs %3\t/usr/bin/java\t17\t"
                "\002%1 or %2\t1.7\t1.8\003\003: \002set javaHome in the plan to %1, which has a "
                "suitable version\t/opt/jdk8\003 [other-java]\nsuitable_java=/opt/jdk8\n"
                "failed=\002%1 may not create %2: choose another installation folder, or enter the "
                "user who runs the servers, so that sudo is used\tme\t/opt/das\003 "
                "[uncreatable-folder]");
        hosts.setCheckOutput(nodes[5].ip,
                             "warning=\002this user can open only %1 files: increase nofile to "
                             "4096 or more in /etc/security/limits.conf\t1024\003 [open-files]\n");
        clickAndWaitForHostCheck(u"checkHostsButton"_s);
        m_driver->saveScreenshot(u"nodes-obstacles"_s);
        QCOMPARE(hostRowTitles(),
                 QStringList({u"receiver1: Cannot sign in"_s,
                              u"receiver2, analyzer1: Java is not suitable"_s,
                              u"receiver2, analyzer1: Folder is not writable"_s,
                              u"4 hosts are ready"_s, u"indexer2: Limit of open files is low"_s}));
        QVERIFY2(hostRows()[0].detail.contains("Enter the SSH user"_L1),
                 qPrintable(hostRows()[0].detail));
        QCOMPARE(hostRows()[1].detail,
                 u"/usr/bin/java is version 17, but the server needs 1.7 or 1.8. "
                 "A suitable JDK is in /opt/jdk8."_s);
        QCOMPARE(hostState(0), u"Cannot sign in"_s);
        QCOMPARE(hostState(3), u"Ready"_s);
        QCOMPARE(hostState(5), u"Limit of open files is low"_s);
        QCOMPARE(m_driver->wizard().currentPage()->status().state, State::Error);
        QVERIFY(m_driver->isNextEnabled()); // Bundles need no access to the hosts.
        hostRows()[0].actions.first().trigger();
        QVERIFY(m_driver->find(u"sshUserEdit"_s)->hasFocus());
        hostRows()[2].actions.first().trigger();
        QVERIFY(m_driver->find(u"sshOwnerEdit"_s)->hasFocus());

        hosts.setSshError(nodes[0].ip, "ssh: connect to host 10.0.0.1 port 22: Connection refused");
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_T, Qt::ControlModifier);
        QTRY_VERIFY2_WITH_TIMEOUT(hostRows()[0].detail.contains("SSH port"_L1),
                                  qPrintable(hostRows()[0].detail), test::kBackgroundWorkTimeoutMs);
        QVERIFY(hostRows()[0].actions.isEmpty()); // Another SSH user would not help.

        hosts.setSshError(nodes[0].ip, {});
        for (const int index : {1, 2})
            hosts.setCommandFailure(nodes[index].ip, u"check"_s, {});
        clickAndWaitForHostCheck(u"checkHostsButton"_s);
        m_driver->saveScreenshot(u"nodes-checked"_s);
        QCOMPARE(m_driver->wizard().currentPage()->status().state, State::Warning);
    }

    void proposed_jdk_is_used_before_the_plan_is_complete()
    {
        const test::FakeNodes hosts;
        openSampleCluster();
        m_driver->session().update({}, [](ClusterPlan &plan) { plan.connection().host.clear(); });
        hosts.setUnknownHostKey(plan().nodes[0].ip, "SHA256:first");
        for (const NodePlan &node : plan().nodes)
            hosts.setCommandFailure(
                node.ip, u"check"_s,
                "failed=\002Java is missing\003: \002set javaHome in the plan to "
                "%1\t/opt/jdk8\003 [other-java]\nsuitable_java=/opt/jdk8");
        clickAndWaitForHostCheck(u"checkHostsButton"_s);
        QVERIFY(hostRows().first().detail.contains("SHA256:first"_L1));
        clickAndWaitForHostCheck(u"trustHostKeysButton"_s);
        QCOMPARE(hostRowTitles(), QStringList(u"All 7 hosts: Java is not suitable"_s));
        for (const NodePlan &node : plan().nodes)
            hosts.setCommandFailure(node.ip, u"check"_s, {});
        m_driver->fill(u"sshUserEdit"_s, u"admin"_s); // The button outlasts another correction.
        m_driver->saveScreenshot(u"nodes-outdated"_s);
        clickAndWaitForHostCheck(u"useJdkButton"_s);
        QCOMPARE(m_driver->find<QLineEdit>(u"javaHomeEdit"_s)->text(), u"/opt/jdk8"_s);
        QCOMPARE(hostRowTitles(), QStringList(u"7 hosts are ready"_s));
    }

    void host_results_stay_until_a_setting_of_the_hosts_changes()
    {
        const test::FakeNodes hosts;
        openSampleCluster();
        hosts.setSshError(plan().nodes[0].ip, "me@host: Permission denied (publickey).");
        clickAndWaitForHostCheck(u"checkHostsButton"_s);
        m_driver->session().update({}, [](ClusterPlan &plan) { plan.connection().port = 3307; });
        QCOMPARE(hostState(0), u"Cannot sign in"_s);
        QVERIFY(m_driver->find<CheckedNodesPage>(u"page-nodes"_s)->hostCheck().needsDryRun());
        m_driver->fill(u"sshUserEdit"_s, u"admin"_s);
        QCOMPARE(hostState(0), u"Not checked"_s);
        QVERIFY(m_driver->find(u"hostCheckList"_s)->isVisible());
        QCOMPARE(hostRowTitles(), QStringList({u"The hosts were not checked after your change"_s,
                                               u"receiver1: Cannot sign in"_s}));
        QVERIFY(hostRows().last().state == State::NotChecked);

        hosts.setSshError(plan().nodes[0].ip, {});
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        QCOMPARE(m_driver->step(), u"nodes"_s);
        QTRY_COMPARE_WITH_TIMEOUT(hostRowTitles(), QStringList(u"7 hosts are ready"_s),
                                  test::kBackgroundWorkTimeoutMs);
    }

    void no_message_of_the_host_check_names_an_option_or_a_plan_key();

private:
    /// Opens the sample plan with its product pack, which the host check needs.
    void openSampleCluster()
    {
        const QString folder = m_driver->files().path(u"sample"_s);
        QCOMPARE(test::runCliCommand({u"sample"_s, u"--out"_s, folder}).exitCode, 0);
        QVERIFY_OK(m_driver->session().open(folder + u"/sample.dasplan"_s));
        m_driver->wizard().resize(1200, 780);
        m_driver->click(u"sshSectionButton"_s);
    }

    const QList<CheckRow> &hostRows()
    {
        return m_driver->find<CheckList>(u"hostCheckList"_s)->rows();
    }

    QStringList hostRowTitles()
    {
        QStringList titles;
        for (const CheckRow &row : hostRows())
            titles.append(row.title);
        return titles;
    }

    void clickAndWaitForHostCheck(const QString &buttonName)
    {
        m_driver->click(buttonName);
        QTRY_VERIFY_WITH_TIMEOUT(hostRows().first().state != State::Running,
                                 test::kBackgroundWorkTimeoutMs);
    }

    QString hostState(int row)
    {
        return model().cell(row, NodeColumn::HostCheck).data().toString();
    }

    NodeTableModel &model()
    {
        return *static_cast<NodeTableModel *>(m_driver->find<NodeTable>(u"nodesTable"_s)->model());
    }
    const ClusterPlan &plan() { return m_driver->session().plan(); }

    std::unique_ptr<test::WizardDriver> m_driver;
};

// This function is outside of the class, because moc cannot parse its raw string.
void TestHostCheckPanel::no_message_of_the_host_check_names_an_option_or_a_plan_key()
{
    const QRegularExpression messagePattern(
        uR"re(\b(?|(?:failed|warned) ([a-z-]+)|format_message()) "((?:[^"$\\]|\\")+)")re"_s);
    const QRegularExpression idPattern(u"report_check \\w+ ([a-z-]+)"_s);
    const QRegularExpression forbiddenPattern(u" --[a-z]|javaHome|\\b(ssh|cluster)\\.[a-z]"_s);
    RolloutResult result{{.nodes = {{.node = u"receiver1"_s, .step = DeploymentStep::Reached}}}};
    for (const QString &path : shellFilePaths(u"run"_s) + shellFilePaths(u"operate"_s)) {
        const QString text = QString::fromUtf8(shellFiles({path}));
        for (const QRegularExpressionMatch &match : messagePattern.globalMatch(text)) {
            // A text of format_message is reported with the next ID in its file.
            const QString id = match.capturedLength(1) > 0
                                   ? match.captured(1)
                                   : idPattern.match(text, match.capturedEnd()).captured(1);
            result.hostChecks[u"receiver1"_s].messages += parseHostCheckMessages(
                u"failed=\002%1\003 [%2]"_s.arg(match.captured(2), id).toUtf8());
        }
    }
    const QList<HostIssue> issues = checkedHostsOf(result, plan()).first().issues;
    QVERIFY(issues.size() > 40);
    for (const HostIssue &issue : issues)
        QVERIFY2(!issue.detail.contains(forbiddenPattern), qPrintable(issue.detail));
}

const test::Registration<TestHostCheckPanel, QApplication> registration;

} // namespace das::tst_hostcheckpanel

#include "tst_hostcheckpanel.moc"
