#include "bundle/ansible.h"
#include "bundle/ansiblevars.h"
#include "change/computechanges.h"
#include "pack/packsource.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/fileio.h"
#include "support/hostilevalues.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/serverprocess.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <yaml-cpp/yaml.h>

#include <QDir>
#include <QDirIterator>
#include <QJsonDocument>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_ansibleexport {

namespace {

QMap<QString, QByteArray> readAllFiles(const QString &folder)
{
    QMap<QString, QByteArray> files;
    QDirIterator iterator(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
    while (iterator.hasNext()) {
        const QString path = iterator.next();
        files.insert(path.mid(folder.size() + 1), readFile(path).value());
    }
    return files;
}

QString yamlString(const YAML::Node &node)
{
    return QString::fromStdString(node.as<std::string>());
}

QStringList hostsInGroup(const YAML::Node &inventory, const char *group)
{
    QStringList hosts;
    for (const auto &host : inventory["all"]["children"][group]["hosts"])
        hosts.append(yamlString(host.first));
    return hosts;
}

QStringList nodeIds(const ClusterPlan &plan)
{
    QStringList ids;
    for (const NodePlan &node : plan.nodes)
        ids.append(node.id);
    return ids;
}

} // namespace

class TestAnsibleExport : public QObject {
    Q_OBJECT

    QTemporaryDir m_folder;
    ClusterPlan m_plan;

    static const ProductProfile &profile() { return *profileById(kSamplePackProductId); }
    QString outputFolder() const { return m_folder.filePath(u"out"_s); }

    Result<ExportResult> writeExport(const ProgressCallback &progress = {}) const
    {
        return writeAnsible(
            {m_plan, {}, test::projectRootFolder() + u"/resources/samplepack"_s, &profile()},
            outputFolder(), progress);
    }

    YAML::Node loadYaml(const QString &name) const
    {
        return YAML::Load(readFile(outputFolder() + u'/' + name).value().toStdString());
    }

private slots:
    void init()
    {
        QVERIFY(QDir(outputFolder()).removeRecursively());
        m_plan = samplePlan(Pattern::FullyDistributed, kSamplePackProductId);
    }

    void result_lists_exactly_the_written_files()
    {
        const Result<ExportResult> written = writeExport();
        QVERIFY_OK(written);
        QStringList expected;
        for (const QString &name : readAllFiles(outputFolder()).keys()) {
            if (name != u".das-setup-files"_s)
                expected.append(outputFolder() + u'/' + name);
        }
        QStringList reportedPaths = written->paths;
        reportedPaths.sort();
        QCOMPARE(reportedPaths, expected);
        QVERIFY(reportedPaths.contains(outputFolder() + u"/tasks/install.yml"_s));
    }

    void inventory_has_role_groups_in_start_order()
    {
        m_plan.deploymentSync.autoCommitNodeId = u"receiver2"_s;
        m_plan.nodes[2].roles = Role::Analyzer | Role::Indexer;
        QVERIFY_OK(writeExport());
        const YAML::Node inventory = loadYaml(u"inventory.yml"_s);
        QCOMPARE(hostsInGroup(inventory, "das_first"), QStringList{u"receiver2"_s});
        QCOMPARE(hostsInGroup(inventory, "das_receiver"),
                 (QStringList{u"receiver2"_s, u"receiver1"_s}));
        QCOMPARE(hostsInGroup(inventory, "das_indexer"),
                 (QStringList{u"analyzer1"_s, u"indexer1"_s, u"indexer2"_s}));
        QCOMPARE(hostsInGroup(inventory, "das").size(), m_plan.nodes.size());
        QCOMPARE(
            yamlString(inventory["all"]["children"]["das"]["hosts"]["indexer1"]["ansible_host"]),
            m_plan.node(u"indexer1"_s)->ip);
    }

