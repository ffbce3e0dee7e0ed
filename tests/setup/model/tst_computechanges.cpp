#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/profile/templatevariables.h"
#include "base/support/fileio.h"
#include "setup/change/planapplier.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QTemporaryDir>
#include <QTest>

#include <sys/stat.h>

using namespace Qt::StringLiterals;

namespace das::tst_computechanges {

namespace {

const QString kProduct = u"wso2das-3.0.0"_s;
const Secrets kSecrets{{kDatabasePasswordName, u"db-secret"_s},
                       {kSvnPasswordName, u"svn-secret"_s}};

/// Wraps a product pack (by default the sample pack) and replaces some of its files. A file whose
/// content is std::nullopt is missing.
class PackWithOverrides : public PackSource {
public:
    explicit PackWithOverrides(QMap<QString, std::optional<QByteArray>> files,
                               std::unique_ptr<PackSource> pack = samplePack())
        : m_pack(std::move(pack)),
          m_files(std::move(files))
    {
    }

    Result<std::optional<PackFile>> read(const QString &path) const override
    {
        const auto changed = m_files.constFind(path);
        if (changed == m_files.constEnd())
            return m_pack->read(path);
        if (!changed->has_value())
            return std::nullopt;
        return PackFile{**changed, 0644};
    }
    QStringList fileNames(const QString &folder) const override
    {
        return m_pack->fileNames(folder);
    }
    QString describe(const QString &path) const override { return u"pack/"_s + path; }

private:
    std::unique_ptr<PackSource> m_pack;
    QMap<QString, std::optional<QByteArray>> m_files;
};

Result<ChangeSet> changesForNode(const ClusterPlan &plan, const QString &nodeId,
                                 const PackSource &pack, const Secrets &secrets = kSecrets)
{
    return applyPlan(*profileById(kProduct), plan, *plan.node(nodeId), secrets, pack);
}

QByteArray sampleFile(const QString &path)
{
    const Result<std::optional<PackFile>> file = samplePack()->read(path);
    return file && *file ? (*file)->bytes : QByteArray();
}

const FileChange *findFileChange(const ChangeSet &changes, const QString &path)
{
    const auto found = std::ranges::find(changes.files, path, &FileChange::path);
    return found == changes.files.end() ? nullptr : &*found;
}

} // namespace

class TestComputeChanges : public QObject {
    Q_OBJECT

private slots:
    void each_change_states_whether_it_needs_a_restart_or_splits_the_cluster()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        const Result<ChangeSet> changes = changesForNode(plan, u"receiver1"_s, *samplePack());
        QVERIFY(changes.has_value());
        QMap<QString, RestartNeed> needByEditId;
        for (const FileChange &file : changes->files) {
            for (const Change &change : file.changes)
                needByEditId.insert(change.editId, change.restartNeed);
        }
        QCOMPARE(needByEditId.value(u"clustering.members"_s), RestartNeed::None);
        QCOMPARE(needByEditId.value(u"clustering.domain"_s), RestartNeed::AllServersTogether);
        QVERIFY(needByEditId.keys(RestartNeed::ThisServer).contains(u"clustering.host"_s));
    }

    void failover_time_is_written_to_new_or_existing_hazelcast_properties()
    {
        const QString path = u"repository/conf/hazelcast.properties"_s;
        ClusterPlan plan = samplePlan(Pattern::MinimumHa, kProduct);
        const ChangeSet changesWithNewFile =
            changesForNode(plan, u"node1"_s, *samplePack()).value();
        QVERIFY(findFileChange(changesWithNewFile, path)->isNew);
        QCOMPARE(findFileChange(changesWithNewFile, path)->after,
                 "hazelcast.max.no.heartbeat.seconds=20\n"_ba);

        const PackWithOverrides edited(
            {{path, "a=b\nhazelcast.max.no.heartbeat.seconds = 90\n"_ba}});
        const ChangeSet changed = changesForNode(plan, u"node1"_s, edited).value();
        QVERIFY(!findFileChange(changed, path)->isNew);
        QCOMPARE(findFileChange(changed, path)->after,
                 "a=b\nhazelcast.max.no.heartbeat.seconds = 20\n"_ba);

        plan.cluster.failoverSeconds = 0;
        QVERIFY(findFileChange(changesForNode(plan, u"node1"_s, edited).value(), path) == nullptr);
    }

