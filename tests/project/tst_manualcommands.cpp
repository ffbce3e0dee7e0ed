#include "support/configurationcopy.h"
#include "support/documents.h"
#include "support/localpair.h"
#include "support/programs.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/testmain.h"

#include <QTest>

#include <algorithm>

namespace das::tst_manualcommands {

using namespace test;

namespace {

QStringList commandBlocksIn(const QString &path)
{
    return allCaptures(readDocument(path), u"^ *```(?:sh|console)\\n((?s:.*?))^ *```"_s);
}

/// Returns the block of commands that contains `text`, from the manual's page `page`.
QString blockWith(const QString &page, const QString &text)
{
    return commandBlocksIn(u"resources/guide/"_s + page).filter(text).value(0, u"false"_s);
}

/// Runs `commands` in the folder of `pair`, and returns their output. Aborts if one fails.
QByteArray runInFolder(const LocalPair &pair, const QString &commands)
{
    return runProgram(u"sh"_s, {u"-ec"_s, u"cd \"$0\"; PATH=${1%/*}:$PATH\n"_s + commands,
                                pair.path({}), test::cliProgram()});
}

} // namespace

/// Runs the manual's commands that no other test runs, and finds those that no test runs at all.
class TestManualCommands : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "database");
        qputenv("DAS_SETUP_SVN_PASSWORD", "repository");
    }

    void each_block_has_a_test_or_says_why_not()
    {
        // tst_documentoptions runs each call of das-setup and node.sh. These have other commands.
        const QStringList marks{u"# No test runs this, because it needs "_s,
                                u"sh packaging/"_s, // the steps "readme" and "packages" of check.sh
                                u"START-HERE.txt"_s,        // tst_documentedclusters
                                u"das-bundle"_s,            // tst_documentedclusters
                                u"tar -chzf"_s,             // copyConfiguration()
                                u"UPDATED"_s,               // tst_packupdate
                                u"tar -xzf $node.tar.gz"_s, // the functions below
                                u"keytool -importcert"_s,
                                u"sha256sum"_s};
        const QString otherCommand =
            u"^ *((?!(?:\\$ )?(?:\\w+=\\S+ )*(?:das-setup |sh \\S*node\\.sh)).+)$"_s;
        for (const QString &path : documentPaths().filter(u"resources/guide/"_s)
                                       << u"README.md"_s) {
            for (const QString &block : commandBlocksIn(path)) {
                // The lines of a transcript that lack "$" are output.
                const QString commands = block.startsWith(u'$')
                                             ? allCaptures(block, u"^\\$ (.*)$"_s).join(u'\n')
                                             : block;
                QVERIFY2(
                    allCaptures(commands, otherCommand).isEmpty() ||
                        std::ranges::any_of(
                            marks, [&block](const QString &mark) { return block.contains(mark); }),
                    qPrintable(path + u": "_s + block));
            }
        }
    }

    void fingerprint_of_a_zip_is_that_of_the_runbook()
    {
        const LocalPair pair;
        QCOMPARE(pair.run(u"bundle"_s, {u"--out"_s, pair.path(u"bundles"_s)}).exitCode, 0);
        const QByteArray hash =
            runInFolder(
                pair, blockWith(u"review.md"_s, u"sha256sum"_s).replace(u"receiver1"_s, u"node1"_s))
                .left(64);
        QCOMPARE(hash.size(), 64);
        QVERIFY(readFile(pair.path(u"bundles/cluster/runbook.html"_s)).value().contains(hash));
    }

    void publisher_imports_the_certificate()
    {
        DAS_NEEDS_PROGRAM("keytool");
        LocalPair pair;
        pair.plan.security.keystore = kNewKeystorePathPlaceholder;
        QCOMPARE(pair.run(u"keys"_s).exitCode, 0);
        // The added options stand for the answers that the reader types.
        const QByteArray entries = runInFolder(
            pair,
            u"mv ./*-certificate.pem orders-certificate.pem\n"_s +
                blockWith(u"security.md"_s, u"keytool -importcert"_s).trimmed() +
                u" -storepass wso2carbon -noprompt\nkeytool -list -keystore client-truststore.jks -storepass wso2carbon"_s);
        QVERIFY2(entries.contains("orders.das.domain"), entries.constData());
    }

    void copies_of_the_configuration_give_bundles()
    {
        const LocalPair pair;
        pair.simulateManualSetup();
        for (const NodePlan &node : pair.plan.nodes) {
            copyConfiguration(node.home, pair.path(u"copy"_s));
            runInFolder(pair, u"mkdir -p sent; tar -czf sent/%1.tar.gz -C copy ."_s.arg(node.id));
        }
        // The import ends with 1, because it lists issues.
        runInFolder(pair, u"cd sent; set +e\n"_s +
                              blockWith(u"existing-cluster.md"_s, u"tar -xzf $node.tar.gz"_s));
        QVERIFY(QFileInfo::exists(pair.path(u"sent/bundles/node2.zip"_s)));
    }
};

const Registration<TestManualCommands> registration;

} // namespace das::tst_manualcommands

#include "tst_manualcommands.moc"
