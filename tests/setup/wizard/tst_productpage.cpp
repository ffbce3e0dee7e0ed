#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "frame/session/startplan.h"
#include "setup/output/samplepackzip.h"
#include "setup/rules/initialplan.h"
#include "support/resultmacros.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QAbstractButton>
#include <QApplication>
#include <QComboBox>
#include <QRadioButton>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_productpage {

namespace {

ClusterPlan initialPlanWithPattern(Pattern pattern)
{
    return createInitialPlan(pattern, kDefaultProductId);
}

} // namespace

class TestProductPage : public QObject {
    Q_OBJECT

private slots:
    void empty_initial_plan_has_nodes_for_each_role_data()
    {
        QTest::addColumn<Pattern>("pattern");
        QTest::addColumn<int>("nodes");
        QTest::newRow("fully distributed") << Pattern::FullyDistributed << 7;
        QTest::newRow("minimum high availability") << Pattern::MinimumHa << 2;
        QTest::newRow("custom") << Pattern::Custom << 0;
    }
    void empty_initial_plan_has_nodes_for_each_role()
    {
        QFETCH(const Pattern, pattern);
        QFETCH(const int, nodes);
        const ClusterPlan plan = initialPlanWithPattern(pattern);
        QCOMPARE(plan.nodes.size(), nodes);
        for (const NodePlan &node : plan.nodes) {
            QVERIFY(node.ip.isEmpty());
            QVERIFY(node.roles != Roles());
        }
        QVERIFY(isUneditedInitialPlan(plan));
    }

    void new_plan_defaults_to_the_last_used_product()
    {
        const test::TemporarySettings settings;
        QCOMPARE(createDefaultPlan(), initialPlanWithPattern(Pattern::FullyDistributed));
        for (const ProductProfile &profile : builtInProfiles()) {
            saveLastUsedProduct(profile.id);
            QCOMPARE(createDefaultPlan().product, profile.id);
            QCOMPARE(createDefaultPlan().pattern, profile.patterns.first());
        }
        // The settings may name a last-used product that this version of DAS Setup does not
        // support. A new plan then uses the last product in builtInProfiles().
        saveLastUsedProduct(u"wso2sp-4.4.0"_s);
        QCOMPARE(createDefaultPlan().product, builtInProfiles().last().id);
    }

    void card_of_the_current_pattern_is_selected()
    {
        test::WizardDriver driver(initialPlanWithPattern(Pattern::MinimumHa));
        QVERIFY(driver.find<QRadioButton>(u"minimum-haRadio"_s)->isChecked());
        QVERIFY(!driver.find<QRadioButton>(u"fully-distributedRadio"_s)->isChecked());
        driver.saveScreenshot(u"product"_s);
    }

    void choosing_a_card_starts_a_plan_with_that_pattern()
    {
        test::WizardDriver driver(initialPlanWithPattern(Pattern::FullyDistributed));
        driver.click(u"minimum-haRadio"_s);
        QCOMPARE(driver.session().plan(), initialPlanWithPattern(Pattern::MinimumHa));
        QVERIFY(!driver.find<QRadioButton>(u"fully-distributedRadio"_s)->isChecked());
        driver.session().undoStack().undo();
        QCOMPARE(driver.session().plan(), initialPlanWithPattern(Pattern::FullyDistributed));
        QVERIFY(driver.find<QRadioButton>(u"fully-distributedRadio"_s)->isChecked());
    }

    void whole_card_can_be_clicked()
    {
        test::WizardDriver driver(initialPlanWithPattern(Pattern::FullyDistributed));
        QWidget *card = driver.find(u"customRadio"_s)->parentWidget();
        QTest::mouseClick(card, Qt::LeftButton, {}, QPoint(card->width() / 2, 5));
        QCOMPARE(driver.session().plan().pattern, Pattern::Custom);
    }

    void chosen_pack_is_kept_when_the_pattern_changes()
    {
        ClusterPlan plan = createInitialPlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        plan.source = u"/packs/wso2das-3.1.0.zip"_s;
        test::WizardDriver driver(plan);
        driver.click(u"minimum-haRadio"_s);
        QCOMPARE(driver.session().plan().source, u"/packs/wso2das-3.1.0.zip"_s);
        QCOMPARE(driver.session().plan().product, u"wso2das-3.1.0"_s);
    }