    void inventory_has_the_ssh_settings_of_the_plan()
    {
        m_plan.ssh.user = u"admin"_s;
        m_plan.ssh.port = 2222;
        m_plan.ssh.keyFile = u"/keys/das"_s;
        m_plan.ssh.jumpHost = u"gateway"_s;
        m_plan.ssh.owner = u"wso2"_s;
        QVERIFY_OK(writeExport());
        const YAML::Node variables = loadYaml(u"inventory.yml"_s)["all"]["children"]["das"]["vars"];
        QCOMPARE(yamlString(variables["ansible_user"]), u"admin"_s);
        QCOMPARE(yamlString(variables["ansible_port"]), u"2222"_s);
        QCOMPARE(yamlString(variables["ansible_ssh_private_key_file"]), u"/keys/das"_s);
        QCOMPARE(yamlString(variables["ansible_ssh_common_args"]).remove(u'\''), u"-J gateway"_s);
        QCOMPARE(yamlString(loadYaml(u"group_vars/all/plan.yml"_s)["das_owner"]), u"wso2"_s);
    }

    void value_that_is_invalid_for_ssh_is_not_exported()
    {
        m_plan.ssh.jumpHost = u"gate+way"_s;
        QVERIFY_ERROR(writeExport(), u"\"gate+way\" is not a valid name for SSH"_s);
    }

    void any_node_id_becomes_a_valid_host_name_data()
    {
        QTest::addColumn<QStringList>("ids");
        QTest::addColumn<QStringList>("hosts");
        QTest::newRow("valid names are kept")
            << QStringList{u"receiver-1"_s, u"n2.example.org"_s, u"3"_s}
            << QStringList{u"receiver-1"_s, u"n2.example.org"_s, u"3"_s};
        QTest::newRow("special characters and spaces are replaced")
            << QStringList{u"a b"_s, u"x[1:3]"_s, u"!y,z"_s, u"größe"_s}
            << QStringList{u"a_b"_s, u"x_1_3_"_s, u"node__y_z"_s, u"gr__e"_s};
        QTest::newRow("group names and localhost get a prefix")
            << QStringList{u"all"_s, u"das_indexer"_s, u"Localhost"_s, QString()}
            << QStringList{u"node_all"_s, u"node_das_indexer"_s, u"node_Localhost"_s, u"node_"_s};
        QTest::newRow("duplicates get a number")
            << QStringList{u"n_1"_s, u"n 1"_s, u"N:1"_s, u"n_1_2"_s}
            << QStringList{u"n_1"_s, u"n_1_2"_s, u"N_1_3"_s, u"n_1_2_2"_s};
    }
    void any_node_id_becomes_a_valid_host_name()
    {
        QFETCH(QStringList, ids);
        QFETCH(QStringList, hosts);
        ClusterPlan plan;
        for (const QString &id : ids)
            plan.nodes.emplaceBack().id = id;
        QCOMPARE(inventoryHostNames(plan), hosts);
    }

    void values_with_braces_are_tagged_unsafe_data()
    {
        QTest::addColumn<QString>("home");
        for (const char *home : {"/opt/das", "yes", "0123", "/opt/{{ x }}/{% y", "/a: b #c",
                                 "/quotes '\" and \\", "/größe\n\ttab"})
            QTest::newRow(home) << QString::fromUtf8(home);
    }
    void values_with_braces_are_tagged_unsafe()
    {
        QFETCH(QString, home);
        m_plan.nodes.first().home = home;
        QVERIFY_OK(writeExport());
        const YAML::Node variable = loadYaml(u"host_vars/receiver1/plan.yml"_s)["das_home"];
        QCOMPARE(yamlString(variable), home);
        const bool looksLikeJinjaTemplate = home.contains(u'{');
        // Only a value that looks like a Jinja template is tagged "!unsafe". Other quoted strings
        // have YAML's default tag "!".
        QCOMPARE(variable.Tag() == "!unsafe", looksLikeJinjaTemplate);
    }

