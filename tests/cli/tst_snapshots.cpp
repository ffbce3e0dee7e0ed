#include "bundle/snapshotscript.h"
#include "change/computechanges.h"
#include "cli/cli.h"
#include "document/planedit.h"
#include "document/secretvalues.h"
#include "pack/keystore.h"
#include "pack/packinspection.h"
#include "pack/snapshot.h"
#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/clirun.h"
#include "support/exhaustive.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/snapshotfixture.h"
#include "support/standinpack.h"
#include "support/standinserver.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QProcess>
#include <QTest>

#include <unistd.h>

using namespace Qt::StringLiterals;

namespace das::tst_snapshots {

using test::CliRun;
using test::runCliCommand;

namespace {

bool isWellFormedXml(const QByteArray &fragment)
{
    return decodeDocument(DocumentKind::Xml, "<a>" + fragment + "</a>", {}).has_value();
}

/// Returns a datasource file with `settings` inside its <configuration> element. In that element,
/// snapshot.sh masks secrets but keeps other values, such as a plain JDBC URL.
QByteArray wrapInDatasource(const QByteArray &settings)
{
    return "<datasources-configuration><datasources><datasource><definition><configuration>" +
           settings +
           "</configuration></definition></datasource></datasources></datasources-configuration>";
}

} // namespace

/// Tests how node snapshots are taken and read. A snapshot is a copy of a node's configuration
/// files with the passwords masked.
class TestSnapshots : public QObject, private test::SnapshotFixture {
    Q_OBJECT

private slots:
    void init() { resetFixture(); }

