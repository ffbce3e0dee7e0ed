#include "support/testmain.h"

#include "base/support/languages.h"
#include "support/networksandbox.h"

#include <QDir>
#include <QLocale>
#include <QMetaMethod>
#include <QProcessEnvironment>
#include <QRandomGenerator>
#include <QRegularExpression>
#include <QTest>
#include <QThreadPool>

#include <sys/stat.h>

#include <algorithm>
#include <csignal>
#include <iostream>

using namespace Qt::StringLiterals;

namespace das::test {

namespace {

/// Returns the test classes of this program by their names, such as "tst_rules".
QMap<QString, TestClass> &registeredTests()
{
    static QMap<QString, TestClass> tests;
    return tests;
}

/// Removes all that a test would inherit from its caller, such as a language, a proxy, a password,
/// a display, a umask or an ignored signal. README.md explains the variables that stay.
void resetInheritedState()
{
    static const QRegularExpression keptVariables(
        u"^(PATH|LD_LIBRARY_PATH|TMPDIR|QT_SCALE_FACTOR|QTEST_FUNCTION_TIMEOUT|\\w+SAN_OPTIONS|"
        "DAS_REQUIRE_\\w+|DAS_FIRST_HOUR_\\w+|"
        "DAS_SETUP_(DRIVERS|EXHAUSTIVE|FIELD_CASES|GUIDES|OWN_NETWORK|PALETTE|PLANS|RECORD|SEED|SHUFFLE|STOCK))$"_s);
    for (const QString &name : QProcessEnvironment::systemEnvironment().keys()) {
        if (!name.contains(keptVariables))
            qunsetenv(qPrintable(name));
    }
    qputenv("LC_ALL", "C.UTF-8");
    qputenv("QT_QPA_PLATFORM", "offscreen");
    qputenv("DBUS_SESSION_BUS_ADDRESS", "disabled:");
    qputenv("DAS_SETUP_SKIP_WAITS", "1");
    ::umask(022);
    // A shell ignores some signals in a background job, and the programs that a test starts would
    // too.
    for (const int number : {SIGHUP, SIGINT, SIGQUIT, SIGPIPE, SIGTERM})
        std::signal(number, SIG_DFL);
}

/// Gives the test `name`, and the programs that it starts, an empty home folder in the build
/// folder. Otherwise, the developer's settings and downloaded jars, and the deployments that other
/// tests have recorded, would change the test results.
void useEmptyHomeFolder(const QString &name)
{
    QDir folder(QStringLiteral(DAS_TEST_HOMES) + u'/' + name);
    folder.removeRecursively();
    folder.mkpath(u"."_s);
    qputenv("HOME", QFile::encodeName(folder.path()));
    qputenv("XDG_DATA_HOME", QFile::encodeName(folder.filePath(u".local/share"_s)));
}

/// Returns the names of the test functions of `testClass` in a random order that depends on `seed`.
/// A negative seed gives the reverse of the order of the positive one.
QStringList shuffledFunctions(const QMetaObject &testClass, int seed)
{
    static const QRegularExpression otherSlots(u"^(init|cleanup)(TestCase)?$|_data$"_s);
    QStringList functions;
    for (int i = QObject::staticMetaObject.methodCount(); i < testClass.methodCount(); ++i) {
        const QString name = QString::fromLatin1(testClass.method(i).name());
        if (testClass.method(i).access() == QMetaMethod::Private && !name.contains(otherSlots))
            functions.append(name);
    }
    std::ranges::shuffle(functions, QRandomGenerator(unsigned(qAbs(seed))));
    if (seed < 0)
        std::ranges::reverse(functions);
    return functions;
}

int runTest(int argc, char **argv)
{
    const QString name = argc > 1 ? QString::fromLocal8Bit(argv[1]) : QString();
    if (!registeredTests().contains(name)) {
        std::cerr << "Usage: " << argv[0] << " TEST [QT-TEST-OPTION...] [FUNCTION...]\n"
                  << "The tests are:\n  " << qPrintable(registeredTests().keys().join(u"\n  "))
                  << '\n';
        return 2;
    }
    const TestClass testClass = registeredTests().value(name);
    resetInheritedState();
    // A changed password is tried at the address in the plan, which no test may reach.
    if (qEnvironmentVariableIsSet("DAS_SETUP_OWN_NETWORK"))
        enterOwnNetwork();
    useEmptyHomeFolder(name);
    QCoreApplication::setApplicationName(name);
    const std::unique_ptr<QCoreApplication> application = testClass.createApplication(argc, argv);
    QCoreApplication::setAttribute(Qt::AA_Use96Dpi); // As in QTEST_MAIN().
    // As on a single core, work in the global thread pool then freezes the window.
    QThreadPool::globalInstance()->setMaxThreadCount(1);
    useLanguage(u"en"_s); // Without the English translation, plurals would read "2 node(s)".
    QLocale::setDefault(QLocale::c());

    QStringList arguments = QCoreApplication::arguments();
    arguments.removeOne(name);
    if (const int seed = qEnvironmentVariableIntValue("DAS_SETUP_SHUFFLE");
        seed != 0 && arguments.size() == 1)
        arguments += shuffledFunctions(*testClass.metaObject, seed);
    return QTest::qExec(testClass.createTest().get(), arguments);
}

} // namespace

void registerTest(const TestClass &testClass)
{
    const QString className = QString::fromLatin1(testClass.metaObject->className());
    registeredTests().insert(className.section(u"::"_s, -2, -2), testClass);
}

} // namespace das::test

int main(int argc, char **argv)
{
    return das::test::runTest(argc, argv);
}