    /// Ansible must not interpret special characters, such as quotes and braces, in exported
    /// values. The test puts such characters into the nodes' installation paths, and lets Ansible
    /// print the paths.
    void ansible_reads_hostile_values_literally()
    {
        DAS_NEEDS_PROGRAM("ansible");
        QHash<QString, QString> homes;
        qsizetype valueIndex = 0;
        for (const test::HostileValue &value : test::hostileValues()) {
            if (!value.value.isValidUtf16() || value.value.contains(QChar(0xffff)))
                continue; // A plan with invalid Unicode fails validation and is never exported.
            NodePlan &node = m_plan.nodes[valueIndex++ % m_plan.nodes.size()];
            node.home = homes.value(node.id, u"/home"_s) + u'/' + value.value;
            homes.insert(node.id, node.home);
        }
        QVERIFY_OK(writeExport());
        const QTemporaryDir userHome;
        QProcess ansible;
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"HOME"_s, userHome.path());
        environment.insert(u"ANSIBLE_NOCOLOR"_s, u"1"_s);
        environment.insert(u"ANSIBLE_DEPRECATION_WARNINGS"_s, u"0"_s);
        ansible.setProcessEnvironment(environment);
        ansible.setWorkingDirectory(outputFolder());
        ansible.start(u"ansible"_s, {u"das"_s, u"--playbook-dir"_s, outputFolder(), u"-o"_s,
                                     u"-m"_s, u"debug"_s, u"-a"_s, u"var=das_home"_s});
        QVERIFY(ansible.waitForFinished(120'000));
        const QByteArrayList lines = ansible.readAllStandardOutput().trimmed().split('\n');
        QCOMPARE(lines.size(), m_plan.nodes.size());
        for (const QByteArray &line : lines) {
            const QByteArray json = line.sliced(line.indexOf('{'));
            QCOMPARE(QJsonDocument::fromJson(json)[u"das_home"_s].toString(),
                     homes[QString::fromUtf8(line.first(line.indexOf(' ')))]);
        }
        QVERIFY(!QFileInfo::exists(outputFolder() + u"/PWNED"_s));
    }

    void bundles_are_readable_by_their_owner_only()
    {
        // Other users must not read the exported zip files, because the configuration files in them
        // may contain passwords.
        QVERIFY_OK(writeExport());
        for (const QString &host : inventoryHostNames(m_plan))
            QCOMPARE(QFileInfo(outputFolder() + u"/bundles/"_s + host + u".zip"_s).permissions() &
                         (QFile::ReadGroup | QFile::ReadOther),
                     QFile::Permissions());
    }

    void vault_lists_only_the_passwords_that_the_plan_needs()
    {
        m_plan.deploymentSync = {};
        QVERIFY_OK(writeExport());
        const YAML::Node vault = loadYaml(u"group_vars/all/vault.yml"_s);
        QCOMPARE(vault.size(), 1U);
        QCOMPARE(yamlString(vault["vault_mysql_password"]), QString());
        QCOMPARE(QFileInfo(outputFolder() + u"/group_vars/all/vault.yml"_s).permissions() &
                     (QFile::ReadGroup | QFile::ReadOther),
                 QFile::Permissions());
    }

    void each_database_user_has_a_password_variable()
    {
        DatabaseConnection reports = m_plan.connection();
        reports.name = u"reports"_s;
        reports.host = u"db2"_s;
        m_plan.connections.append(reports);
        m_plan.databases.processedData.connection = reports.name;
        m_plan.databases.processedData.user = u"results"_s;
        QVERIFY_OK(writeExport());
        const YAML::Node vault = loadYaml(u"group_vars/all/vault.yml"_s)["vault_further_passwords"];
        QCOMPARE(vault.size(), 2U);
        QCOMPARE(yamlString(vault["connections.reports.password"]), QString());
        const YAML::Node passwordVariables =
            loadYaml(u"group_vars/all/plan.yml"_s)["das_further_passwords"];
        const QString text = yamlString(passwordVariables["databases.processedData.password"]);
        QVERIFY2(text.contains(u"['databases.processedData.password'] | default((vault"_s) &&
                     text.contains(u"['connections.reports.password']"_s),
                 qPrintable(text));
    }

    void edited_vault_and_settings_files_are_kept()
    {
        QVERIFY_OK(writeExport());
        const QByteArray editedContent = "vault_mysql_password: x\n";
        for (const QString &name : {u"vault.yml"_s, u"settings.yml"_s})
            QVERIFY_OK(writeFile(outputFolder() + u"/group_vars/all/"_s + name, editedContent,
                                 kPublicFileMode));
        QVERIFY_OK(writeFile(outputFolder() + u"/inventory.yml"_s, editedContent, kPublicFileMode));
        QVERIFY_OK(writeExport());
        QCOMPARE(readFile(outputFolder() + u"/group_vars/all/vault.yml"_s).value(), editedContent);
        QCOMPARE(readFile(outputFolder() + u"/group_vars/all/settings.yml"_s).value(),
                 editedContent);
        QVERIFY(readFile(outputFolder() + u"/inventory.yml"_s).value() != editedContent);
        QCOMPARE(readFile(outputFolder() + u"/inventory.yml~"_s).value(), editedContent);
    }

    void cancel_or_failure_leaves_the_output_folder_unchanged()
    {
        QVERIFY_ERROR(writeExport([](int done) { return done < 3; }),
                      u"stopped; nothing was changed"_s);
        QVERIFY(!QFileInfo::exists(outputFolder()));
        QVERIFY(QDir().mkpath(outputFolder()));
        QVERIFY_OK(writeFile(outputFolder() + u"/host_vars"_s, "mine", kPublicFileMode));
        QVERIFY_ERROR(writeExport(), u"is not a folder"_s);
        QCOMPARE(readAllFiles(outputFolder()),
                 (QMap<QString, QByteArray>{{u"host_vars"_s, "mine"}}));
        QVERIFY(QDir(outputFolder()).isEmpty(QDir::Dirs | QDir::NoDotAndDotDot | QDir::Hidden));
    }

    void node_script_refuses_password_placeholders()
    {
        test::samplePlanWithHomes(m_folder.path());
        QVERIFY_OK(writeExport());
        const QString bundle = m_folder.filePath(u"unpacked"_s);
        QCOMPARE(QProcess::execute(u"unzip"_s,
                                   {u"-q"_s, u"-o"_s, outputFolder() + u"/bundles/receiver1.zip"_s,
                                    u"-d"_s, bundle}),
                 0);
        QProcess installProcess;
        installProcess.setProcessChannelMode(QProcess::MergedChannels);
        installProcess.start(u"sh"_s,
                             {bundle + u"/das-setup/node.sh"_s, u"install"_s, u"--no-host-check"_s,
                              m_folder.filePath(u"homes/receiver1"_s)});
        QVERIFY(installProcess.waitForFinished());
        QCOMPARE(installProcess.exitCode(), 2);
        QVERIFY(installProcess.readAll().contains("carbon.xml still lacks its passwords"));
    }

    void large_cluster_export_lists_a_common_port_once()
    {
        const NodePlan node = m_plan.nodes.first();
        m_plan.nodes.clear();
        for (int i = 0; i < 60; ++i) {
            NodePlan copy = node;
            copy.id = u"node%1"_s.arg(i);
            copy.ip = u"10.0.0.%1"_s.arg(i + 1);
            m_plan.nodes.append(copy);
        }
        QVERIFY_OK(writeExport());
        QCOMPARE(hostsInGroup(loadYaml(u"inventory.yml"_s), "das"), nodeIds(m_plan));
        const QByteArray ports = readFile(outputFolder() + u"/cluster/ports.csv"_s).value();
        QCOMPARE(ports.count("\"4000\""), 1);
    }
};

const test::Registration<TestAnsibleExport> registration;

} // namespace das::tst_ansibleexport

#include "tst_ansibleexport.moc"