    void secrets_are_removed_from_a_snapshot_and_filled_in_again_data()
    {
        QTest::addColumn<QString>("file");
        QTest::addColumn<QByteArray>("text");
        const auto addCase = [](const char *file, const QByteArray &text) {
            const QByteArray name = QByteArray(file).split('/').last() + ' ' + text.right(150);
            QTest::newRow(name.constData()) << QString::fromLatin1(file) << text;
        };
        for (const char *text :
             {"<SvnPassword>Qq&amp;Zz</SvnPassword>",
              "<a:password b='c'>\r\n Qq\r\n Zz </a:password>",
              "<password><![CDATA[Qq<Zz]]></password>",
              "<password>Qq-->Zz</password>",
              "<Property name=\"ConnectionPassword\">Qq \xe4 Zz</Property>",
              "<parameter name='secretKey' locked=\"true\">Qq</parameter>",
              "<property name=\"password\" value=\"Qq'Zz\"/>",
              "<property value='Qq' key='mail.smtp.password'/>",
              "<name>fs.s3a.secret.key</name> <value>Qq</value>",
              "<Connector keystorePass=\"Qq Zz\"/>",
              "<url>jdbc:mysql://db/a?user=b&amp;password=Qq&amp;trustStorePassword=Zz</url>",
              "<url>jdbc:sqlserver://db;password={Qq;Zz}</url>",
              "<url>jdbc:db2://db:50000/a:password=Qq;</url>",
              "<url>http://a:Qq@Zz@svn/</url>",
              "<url>jdbc:oracle:thin:a/Qq@db</url>",
              "<!-- the password was Qq,\n the new password is Zz -->",
              "<!--password>Qq</password-->",
              "<password>\n <![CDATA[Qq]]></password>",
              "<password><!-- of production -->Qq</password>",
              "<a>ssl.trustStorePassword=Qq;b=c;\n password=Zz</a>",
              "<url>jdbc:sqlserver://db;user=a; password=Qq&amp;Zz</url>",
              "<url>jdbc:mysql://db/a?password=Qq; 'Zz</url>",
              "<url>jdbc:mysql://(host=db,password=Qq)/a</url>",
              "<a url='b?password=Qq'/><!-- token=Zz-->"})
            addCase("repository/conf/carbon.xml", text);
        for (const char *text : {"spark.authenticate.secret  Qq Zz",
                                 "spark.ssl.keyPassword \\\n  Qq", "a.password = Qq\\Zz\r\n",
                                 "spark.driver.extraJavaOptions -Da.keyStorePassword=Qq;Zz -Db=c"})
            addCase("repository/conf/analytics/spark/spark-defaults.conf", text);
        for (const char *text :
             {"export DB_PASSWORD='Qq Zz'", ": ${DB_PASSWORD:=Qq}", "java -Da.password=Qq\\$Zz b",
              "keytool -storepass Qq -file a", "java -Da.password=\"Qq Zz\" \\\n b",
              "# the old password: Qq", "echo 'Qq>Zz' > $CARBON_HOME/password-tmp",
              "A=\"-Da.keyStorePassword=\\\"Qq\\\"\"", "export A=1 DB_PASSWORD=Qq && PASS='Zz'",
              "until mysql -h db -pQq -P3306 -e 'SELECT 1'; do :; done",
              "mysql -p'Qq Zz' && mkdir -pv a", "curl -s -u a:\"Qq\" b --user c:Zz"})
            addCase("bin/wso2server.sh", text);
        for (const char *text :
             {"<password>Qq</password>", "<!--<password>Qq</password>-->",
              "<passwordOld>Qq</passwordOld>", "<!-- <password_prod>Qq</password_prod> -->",
              "<!-- Kennwort: Qq -->", "<!-- senha: Qq -->", "<!-- pw: Qq -->", "<!-- das / Qq -->",
              "<url>jdbc:sqlserver://db;user=das;password={a;Qq}</url>",
              "<url>jdbc:db2://db:50000/das:user=das;password=Qq;</url>",
              "<url>jdbc:oracle:thin:das/\"a Qq\"@db:1521/das</url>",
              "<url>jdbc:mysql://das:a/Qq@db/das</url>",
              "<url>jdbc:postgresql://db/das?sslpassword=Qq</url>",
              "<url>jdbc:mysql://db/das?password1=Qq</url>",
              "<connectionProperties>user=das;password=Qq</connectionProperties>",
              "<initSQL>SET ROLE das IDENTIFIED BY Qq</initSQL>",
              "<dataSourceProps><property name=\"password\">Qq</property></dataSourceProps>"})
            addCase("repository/conf/datasources/master-datasources.xml", text);
        for (const char *text :
             {"<property><name>fs.s3a.secret.key</name><value>Qq</value></property>",
              "<property><value>Qq</value><name>fs.s3a.secret.key</name></property>",
              "<property><name>fs.s3n.awsSecretAccessKey</name><description>ours</"
              "description><value>Qq</value></property>",
              "<property><name>fs.azure.account.key.das.blob.core.windows.net</name><value>Qq</"
              "value></property>",
              "<property><name>fs.azure.sas.data.das.blob.core.windows.net</"
              "name><value>sv=2019&amp;sig=Qq</value></property>",
              "<property><name>hbase.zookeeper.auth</name><value>digest:das:Qq</value></property>"})
            addCase("repository/conf/datasources/analytics-datasources.xml", text);
        for (const char *text :
             {"<Property name=\"ConnectionPassword\">Qq</Property>",
              "<Property name=\"java.naming.security.credentials\">Qq</Property>",
              "<Property name=\"BindPW\">Qq</Property>"})
            addCase("repository/conf/user-mgt.xml", text);
        for (const char *text :
             {"<parameter name=\"secretKey\">Qq</parameter>",
              "<parameter name=\"KUBERNETES_API_SERVER_TOKEN\">Qq</parameter>",
              "<parameter name=\"groupPassword\">Qq</parameter>",
              "<parameter "
              "name=\"transport.jms.ConnectionFactory\">amqp://das:Qq@client/carbon</parameter>"})
            addCase("repository/conf/axis2/axis2.xml", text);
        for (const char *text :
             {"<SvnUrl>https://das:Qq@svn/repo</SvnUrl>",
              "<SvnUrl>https://svn/Qq3f9a1c7e5b2d8f4a6c0e/repo/Zz7hK2mPx9RtLw4NcVb8/</SvnUrl>",
              "<Pin>Qq</Pin>", "<SymmetricKey>Qq</SymmetricKey>"})
            addCase("repository/conf/carbon.xml", text);
        for (const char *text :
             {"<Connector keyPass=\"Qq\"/>", "<Connector requiredSecret=\"Qq\"/>"})
            addCase("repository/conf/tomcat/catalina-server.xml", text);
        for (const char *text :
             {"<property key=\"mail.smtp.password\">Qq</property>",
              "<property key=\"url\">https://hooks.example.com/services/T0/B0/Qq</property>",
              "<property key=\"headers\">Authorization: Bearer Qq</property>",
              "<property key=\"headers\">X-Api-Key:Qq</property>"})
            addCase("repository/conf/output-event-adapters.xml", text);
        for (const char *text :
             {"spark.authenticate.secret Qq", "spark.executorEnv.AWS_SECRET_ACCESS_KEY Qq",
              "spark.executor.extraJavaOptions -Ddb.pw=Qq",
              "spark.executor.extraJavaOptions Qq -Dcarbon.config.dir.path=a:Zz@b -Da='b Qq'"})
            addCase("repository/conf/analytics/spark/spark-defaults.conf", text);
        for (const char *text :
             {"export MYSQL_PWD=Qq", "export DB_PW=Qq", "PW=Qq", "export PASSWORD_PROD=Qq",
              "export ENCRYPTION_KEY=Qq", "    -Dhttp.proxyPassword=Qq \\",
              "    -Dpassword.db=Qq \\", "    -Dnewrelic.config.license_key=Qq \\",
              "    -Dappdynamics.agent.accountAccessKey=Qq \\", "sshpass -p Qq scp a b:"})
            addCase("bin/wso2server.sh", text);
        for (const char *text :
             {"<url>jdbc:mysql://db/das?pin=Qq&amp;useSSL=false&amp;Zz</url>",
              "<url>jdbc:mysql://db/das?password=a&amp;Qq=Zz</url>",
              "<url>jdbc:mysql://db/das?password=<!-- -->Qq</url>",
              "<url><![CDATA[jdbc:mysql://db/das?a=Qq&password=Zz]]></url>",
              "<url>jdbc:mysql://das:a?b=Qq@db/das</url>",
              "<url>jdbc:mysql://das:Qq@Zz@db/das</url>",
              "<url>jdbc:mysql://das:a/Qq@db/das</url>",
              "<url>jdbc:mysql://address=(host=db)(password=Qq)/das?key=Zz</url>",
              "<url>jdbc:sqlserver://db;accessToken=Qq;password={a;user=Zz}</url>",
              "<url>jdbc:db2://db:50000/das:password=Qq;</url>",
              "<url>jdbc:oracle:thin:das/\"a Qq\"@db:1521/das</url>",
              "<url>jdbc:oracle:thin:@(DESCRIPTION=(ADDRESS=(HOST=db))(WALLET=Qq))</url>",
              "<url>jdbc:h2:a;INIT=SET PASSWORD 'Qq'</url>",
              "<url>https://Qq@svn/repo</url>",
              "<url>das:Qq@db</url>",
              "<validationQuery>SET ROLE a IDENTIFIED BY Qq</validationQuery>",
              "<username>das;password=Qq</username>",
              "<username>das<old>Qq</old>Zz</username>",
              "<!-- <username>Qq</username> -->",
              "<!-- use <Qq> or <a Zz='b'/> -->",
              "<?note Qq?>",
              "<password>a<Qq Zz</password>",
              "<password old='Qq'>Zz</password>",
              "<property><value>Qq</value><!-- <name>hbase.master</name> "
              "--><name>a</name></property>"})
            addCase("repository/conf/datasources/master-datasources.xml", wrapInDatasource(text));
        for (const char *text :
             {"Qq", "# Qq Zz", "#carbon.spark.master Qq Zz",
              "carbon.spark.master spark://a:Qq@b:7077", "a b\\\ncarbon.spark.master Qq"})
            addCase("repository/conf/analytics/spark/spark-defaults.conf", text);
        for (const char *text : {"cat <<END\nQq\nEND", "OPTS=\"-Da=Qq -Xmx2g -Db=Zz\" # Qq",
                                 "$JAVACMD -Da='Qq Zz' \\\n Qq -DportOffset=1 \\\n "
                                 "org.wso2.carbon.bootstrap.Bootstrap Zz # Qq",
                                 "export COMPONENTS_REPO=/a; PIN=Qq"})
            addCase("bin/wso2server.sh", text);
        for (const char *text :
             {"{\"oauth\": {\"password\": \"Qq\\\"Zz\", \"list\": [\"Qq\", {\"port\": \"Zz\"}]}}",
              "{\"host\": {\"hostname\": \"a:Qq@b\",\r\n \"port\": Zz}}", "{\"Qq Zz\": 1}",
              "{\"a\": \"Qq, Zz: 1}", "// Qq \"Zz\": \n{}"})
            addCase("repository/deployment/server/jaggeryapps/portal/configs/designer.json", text);
        addCase("bin/version.txt", "WSO2 Data Analytics Server v3.1.0\nQq");
        addCase("repository/conf/security/cipher-text.properties",
                "Any.Alias=[Qq]Zz]\nOther/one=Qq==\nThird [Zz]");
    }
    void secrets_are_removed_from_a_snapshot_and_filled_in_again()
    {
        QFETCH(QString, file);
        QFETCH(QByteArray, text);
        const QString node = home(u"receiver1"_s);
        createFile(node + kConfFolder + u"analytics/analytics-config.xml"_s, "<a/>");
        createFile(node + u'/' + file, text);
        for (const char *awk : test::variants({"mawk", "gawk", "busybox awk"})) {
            if (qstrcmp(awk, "gawk") == 0 &&
                runShell({u"-c"_s, u"command -v gawk"_s}).exitCode != 0)
                continue;
            createFile(path(u"tools/awk"_s), "#!/bin/sh\nexec " + QByteArray(awk) + " \"$@\"\n");
            QFile::setPermissions(path(u"tools/awk"_s), kPublicFileMode | QFile::ExeOwner);
            const CliRun snapshotRun = runShell({path(u"snapshot.sh"_s), node}, path(u"tools"_s));
            const QByteArray maskedContent = readSnapshots(snapshotRun.out, {})
                                                 .value()
                                                 .value(0)
                                                 .files.value(file, "Qq is missing");
            QVERIFY2(!maskedContent.contains("Qq") && !maskedContent.contains("Zz"),
                     (maskedContent + snapshotRun.err).constData());
            QCOMPARE(maskedContent.count('\n'), text.count('\n'));
            if (file.endsWith(".xml"_L1) && isWellFormedXml(text))
                QVERIFY2(isWellFormedXml(maskedContent), maskedContent.constData());
            createFile(path(u"hidden"_s), maskedContent);
            for (const QString &mode : {u"fill"_s, u"again"_s}) {
                const CliRun fillInSecretsRun = runShell(
                    {u"-c"_s,
                     secretMaskingShellVariables() +
                         u"home=$1 become=; . $0/owner.sh; . $0/secretformats.sh; . $0/secrets.sh; with_secrets $2 $3 $4"_s,
                     test::projectRootFolder() + u"/resources/node"_s, node, mode, file,
                     path(u"hidden"_s)},
                    path(u"tools"_s));
                QCOMPARE(fillInSecretsRun.out, text);
            }
        }
    }

