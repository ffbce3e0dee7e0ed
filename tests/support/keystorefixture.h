#pragma once

#include "base/pack/keystoreinspection.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "support/clirun.h"
#include "support/resultmacros.h"
#include "support/samplehomes.h"
#include "support/samplekeystores.h"

#include <QCryptographicHash>
#include <QDir>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

#include <memory>

/// Verifies the exit code of a CliRun, and prints its output if the code is another one.
#define QVERIFY_EXIT(run, code)                                                                    \
    do {                                                                                           \
        const das::test::CliRun outcome = (run);                                                   \
        QVERIFY2(outcome.exitCode == (code), (outcome.out + outcome.err).constData());             \
    } while (false)

namespace das::test {

/// A base class for tests of a two-node cluster with keystores. Java's keytool creates the
/// keystores and reads the results.
class KeystoreFixture {
protected:
    static inline const QString kKeystore = u"/repository/resources/security/wso2carbon.jks"_s;
    static inline const QString kTruststore =
        u"/repository/resources/security/client-truststore.jks"_s;
    static inline const QString kCarbonXml = u"/repository/conf/carbon.xml"_s;
    static inline const QString kTomcatXml = u"/repository/conf/tomcat/catalina-server.xml"_s;
    static inline const QString kDataBridgeConfigXml =
        u"/repository/conf/data-bridge/data-bridge-config.xml"_s;
    static inline const QByteArray kDefaultKeystoreLocation =
        "${carbon.home}/repository/resources/security/wso2carbon.jks";
    static inline const QByteArray kPassword = kSampleKeystorePassword;

    static void createFile(const QString &path, const QByteArray &bytes)
    {
        QDir().mkpath(QFileInfo(path).path());
        QVERIFY_OK(writeFile(path, bytes, kPublicFileMode));
    }

    static QByteArray fileContent(const QString &path)
    {
        return readFile(path).value_or(QByteArray());
    }

    static void replaceInFile(const QString &path, const QByteArray &before,
                              const QByteArray &after)
    {
        QVERIFY2(fileContent(path).contains(before), before.constData());
        createFile(path, fileContent(path).replace(before, after));
    }

    static CliRun runShell(const QString &folder, const QStringList &arguments)
    {
        QProcess process;
        process.setWorkingDirectory(folder);
        process.start(u"/bin/sh"_s, arguments);
        process.closeWriteChannel();
        process.waitForFinished(-1);
        return {process.exitCode(), process.readAllStandardOutput(),
                process.readAllStandardError()};
    }

    static bool isReadableOnlyByOwner(const QString &path)
    {
        return !(QFile::permissions(path) & (QFile::ReadGroup | QFile::ReadOther));
    }

    /// Creates a two-node plan whose installation folders contain the default keystores and the
    /// settings that refer to them. Call it from init().
    void resetFixture()
    {
        qputenv(kDatabasePasswordVariable, "database");
        qputenv(kAdminPasswordVariable, "administrator");
        qputenv(kKeystorePasswordVariable, kPassword);
        m_folder = std::make_unique<QTemporaryDir>();
        const ClusterPlan sevenNodePlan = samplePlanWithHomes(m_folder->path());
        m_plan = samplePlan(Pattern::MinimumHa, sevenNodePlan.product);
        m_plan.deploymentSync = {};
        m_plan.deploymentSync.kind = DeploymentSyncKind::None;
        m_plan.spark.symbolicLink = path(u"link"_s);
        m_plan.source = sevenNodePlan.nodes[2].home;
        for (qsizetype i = 0; i < 3; ++i) {
            const QString &folder = sevenNodePlan.nodes[i].home;
            if (i < 2)
                m_plan.nodes[i].home = folder;
            createFile(folder + kKeystore, sampleKeystore(u"stock.jks"_s));
            createFile(folder + kTruststore, sampleKeystore(u"trust.jks"_s));
            replaceInFile(folder + kCarbonXml, "</Server>",
                          "<Security><KeyStore><Location>" + kDefaultKeystoreLocation +
                              "</Location>\n<Password>wso2carbon</Password>\n<KeyAlias>wso2carbon"
                              "</KeyAlias>\n<KeyPassword>wso2carbon</KeyPassword></KeyStore>\n"
                              "<TrustStore><Password>wso2carbon</Password></TrustStore></Security>"
                              "</Server>");
            createFile(folder + kTomcatXml,
                       "<Server><Service><Connector port=\"9763\"/><Connector SSLEnabled=\"true\" "
                       "keystoreFile=\"" +
                           kDefaultKeystoreLocation +
                           "\" keystorePass=\"wso2carbon\"/></Service></Server>");
            createFile(folder + kDataBridgeConfigXml,
                       "<dataBridgeConfiguration><keyStoreLocation>" + kDefaultKeystoreLocation +
                           "</keyStoreLocation><keyStorePassword>wso2carbon"
                           "</keyStorePassword></dataBridgeConfiguration>");
        }
        savePlan();
    }

    QString path(const QString &name) const { return m_folder->filePath(name); }
    QString planFile() const { return samplePlanPath(m_folder->path()); }
    QString home() const { return m_plan.nodes.first().home; }
    void savePlan() const { createFile(planFile(), planToJson(m_plan)); }
    void reloadPlan() { m_plan = planFromJson(fileContent(planFile()), planFile()).value(); }

    CliRun run(const QString &command) const
    {
        QStringList arguments = command.split(u' ');
        arguments.insert(1, planFile());
        return runCliCommand(arguments);
    }

    void useKeystore(const QString &name)
    {
        createFile(path(name), sampleKeystore(name));
        m_plan.security.keystore = name;
        savePlan();
    }

    /// Returns what keytool prints about a keystore, or an empty array if it cannot open it.
    QByteArray describeKeystore(const QString &file, const QByteArray &password) const
    {
        const CliRun list =
            runShell(m_folder->path(), {u"-c"_s,
                                        u"keytool -J-Duser.language=en -J-XX:TieredStopAtLevel=1 "
                                        "-list -v -keystore \"$0\" -storepass $1"_s,
                                        file, QString::fromUtf8(password)});
        return list.exitCode == 0 ? list.out : QByteArray();
    }

    void verifyNodeUsesKeystore(const QString &planKeystore) const
    {
        const QByteArray expected = fileContent(path(planKeystore));
        QCOMPARE(fileContent(home() + kKeystore), expected);
        QVERIFY(isReadableOnlyByOwner(home() + kKeystore));
        QCOMPARE(fileContent(home() + kCarbonXml).count(kPassword), 2);
        QVERIFY(fileContent(home() + kTomcatXml).contains("keystorePass=\"" + kPassword + '"'));
        QVERIFY(fileContent(home() + kDataBridgeConfigXml).contains('>' + kPassword + '<'));
        const KeystoreInspectionResult inspection =
            inspectKeystoreCached(expected, QString::fromUtf8(kPassword));
        QVERIFY(fileContent(home() + kCarbonXml)
                    .contains("<KeyAlias>" + inspection.alias.toUtf8() + '<'));
        const QByteArray truststoreListing = describeKeystore(home() + kTruststore, "wso2carbon");
        QVERIFY2(truststoreListing.contains("Alias name: partner") &&
                     !truststoreListing.contains("O=WSO2"),
                 truststoreListing.constData());
        QVERIFY(truststoreListing.contains(
            QCryptographicHash::hash(inspection.certificate.value().der, QCryptographicHash::Sha256)
                .toHex(':')
                .toUpper()));
    }

    std::unique_ptr<QTemporaryDir> m_folder;
    ClusterPlan m_plan;
};

} // namespace das::test
