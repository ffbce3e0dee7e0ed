#include "cli/commands.h"
#include "support/clirun.h"
#include "support/programdocs.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

using namespace Qt::StringLiterals;

namespace das::tst_completion {

using namespace test;

namespace {

const QString kProgram = u"das-setup"_s;

QSet<QString> commandNames()
{
    QSet<QString> names;
    for (const Command &command : commands())
        names.insert(command.name);
    return names;
}

QSet<QString> toSet(const QStringList &completions)
{
    return {completions.begin(), completions.end()};
}

void createSampleFiles(const QTemporaryDir &folder)
{
    QDir(folder.path()).mkdir(u"folder"_s);
    for (const QString &name : {u"orders.dasplan"_s, u"other.txt"_s}) {
        QFile file(folder.filePath(name));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(runCliCommand({u"sample"_s}).out);
        // This node ID contains a command substitution, which the completion scripts must never
        // execute.
        file.write("\"id\": \"receiver$(touch folder/owned)\"\n");
    }
}

} // namespace

/// Tests the completions of bash, fish and zsh for the commands of das-setup.
class TestCompletion : public QObject {
    Q_OBJECT

private slots:
    void shell_offers_every_command_and_option_data();
    void shell_offers_every_command_and_option();
    void bash_completes_option_values_data();
    void bash_completes_option_values();
    void fish_completes_option_values();
    void zsh_completes_option_values();
};

void TestCompletion::shell_offers_every_command_and_option_data()
{
    QTest::addColumn<QString>("shell");
    for (const char *shell : {"bash", "fish", "zsh"})
        QTest::newRow(shell) << QString::fromLatin1(shell);
}

void TestCompletion::shell_offers_every_command_and_option()
{
    QFETCH(const QString, shell);
    auto *completionFunction = bashCompletions;
    if (shell == "fish"_L1) {
        DAS_NEEDS_PROGRAM("fish");
        completionFunction = fishCompletions;
    } else if (shell == "zsh"_L1) {
        DAS_NEEDS_PROGRAM("zsh");
        completionFunction = zshCompletions;
    }
    QCOMPARE(toSet(completionFunction({kProgram, {}}, {})), commandNames());
    QCOMPARE(toSet(completionFunction({kProgram, u"--"_s}, {})),
             (QSet{u"--help"_s, u"--version"_s}));
    for (const Command &command : commands())
        QCOMPARE(toSet(completionFunction({kProgram, command.name, u"--"_s}, {})),
                 acceptedLongOptions(command) + QSet{u"--help"_s});
}

void TestCompletion::bash_completes_option_values_data()
{
    QTest::addColumn<QStringList>("line");
    QTest::addColumn<QStringList>("offers");
    const QString plan = u"orders.dasplan"_s;
    QTest::newRow("plan file") << QStringList{u"check"_s, {}} << QStringList{plan, u"folder"_s};
    QTest::newRow("folder after --out")
        << QStringList{u"bundle"_s, plan, u"--out"_s, {}} << QStringList{u"folder"_s};
    QTest::newRow("folder after --out=")
        << QStringList{u"bundle"_s, plan, u"--out"_s, u"="_s, u"fo"_s} << QStringList{u"folder"_s};
    QTest::newRow("installation folder for undo")
        << QStringList{u"undo"_s, u"fol"_s} << QStringList{u"folder"_s};
    QTest::newRow("node ID after --node") << QStringList{u"diff"_s, plan, u"--node"_s, u"re"_s}
                                          << QStringList{u"receiver1"_s, u"receiver2"_s};
    QTest::newRow("node ID after --logs")
        << QStringList{u"status"_s, plan, u"--logs"_s, u"dash"_s} << QStringList{u"dashboard="_s};
    QTest::newRow("deployment pattern after --pattern=")
        << QStringList{u"sample"_s, u"--pattern"_s, u"="_s}
        << QStringList{u"fully-distributed"_s, u"minimum-ha"_s, u"custom"_s};
    QTest::newRow("product ID after --product")
        << QStringList{u"sample"_s, u"--product"_s, u"wso2das-3.1"_s}
        << QStringList{u"wso2das-3.1.0"_s};
    QTest::newRow("connection test in the list after --only")
        << QStringList{u"test"_s, plan, u"--only"_s, u"mysql,h"_s}
        << QStringList{u"mysql,hbase"_s, u"mysql,hdfs"_s, u"mysql,hosts"_s};
    QTest::newRow("rule ID for explain") << QStringList{u"explain"_s, u"cluster.receiver.too-m"_s}
                                         << QStringList{u"cluster.receiver.too-many"_s};
    QTest::newRow("plan after a flag")
        << QStringList{u"check"_s, u"--json"_s, u"o"_s} << QStringList{plan};
    QTest::newRow("no completion for a numeric option")
        << QStringList{u"test"_s, plan, u"--timeout"_s, {}} << QStringList{};
    QTest::newRow("no completion after the sample command")
        << QStringList{u"sample"_s, {}} << QStringList{};
}

void TestCompletion::bash_completes_option_values()
{
    QFETCH(const QStringList, line);
    const QTemporaryDir folder;
    createSampleFiles(folder);
    QTEST(bashCompletions(QStringList{kProgram} + line, folder.path()), "offers");
    QVERIFY(!QFile::exists(folder.filePath(u"folder/owned"_s)));
}

void TestCompletion::fish_completes_option_values()
{
    DAS_NEEDS_PROGRAM("fish");
    const QTemporaryDir folder;
    createSampleFiles(folder);
    const auto completionsFor = [&](const QString &line) {
        return fishCompletions({kProgram, line}, folder.path());
    };
    QCOMPARE(completionsFor(u"check "_s).first(), u"orders.dasplan"_s);
    QCOMPARE(completionsFor(u"bundle orders.dasplan --out "_s), QStringList{u"folder/"_s});
    QCOMPARE(completionsFor(u"diff orders.dasplan --node re"_s),
             (QStringList{u"receiver1"_s, u"receiver2"_s}));
    QCOMPARE(completionsFor(u"status orders.dasplan --logs dashboard=ot"_s),
             QStringList{u"dashboard=other.txt"_s});
    QCOMPARE(completionsFor(u"test orders.dasplan --only mysql,s"_s), QStringList{u"mysql,svn"_s});
    QCOMPARE(completionsFor(u"sample --product wso2das-3.1"_s), QStringList{u"wso2das-3.1.0"_s});
}

void TestCompletion::zsh_completes_option_values()
{
    DAS_NEEDS_PROGRAM("zsh");
    const QTemporaryDir folder;
    createSampleFiles(folder);
    const auto completionsFor = [&](const QString &line) {
        return zshCompletions({kProgram, line}, folder.path());
    };
    QCOMPARE(completionsFor(u"check o"_s), QStringList{u"orders.dasplan"_s});
    QCOMPARE(completionsFor(u"bundle orders.dasplan --out "_s), QStringList{u"folder"_s});
    QCOMPARE(completionsFor(u"diff orders.dasplan --node re"_s),
             (QStringList{u"receiver1"_s, u"receiver2"_s}));
    QCOMPARE(completionsFor(u"status orders.dasplan --logs dash"_s), QStringList{u"dashboard"_s});
    QCOMPARE(completionsFor(u"test orders.dasplan --only hbase,s"_s), QStringList{u"svn"_s});
    QCOMPARE(completionsFor(u"sample --product=wso2das-3.1"_s), QStringList{u"wso2das-3.1.0"_s});
    QVERIFY(!QFile::exists(folder.filePath(u"folder/owned"_s)));
}

const test::Registration<TestCompletion> registration;

} // namespace das::tst_completion

#include "tst_completion.moc"
