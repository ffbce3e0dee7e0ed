#include "cli/frame/help.h"
#include "cli/operate/commands.h"
#include "support/clirun.h"
#include "support/documents.h"
#include "support/programdocs.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QTranslator>

using namespace Qt::StringLiterals;

namespace das::tst_help {

using namespace test;

namespace {

const QString kProgram = u"das-setup"_s;

/// A fake translator that turns "text" into "<text>". Any output without angle brackets has
/// bypassed translation.
class BracketingTranslator : public QTranslator {
public:
    QString translate(const char *context, const char *text, const char * /*what*/,
                      int /*n*/) const override
    {
        return qstrcmp(context, "das") == 0 ? u'<' + QString::fromUtf8(text) + u'>' : QString();
    }
    bool isEmpty() const override { return false; }
};

QByteArray readProjectFile(const QString &path)
{
    QFile file(projectRootFolder() + u'/' + path);
    if (!file.open(QIODevice::ReadOnly))
        qFatal("no %s", qPrintable(path));
    return file.readAll();
}

/// Returns the das-setup commands that begin a line of `text`, without comments, redirections and
/// pipes.
QStringList findCommandLines(const QString &text)
{
    static const QRegularExpression commandLinePattern(u"^ *(das-setup [a-z][^#>&|\n]*)"_s,
                                                       QRegularExpression::MultilineOption);
    QStringList commandLines;
    for (const QRegularExpressionMatch &match : commandLinePattern.globalMatch(text))
        commandLines.append(match.captured(1).trimmed());
    return commandLines;
}

/// Returns the reason why `commandLine` is invalid, or an empty string if it is valid.
QString commandLineError(const QString &commandLine)
{
    const QList<Command> commands = allCommands();
    const auto command =
        std::ranges::find(commands, commandLine.section(u' ', 1, 1), &Command::name);
    if (command == commands.end())
        return u"no such verb"_s;
    const QSet<QString> givenOptions = longOptionsIn(commandLine);
    if (!acceptedLongOptions(*command).contains(givenOptions))
        return u"no such option"_s;
    const QStringList words = commandLine.split(u' ').mid(2);
    for (const CommandOption &option : command->options) {
        const bool isRequired =
            option.kind == OptionKind::Required || option.kind == OptionKind::PositionalList;
        const bool isOptionGiven = option.isPositional()
                                       ? !words.isEmpty() && !words.first().startsWith(u"--"_s)
                                       : givenOptions.contains(option.name);
        if (isRequired && !isOptionGiven)
            return option.name + u" is missing"_s;
    }
    return {};
}

QString shellCodeBlock(const QStringList &lines)
{
    return u"\n```sh\n"_s + lines.join(u'\n') + u"\n```\n"_s;
}

/// Generates the content of resources/guide/verbs.md from the help texts of the commands.
QString generateCommandsPage()
{
    QString overviewRows;
    QString commandSections;
    for (const Command &command : allCommands()) {
        const QString text = command.description + u". "_s + command.longDescription;
        overviewRows += u"| [`%1`](#%1) | %2 |\n"_s.arg(command.name, command.description);
        commandSections += u"\n## "_s + command.name + u"\n\n"_s + text.trimmed() + u'\n' +
                           shellCodeBlock({subcommandSynopsis(command)}) +
                           u"\n| option | meaning |\n| --- | --- |\n"_s;
        for (const CommandOption &option : command.options)
            commandSections += u"| `%1` | %2%3 |\n"_s.arg(
                (option.name + u' ' + option.value).trimmed(), option.help,
                option.defaultValue.isEmpty() ? QString()
                                              : u"; by default "_s + option.defaultValue);
        commandSections += u"\nFor example:\n"_s + shellCodeBlock(command.examples);
    }
    return u"# The commands of das-setup\n\n| command | does |\n| --- | --- |\n"_s + overviewRows +
           commandSections;
}

} // namespace

/// Checks that --help, the man page and the guide describe every command consistently.
class TestHelp : public QObject {
    Q_OBJECT

private slots:
    void every_command_has_help();
    void every_help_text_is_translatable();
    void main_help_lists_commands_variables_and_exit_codes();
    void first_steps_are_those_of_the_readme();
    void commands_that_set_up_a_cluster_are_listed_first();
    void help_is_printed_without_arguments_and_for_the_word_help();
    void usage_error_is_explained_data();
    void usage_error_is_explained();
    void unknown_risk_is_refused();
    void man_page_lists_every_command();
    void guide_lists_every_command();
    void every_example_is_a_valid_command();
};

void TestHelp::every_command_has_help()
{
    for (const Command &command : allCommands()) {
        const CliRun run = runCliCommand({command.name, u"--help"_s});
        QCOMPARE(run.exitCode, 0);
        const QString help = QString::fromUtf8(run.out);
        QVERIFY(help.startsWith(u"Usage: das-setup "_s + command.name));
        for (const QString &line : help.split(u'\n'))
            QVERIFY2(line.size() <= 80, qPrintable(line));
        QVERIFY2(!command.examples.isEmpty(), qPrintable(command.name));
        QCOMPARE(longOptionsIn(help), acceptedLongOptions(command) + QSet{u"--help"_s});
        for (const CommandOption &option : command.options) {
            QVERIFY2(option.isPositional() || option.kind == OptionKind::Flag ||
                         !option.value.isEmpty(),
                     qPrintable(option.name));
            QVERIFY(help.simplified().contains(option.help));
            QVERIFY(help.contains(option.defaultValue));
        }
        for (const QString &line : help.split(u'\n')) {
            if (!line.contains(u"das-setup "_s))
                QVERIFY2(line.size() <= 80, qPrintable(line));
        }
    }
}

void TestHelp::every_help_text_is_translatable()
{
    BracketingTranslator translator;
    QCoreApplication::installTranslator(&translator);
    for (const Command &command : allCommands()) {
        QVERIFY(command.description.startsWith(u'<'));
        QVERIFY(command.longDescription.isEmpty() || command.longDescription.startsWith(u'<'));
        for (const CommandOption &option : command.options)
            QVERIFY2(option.help.startsWith(u'<'), qPrintable(option.name));
    }
    QVERIFY(runCliCommand({u"--help"_s}).out.startsWith("<Usage: "));
    QVERIFY(runCliCommand({u"nonsense"_s}).err.startsWith("<unknown command"));
    QCoreApplication::removeTranslator(&translator);
}

void TestHelp::main_help_lists_commands_variables_and_exit_codes()
{
    const CliRun run = runCliCommand({u"--help"_s});
    QCOMPARE(run.exitCode, 0);
    const QString help = QString::fromUtf8(run.out);
    for (const Command &command : allCommands())
        QVERIFY(help.simplified().contains(command.name + u' ' + command.description));
    for (const char *expectedText :
         {"DAS_SETUP_MYSQL_PASSWORD", "DAS_SETUP_SVN_PASSWORD", "--secrets", "--version",
          "man das-setup", "  0  ", "  1  ", "  2  ", "  3  "})
        QVERIFY2(run.out.contains(expectedText), expectedText);
}

void TestHelp::first_steps_are_those_of_the_readme()
{
    const QStringList steps =
        test::allCaptures(test::readDocument(u"README.md"_s), u"^(das-setup .*)$"_s);
    QVERIFY(steps.size() > 3);
    QCOMPARE(test::allCaptures(QString::fromUtf8(runCliCommand({u"--help"_s}).out),
                               u"^  (das-setup .*)$"_s),
             steps);
}

void TestHelp::commands_that_set_up_a_cluster_are_listed_first()
{
    static const QRegularExpression entry(u"(?m)^Commands.*|(?<=^  )[a-z]+(?=  )"_s);
    QStringList entries;
    for (const QRegularExpressionMatch &match :
         entry.globalMatch(QString::fromUtf8(runCliCommand({u"--help"_s}).out)))
        entries.append(match.captured());
    QCOMPARE(entries.join(u' '),
             u"Commands that set up a cluster: sandbox sample products check keys explain test "
             "diff deploy undo bundle diagram databases "
             "Commands that operate a running cluster: status start stop restart reindex import"_s);
    const QString page = manPageSource(kProgram);
    QVERIFY(page.contains(u"\n.SH COMMANDS THAT SET UP A CLUSTER\n.SS sandbox\n"_s));
    QVERIFY(page.contains(u"\n.SH COMMANDS THAT OPERATE A RUNNING CLUSTER\n.SS status\n"_s));
}

void TestHelp::help_is_printed_without_arguments_and_for_the_word_help()
{
    const QByteArray help = runCliCommand({u"--help"_s}).out;
    QCOMPARE(runCliCommand({}).out, help);
    QCOMPARE(runCliCommand({u"help"_s}).out, help);
    QCOMPARE(runCliCommand({u"help"_s, u"bundle"_s}).out,
             runCliCommand({u"bundle"_s, u"--help"_s}).out);
}

void TestHelp::usage_error_is_explained_data()
{
    QTest::addColumn<QStringList>("arguments");
    QTest::addColumn<QByteArray>("message");
    QTest::newRow("unknown command")
        << QStringList{u"nonsense"_s}
        << QByteArray("unknown command: nonsense\nSee `das-setup --help`.\n");
    QTest::newRow("mistyped command")
        << QStringList{u"chek"_s, u"a.dasplan"_s}
        << QByteArray("unknown command: chek\nDid you mean \"check\"?\nSee `das-setup --help`.\n");
    QTest::newRow("help for a mistyped command")
        << QStringList{u"help"_s, u"tset"_s}
        << QByteArray("unknown command: tset\nDid you mean \"test\"?\nSee `das-setup --help`.\n");
    QTest::newRow("unknown option")
        << QStringList{u"check"_s, u"a.dasplan"_s, u"--frob"_s}
        << QByteArray("unknown option: --frob\nSee `das-setup check --help`.\n");
    for (const QString &option : {u"-o"_s, u"--output"_s, u"--otu=b"_s})
        QTest::newRow(qPrintable(option))
            << QStringList{u"bundle"_s, u"a.dasplan"_s, option}
            << "unknown option: " + option.toUtf8() +
                   "\nDid you mean \"--out\"?\nSee `das-setup bundle --help`.\n";
    QTest::newRow("missing option") << QStringList{u"bundle"_s, u"a.dasplan"_s}
                                    << QByteArray("--out is missing\n"
                                                  "See `das-setup bundle --help`.\n");
    QTest::newRow("missing plan") << QStringList{u"diff"_s}
                                  << QByteArray("PLAN is missing\nSee `das-setup diff --help`.\n");
    QTest::newRow("option without a value") << QStringList{u"diff"_s, u"a.dasplan"_s, u"--node"_s}
                                            << QByteArray("--node takes one value\n"
                                                          "See `das-setup diff --help`.\n");
    QTest::newRow("zero timeout")
        << QStringList{u"test"_s, u"a.dasplan"_s, u"--timeout"_s, u"0"_s}
        << QByteArray("--timeout: 0 is not valid; enter more than 0 and at most 3600 seconds\n");
}

void TestHelp::usage_error_is_explained()
{
    QFETCH(const QStringList, arguments);
    const CliRun run = runCliCommand(arguments);
    QCOMPARE(run.exitCode, 2);
    QCOMPARE(run.out, QByteArray());
    QTEST(run.err, "message");
}

void TestHelp::unknown_risk_is_refused()
{
    const CliRun run = runCliCommand(u"bundle a.dasplan --out b --accept keychange"_s.split(u' '));
    QCOMPARE(run.exitCode, int(ExitUsage));
    QCOMPARE(run.out + run.err,
             "--accept: unknown risk keychange; use registry-loss, root, "
             "other-cluster, other-node, key-change, data-left-behind, older-driver, "
             "shared-driver, failed-test, event-loss, purging, password-change, service-password, "
             "cluster-password, driver-change, time-zone, edited-file, remove-cluster, "
             "repository-change\n");
}

void TestHelp::man_page_lists_every_command()
{
    const QString page = manPageSource(kProgram);
    QSet<QString> allOptions{u"--help"_s, u"--version"_s};
    for (const Command &command : allCommands()) {
        const QString section = manSection(page, u".SS "_s + command.name + u'\n');
        QVERIFY2(section.contains(subcommandSynopsis(command)), qPrintable(command.name));
        for (const CommandOption &option : command.options)
            QVERIFY2(section.contains(u"\n.TP\n"_s + option.name), qPrintable(option.name));
        for (const QString &example : command.examples)
            QVERIFY2(section.contains(example), qPrintable(example));
        allOptions += acceptedLongOptions(command);
    }
    QCOMPARE(longOptionsIn(page),
             allOptions); // The man page template must not mention a removed option.
    QVERIFY(manSection(page, u".SH ENVIRONMENT"_s).contains(u"DAS_SETUP_SVN_PASSWORD"_s));
    QVERIFY(manSection(page, u".SH EXIT STATUS"_s).contains(u"\n.TP\n3\n"_s));
    QVERIFY(!page.contains(QRegularExpression(u"\n@[A-Z_]+@"_s)));
}

void TestHelp::guide_lists_every_command()
{
    const QString path = u"resources/guide/verbs.md"_s;
    if (qEnvironmentVariableIsSet("DAS_SETUP_RECORD")) {
        QFile file(projectRootFolder() + u'/' + path);
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(generateCommandsPage().toUtf8());
    }
    QVERIFY2(QString::fromUtf8(readProjectFile(path)) == generateCommandsPage(),
             "write it anew: DAS_SETUP_RECORD=1 ctest -R tst_help");
}

/// tst_documentoptions checks the commands of the README and of the guide.
void TestHelp::every_example_is_a_valid_command()
{
    QCOMPARE(commandLineError(u"das-setup nonsense"_s), u"no such verb"_s);
    QCOMPARE(commandLineError(u"das-setup check a --frob"_s), u"no such option"_s);
    QCOMPARE(commandLineError(u"das-setup bundle --out b"_s), u"PLAN is missing"_s);
    const QStringList commandLines = findCommandLines(
        QString::fromUtf8(runCliCommand({u"--help"_s}).out) + manPageSource(kProgram));
    QVERIFY(commandLines.size() > 40);
    for (const QString &commandLine : commandLines)
        QVERIFY2(commandLineError(commandLine).isEmpty(),
                 qPrintable(commandLine + u": "_s + commandLineError(commandLine)));
}

const test::Registration<TestHelp> registration;

} // namespace das::tst_help

#include "tst_help.moc"
