#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "cli/operate/commands.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QTemporaryDir>
#include <QTest>

#include <sstream>

namespace das::tst_terminal {

/// Tests the layout of the commands' output on a terminal and in a pipe.
class TestTerminal : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    const QString m_planFile = m_folder.filePath(u"my plan.dasplan"_s);

    QString run(const QString &command, const Terminal &terminal,
                const QStringList &options = {}) const
    {
        std::istringstream in;
        std::ostringstream out;
        runCli(allCommands(), QStringList{u"das-setup"_s, command, m_planFile} + options,
               {in, out, out, {}, nullptr, terminal, terminal});
        return QString::fromStdString(out.str());
    }

private slots:
    void initTestCase()
    {
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, u"wso2das-3.1.0"_s);
        plan.source = u"/pack.zip"_s;
        for (NodePlan &node : plan.nodes)
            node.managementHostName = u"mgt_das"_s;
        QVERIFY_OK(writeFile(m_planFile, planToJson(plan), kPublicFileMode));
    }

    void text_is_wrapped_below_its_column()
    {
        const Row row{u"failed"_s,
                      u"node1"_s,
                      u"The network has no route to the host, which may be switched off"_s,
                      {u"To find the cause on that host, run: ip -4 route get 192.0.2.1"_s}};
        QCOMPARE(formatRow(row, {.width = 70}),
                 u"failed       node1  The network has no route to the host, which may be\n"
                 "                    switched off\n"
                 "                    To find the cause on that host, run:\n"
                 "                    ip -4 route get 192.0.2.1\n"_s);
    }

    void chinese_characters_take_two_columns()
    {
        QCOMPARE(wrapText(u"服务器已停止。请启动"_s, 12), u"服务器已停\n止。请启动"_s);
    }

    void only_a_terminal_gets_line_breaks_and_colors()
    {
        const QString piped = run(u"check"_s, {});
        const QString wrapped = run(u"check"_s, {.width = 80});
        QVERIFY(!piped.contains(u'\033'));
        QVERIFY(piped.count(u'\n') < wrapped.count(u'\n'));
        QCOMPARE(piped.simplified(), wrapped.simplified());
        for (const QString &line : wrapped.split(u'\n'))
            QVERIFY2(line.size() <= 80 || !line.trimmed().contains(u' '), qPrintable(line));
        QVERIFY(run(u"check"_s, {80, true}).startsWith(u"\033[31merror\033[0m        nodes/"_s));
    }

    void equal_issues_are_one_issue_in_every_command()
    {
        const QStringList lines = run(u"check"_s, {}).split(u'\n');
        QVERIFY2(lines[0].startsWith(
                     u"error        nodes/0/managementHostName, nodes/1/managementHostName: "_s) &&
                     lines[0].endsWith(u" [node.host-name.invalid]"_s),
                 qPrintable(lines[0]));
        QVERIFY2(lines[1].startsWith(QString(13, u' ')), qPrintable(lines[1]));
        QVERIFY(lines.join(u' ').contains(u"errors: 1,"_s));
        QCOMPARE(run(u"deploy"_s, {}).split(u'\n').first(2), lines.first(2));
    }

    void no_option_is_silently_ignored_data()
    {
        QTest::addColumn<QString>("commandLine");
        QTest::addColumn<QString>("message");
        const auto addRow = [](const char *commandLine, const char *message) {
            QTest::newRow(commandLine)
                << QString::fromUtf8(commandLine) << QString::fromUtf8(message);
        };
        addRow("databases --tables", "--tables can only be used with --create");
        addRow("status --yes --logs node1=none", "--yes can only be used with --event");
        addRow("status --user admin --logs node1=none", "--user cannot be used with --logs");
        addRow("deploy --check --give-up", "--give-up cannot be used with --check");
        addRow("deploy --dry-run --take-over", "--take-over cannot be used with --dry-run");
        addRow("deploy --local --dry-run --yes", "--yes cannot be used with --dry-run");
        addRow("undo --local --list --yes", "--yes cannot be used with --list");
        addRow("undo --local --secrets none.json", "--secrets cannot be used with --local");
        addRow("diff --offline --user admin", "Remove --user, because SSH is not used");
        addRow("check --secrets none.json", "none.json: ");
        addRow("diagram --out cluster.png", "cannot create a .png file");
        addRow("reindex --since tomorrow", "--since: tomorrow is not valid");
    }
    void no_option_is_silently_ignored()
    {
        QFETCH(const QString, commandLine);
        QFETCH(const QString, message);
        const QStringList words = commandLine.split(u' ');
        const QString output = run(words.first(), {}, words.sliced(1));
        QVERIFY2(output.contains(message), qPrintable(output));
    }

    void proposed_command_has_the_plan_and_stays_on_one_line()
    {
        const QString secrets = m_folder.filePath(u"secrets.json"_s);
        QVERIFY_OK(writeFile(secrets, "{}", kPrivateFileMode));
        const QString output =
            run(u"keys"_s, {.width = 40}, {u"--renew"_s, u"--secrets"_s, secrets});
        QVERIFY2(output.contains(u"`das-setup keys '%1' --secrets %2`"_s.arg(m_planFile, secrets)),
                 qPrintable(output));
    }
};

const test::Registration<TestTerminal> registration;

} // namespace das::tst_terminal

#include "tst_terminal.moc"