    /// snapshot.sh and the C++ code each have their own list of the settings that are secret. The
    /// script must remove every value that the C++ code treats as secret.
    void snapshot_script_removes_everything_the_program_treats_as_secret()
    {
        simulateManualSetup();
        QStringList homes{home(u"receiver1"_s)};
        for (const QString &tree : test::unpackedPackNames())
            homes.append(test::unpackedPacksFolder() + u'/' + tree);
        for (const QString &folder : std::as_const(homes)) {
            const CliRun snapshotRun = runShell({path(u"snapshot.sh"_s), folder});
            QVERIFY2(snapshotRun.exitCode == 0, snapshotRun.err.constData());
            const Snapshot snapshot = readSnapshots(snapshotRun.out, {}).value().value(0);
            QCOMPARE_GT(snapshot.files.size(), 10);
            for (auto [name, bytes] : snapshot.files.asKeyValueRange()) {
                QByteArray contentWithDefaultPasswords = bytes;
                for (const QString &placeholder : secretPlaceholdersIn(bytes))
                    contentWithDefaultPasswords.replace(placeholder.toLatin1(), "admin");
                contentWithDefaultPasswords.replace("[admin]", "admin")
                    .replace("[wso2carbon]", "admin");
                QCOMPARE(name + secretNamesIn(contentWithDefaultPasswords).join(u' '), name);
            }
        }
    }

