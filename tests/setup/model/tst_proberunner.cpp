#include "setup/services/proberunner.h"
#include "setup/services/probesocket.h"
#include "support/faultserver.h"
#include "support/hangguard.h"
#include "support/testmain.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace das::tst_proberunner {

namespace {

ProbeTask makeProbeTask(int port)
{
    return {ServiceId::Databases,
            u"127.0.0.1:"_s + QString::number(port),
            {},
            {CheckId::Server, CheckId::SignIn},
            {},
            {},
            [port](ProbeRun &run) {
                ProbeSocket socket(run, u"127.0.0.1"_s, port);
                const bool hasServerResponded =
                    socket.connectToHost() && socket.read(1).size() == 1;
                run.report(CheckId::Server, hasServerResponded ? State::Passed : State::Error,
                           socket.fault(u"test"_s).summary, socket.fault({}).hint);
                if (hasServerResponded)
                    run.report(CheckId::SignIn, State::Passed, u"yes"_s);
            }};
}

} // namespace

class TestProbeRunner : public QObject {
    Q_OBJECT

private slots:
    void hanging_targets_do_not_delay_the_others()
    {
        const test::FaultServer silentServer(test::Fault::Silent);
        const test::FaultServer respondingServer(test::Fault::WrongProtocol);
        ProbeRunner runner;
        const test::HangGuard hangGuard;
        QList<QFuture<ProbeReport>> hangingTasks;
        for (int i = 0; i < 40; ++i)
            hangingTasks.append(runner.start(makeProbeTask(silentServer.port()), 60s));
        QList<QFuture<ProbeReport>> quickTasks;
        for (int i = 0; i < 5; ++i)
            quickTasks.append(runner.start(makeProbeTask(respondingServer.port()), 60s));
        for (QFuture<ProbeReport> &future : quickTasks) {
            future.waitForFinished();
            QCOMPARE(future.resultCount(), 2);
            QCOMPARE(future.resultAt(0).status, State::Passed);
        }
        for (const QFuture<ProbeReport> &future : hangingTasks)
            QVERIFY(!future.isFinished());
    }

    void check_that_did_not_run_is_reported_as_skipped()
    {
        const test::FaultServer refusingServer(test::Fault::Refused);
        ProbeRunner runner;
        QFuture<ProbeReport> future = runner.start(makeProbeTask(refusingServer.port()));
        future.waitForFinished();
        QCOMPARE(future.resultCount(), 2);
        QCOMPARE(future.resultAt(0).status, State::Error);
        QCOMPARE(future.resultAt(1).status, State::NotChecked);
        QCOMPARE(future.resultAt(1).check, CheckId::SignIn);
    }

    void cancelling_the_future_ends_its_task()
    {
        const test::FaultServer silentServer(test::Fault::Silent);
        ProbeRunner runner;
        QFuture<ProbeReport> future = runner.start(makeProbeTask(silentServer.port()), 60s);
        QTRY_COMPARE(silentServer.acceptedConnectionCount(), 1);
        const test::HangGuard hangGuard;
        future.cancel();
        future.waitForFinished();
    }

    void destructor_does_not_wait_for_the_timeouts()
    {
        const test::FaultServer silentServer(test::Fault::Silent);
        const test::HangGuard hangGuard;
        {
            ProbeRunner runner;
            for (int i = 0; i < 10; ++i)
                runner.start(makeProbeTask(silentServer.port()), 60s);
        }
    }
};

const test::Registration<TestProbeRunner> registration;

} // namespace das::tst_proberunner

#include "tst_proberunner.moc"
