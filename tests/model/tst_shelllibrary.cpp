#include "bundle/shelllibrary.h"

#include "bundle/nodescript.h"
#include "profile/profilecatalog.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_shelllibrary {

class TestShellLibrary : public QObject {
    Q_OBJECT

private slots:
    void script_has_only_the_functions_that_can_be_reached()
    {
        const QString direct = u"first() { # NAME\n    each second\n}\n"_s;
        const QString indirect = u"second() (\n    first\n)\n"_s;
        const QString outside = u"prepare() { :; }\nprepare\n"_s;
        const ShellLibrary library(u"# Unlike unused.\n"_s + direct +
                                   u"\nunused() {\n    first\n}\n"_s + u"sec() { :; }\n"_s +
                                   indirect + outside);
        QCOMPARE(library.scriptFor(u"first"_s), direct + indirect + outside);
        QCOMPARE(library.scriptFor(u"unknown"_s), outside);
    }

    void here_document_does_not_end_a_function()
    {
        const QString function = u"print() {\n    cat <<JSON\n{\n}\n# text\nJSON\n}\n"_s;
        const ShellLibrary library(function + u"other() {\n    :\n}\n"_s);
        QCOMPARE(library.scriptFor(u"print"_s), function);
        QCOMPARE(library.scriptFor(u"unknown"_s), QString());
    }

    void script_of_each_command_is_valid_and_smaller_data()
    {
        QTest::addColumn<QString>("command");
        for (const char *command : {"check", "start", "stop", "restart", "undo", "lock", "unlock",
                                    "prune", "inspect", "log", "stream", "standby"})
            QTest::newRow(command) << QString::fromLatin1(command);
    }

    void script_of_each_command_is_valid_and_smaller()
    {
        QFETCH(const QString, command);
        const ClusterPlan plan;
        const NodeScripts scripts(*profileById(u"wso2das-3.0.0"_s), plan);
        const QByteArray script = scripts.commandScript({}, {}, command);
        QVERIFY(script.contains("\nrun_" + command.toLatin1() + "() "));
        QVERIFY(!script.contains("\nrun_service() "));
        QProcess shell;
        shell.start(u"sh"_s, {u"-n"_s});
        shell.write(script);
        shell.closeWriteChannel();
        QVERIFY(shell.waitForFinished(-1));
        QVERIFY2(shell.exitCode() == 0, shell.readAllStandardError().constData());
    }
};

const test::Registration<TestShellLibrary> registration;

} // namespace das::tst_shelllibrary

#include "tst_shelllibrary.moc"