    void importing_snapshots_gives_the_same_plan_as_importing_the_folders()
    {
        simulateManualSetup();
        QStringList importArguments{u"import"_s};
        for (const NodePlan &node : std::as_const(m_plan.nodes))
            importArguments.append(node.home);
        const ClusterPlan planImportedFromFolders =
            planFromJson(runCliCommand(importArguments).out, {}).value();
        importSnapshots();
        qunsetenv(kDatabasePasswordVariable);
        qunsetenv(kSvnPasswordVariable);
        QVERIFY(QDir(path(u"homes"_s)).removeRecursively());
        const CliRun diff = runCliCommand({u"diff"_s, planFile()});
        QVERIFY2(diff.exitCode == ExitDone, (diff.out + diff.err).constData());
        for (NodePlan &node : m_plan.nodes)
            QCOMPARE(std::exchange(node.snapshot, {}), node.id + kSnapshotSuffix);
        QCOMPARE(planToJson(m_plan), planToJson(planImportedFromFolders));
    }

    void pool_settings_stay_readable_in_a_snapshot()
    {
        simulateManualSetup();
        takeSnapshot(u"receiver1"_s);
        const Snapshot snapshot = openSnapshot(path(u"receiver1"_s + kSnapshotSuffix)).value();
        const PackInspectionResult inspection =
            inspectPackFiles(snapshot, *profileById(m_plan.product));
        QCOMPARE(inspection.missingStorePoolSettings.keys(), QStringList());
    }

