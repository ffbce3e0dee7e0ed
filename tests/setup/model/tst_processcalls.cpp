#include "base/support/processcalls.h"
#include "setup/script/scriptcall.h"
#include "support/testmain.h"

#include <QTest>

using namespace std::chrono_literals;

namespace das::tst_processcalls {

class TestProcessCalls : public QObject {
    Q_OBJECT

private slots:
    void lines_arrive_while_the_program_runs_and_can_cancel_it()
    {
        QByteArrayList lines;
        const ProcessCall call{
            .program = u"sh"_s,
            .arguments = {u"-c"_s, u"pwd; echo two >&2; printf half; cat"_s},
            .keepsInputOpen = true,
            .mergesErrors = true,
            .isDisposable = true,
            .workingDirectory = u"/"_s,
            .onOutputLine = [&lines](const QByteArray &line) { lines.append(line); }};
        QCOMPARE(runProcessCall(call, [&lines] { return lines.size() == 2; }).reason,
                 ProcessCallResult::Reason::Cancelled);
        QCOMPARE(lines, QByteArrayList({"/", "two"}));
    }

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

    void script_gets_its_arguments_and_its_own_text()
    {
        const QByteArray script = "printf '%s|' \"$@\" \"$das_script\"; echo oops >&2; exit 3";
        const ScriptResult result =
            runLocalScripts({{.script = script, .arguments = {u"a 'b"_s, {}}}}, {}).first();
        QVERIFY(result);
        QCOMPARE(result->output, QByteArray("a 'b||" + script + '|'));
        QCOMPARE(result->errors, u"oops\n"_s);
        QCOMPARE(result->exitCode, 3);
    }

    void script_whose_shell_is_killed_has_no_result()
    {
        const ScriptResult result = runLocalScripts({{.script = "kill -KILL $$"}}, {}).first();
        QVERIFY(!result);
        QVERIFY2(result.error().cause.contains("ended unexpectedly"_L1),
                 qPrintable(result.error().cause));
    }

    void endless_answer_is_ended_with_its_limit_named()
    {
        const ScriptResult result = runLocalScripts({{.script = "yes"}}, {}).first();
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
        const ScriptResult result =
            runLocalScripts({{.script = "echo refused; exit 2", .input = {{0, sendEndlessly}}}}, {})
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
        const ScriptResult result =
            runLocalScripts({{.script = "cat", .input = {{99, sendAndFail}}}}, {}).first();
        QVERIFY(result);
        QCOMPARE(result->output, "first part");
        QCOMPARE(result->inputError, u"is damaged"_s);
    }
};

const test::Registration<TestProcessCalls> registration;

} // namespace das::tst_processcalls

#include "tst_processcalls.moc"
