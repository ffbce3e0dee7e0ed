#include "base/plan/planjson.h"
#include "cli/frame/cli.h"
#include "setup/rules/initialplan.h"
#include "support/documents.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

namespace das::tst_documentoptions {

using namespace test;

namespace {

/// Returns the calls of das-setup and node.sh in `text`, each from the program's name to the next
/// comment or operator of the shell.
QStringList callsIn(const QString &text)
{
    return allCaptures(text,
                       u"(?:^ *(?:\\$ )?(?:\\w+=\\S+ )*|&& |(?<=das-setup/))"
                       "((?:das-setup|node\\.sh\"?) [a-z][^#&|<>\\n]*?)(?= 2>| *[#&|<>]| *$)"_s)
        .replaceInStrings(u"node.sh\""_s, u"node.sh"_s);
}

/// Returns the calls in the code blocks and in the running text of the document at `path`.
QStringList callsInDocument(const QString &path)
{
    QStringList calls = callsIn(
        allCaptures(readDocument(path), u"^ *```(?:sh|console)\\n((?s:.*?))^ *```"_s).join(u'\n'));
    for (const QString &span : allCaptures(textWithoutCode(path), u"`([^`]+)`"_s)) {
        // The guide often leaves out the program's name, as in `deploy --local`.
        static const QRegularExpression shortCall(
            u"^(bundle|databases|deploy|diff|import|install|keys|restart|status|test|undo) .*--"_s);
        const QString call = span.simplified();
        const bool isShort = path.startsWith("resources/guide/"_L1) && call.contains(shortCall);
        const QString program = call.startsWith("install"_L1) ? u"node.sh "_s : u"das-setup "_s;
        calls += callsIn(isShort ? program + call : call);
    }
    // The reference has a synopsis of each command, with options that exclude each other.
    calls.removeIf([](const QString &call) { return call.contains("[--"_L1); });
    return calls.replaceInStrings(u"--product ID"_s, u"--product wso2das-3.1.0"_s);
}

} // namespace

/// Tests that the programs accept the options of each command in the documents, in their
/// combination. The real programs run, until they meet a mistake in the plan or a missing product.
class TestDocumentOptions : public QObject {
    Q_OBJECT

    /// Runs `call` in a new folder. Returns the message that refuses its options, or an empty
    /// string.
    static QString refusalOf(const QString &call)
    {
        const QTemporaryDir folder;
        QStringList words = QProcess::splitCommand(call);
        const bool isScript = words.takeFirst() == "node.sh"_L1;
        QProcess process;
        process.setWorkingDirectory(folder.path());
        process.setStandardInputFile(QProcess::nullDevice());
        if (isScript) {
            process.start(u"sh"_s,
                          QStringList(projectRootFolder() + u"/resources/node/node.sh"_s) + words);
        } else {
            // Without other programs, no command starts a server, downloads or signs in.
            QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
            environment.insert(u"PATH"_s, folder.path());
            process.setProcessEnvironment(environment);
            process.start(test::cliProgram(), withPlanFile(words, folder));
        }
        // A command that prints a result has accepted its options. Some never end by themselves.
        if (process.waitForReadyRead(-1)) {
            process.terminate();
            process.waitForFinished(-1);
            return {};
        }
        process.waitForFinished(-1);
        if (process.error() == QProcess::FailedToStart ||
            process.exitStatus() != QProcess::NormalExit)
            return process.errorString();
        const QString output = QString::fromUtf8(process.readAllStandardError());
        // The same exit code stands for an input that is missing or not valid. A refusal differs
        // in that it begins with a line about one of the options, or points to the help.
        static const QRegularExpression helpHint(u"See `das-setup|Usage: |\\[usage\\]"_s);
        const auto isNamed = [firstLine = output.section(u'\n', 0, 0)](const QString &word) {
            return word.startsWith("--"_L1) && firstLine.contains(word);
        };
        const bool isRefused =
            output.contains(helpHint) || (!isScript && std::ranges::any_of(words, isNamed));
        return process.exitCode() == ExitUsage && isRefused ? output : QString();
    }

    /// Returns the arguments `words` with the name of a plan that it has saved in `folder`. Running
    /// text may leave out the plan, or name nothing but the command.
    static QStringList withPlanFile(QStringList words, const QTemporaryDir &folder)
    {
        static const QStringList commandsWithoutPlan{u"sandbox"_s, u"sample"_s, u"products"_s,
                                                     u"explain"_s, u"import"_s};
        if (words.size() == 1)
            return words << u"--help"_s;
        if (commandsWithoutPlan.contains(words[0]) || words[1].startsWith(u'/'))
            return words; // An absolute path is that of an installation folder.
        if (words[1].startsWith("--"_L1))
            words.insert(1, u"PLAN"_s);
        ClusterPlan plan = createExamplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        plan.nodes += createExamplePlan(Pattern::MinimumHa, plan.product).nodes;
        plan.security.keystore = u"orders.jks"_s;
        plan.cluster.domain.clear(); // This mistake ends a command before it connects anywhere.
        const QString path = folder.filePath(words[1]);
        if (!QDir().mkpath(QFileInfo(path).path()) ||
            !writeFile(path, planToJson(plan), kPublicFileMode))
            qFatal("cannot write %s", qPrintable(words[1]));
        return words;
    }

private slots:
    void calls_are_found_in_their_surroundings()
    {
        QCOMPARE(callsIn(u"das-setup check a && das-setup deploy a --yes    # comment\n"
                         "$ CA=b das-setup test a --verbose 2> log\n"
                         "sh \"$DAS_HOME/das-setup/node.sh\" start --java-home \"$JDK\"\n"
                         "tar -c das-setup das-setup-backup"_s),
                 (QStringList{u"das-setup check a"_s, u"das-setup deploy a --yes"_s,
                              u"das-setup test a --verbose"_s,
                              u"node.sh start --java-home \"$JDK\""_s}));
    }

    /// Most of these mistakes pass the parser, and some show only once there is a plan.
    void wrong_options_are_noticed()
    {
        for (const char *call :
             {"das-setup nonsense", "das-setup check a --frob", "das-setup bundle a",
              "das-setup deploy a --local --rolling", "das-setup deploy a --accept nonsense",
              "das-setup deploy a --check --yes", "das-setup diff a --offline --user admin",
              "das-setup undo a --force", "das-setup status a --yes",
              "das-setup databases a --tables", "das-setup keys a --renew --from-nodes",
              "node.sh restart", "node.sh stop --java-home jdk"})
            QVERIFY2(!refusalOf(QString::fromLatin1(call)).isEmpty(), call);
    }

    void options_are_accepted_data()
    {
        QTest::addColumn<QString>("call");
        QSet<QString> knownCalls;
        for (const QString &path : documentPaths()) {
            for (const QString &call : callsInDocument(path)) {
                if (!knownCalls.contains(call))
                    QTest::addRow("%s: %s", qPrintable(path), qPrintable(call)) << call;
                knownCalls.insert(call);
            }
        }
        QVERIFY(knownCalls.size() > 80);
    }

    void options_are_accepted()
    {
        QFETCH(const QString, call);
        QCOMPARE(refusalOf(call), QString());
    }
};

const Registration<TestDocumentOptions> registration;

} // namespace das::tst_documentoptions

#include "tst_documentoptions.moc"