    void deployed_node_needs_no_change_according_to_its_snapshot_data()
    {
        QTest::addColumn<QString>("product");
        for (const ProductProfile &profile : builtInProfiles()) {
            if (test::isExhaustiveRun() || profile.id == "wso2ei-6.1.0"_L1)
                QTest::newRow(qPrintable(profile.id)) << profile.id;
        }
    }
    /// A value that a deployment writes, but a snapshot masks, would restart the node every time.
    void deployed_node_needs_no_change_according_to_its_snapshot()
    {
        QFETCH(QString, product);
        m_plan = samplePlan(Pattern::MinimumHa, product);
        m_plan.security.hasCustomAdminPassword = false;
        m_plan.eventStore.eventRetentionDays = 30;
        for (NodePlan &node : m_plan.nodes) {
            node.home = home(node.id);
            QVERIFY_OK(test::StandInPack(product).writeTo(node.home));
        }
        test::configureByHand(m_plan,
                              {{kDatabasePasswordName, u"a"_s}, {kSvnPasswordName, u"b"_s}});
        const NodePlan &node = m_plan.nodes.first();
        takeSnapshot(node.id);
        const Result<ChangeSet> changes = computeChanges(
            *profileById(product), m_plan, node, {},
            openSnapshot(path(node.id + kSnapshotSuffix)).value(), {.isManaged = true});
        QVERIFY_OK(changes);
        for (const FileChange &file : changes->files)
            QFAIL(qPrintable(file.path + u": "_s + file.changes.first().editId + u' ' +
                             file.changes.first().before));
    }

    void spark_executor_is_not_taken_for_the_server()
    {
        simulateManualSetup();
        const QString node = u"receiver1"_s;
        const auto takeAndReadSnapshot = [&] {
            takeSnapshot(node);
            return readFile(path(node + kSnapshotSuffix)).value_or(QByteArray());
        };
        const test::StandInServer executor(home(node), -1, {u"-DdisableEventSink=true"_s},
                                           test::StandInServer::kExecutorClass);
        QVERIFY(!takeAndReadSnapshot().contains("\nrunning yes\n"));

        const test::StandInServer server(home(node), -1, {u"-DdisableIndexing=true"_s});
        const QByteArray snapshot = takeAndReadSnapshot();
        QCOMPARE(snapshot.count("\nrunning yes\n"), 1);
        QVERIFY(snapshot.contains("\noption -DdisableIndexing=true\n"));
        QVERIFY(!snapshot.contains("\noption -DdisableEventSink=true\n"));
    }

