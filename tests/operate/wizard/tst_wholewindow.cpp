#include "frame/look/desktoplook.h"
#include "frame/session/deploymentstate.h"
#include "frame/session/rememberedpasswords.h"
#include "frame/steps/stepmodel.h"
#include "support/fakekeyring.h"
#include "support/pagewalker.h"
#include "support/testmain.h"

#include <QApplication>

using namespace Qt::StringLiterals;

namespace das::tst_wholewindow {

namespace {

ClusterPlan validPlan()
{
    return samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
}

/// Records the class names of all top-level windows that are shown during its lifetime.
class ShownWindowRecorder : public QObject {
    Q_OBJECT

public:
    ShownWindowRecorder() { qApp->installEventFilter(this); }

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        const auto *widget = qobject_cast<const QWidget *>(watched);
        if (event->type() == QEvent::Show && widget != nullptr && widget->isWindow())
            windowClassNames.append(QLatin1String(widget->metaObject()->className()));
        return QObject::eventFilter(watched, event);
    }

    QStringList windowClassNames;
};

} // namespace

/// Tests the frame of the window with the pages and the start card of operate/.
class TestWholeWindow : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { applyStyleAndPalette(); }

    void side_list_has_cluster_and_history_only_after_a_deployment()
    {
        test::WizardDriver driver(validPlan());
        const auto *steps = driver.wizard().findChild<StepModel *>();
        QCOMPARE(steps->rowCount(), 7);
        QVERIFY(!steps->indexOfStep(u"cluster"_s).isValid());

        ClusterPlan deployed = validPlan();
        deployed.connection().port = 3307;
        QVERIFY(driver.wizard().goToStep(u"security"_s));
        driver.session().deploymentState().setStoredPlans({deployed});
        QCOMPARE(steps->indexOfStep(u"history"_s).row(), 1);
        QVERIFY(!steps->indexOfStep(u"review"_s).isValid());
        QCOMPARE(steps->index(2).data(StepModel::HeadingRole).toString(), u"Settings"_s);
        QTRY_VERIFY(steps->indexOfStep(u"databases"_s).data(StepModel::PendingRole).toBool());
        driver.saveScreenshot(u"side-list-deployed"_s);
    }

    void creating_a_page_shows_no_stray_window()
    {
        test::FakeKeyring keyring; // The keyring must outlive the session.
        PlanSession session;
        ClusterPlan plan = validPlan();
        // Cause a validation error, so that the pages also show their lists of issues.
        plan.nodes.first().ip.clear();
        session.start(plan);
        session.rememberedPasswords().setKeyring(keyring);
        const auto contents = test::testedWindowContents(session);
        const ShownWindowRecorder windowRecorder;
        const SetupWizard wizard(session, *contents);
        for (const QString &id : wizard.stepIds()) {
            QVERIFY(wizard.page(id) != nullptr);
            QCOMPARE(windowRecorder.windowClassNames, QStringList());
        }
    }

    void import_leaves_the_title_in_sight()
    {
        test::WizardDriver driver;
        driver.wizard().resize(1024, 640);
        driver.wizard().showStartPage();
        test::settleLayouts();
        driver.click(u"readClusterButton"_s);
        driver.saveScreenshot(u"start-import"_s);
        QCOMPARE_GE(driver.find(u"readClusterPopover"_s)->mapToGlobal(QPoint()).y(),
                    driver.find(u"readClusterButton"_s)->mapToGlobal(QPoint()).y());
    }

    void import_follows_the_new_cluster_in_the_tab_order()
    {
        test::WizardDriver driver;
        driver.wizard().showStartPage();
        for (const QString &name : {u"readClusterButton"_s, u"sandboxButton"_s}) {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            QCOMPARE(QApplication::focusWidget()->objectName(), name);
        }
    }

    void access_settings_precede_the_advanced_fields_in_the_tab_order()
    {
        test::WizardDriver driver(validPlan());
        const QList<QWidget *> stops = driver.wizard().page(u"nodes"_s)->tabStops();
        const qsizetype userIndex = stops.indexOf(driver.find(u"sshUserEdit"_s));
        QCOMPARE_GT(userIndex, stops.indexOf(driver.find(u"addNodeButton"_s)));
        QCOMPARE_LT(userIndex, stops.indexOf(driver.find(u"clusterDomainEdit"_s)));
    }
};

const test::Registration<TestWholeWindow, QApplication> registration;

} // namespace das::tst_wholewindow

#include "tst_wholewindow.moc"
