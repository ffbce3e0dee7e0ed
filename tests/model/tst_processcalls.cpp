#include "remote/processcalls.h"

#include "support/testmain.h"

#include <QTest>

#include <cerrno>
#include <sys/wait.h>
#include <unistd.h>

namespace das::tst_processcalls {

using namespace Qt::StringLiterals;

class TestProcessCalls : public QObject {
    Q_OBJECT

private slots:
    void spawned_program_has_its_own_session_and_the_given_environment()
    {
        const pid_t pid = spawnInNewSession({u"sh"_s, u"-c"_s, u"exit $CODE"_s}, {u"CODE=7"_s}, {});
        QVERIFY(pid > 0);
        const pid_t session = ::getsid(pid);
        int status = 0;
        QCOMPARE(::waitpid(pid, &status, 0), pid);
        QCOMPARE(session, pid);
        QCOMPARE(WEXITSTATUS(status), 7);
    }

    void missing_program_is_reported_and_leaves_no_child()
    {
        const pid_t pid = spawnInNewSession({u"no-such-program"_s}, {}, {});
        const int error = errno;
        QCOMPARE(pid, -1);
        QCOMPARE(error, ENOENT);
        QCOMPARE(::waitpid(-1, nullptr, WNOHANG), -1);
    }
};

const test::Registration<TestProcessCalls> registration;

} // namespace das::tst_processcalls

#include "tst_processcalls.moc"