    void snapshot_contains_the_certificate_but_not_the_private_key()
    {
        simulateManualSetup();
        const QString keystorePath = u"repository/resources/security/wso2carbon.jks"_s;
        const QString file = home(u"indexer1"_s) + u'/' + keystorePath;
        for (const QString &alias : {u"other"_s, u"wso2carbon"_s})
            QCOMPARE(QProcess::execute(u"keytool"_s,
                                       QProcess::splitCommand(
                                           u"-genkeypair -keyalg EC -dname CN=%1 -alias %1 "
                                           u"-storetype JKS -storepass secret -keypass secret "
                                           "-startdate 2017/03/21 -validity 100 -keystore %2"_s.arg(
                                               alias, file))),
                     0);
        takeSnapshot(u"indexer1"_s);
        const QByteArray keystoreInSnapshot =
            openSnapshot(path(u"indexer1"_s + kSnapshotSuffix)).value().files.value(keystorePath);
        const QByteArray originalContent = readFile(file).value();
        QVERIFY(serverCertificate(keystoreInSnapshot, u"wso2carbon"_s).has_value());
        QVERIFY(serverCertificate(keystoreInSnapshot, u"wso2carbon"_s) ==
                serverCertificate(originalContent, u"wso2carbon"_s));
        // This OID precedes each protected private key in a JKS file.
        const QByteArray protectedKeyOid = QByteArray::fromHex("2b060104012a02110101");
        QCOMPARE(originalContent.count(protectedKeyOid), 2);
        QCOMPARE(keystoreInSnapshot.count(protectedKeyOid), 0);
    }

    void damaged_snapshot_is_reported()
    {
        simulateManualSetup();
        importSnapshots();
        const QString file = path(u"receiver1"_s + kSnapshotSuffix);
        const QByteArray originalContent = readFile(file).value();
        for (const QByteArray &damaged : {originalContent.first(originalContent.size() / 2),
                                          QByteArray(originalContent).replace("\n", "\r\n")}) {
            createFile(file, damaged);
            const CliRun run = runCliCommand({u"diff"_s, planFile()});
            QCOMPARE(run.exitCode, int(ExitFailure));
            QVERIFY2(run.err.contains("receiver1.snapshot: the snapshot is incomplete"),
                     run.err.constData());
        }
    }

    void url_without_secrets_is_not_masked_data()
    {
        QTest::addColumn<QByteArray>("url");
        for (const char *url :
             {"jdbc:mysql://a:3306,b:3306/das?useSSL=false&amp;serverTimezone=Europe/Rome",
              "jdbc:h2:repository/database/A;DB_CLOSE_ON_EXIT=FALSE;LOCK_TIMEOUT=60000",
              "jdbc:sqlserver://db\\one;databaseName=das;encrypt=true",
              "jdbc:sqlserver://db;user=das@db", "jdbc:oracle:thin:@//db:1521/das",
              "jdbc:oracle:thin:@db:1521:das",
              "jdbc:oracle:thin:@(DESCRIPTION=(ADDRESS=(PROTOCOL=TCP)(HOST=db)(PORT=1521)))",
              "jdbc:db2://db:50000/das:currentSchema=A;",
              "jdbc:postgresql://[::1]/das?sslmode=require"})
            QTest::newRow(url) << QByteArray(url);
    }
    void url_without_secrets_is_not_masked()
    {
        QFETCH(QByteArray, url);
        const QString file = kConfFolder + u"datasources/master-datasources.xml"_s;
        const QByteArray text = wrapInDatasource("<url>" + url + "</url>");
        createFile(home(u"a"_s) + kConfFolder + u"analytics/analytics-config.xml"_s, "<a/>");
        createFile(home(u"a"_s) + file, text);
        takeSnapshot(u"a"_s);
        QCOMPARE(openSnapshot(path(u"a"_s + kSnapshotSuffix)).value().files.value(file.mid(1)),
                 text);
    }

    void duplicated_password_placeholder_is_refused()
    {
        simulateManualSetup();
        importSnapshots();
        const QString file = u"repository/conf/datasources/master-datasources.xml"_s;
        const QByteArray masked =
            openSnapshot(path(u"indexer1"_s + kSnapshotSuffix)).value().files.value(file);
        createFile(path(u"edited"_s),
                   masked + secretPlaceholdersIn(masked).values().first().toLatin1());
        const CliRun fillInSecretsRun = runShell(
            {u"-c"_s,
             secretMaskingShellVariables() +
                 u"home=$1 become=; . $0/owner.sh; . $0/secretformats.sh; . $0/secrets.sh; with_secrets fill $2 $3"_s,
             test::projectRootFolder() + u"/resources/node"_s, home(u"indexer1"_s), file,
             path(u"edited"_s)});
        QCOMPARE(fillInSecretsRun.exitCode, 1);
        QCOMPARE(fillInSecretsRun.out + fillInSecretsRun.err, QByteArray());
    }