    void changing_the_deployment_pattern_keeps_entered_values()
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kDefaultProductId);
        plan.nodes[0].ip = u"10.0.0.1"_s;
        test::WizardDriver driver(plan);
        driver.click(u"customRadio"_s);
        plan.pattern = Pattern::Custom;
        QCOMPARE(driver.session().plan(), plan);
    }

    void product_is_chosen_by_name_and_version()
    {
        test::WizardDriver driver(initialPlanWithPattern(Pattern::FullyDistributed));
        auto *productBox = driver.find<QComboBox>(u"productCombo"_s);
        auto *versionBox = driver.find<QComboBox>(u"versionCombo"_s);
        QCOMPARE(productBox->currentText(), u"Data Analytics Server"_s);
        QCOMPARE(versionBox->currentText(), u"3.1.0"_s);
        productBox->setFocus();
        QTest::keyClick(productBox, Qt::Key_Down); // The key skips the group heading in the list.
        QCOMPARE(productBox->currentText(), u"API Manager Analytics"_s);
        // Choosing a product selects its newest version, and switches the plan to a deployment
        // pattern that this version supports (here, minimum high availability).
        QCOMPARE(driver.session().plan(),
                 createInitialPlan(Pattern::MinimumHa, u"wso2am-analytics-2.2.0"_s));
        QVERIFY(!driver.find(u"fully-distributedRadio"_s)->isEnabled());
        QVERIFY(driver.find(u"fully-distributedRadio"_s)
                    ->accessibleDescription()
                    .contains("does not support"_L1));
        driver.saveScreenshot(u"product-unsupported-pattern"_s);
        versionBox->setFocus();
        QTest::keyClick(versionBox, Qt::Key_End);
        QCOMPARE(driver.session().plan().product, u"wso2am-analytics-2.0.0"_s);
        driver.session().undoStack().undo();
        driver.session().undoStack().undo();
        QCOMPARE(driver.session().plan(), initialPlanWithPattern(Pattern::FullyDistributed));
    }

    void identity_server_gets_no_pattern_until_the_user_chooses_one()
    {
        test::WizardDriver driver(
            createInitialPlan(Pattern::MinimumHa, u"wso2is-analytics-5.5.0"_s));
        driver.fill(u"clusterNameEdit"_s, u"orders"_s);
        const auto *pair = driver.find<QAbstractButton>(u"minimum-haRadio"_s);
        QVERIFY(!pair->isChecked() && driver.find(u"patternPrices"_s)->isVisible());
        QCOMPARE(driver.reason(), u"Choose a deployment pattern"_s);
        driver.saveScreenshot(u"product-identity-server"_s);
        driver.click(u"minimum-haRadio"_s);
        QVERIFY(pair->isChecked() && driver.isNextEnabled());
    }

    void every_product_can_be_chosen()
    {
        test::WizardDriver driver(initialPlanWithPattern(Pattern::Custom));
        auto *versionBox = driver.find<QComboBox>(u"versionCombo"_s);
        for (const ProductProfile &profile : builtInProfiles()) {
            driver.session().update(u"x"_s, [&](ClusterPlan &plan) { plan.product = profile.id; });
            QVERIFY(driver.find<QComboBox>(u"productCombo"_s)->currentIndex() > 0);
            QVERIFY2(profile.title.endsWith(versionBox->currentText()), qPrintable(profile.id));
        }
    }

    void changing_the_product_keeps_what_was_chosen_or_typed()
    {
        ClusterPlan plan = initialPlanWithPattern(Pattern::Custom);
        changeProduct(plan, u"wso2ei-6.3.0"_s);
        QCOMPARE(plan, createInitialPlan(Pattern::Custom, u"wso2ei-6.3.0"_s));

        plan = samplePlan(Pattern::FullyDistributed, kDefaultProductId);
        plan.nodes[0].ip = u"10.0.0.1"_s;
        ClusterPlan expected = plan;
        expected.product = u"wso2das-3.0.1"_s;
        changeProduct(plan, u"wso2das-3.0.1"_s);
        QCOMPARE(plan, expected);
    }

    void chosen_pack_sets_the_product()
    {
        test::WizardDriver driver(initialPlanWithPattern(Pattern::FullyDistributed));
        const Result<QString> zip = writeSamplePack(driver.files().path(u"packs"_s));
        QVERIFY_OK(zip);
        driver.dialogs().path = *zip;
        driver.click(u"chooseZipButton"_s);
        QTRY_COMPARE(driver.session().plan().product, kSamplePackProductId);
        QCOMPARE(driver.session().plan().source, *zip);
        QCOMPARE(driver.step(), u"product"_s);
        QCOMPARE(driver.session().undoStack().count(), 1);
    }

    void page_asks_for_another_product_pack_if_one_is_unusable()
    {
        test::WizardDriver driver(initialPlanWithPattern(Pattern::FullyDistributed));
        const QString path = driver.files().path(u"pack.zip"_s);
        QVERIFY_OK(writeFile(path, "PK but no zip", kPublicFileMode));
        driver.dialogs().path = path;
        driver.click(u"chooseZipButton"_s);
        QTRY_COMPARE(driver.reason(), u"Choose another pack"_s);
    }

    void pair_does_not_inherit_the_svn_libraries_of_another_pattern()
    {
        ClusterPlan plan = createInitialPlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        plan.deploymentSync.clientJars = {u"/srv/svnkit.jar"_s};
        QVERIFY(isUneditedInitialPlan(plan));
        QVERIFY(
            recreatePlanForPattern(plan, Pattern::MinimumHa).deploymentSync.clientJars.isEmpty());
    }
};

const test::Registration<TestProductPage, QApplication> registration;

} // namespace das::tst_productpage

#include "tst_productpage.moc"
