#include "change/computechanges.h"
#include "export/nodefiles.h"
#include "export/runbook.h"
#include "export/runbooksteps.h"
#include "page/planpage.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "runbook/steprow.h"
#include "session/startplan.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>

using namespace Qt::StringLiterals;

namespace das {

namespace {

ClusterPlan samplePlanOf(Pattern pattern, const QString &product = u"wso2das-3.0.0"_s)
{
    return samplePlan(pattern, product);
}

QStringList titles(const QList<RunbookStep> &steps)
{
    QStringList found;
    for (const RunbookStep &step : steps)
        found.append(step.title);
    return found;
}

const RunbookStep *stepCalled(const QList<RunbookStep> &steps, const QString &title)
{
    const auto found = std::ranges::find(steps, title, &RunbookStep::title);
    return found == steps.end() ? nullptr : &*found;
}

QList<RunbookStep> stepsOf(const ClusterPlan &plan)
{
    const ProductProfile &profile = *profileById(plan.product);
    return runbookSteps(profile, plan);
}

bool goToPage(test::WizardDriver &driver)
{
    driver.session().markVisited(u"next-steps"_s);
    return driver.wizard().goToStep(u"next-steps"_s);
}

/// Opens each step and returns what of that kind is in them.
template <typename Widget>
QList<Widget *> inAllSteps(test::WizardDriver &driver)
{
    PlanPage *page = driver.wizard().page(u"next-steps"_s);
    for (StepRow *row : page->findChildren<StepRow *>())
        row->setOpen(true);
    return page->findChildren<Widget *>();
}

/// The numbers of those whose commands are in sight.
QList<int> openSteps(test::WizardDriver &driver)
{
    QList<int> numbers;
    const auto rows = driver.wizard().page(u"next-steps"_s)->findChildren<StepRow *>();
    for (const StepRow *row : rows) {
        if (row->isOpen())
            numbers.append(static_cast<int>(rows.indexOf(row)) + 1);
    }
    return numbers;
}

} // namespace

class TestRunbookPage : public QObject {
    Q_OBJECT

private slots:
    void steps_follow_the_start_order_data();
    void steps_follow_the_start_order();
    void first_step_lists_what_the_bundles_do_not_contain();
    void every_command_appears_in_the_runbook();
    void dashboard_of_3_0_0_needs_no_flags();
    void unneeded_step_is_omitted();
    void button_copies_the_command_and_confirms_it();
    void runbook_is_copied_and_saved();
    void long_node_list_is_shown_as_one_text_block();
    void page_without_nodes_links_to_the_nodes_page();
    void page_follows_the_plan();
    void one_step_is_open_at_a_time();
    void steps_can_be_operated_by_keyboard();
    void checked_steps_are_remembered_per_plan();
    void each_step_is_checked_independently();
};

void TestRunbookPage::steps_follow_the_start_order_data()
{
    QTest::addColumn<Pattern>("pattern");
    QTest::addColumn<QStringList>("starts");
    QTest::newRow("fully distributed")
        << Pattern::FullyDistributed
        << QStringList{u"Start the receivers"_s, u"Start the analyzers"_s, u"Start the indexers"_s,
                       u"Start the dashboard"_s};
    QTest::newRow("minimum high availability")
        << Pattern::MinimumHa << QStringList{u"Start the nodes, node1 first"_s};
}

void TestRunbookPage::steps_follow_the_start_order()
{
    QFETCH(const Pattern, pattern);
    QFETCH(const QStringList, starts);
    const ClusterPlan plan = samplePlanOf(pattern);
    QStringList found = titles(stepsOf(plan));
    QCOMPARE(found.mid(0, 2), (QStringList{u"Prepare each node"_s, u"Create the databases"_s}));
    found.removeIf([](const QString &title) {
        return !title.startsWith("Start"_L1) || title == "Start the servers at boot"_L1;
    });
    QCOMPARE(found, starts);
}

void TestRunbookPage::first_step_lists_what_the_bundles_do_not_contain()
{
    ClusterPlan plan = samplePlanOf(Pattern::FullyDistributed);
    const QString driver = u"MySQL Connector/J in repository/components/lib"_s;
    QVERIFY2(stepsOf(plan).first().text.contains(driver), qPrintable(stepsOf(plan).first().text));
    plan.connection().driverJar = u"/srv/mysql-connector-java-5.1.49.jar"_s;
    QVERIFY(!stepsOf(plan).first().text.contains(driver));
    QVERIFY(stepsOf(plan).first().text.contains(u"JDK 7 or 8"_s));
}

void TestRunbookPage::every_command_appears_in_the_runbook()
{
    for (const ProductProfile &profile : builtInProfiles()) {
        const ClusterPlan plan = samplePlanOf(Pattern::FullyDistributed, profile.id);
        const QString text = runbook(profile, plan, predictStartScriptChanges(profile, plan));
        int commands = 0;
        for (const RunbookStep &step : stepsOf(plan)) {
            for (const NodeCommand &command : step.commands) {
                QVERIFY2(text.contains(u"```sh\n"_s + command.command + u"\n```"_s),
                         qPrintable(command.command));
                ++commands;
            }
        }
        QVERIFY(commands > 2 * plan.nodes.size());
    }
}

void TestRunbookPage::dashboard_of_3_0_0_needs_no_flags()
{
    const ClusterPlan plan = samplePlanOf(Pattern::FullyDistributed);
    const QList<RunbookStep> steps = stepsOf(plan);
    const RunbookStep *step = stepCalled(steps, u"Start the dashboard"_s);
    QVERIFY(step != nullptr);
    const QList<NodeCommand> expected{{u"dashboard"_s, u"sh dashboard/das-setup/node.sh start"_s}};
    QCOMPARE(step->commands, expected);
    const ProductProfile &profile = *profileById(plan.product);
    QVERIFY(runbook(profile, plan, predictStartScriptChanges(profile, plan))
                .contains(u"- dashboard: `sh bin/wso2server.sh start`\n"_s));
}

void TestRunbookPage::unneeded_step_is_omitted()
{
    ClusterPlan plan = samplePlanOf(Pattern::FullyDistributed);
    const QList<RunbookStep> steps = stepsOf(plan);
    const RunbookStep *links = stepCalled(steps, u"Create the symbolic links"_s);
    QVERIFY(links != nullptr);
    QCOMPARE(links->commands.size(), 2); // the analyzers
    plan.spark.symbolicLink.clear();
    QVERIFY(!titles(stepsOf(plan)).contains(u"Create the symbolic links"_s));

    QVERIFY(!titles(steps).contains(u"Encrypt the passwords"_s));
    plan.cluster.secureVault = true;
    const QList<RunbookStep> vaultSteps = stepsOf(plan);
    const RunbookStep *encrypt = stepCalled(vaultSteps, u"Encrypt the passwords"_s);
    QVERIFY(encrypt != nullptr);
    QCOMPARE(encrypt->commands.size(), plan.nodes.size());
    QVERIFY(encrypt < stepCalled(vaultSteps, u"Start the receivers"_s));
}

void TestRunbookPage::button_copies_the_command_and_confirms_it()
{
    test::WizardDriver driver(samplePlanOf(Pattern::FullyDistributed));
    QVERIFY(goToPage(driver));
    const QList<QToolButton *> buttons = inAllSteps<QToolButton>(driver);
    const auto button = std::ranges::find(buttons, u"Copy the command of dashboard"_s,
                                          &QToolButton::accessibleName);
    QVERIFY(button != buttons.end());
    (*button)->click();
    QVERIFY(QGuiApplication::clipboard()->text().contains(u"dashboard.zip"_s));
    QCOMPARE((*button)->accessibleName(), u"Copied"_s);
    (*button)->click();
    QTRY_COMPARE((*button)->accessibleName(), u"Copy the command of dashboard"_s);
}

void TestRunbookPage::runbook_is_copied_and_saved()
{
    const ClusterPlan plan = samplePlanOf(Pattern::FullyDistributed);
    const ProductProfile &profile = *profileById(plan.product);
    const QString expected = runbook(profile, plan, predictStartScriptChanges(profile, plan));
    test::WizardDriver driver(plan);
    QVERIFY(goToPage(driver));
    driver.click(u"copyRunbookButton"_s);
    QCOMPARE(QGuiApplication::clipboard()->text(), expected);
    driver.dialogs().path = driver.files().path(u"RUNBOOK.md"_s);
    driver.click(u"saveRunbookButton"_s);
    const Result<QByteArray> saved = readFile(driver.dialogs().path);
    QVERIFY_OK(saved);
    QCOMPARE(QString::fromUtf8(*saved), expected);
    driver.dialogs().path = u"/nowhere/RUNBOOK.md"_s;
    driver.click(u"saveRunbookButton"_s);
    QVERIFY(driver.dialogs().shownTexts.join(u' ').contains(u"The runbook was not saved"_s));
}

void TestRunbookPage::long_node_list_is_shown_as_one_text_block()
{
    ClusterPlan plan = samplePlanOf(Pattern::FullyDistributed);
    const NodePlan receiver = plan.nodes.first();
    plan.nodes.clear();
    for (int i = 1; i <= 40; ++i) {
        plan.nodes.append(receiver);
        plan.nodes.last().id = u"receiver%1"_s.arg(i);
    }
    test::WizardDriver driver(plan);
    QVERIFY(goToPage(driver));
    const QList<QPlainTextEdit *> texts = inAllSteps<QPlainTextEdit>(driver);
    const auto found =
        std::ranges::find(texts, u"Start the receivers"_s, &QPlainTextEdit::accessibleName);
    QVERIFY(found != texts.end());
    QCOMPARE((*found)->blockCount(), 80);
    QVERIFY((*found)->toPlainText().contains(u"# receiver40\n"_s));
}

void TestRunbookPage::page_without_nodes_links_to_the_nodes_page()
{
    test::WizardDriver driver(createInitialPlan(Pattern::Custom, u"wso2das-3.0.0"_s));
    QVERIFY(goToPage(driver));
    QVERIFY(!driver.find<QPushButton>(u"saveRunbookButton"_s)->isEnabled());
    QSignalSpy asked(driver.wizard().page(u"next-steps"_s), &PlanPage::stepRequested);
    driver.click(u"goButton"_s);
    QCOMPARE(asked.size(), 1);
    QCOMPARE(asked.first().first().toString(), u"nodes"_s);
}

void TestRunbookPage::page_follows_the_plan()
{
    test::WizardDriver driver(samplePlanOf(Pattern::FullyDistributed));
    QVERIFY(goToPage(driver));
    const auto names = [&driver] {
        const QList<QPlainTextEdit *> texts = inAllSteps<QPlainTextEdit>(driver);
        return texts.size() < 2 ? QString() : texts[1]->toPlainText(); // after what nodes need
    };
    QVERIFY(!names().contains(u"orders.example"_s));
    driver.session().update(
        u"change"_s, [](ClusterPlan &plan) { plan.nodes[0].hostName = u"orders.example"_s; });
    QTRY_VERIFY(names().contains(u"orders.example"_s));
}

void TestRunbookPage::one_step_is_open_at_a_time()
{
    test::WizardDriver driver(samplePlanOf(Pattern::FullyDistributed));
    QVERIFY(goToPage(driver));
    QCOMPARE(openSteps(driver), QList<int>{1});
    driver.click(u"stepCheck1"_s); // done: the next one opens
    QCOMPARE(openSteps(driver), QList<int>{2});
    const QWidget *head = driver.find(u"stepCheck4"_s)->parentWidget();
    QTest::mouseClick(head->parentWidget(), Qt::LeftButton, {}, head->geometry().center());
    QCOMPARE(openSteps(driver), QList<int>{4});
    QCOMPARE(driver.wizard().page(u"next-steps"_s)->status().summary, u"1 of 12 done"_s);
}

void TestRunbookPage::steps_can_be_operated_by_keyboard()
{
    test::WizardDriver driver(samplePlanOf(Pattern::FullyDistributed));
    QVERIFY(goToPage(driver));
    auto *first = driver.find(u"stepCheck1"_s);
    first->setFocus();
    QTest::keyClick(first, Qt::Key_Down);
    auto *second = driver.find(u"stepCheck2"_s);
    QCOMPARE(QApplication::focusWidget(), second);
    QTest::keyClick(second, Qt::Key_Return);
    QCOMPARE(openSteps(driver), QList<int>{2});
    QTest::keyClick(second, Qt::Key_C, Qt::ControlModifier);
    QVERIFY(QGuiApplication::clipboard()->text().contains(u"sh databases.sh"_s));
    QTest::keyClick(second, Qt::Key_Up);
    QCOMPARE(QApplication::focusWidget(), first);
}

void TestRunbookPage::checked_steps_are_remembered_per_plan()
{
    test::WizardDriver driver(samplePlanOf(Pattern::FullyDistributed));
    QVERIFY(goToPage(driver));
    driver.click(u"stepCheck1"_s);
    const QString path = driver.files().path(u"orders.dasplan"_s);
    QVERIFY_OK(driver.session().save(path));
    driver.session().start(samplePlanOf(Pattern::MinimumHa));
    QVERIFY(goToPage(driver));
    QVERIFY(!driver.find<QCheckBox>(u"stepCheck1"_s)->isChecked());
    QVERIFY_OK(driver.session().open(path));
    QVERIFY(goToPage(driver));
    QVERIFY(driver.find<QCheckBox>(u"stepCheck1"_s)->isChecked());
    QVERIFY(!driver.find<QCheckBox>(u"stepCheck2"_s)->isChecked());
}

void TestRunbookPage::each_step_is_checked_independently()
{
    // Two of its steps are texts for API Manager.
    test::WizardDriver driver(samplePlanOf(Pattern::MinimumHa, u"wso2am-analytics-2.1.0"_s));
    QVERIFY(goToPage(driver));
    const auto rows = driver.wizard().page(u"next-steps"_s)->findChildren<StepRow *>();
    for (qsizetype i = 1; i <= rows.size(); ++i) {
        driver.click(u"stepCheck%1"_s.arg(i));
        QCOMPARE(driver.wizard().page(u"next-steps"_s)->status().summary,
                 u"%1 of %2 done"_s.arg(i).arg(rows.size()));
    }
}

} // namespace das

QTEST_MAIN(das::TestRunbookPage)
#include "tst_runbookpage.moc"