    void receiver_start_delay_is_added_only_if_supported_and_not_yet_set()
    {
        const QString path = u"repository/conf/data-bridge/data-bridge-config.xml"_s;
        const auto addsReceiverStartDelay = [&path](const QString &product,
                                                    const QByteArray &settings) {
            const ClusterPlan plan = samplePlan(Pattern::MinimumHa, product);
            const QByteArray original = "<dataBridgeConfiguration><dataReceiver name=\"Thrift\">" +
                                        settings + "</dataReceiver></dataBridgeConfiguration>";
            const PackWithOverrides pack({{path, original}},
                                         std::make_unique<test::StandInPack>(product));
            const ChangeSet changes =
                applyPlan(*profileById(product), plan, plan.nodes[0], kSecrets, pack).value();
            return findFileChange(changes, path) != nullptr &&
                   findFileChange(changes, path)->after.contains(">60000<");
        };
        QVERIFY(addsReceiverStartDelay(u"wso2das-3.2.0"_s, {}));
        QVERIFY(!addsReceiverStartDelay(u"wso2das-3.1.0"_s, {}));
        QVERIFY(!addsReceiverStartDelay(u"wso2das-3.2.0"_s,
                                        R"(<config name="waitingTimeInMilliSeconds">5</config>)"));
    }

