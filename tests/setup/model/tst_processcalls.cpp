#include "setup/script/localtransport.h"
#include "setup/script/processcalls.h"
#include "support/testmain.h"

#include <QTest>

using namespace std::chrono_literals;

namespace das::tst_processcalls {

class TestProcessCalls : public QObject {
    Q_OBJECT

private slots:
    void program_has_its_own_session_and_the_given_environment()
    {
        ProcessCall call{
            u"sh"_s,
            {u"-c"_s, u"read -r _ _ _ _ _ id _ </proc/$$/stat; [ $id = $$ ] && exit $CODE"_s},
            {},
            60s};
        call.environment.insert(u"CODE"_s, u"7"_s);
        QCOMPARE(runProcessCalls({call}, {}).first().code, 7);
    }

    void missing_program_is_reported()
    {
        QCOMPARE(runProcessCalls({{u"no-such-program"_s}}, {}).first().reason,
                 ProcessCallResult::Reason::NotStarted);
    }

    void program_is_ended_at_its_time_limit()
    {
        QCOMPARE(runProcessCalls({{u"sleep"_s, {u"600"_s}, {}, 0s}}, {}).first().reason,
                 ProcessCallResult::Reason::TimedOut);
    }

    void endless_answer_is_ended_with_its_limit_named()
    {
        const HostResult result = LocalTransport().run({{.host = {}, .script = "yes"}}, {}).first();
        QVERIFY(!result);
        QVERIFY2(result.error().cause.contains("more than 64 MiB"_L1),
                 qPrintable(result.error().cause));
    }

    void sending_stops_when_the_script_has_ended()
    {
        const auto sendEndlessly = [](const InputStream::Receiver &receive) {
            while (receive(QByteArray(65536, 'x'))) {
            }
            return Result<>();
        };
        const HostResult result =
            LocalTransport()
                .run(
                    {{.host = {}, .script = "echo refused; exit 2", .input = {{0, sendEndlessly}}}},
                    {})
                .first();
        QVERIFY(result);
        QCOMPARE(result->exitCode, 2);
        QCOMPARE(result->output, "refused\n");
    }

    void program_that_would_wait_for_unreadable_input_is_ended()
    {
        const auto failToSend = [](const InputStream::Receiver & /*receive*/) -> Result<> {
            return fail(u"is damaged"_s);
        };
        ProcessCall call{u"sleep"_s, {u"600"_s}, {{{99, failToSend}}}, 60s};
        call.needsCompleteInput = true;
        const ProcessCallResult result = runProcessCalls({call}, {}).first();
        QCOMPARE(result.reason, ProcessCallResult::Reason::InputFailed);
        QCOMPARE(result.inputError, u"is damaged"_s);
    }

    void unreadable_input_is_reported_and_ends_the_standard_input()
    {
        const auto sendAndFail = [](const InputStream::Receiver &receive) -> Result<> {
            receive("first part");
            return fail(u"is damaged"_s);
        };
        const HostResult result =
            LocalTransport()
                .run({{.host = {}, .script = "cat", .input = {{99, sendAndFail}}}}, {})
                .first();
        QVERIFY(result);
        QCOMPARE(result->output, "first part");
        QCOMPARE(result->inputError, u"is damaged"_s);
    }
};

const test::Registration<TestProcessCalls> registration;

} // namespace das::tst_processcalls

#include "tst_processcalls.moc"
