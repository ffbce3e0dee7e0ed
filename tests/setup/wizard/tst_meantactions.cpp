#include "base/plan/sampleplan.h"
#include "base/plan/secretsfile.h"
#include "frame/look/desktoplook.h"
#include "frame/session/generatedpasswords.h"
#include "setup/changes/passwordchange.h"
#include "setup/changes/reviewtabs.h"
#include "setup/nodes/nodetable.h"
#include "setup/nodes/nodetablemodel.h"
#include "support/resultmacros.h"
#include "support/simulateduser.h"
#include "support/testmain.h"

#include <QApplication>
#include <QTabBar>
#include <QTest>

namespace das::tst_meantactions {

/// Tests that the window does only what the user has meant.
class TestMeantActions : public QObject {
    Q_OBJECT

    const ClusterPlan m_plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);

private slots:
    void initTestCase() { applyStyleAndPalette(); }

    void typing_changes_one_cell_although_all_are_selected()
    {
        test::SimulatedUser user(m_plan);
        QVERIFY(user.driver().wizard().goToStep(u"nodes"_s));
        auto *table = user.driver().wizard().findChild<NodeTable *>();
        for (int column = 0; column < table->model()->columnCount(); ++column) {
            if (table->isColumnHidden(column))
                continue;
            table->setFocus();
            table->setCurrentIndex(table->model()->index(2, column));
            user.press(Qt::Key_A, Qt::ControlModifier);
            const bool isRole = table->currentIndex().data(Qt::CheckStateRole).isValid();
            user.type(isRole ? u" "_s : u"5"_s);
            table->setFocus();
            QList<NodePlan> others = user.plan().nodes;
            QVERIFY2(others[2] != m_plan.nodes[2], qPrintable(QString::number(column)));
            others[2] = m_plan.nodes[2];
            QVERIFY2(others == m_plan.nodes, qPrintable(QString::number(column)));
            user.driver().session().undoStack().setIndex(0);
        }
    }

    void tabs_keep_their_places_under_the_pointer()
    {
        using enum ReviewTab;
        ReviewTabs tabs;
        for (const ReviewTab tab : {Missing, Drawing, Details, Files})
            tabs.setContent(tab, new QWidget);
        tabs.offer({{Missing, u"Missing"_s}, {Drawing, u"Drawing"_s}, {Files, u"Files"_s}},
                   Missing);
        tabs.resize(800, 400);
        tabs.show();
        QVERIFY(QTest::qWaitForWindowExposed(&tabs));
        auto *bar = qobject_cast<QTabBar *>(tabs.bar());
        const QPoint drawing = bar->mapTo(&tabs, bar->tabRect(1).center());
        QTest::mouseMove(tabs.windowHandle(), drawing);
        tabs.offer({{Drawing, u"Drawing"_s}, {Details, u"Details"_s}, {Files, u"Files"_s}},
                   Details);
        QTest::mouseClick(tabs.windowHandle(), Qt::LeftButton, {}, drawing);
        QCOMPARE(tabs.current(), Drawing);
        QTest::mouseMove(tabs.windowHandle(), QPoint(drawing.x(), tabs.height() - 10));
        QTRY_COMPARE(bar->count(), 3);
        QCOMPARE(bar->tabText(bar->currentIndex()), u"Drawing"_s);
        QCOMPARE(bar->tabText(1), u"Details"_s);
    }

    void long_name_wraps_in_the_side_panel()
    {
        test::WizardDriver driver(m_plan);
        const QWidget *button = driver.find(u"planButton"_s);
        const int heightOfOneLine = button->height();
        driver.session().rename(u"Orders production Europe"_s);
        QTRY_VERIFY(button->height() > heightOfOneLine);
        driver.saveScreenshot(u"long-name"_s);
    }

    void keeping_old_passwords_restores_them_for_the_next_bundles()
    {
        ClusterPlan plan = m_plan;
        plan.security.hasCustomAdminPassword = true;
        test::WizardDriver driver(plan);
        PlanSession &session = driver.session();
        QVERIFY_OK(session.save(driver.files().path(u"orders.dasplan"_s)));
        session.passwords().set(kDatabasePasswordName, u"old"_s);
        const Secrets before = session.passwords().all();
        for (const QString &password : {u"second"_s, u"third"_s}) {
            QVERIFY_OK(session.generatedPasswords().change(kAdminPasswordName, password));
            session.passwords().setIsNew(kAdminPasswordName, true);
            for (const QString &name : QStringList{kDatabasePasswordName, kSvnPasswordName}) {
                session.passwords().replace(name, password);
                session.passwords().setIsNew(name, true);
            }
        }
        keepOldPasswords(session);
        QCOMPARE(session.passwords().all(), before);
        QCOMPARE(session.passwords().newNames(), QStringList());
        QCOMPARE(readSecretsFileOfPlan(session.filePath()).value()[kAdminPasswordName],
                 before[kAdminPasswordName]);
    }
};

const test::Registration<TestMeantActions, QApplication> registration;

} // namespace das::tst_meantactions

#include "tst_meantactions.moc"