    void member_list_contains_all_other_nodes_or_only_those_of_one_role()
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        const auto memberCount = [&plan](const QString &nodeId) {
            const auto changes = changesForNode(plan, nodeId, *samplePack());
            return findFileChange(*changes, u"repository/conf/axis2/axis2.xml"_s)
                ->after.count("<member>");
        };
        QCOMPARE(memberCount(u"indexer1"_s), plan.nodes.size() - 1);
        plan.cluster.wellKnownMembers = Role::Receiver;
        QCOMPARE(memberCount(u"indexer1"_s), 2);
        QCOMPARE(memberCount(u"receiver2"_s), 1);
    }

    void configured_files_need_no_further_change()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        for (const NodePlan &node : plan.nodes) {
            const Result<ChangeSet> first = changesForNode(plan, node.id, *samplePack());
            QVERIFY_OK(first);
            QVERIFY(!first->files.isEmpty());
            QMap<QString, std::optional<QByteArray>> written;
            for (const FileChange &file : first->files)
                written.insert(file.path, file.after);
            const Result<ChangeSet> second =
                changesForNode(plan, node.id, PackWithOverrides(written));
            QVERIFY_OK(second);
            QCOMPARE(second->files.size(), 0);
        }
    }

    void each_change_has_its_line_number()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        const Result<ChangeSet> changes = changesForNode(plan, u"receiver1"_s, *samplePack());
        QVERIFY_OK(changes);
        int checkedChangeCount = 0;
        for (const FileChange &file : changes->files) {
            const QList<QByteArray> lines = file.after.split('\n');
            for (const Change &change : file.changes) {
                QVERIFY2(change.line >= 1 && change.line <= lines.size(),
                         qPrintable(change.editId));
                if (change.secret || change.after.contains(u'<'))
                    continue;
                const QString line = QString::fromUtf8(lines[change.line - 1]);
                QVERIFY2(line.contains(change.after.toHtmlEscaped()) || line.contains(change.after),
                         qPrintable(change.editId + u": "_s + line));
                ++checkedChangeCount;
            }
        }
        QVERIFY(checkedChangeCount > 15);
    }

    void changes_contain_no_password()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        for (const NodePlan &node : plan.nodes) {
            const Result<ChangeSet> changes = changesForNode(plan, node.id, *samplePack());
            QVERIFY_OK(changes);
            for (const FileChange &file : changes->files) {
                for (const Change &change : file.changes)
                    QVERIFY2(!(change.before + change.after + change.reason).contains(u"-secret"_s),
                             qPrintable(change.editId));
            }
        }
    }

    void changed_datasource_password_is_masked()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        const QString path = u"repository/conf/datasources/master-datasources.xml"_s;
        const Result<ChangeSet> first = changesForNode(plan, u"receiver1"_s, *samplePack());
        QVERIFY_OK(first);
        const Result<ChangeSet> second = changesForNode(
            plan, u"receiver1"_s, PackWithOverrides({{path, findFileChange(*first, path)->after}}),
            {{kDatabasePasswordName, u"other-secret"_s}, {kSvnPasswordName, u"svn-secret"_s}});
        QVERIFY_OK(second);
        const FileChange *file = findFileChange(*second, path);
        QVERIFY(file != nullptr);
        QCOMPARE(file->changes.size(), 3);
        for (const Change &change : file->changes)
            QVERIFY2(!(change.before + change.after).contains(u"-secret"_s),
                     qPrintable(change.after));
    }

    void missing_launcher_is_not_an_error()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        const QString launcher = u"bin/wso2server.sh"_s;
        const Result<ChangeSet> changesWithLauncher =
            changesForNode(plan, u"dashboard"_s, *samplePack());
        QVERIFY_OK(changesWithLauncher);
        QVERIFY(changesWithLauncher->areRolesSetInStartScript);
        QVERIFY(findFileChange(*changesWithLauncher, launcher) != nullptr);
        const Result<ChangeSet> changesWithoutLauncher =
            changesForNode(plan, u"dashboard"_s, PackWithOverrides({{launcher, std::nullopt}}));
        QVERIFY_OK(changesWithoutLauncher);
        QVERIFY(!changesWithoutLauncher->areRolesSetInStartScript);
        QCOMPARE(changesWithoutLauncher->notes.size(), 1);
        const Result<ChangeSet> receiver = changesForNode(plan, u"receiver1"_s, *samplePack());
        QVERIFY_OK(receiver);
        QVERIFY(!receiver->areRolesSetInStartScript);
        QVERIFY(findFileChange(*receiver, launcher) == nullptr);
    }

    void missing_file_that_needs_no_edit_gets_no_note()
    {
        const ProductProfile &profile = *profileById(u"wso2ei-6.1.0"_s);
        const PackWithOverrides pack(
            {{profile.configuration + u"/bps-analytics.xml"_s, std::nullopt}},
            std::make_unique<test::StandInPack>(profile.id));
        const ClusterPlan plan = samplePlan(Pattern::MinimumHa, profile.id);
        const Result<ChangeSet> changes =
            applyPlan(profile, plan, plan.nodes.first(), kSecrets, pack);
        QVERIFY_OK(changes);
        QCOMPARE(changes->notes.filter(u"bps-analytics.xml"_s), QStringList());
    }

    void settings_for_a_missing_launcher_become_a_note()
    {
        const QString product = u"wso2ei-6.1.1"_s;
        const QString launcher = profileById(product)->launcher;
        const PackWithOverrides pack({{launcher, std::nullopt}},
                                     std::make_unique<test::StandInPack>(product));
        const ClusterPlan plan = samplePlan(Pattern::MinimumHa, product);
        const Result<ChangeSet> changes =
            applyPlan(*profileById(product), plan, plan.nodes.first(), kSecrets, pack);
        QVERIFY_OK(changes);
        QCOMPARE(findFileChange(*changes, launcher), nullptr);
        QCOMPARE(changes->notes.size(), 1);
        QVERIFY2(
            changes->notes.first().contains(
                u"set on the node: -Dcarbon.das.symlink.config.dir.path=/home/das_symlink/conf, "_s),
            qPrintable(changes->notes.first()));
        QVERIFY(!changes->areRolesSetInStartScript);
    }

    void bad_file_is_refused_with_its_name_data()
    {
        const QString axis2 = u"repository/conf/axis2/axis2.xml"_s;
        const QString master = u"repository/conf/datasources/master-datasources.xml"_s;
        const QString carbon = u"repository/conf/carbon.xml"_s;
        QTest::addColumn<QString>("path");
        QTest::addColumn<std::optional<QByteArray>>("bytes");
        QTest::addColumn<QString>("message");
        const auto addRow = [](const char *name, const QString &path,
                               std::optional<QByteArray> bytes, const QString &message) {
            QTest::newRow(name) << path << std::move(bytes) << message;
        };
        addRow("missing", axis2, std::nullopt,
               u"pack/repository/conf/axis2/axis2.xml: is missing; copy it"_s);
        addRow("malformed", axis2, "<axisconfig>\n<clustering>\n</axisconfig>", u"axis2.xml:3"_s);
        addRow("duplicate datasource name", master,
               sampleFile(master).replace(
                   "</datasources>",
                   "<datasource><name>WSO2_CARBON_DB</name><definition><configuration><url>x</url>"
                   "</configuration></definition></datasource></datasources>"),
               u"master-datasources.xml"_s);
        addRow("second HostName", carbon,
               sampleFile(carbon).replace(
                   "<!--HostName>", "<HostName>a</HostName><HostName>b</HostName><!--HostName>"),
               u"carbon.xml"_s);
        addRow("unknown encoding", carbon, sampleFile(carbon).replace("ISO-8859-1", "EBCDIC-US"),
               u"EBCDIC-US"_s);
        addRow("bytes that are invalid in the encoding", master, sampleFile(master) + "\xff",
               u"master-datasources.xml"_s);
        addRow("NUL byte", master, sampleFile(master) + QByteArray(1, '\0'),
               u"master-datasources.xml"_s);
    }

    void bad_file_is_refused_with_its_name()
    {
        QFETCH(QString, path);
        QFETCH(std::optional<QByteArray>, bytes);
        QFETCH(QString, message);
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        QVERIFY_ERROR(changesForNode(plan, u"receiver1"_s, PackWithOverrides({{path, bytes}})),
                      message);
    }

    void password_with_a_placeholder_or_control_character_is_refused()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        QVERIFY_ERROR(changesForNode(plan, u"receiver1"_s, *samplePack(),
                                     Secrets({{kDatabasePasswordName, u"a${user.home}"_s}})),
                      u"mysql.password"_s);
        QVERIFY_ERROR(changesForNode(plan, u"receiver1"_s, *samplePack(),
                                     Secrets({{kDatabasePasswordName, u"a\u0001"_s}})),
                      u"mysql.password contains a line break or another unsupported character"_s);
    }

    void errors_point_to_the_plan_key_to_correct()
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        const auto planKeyNamedInError = [&plan](const Secrets &secrets) {
            const Result<ChangeSet> changes =
                changesForNode(plan, u"receiver1"_s, *samplePack(), secrets);
            return changes ? u"no error"_s : changes.error().where;
        };
        QCOMPARE(planKeyNamedInError({{kDatabasePasswordName, u"${a}"_s}}),
                 u"connections/*/password"_s);
        QCOMPARE(planKeyNamedInError({{kSvnPasswordName, u"${a}"_s}}), u"svn/password"_s);
        plan.deploymentSync.clientJars = {u"/nowhere/svnkit.jar"_s};
        QCOMPARE(planKeyNamedInError({{kDatabasePasswordName, u"a"_s}}),
                 u"deploymentSync/clientJars"_s);
    }

    void ipv6_host_with_a_zone_keeps_its_port()
    {
        DatabaseConnection mysql;
        mysql.host = u"fe80::1%1"_s;
        QCOMPARE(jdbcUrl(mysql, u"db%2"_s), u"jdbc:mysql://[fe80::1%1]:3306/db%2"_s);
    }

    void jars_are_copied_to_the_library_folders_of_the_product()
    {
        const QTemporaryDir folder;
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, kProduct);
        plan.connection().driverJar = folder.filePath(u"mysql-connector-java-5.1.49.jar"_s);
        plan.deploymentSync.clientJars = {folder.filePath(u"svnkit-all-1.8.7.wso2v1.jar"_s),
                                          folder.filePath(u"trilead-ssh2-1.0.0-build215.jar"_s)};
        QVERIFY_ERROR(changesForNode(plan, u"receiver1"_s, *samplePack()),
                      plan.connection().driverJar);
        // Opening a named pipe would block forever.
        QCOMPARE(::mkfifo(qPrintable(plan.connection().driverJar), 0600), 0);
        QVERIFY_ERROR(changesForNode(plan, u"receiver1"_s, *samplePack()),
                      u"is not a regular file"_s);
        QVERIFY(QFile::remove(plan.connection().driverJar));
        for (const QString &jar :
             QStringList{plan.connection().driverJar} + plan.deploymentSync.clientJars)
            QVERIFY_OK(writeFile(jar, "jar", kPublicFileMode));
        const Result<ChangeSet> changes = changesForNode(plan, u"receiver1"_s, *samplePack());
        QVERIFY_OK(changes);
        for (const char *path : {"repository/components/lib/mysql-connector-java-5.1.49.jar",
                                 "repository/components/dropins/svnkit-all-1.8.7.wso2v1.jar",
                                 "repository/components/lib/trilead-ssh2-1.0.0-build215.jar"}) {
            const FileChange *file = findFileChange(*changes, QString::fromLatin1(path));
            QVERIFY2(file != nullptr, path);
            QVERIFY(file->isNew && file->isBinary);
            QCOMPARE(file->after, QByteArray("jar"));
        }
    }
};

const test::Registration<TestComputeChanges> registration;

} // namespace das::tst_computechanges

#include "tst_computechanges.moc"
