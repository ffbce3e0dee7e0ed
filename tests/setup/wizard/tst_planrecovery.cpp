#include "frame/session/planrecovery.h"

#include "base/support/fileio.h"
#include "frame/session/plansession.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QDir>
#include <QFile>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_planrecovery {

class TestPlanRecovery : public QObject {
    Q_OBJECT

private slots:
    void recovery_file_exists_until_the_plan_is_saved()
    {
        const QTemporaryDir folder;
        PlanSession session;
        PlanRecovery recovery(session, folder.path());
        session.update(u"x"_s, [](ClusterPlan &plan) { plan.cluster.domain = u"a"_s; });
        recovery.autosaveNow();
        QCOMPARE(recoveryFiles(folder).size(), 1);
        const QFileDevice::Permissions readableByOthers = QFile::ReadGroup | QFile::ReadOther;
        QVERIFY(!(QFile::permissions(folder.filePath(recoveryFiles(folder).first())) &
                  readableByOthers));
        QVERIFY(session.save(folder.filePath(u"a.dasplan"_s)).has_value());
        QCOMPARE(recoveryFiles(folder), QStringList());
    }

    void recovery_file_left_by_a_crash_is_offered_until_discarded()
    {
        const QTemporaryDir folder;
        {
            PlanSession session;
            session.start({}, false, u"/plans/orders.dasplan"_s);
            PlanRecovery recovery(session, folder.path());
            session.update(u"x"_s, [](ClusterPlan &plan) { plan.cluster.domain = u"a"_s; });
            recovery.autosaveNow();
            // Copy the recovery file, as if a crashed process had left it behind.
            QVERIFY(QFile::copy(folder.filePath(recoveryFiles(folder).first()),
                                folder.filePath(u"recovery-1.json"_s)));
        }
        PlanSession session;
        const PlanRecovery recovery(session, folder.path());
        const std::optional<RecoveredPlan> abandonedPlan = recovery.findPlanLeftByCrash();
        QVERIFY(abandonedPlan.has_value());
        QCOMPARE(abandonedPlan->plan.cluster.domain, u"a"_s);
        QCOMPARE(abandonedPlan->filePath, u"/plans/orders.dasplan"_s);
        PlanRecovery::discard(*abandonedPlan);
        QVERIFY(!recovery.findPlanLeftByCrash().has_value());
    }

    void declining_to_discard_recovers_the_plan()
    {
        test::WizardDriver driver;
        const QString folder = QStandardPaths::writableLocation(QStandardPaths::AppDataLocation);
        const QTemporaryDir crashedSessionFolder;
        PlanSession session;
        PlanRecovery recovery(session, crashedSessionFolder.path());
        session.update(u"x"_s, [](ClusterPlan &plan) { plan.cluster.domain = u"unsaved"_s; });
        recovery.autosaveNow();
        QVERIFY(QDir().mkpath(folder));
        QVERIFY(
            QFile::copy(crashedSessionFolder.filePath(recoveryFiles(crashedSessionFolder).first()),
                        folder + u"/recovery-1.json"_s));

        // The wizard asks whether to discard the recovered plan. Answer "no", as the Escape key
        // does. The wizard must then keep the plan.
        driver.dialogs().shouldAcceptQuestions = false;
        driver.wizard().offerRecovery();
        QCOMPARE(driver.session().plan().cluster.domain, u"unsaved"_s);
    }

    void recovery_file_is_locked_from_the_first_change()
    {
        const QTemporaryDir folder;
        PlanSession session;
        PlanRecovery recovery(session, folder.path());
        QVERIFY(QDir(folder.path()).isEmpty());
        session.update(u"x"_s, [](ClusterPlan &plan) { plan.cluster.domain = u"a"_s; });
        recovery.autosaveNow();
        QLockFile lock(folder.filePath(recoveryFiles(folder).first() + u".lock"_s));
        lock.setStaleLockTime(0);
        QVERIFY(!lock.tryLock(0));
    }

    void damaged_recovery_file_is_ignored()
    {
        const QTemporaryDir folder;
        QVERIFY(writeFile(folder.filePath(u"recovery-1.json"_s), "{\"plan\":", kPrivateFileMode)
                    .has_value());
        PlanSession session;
        QVERIFY(!PlanRecovery(session, folder.path()).findPlanLeftByCrash().has_value());
    }

private:
    static QStringList recoveryFiles(const QTemporaryDir &folder)
    {
        return QDir(folder.path()).entryList({u"recovery-*.json"_s}, QDir::Files);
    }
};

const test::Registration<TestPlanRecovery, QApplication> registration;

} // namespace das::tst_planrecovery

#include "tst_planrecovery.moc"
