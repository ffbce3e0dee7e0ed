#include "cli/operate/commands.h"
#include "support/programdocs.h"
#include "support/testmain.h"

using namespace Qt::StringLiterals;

namespace das::tst_completion {

using namespace test;

namespace {

const QString kProgram = u"das-setup"_s;

QSet<QString> commandNames()
{
    QSet<QString> names;
    for (const Command &command : allCommands())
        names.insert(command.name);
    return names;
}

QSet<QString> toSet(const QStringList &completions)
{
    return {completions.begin(), completions.end()};
}

} // namespace

/// Tests the completions of bash for the commands of das-setup. tst_othershells tests fish and zsh.
class TestCompletion : public QObject {
    Q_OBJECT

private slots:
    void bash_offers_every_command_and_option();
    void bash_completes_option_values_data();
    void bash_completes_option_values();
};

void TestCompletion::bash_offers_every_command_and_option()
{
    QCOMPARE(toSet(bashCompletions({kProgram, {}}, {})), commandNames());
    QCOMPARE(toSet(bashCompletions({kProgram, u"--"_s}, {})), (QSet{u"--help"_s, u"--version"_s}));
    for (const Command &command : allCommands())
        QCOMPARE(toSet(bashCompletions({kProgram, command.name, u"--"_s}, {})),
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
    createFilesToComplete(folder);
    QTEST(bashCompletions(QStringList{kProgram} + line, folder.path()), "offers");
    QVERIFY(!QFile::exists(folder.filePath(u"folder/owned"_s)));
}

const test::Registration<TestCompletion> registration;

} // namespace das::tst_completion

#include "tst_completion.moc"
