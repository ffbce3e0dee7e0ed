#include "base/profile/profilecatalog.h"
#include "operate/import/importhomes.h"
#include "setup/script/readscript.h"
#include "support/manualclusterfixture.h"
#include "support/standinpack.h"
#include "support/standinserver.h"
#include "support/testmain.h"

#include <QTest>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_readscript {

using test::CliRun;

/// Tests the two ways to read a node on another host: read.sh, which a run sends over SSH, and the
/// command with which the user's guide copies a configuration.
class TestReadScript : public QObject, private test::ManualClusterFixture {
    Q_OBJECT

    CliRun runScript(const QString &node, const FileSelection &selection = {}) const
    {
        createFile(path(u"read.sh"_s), readScript(builtInProfiles(), selection));
        return runShell({path(u"read.sh"_s), home(node)});
    }

    HomeInMemory readNode(const QString &node, const FileSelection &selection = {}) const
    {
        return parseSentHomes(runScript(node, selection).out, u"host"_s).value().value(0);
    }

private slots:
    void init() { resetFixture(); }

    void files_arrive_as_they_are()
    {
        simulateManualSetup();
        const QString node = u"receiver1"_s;
        createFile(home(node) + kConfFolder + u"with space.properties"_s,
                   "end\ndas-setup-home\nno line break");
        QVERIFY(QFile::setPermissions(home(node) + kKeystore, kPrivateFileMode));
        const HomeInMemory sent = readNode(node, {.isForNewNode = true});
        QVERIFY(sent.files.contains(kKeystore.mid(1)));
        QVERIFY(sent.files.contains(u"repository/conf/with space.properties"_s));
        for (const auto &[name, file] : sent.files.asKeyValueRange())
            QVERIFY2(folderAsPack(home(node))->read(name).value() == file, qPrintable(name));
    }

    void jars_are_sent_only_for_a_new_node()
    {
        simulateManualSetup();
        const QString jar = u"repository/components/lib/own.jar"_s;
        createFile(home(u"receiver1"_s) + u'/' + jar, "classes");
        const HomeInMemory sent = readNode(u"receiver1"_s);
        QVERIFY(sent.listedPaths.contains(jar) && !sent.files.contains(jar));
        QCOMPARE(bytesOrEmpty(readNode(u"receiver1"_s, {.isForNewNode = true}), jar), "classes");
    }

    void folders_copies_and_sent_files_give_the_same_plan()
    {
        simulateManualSetup();
        QStringList folders;
        QList<HomeInMemory> sentHomes;
        for (const NodePlan &node : std::as_const(m_plan.nodes)) {
            folders.append(node.home);
            sentHomes.append(readNode(node.id));
        }
        const ClusterPlan expected = importHomes(openInstallations(folders).value())->plan;
        ClusterPlan sent = importHomes(openInstallations({}, {}, sentHomes).value())->plan;
        importCopies();
        for (qsizetype i = 0; i < expected.nodes.size(); ++i) {
            const QString &folder = expected.nodes[i].home;
            QCOMPARE(std::exchange(sent.nodes[i].importedFrom, folder), u"host:"_s + folder);
            QCOMPARE(std::exchange(m_plan.nodes[i].importedFrom, folder),
                     QSysInfo::machineHostName() + u':' + folder);
            QCOMPARE(std::exchange(m_plan.nodes[i].localFolder, {}),
                     u"copies/"_s + expected.nodes[i].id);
        }
        QCOMPARE(planToJson(sent), planToJson(expected));
        QCOMPARE(planToJson(m_plan), planToJson(expected));
    }

    void every_product_is_read_completely()
    {
        for (const ProductProfile &profile : builtInProfiles()) {
            QVERIFY_OK(test::StandInPack(profile.id).writeTo(home(profile.id)));
            takeCopy(profile.id);
            const HomeInMemory sent = readNode(profile.id);
            for (const EditRule &rule : profile.settingRules) {
                const QByteArray bytes = bytesOrEmpty(*folderAsPack(home(profile.id)), rule.path);
                QVERIFY2(bytesOrEmpty(sent, rule.path) == bytes &&
                             bytesOrEmpty(*folderAsPack(copy(profile.id)), rule.path) == bytes,
                         qPrintable(profile.id + u' ' + rule.path));
            }
            QVERIFY2(openInstallations({copy(profile.id)}, profile.id, {sent}),
                     qPrintable(profile.id));
        }
    }

    void spark_executor_is_not_taken_for_the_server()
    {
        simulateManualSetup();
        const QString node = u"receiver1"_s;
        const test::StandInServer executor(home(node), -1, {u"-DdisableEventSink=true"_s},
                                           test::StandInServer::kExecutorClass);
        QVERIFY(!readNode(node).isRunning);

        const test::StandInServer server(home(node), -1, {u"-DdisableIndexing=true"_s});
        const HomeInMemory sent = readNode(node);
        QVERIFY(sent.isRunning);
        QCOMPARE(sent.javaOptions, {u"-DdisableIndexing=true"_s});
    }

    void damaged_output_is_refused()
    {
        simulateManualSetup();
        const QByteArray output = runScript(u"receiver1"_s).out;
        QVERIFY_OK(parseSentHomes(output, {}));
        QVERIFY(!parseSentHomes(output.first(output.size() / 2), {}));
        QVERIFY(!parseSentHomes(QByteArray(output).replace("<Offset>", "<Offset>1"), {}));
    }

    void file_outside_the_installation_folder_is_skipped()
    {
        const QByteArray output =
            "das-setup-home\nfile 1 644 ../a\nfile 1 644 b\ncontents\n12end\n";
        const HomeInMemory sent = parseSentHomes(output, {}).value().first();
        QCOMPARE(sent.files.keys(), {u"b"_s});
        QCOMPARE(bytesOrEmpty(sent, u"b"_s), "2");
    }

    void unreadable_folder_is_reported_so_that_sudo_is_tried()
    {
        if (::geteuid() != 0)
            QSKIP("only root can become another user");
        QVERIFY_OK(test::StandInPack(u"wso2das-3.1.0"_s).writeTo(home(u"closed"_s)));
        createFile(path(u"read.sh"_s), readScript(builtInProfiles()));
        const CliRun run = runShell(
            {u"-c"_s,
             u"chmod -R a+rX $0 && chmod 700 $1/repository/conf/axis2 && setpriv --reuid=65534 sh "
             "$0/read.sh $1"_s,
             m_folder->path(), home(u"closed"_s)});
        QCOMPARE(run.exitCode, 4);
        QCOMPARE(run.out, QByteArray());
    }
};

const test::Registration<TestReadScript> registration;

} // namespace das::tst_readscript

#include "tst_readscript.moc"