    void salted_hashes_in_a_snapshot_reveal_whether_a_password_changes()
    {
        const QString password = u"a<&\\ \u00e4\u20ac>"_s;
        qputenv(kDatabasePasswordVariable, password.toUtf8());
        simulateManualSetup();
        savePlan();
        QCOMPARE(runCliCommand({u"deploy"_s, u"--local"_s, planFile()}).exitCode, int(ExitDone));
        createFile(path(u"snapshot.sh"_s),
                   "digest_salt=Pepper\n" + readFile(path(u"snapshot.sh"_s)).value());
        const NodePlan &node = m_plan.nodes.first();
        takeSnapshot(node.id);
        Snapshot snapshot = openSnapshot(path(node.id + kSnapshotSuffix)).value();
        QVERIFY(!snapshot.bytes.contains("Pepper") && !snapshot.bytes.contains("Svn-Secret"));
        const auto wouldChangeFiles = [&](const QByteArray &salt, const Secrets &secrets) {
            const auto profile =
                std::ranges::find(builtInProfiles(), m_plan.product, &ProductProfile::id);
            snapshot.salt = salt;
            return !computeChanges(*profile, m_plan, node, secrets,
                                   withKnownPasswordsUnmasked(snapshot, secrets))
                        .value()
                        .files.isEmpty();
        };
        Secrets secrets{{kDatabasePasswordName, password}, {kSvnPasswordName, u"Svn-Secret"_s}};
        QVERIFY(!wouldChangeFiles("Pepper", secrets));
        QVERIFY(wouldChangeFiles("other", secrets));
        secrets[kSvnPasswordName] = u"other"_s;
        QVERIFY(wouldChangeFiles("Pepper", secrets));
    }

    void unreadable_folder_fails_the_snapshot()
    {
        if (::geteuid() != 0)
            QSKIP("only root can become another user");
        QVERIFY_OK(test::StandInPack(u"wso2das-3.1.0"_s).writeTo(home(u"closed"_s)));
        const CliRun run = runShell(
            {u"-c"_s,
             u"chmod -R a+rX $0 && chmod 700 $1/repository/conf/axis2 && setpriv --reuid=65534 sh "
             "$0/snapshot.sh $1"_s,
             m_folder->path(), home(u"closed"_s)});
        QCOMPARE(run.exitCode, 4);
        QCOMPARE(run.out, QByteArray());
    }

    void every_product_is_read_from_its_snapshot()
    {
        for (const ProductProfile &profile : builtInProfiles()) {
            QVERIFY_OK(test::StandInPack(profile.id).writeTo(home(profile.id)));
            takeSnapshot(profile.id);
            const CliRun run = runCliCommand({u"import"_s, path(profile.id + kSnapshotSuffix),
                                              u"--json"_s, u"--product"_s, profile.id});
            QVERIFY2(run.out.contains("import.home.stock") && !run.out.contains("file.missing"),
                     (run.out + run.err).constData());
        }
    }

    void scripts_pass_shellcheck()
    {
        QStringList scripts{path(u"snapshot.sh"_s)};
        if (test::isExhaustiveRun()) { // tst_installscript checks the node.sh of another kind of
                                       // bundle.
            simulateManualSetup();
            importSnapshots();
            createAndUnzipBundle(u"receiver1"_s);
            const QString joinFiles =
                uR"(cd "$0" && das_script=x . ./node.sh && cat node.sh $parts >all.sh)"_s;
            QCOMPARE(runShell({u"-c"_s, joinFiles, path(u"receiver1/das-setup"_s)}).exitCode, 0);
            scripts.append(path(u"receiver1/das-setup/all.sh"_s));
        }
        const CliRun run = runShell(QStringList{u"-c"_s, u"shellcheck \"$@\""_s, u"-"_s} + scripts);
        QVERIFY2(run.exitCode == 0, (run.out + run.err).constData());
    }
};

const test::Registration<TestSnapshots> registration;

} // namespace das::tst_snapshots

#include "tst_snapshots.moc"
