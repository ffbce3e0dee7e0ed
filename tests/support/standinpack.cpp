#include "support/standinpack.h"

#include "base/support/fileio.h"
#include "setup/output/zipwriter.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

QString versionFromProductId(const QString &productId)
{
    return productId.section(u'-', -1);
}

bool isDasVersion30x(const QString &productId)
{
    return productId.startsWith("wso2das-3.0."_L1);
}

/// Returns the product name that appears in bin/version.txt and carbon.xml (facts: versions,
/// recognition).
QByteArray productDisplayName(const QString &productId)
{
    static const QMap<QString, QByteArray> displayNames{
        {u"wso2das"_s, "WSO2 Data Analytics Server"},
        {u"wso2ei"_s, "WSO2 Enterprise Integrator"},
        {u"wso2am"_s, "WSO2 API Manager Analytics Server"},
        {u"wso2is"_s, "WSO2 Identity Server Analytics"},
        {u"wso2esb"_s, "WSO2 Enterprise Service Bus Analytics"}};
    return displayNames[productId.section(u'-', 0, 0)];
}

/// Returns whether the product's event-processor.xml has the format of DAS 3.2.0, which names the
/// single-node mode "Single" (facts: event processing, modes).
bool hasDas320EventProcessorFormat(const QString &productId)
{
    return QStringList{u"wso2das-3.2.0"_s,          u"wso2ei-6.2.0"_s,
                       u"wso2ei-6.3.0"_s,           u"wso2am-analytics-2.2.0"_s,
                       u"wso2is-analytics-5.5.0"_s, u"wso2is-analytics-5.6.0"_s}
        .contains(productId);
}

/// Removes the block of `bytes` that starts with `begin`, contains `containedText` and ends with
/// `end`, for example a whole XML element.
void removeEnclosingBlock(QByteArray &bytes, const QByteArray &begin,
                          const QByteArray &containedText, const QByteArray &end)
{
    const qsizetype containedTextOffset = bytes.indexOf(containedText);
    const qsizetype beginMarkerOffset = bytes.lastIndexOf(begin, containedTextOffset);
    const qsizetype endMarkerOffset = bytes.indexOf(end, containedTextOffset);
    Q_ASSERT(containedTextOffset >= 0 && beginMarkerOffset >= 0 && endMarkerOffset >= 0);
    bytes.remove(beginMarkerOffset, endMarkerOffset + end.size() - beginMarkerOffset);
}

/// Returns a datasource file with one H2 datasource, like the original files of the products.
QByteArray datasourceFileXml(const QByteArray &name)
{
    return "<!-- Stand-in, not a product file. -->\n"
           "<datasources-configuration xmlns:svns=\"http://org.wso2.securevault/configuration\">\n"
           "    <datasources>\n"
           "        <datasource>\n"
           "            <name>" +
           name +
           "</name>\n"
           "            <jndiConfig>\n"
           "                <name>jdbc/" +
           name +
           "</name>\n"
           "            </jndiConfig>\n"
           "            <definition type=\"RDBMS\">\n"
           "                <configuration>\n"
           "                    <url>jdbc:h2:" +
           name +
           "</url>\n"
           "                    <username>wso2carbon</username>\n"
           "                    <password>wso2carbon</password>\n"
           "                    <driverClassName>org.h2.Driver</driverClassName>\n"
           "                    <validationQuery>SELECT 1</validationQuery>\n"
           "                </configuration>\n"
           "            </definition>\n"
           "        </datasource>\n"
           "    </datasources>\n"
           "</datasources-configuration>\n";
}

void replace(QByteArray &bytes, const QByteArray &oldText, const QByteArray &newText)
{
    Q_ASSERT(bytes.contains(oldText));
    bytes.replace(oldText, newText);
}

} // namespace

StandInPack::StandInPack(const QString &productId)
    : m_productId(productId),
      m_isEnterpriseIntegrator(productId.startsWith("wso2ei-"_L1))
{
    copySamplePack();
    adaptRecordStoresToProduct();
    adaptEventProcessorXml();
    addStartScript();
    if (m_isEnterpriseIntegrator)
        addEnterpriseIntegratorFiles();
}

QString StandInPack::configurationFolder() const
{
    return m_isEnterpriseIntegrator ? u"wso2/analytics/conf"_s : u"repository/conf"_s;
}

Result<std::optional<PackFile>> StandInPack::read(const QString &path) const
{
    const auto found = m_files.constFind(path);
    return found == m_files.constEnd() ? std::nullopt : std::optional(*found);
}

QStringList StandInPack::fileNames(const QString &folder) const
{
    QStringList namesInFolder;
    for (auto file = m_files.keyBegin(); file != m_files.keyEnd(); ++file) {
        const QFileInfo info(*file);
        if (info.path() == folder)
            namesInFolder.append(info.fileName());
    }
    return namesInFolder;
}

QString StandInPack::describe(const QString &path) const
{
    return u"stand-in for "_s + m_productId + u'/' + path;
}

Result<> StandInPack::writeTo(const QString &folder) const
{
    for (auto file = m_files.cbegin(); file != m_files.cend(); ++file) {
        const QString path = folder + u'/' + file.key();
        QDir().mkpath(QFileInfo(path).path());
        const auto mode = file->mode == 0755 ? QFile::ExeOwner : QFile::Permissions();
        if (Result<> writeResult = writeFile(path, file->bytes, kPublicFileMode | mode);
            !writeResult)
            return writeResult;
    }
    return {};
}

QByteArray &StandInPack::file(const QString &path)
{
    return m_files[configurationFolder() + u'/' + path].bytes;
}

void StandInPack::add(const QString &path, const QByteArray &bytes, int mode)
{
    m_files.insert(path, {bytes, mode});
}

void StandInPack::copySamplePack()
{
    const auto samplePackSource = samplePack();
    const QString folder = u"repository/conf/"_s;
    for (const QString &path : samplePackFiles()) {
        const PackFile bytes = samplePackSource->read(path)->value();
        if (path.startsWith(folder))
            m_files.insert(configurationFolder() + u'/' + path.mid(folder.size()), bytes);
    }
    const QByteArray name = productDisplayName(m_productId);
    // The real API Manager Analytics 2.2.0 has the version 2.1.1.SNAPSHOT in its version.txt.
    if (m_productId == u"wso2am-analytics-2.2.0"_s) {
        add(u"bin/version.txt"_s, name + " v2.1.1.SNAPSHOT\n");
        add(u"bin/wso2carbon-version.txt"_s, "WSO2 Carbon Framework v4.4.26\n");
    } else {
        add(u"bin/version.txt"_s,
            name + " v" + versionFromProductId(m_productId).toLatin1() + '\n');
    }
    replace(file(u"carbon.xml"_s), "<Name>WSO2 Data Analytics Server", "<Name>" + name);
    if (!m_productId.startsWith("wso2das-"_L1))
        replace(file(u"carbon.xml"_s), "<Offset>0</Offset>", "<Offset>1</Offset>");
    const bool isDas310OrLater =
        m_productId == u"wso2das-3.1.0"_s || m_productId == u"wso2das-3.2.0"_s;
    if (m_productId == u"wso2das-3.0.1"_s || isDas310OrLater)
        file(u"carbon.xml"_s).chop(1); // These DAS versions end carbon.xml without a newline.
    const bool isApiManager = m_productId.startsWith("wso2am-"_L1);
    if (isApiManager)
        file(u"datasources/stats-datasources.xml"_s) = datasourceFileXml("WSO2AM_STATS_DB");
    if (isApiManager || m_productId.startsWith("wso2is-"_L1))
        file(u"datasources/geolocation-datasources.xml"_s) = datasourceFileXml("GEO_LOCATION_DATA");
    if (m_isEnterpriseIntegrator || isDas310OrLater ||
        m_productId == u"wso2esb-analytics-5.0.0"_s) {
        const QByteArray tasksConfigXml = "<!-- Stand-in, not a product file. -->\n"
                                          "<tasks-configuration>\n"
                                          "    <taskServerMode>AUTO</taskServerMode>\n"
                                          "    <taskServerCount>2</taskServerCount>\n"
                                          "</tasks-configuration>\n";
        add(configurationFolder() + u"/etc/tasks-config.xml"_s, tasksConfigXml);
    }
}

/// Edits the analytics storage configuration, which was copied from DAS 3.0.0, to match the
/// imitated product version. DAS 3.0.1 and later have no storage for search indexes. DAS 3.1.0 and
/// later have an additional record store, EVENT_STORE_WO.
void StandInPack::adaptRecordStoresToProduct()
{
    if (m_productId == u"wso2das-3.0.0"_s)
        return;
    QByteArray &datasourcesXml = file(u"datasources/analytics-datasources.xml"_s);
    removeEnclosingBlock(datasourcesXml, "        <!-- Index data -->",
                         "<name>WSO2_ANALYTICS_FS_DB</name>", "</datasource>\n\n");
    removeEnclosingBlock(datasourcesXml, "        <!-- Index data in HDFS: -->",
                         "<name>WSO2_ANALYTICS_FS_DB_HDFS</name>", "</datasource>-->\n\n");
    removeEnclosingBlock(datasourcesXml, "        <!--", "HDFSDataSourceReader", "-->\n");

    QByteArray &analyticsConfigXml = file(u"analytics/analytics-config.xml"_s);
    removeEnclosingBlock(analyticsConfigXml, "   <!-- Where they wait", "INDEX_STAGING_STORE</",
                         "</indexStagingRecordStore>\n");
    removeEnclosingBlock(analyticsConfigXml, "   <!-- Index data -->", "<analytics-file-system>",
                         "</analytics-file-system>\n");
    removeEnclosingBlock(analyticsConfigXml, "   <!-- Events that are not indexed yet",
                         "name=\"INDEX_STAGING_STORE\"", "</analytics-record-store>\n");
    if (isDasVersion30x(m_productId))
        return;
    replace(analyticsConfigXml, "name = \"PROCESSED_DATA_STORE\"", "name=\"PROCESSED_DATA_STORE\"");
    replace(analyticsConfigXml, "large_dataset_optimized", "read_write_optimized");
    const qsizetype begin =
        analyticsConfigXml.indexOf("   <analytics-record-store name=\"EVENT_STORE\"");
    const QByteArray end = "</analytics-record-store>\n";
    const qsizetype endOffset = analyticsConfigXml.indexOf(end, begin) + end.size();
    QByteArray writeOptimizedStoreXml = analyticsConfigXml.mid(begin, endOffset - begin);
    replace(writeOptimizedStoreXml, "\"EVENT_STORE\"", "\"EVENT_STORE_WO\"");
    replace(writeOptimizedStoreXml, "read_write_optimized", "write_optimized");
    analyticsConfigXml.insert(endOffset, writeOptimizedStoreXml);
}

/// Adapts event-processor.xml for products after DAS 3.0.x: adds the persistence settings, and
/// renames or removes the mode "SingleNode" (facts: event processing, modes).
void StandInPack::adaptEventProcessorXml()
{
    QByteArray &eventProcessorXml = file(u"event-processor.xml"_s);
    if (isDasVersion30x(m_productId))
        return;
    replace(eventProcessorXml, "        <checkMemberUpdateInterval>",
            "        <persistence enable=\"true\">\n"
            "            <persistenceIntervalInMinutes>15</persistenceIntervalInMinutes>\n"
            "        </persistence>\n"
            "        <checkMemberUpdateInterval>");
    if (hasDas320EventProcessorFormat(m_productId))
        replace(eventProcessorXml, "name=\"SingleNode\"", "name=\"Single\"");
    else
        removeEnclosingBlock(eventProcessorXml, "    <!-- The first mode", "name=\"SingleNode\"",
                             "</mode>\n\n");
}

/// Adds the start script wso2server.sh, with the differences of the imitated product version. For
/// example, the script of Enterprise Integrator 6.2.0 and later overwrites Spark's environment
/// variables (facts: spark, link options).
void StandInPack::addStartScript()
{
    const PackFile sample = samplePack()->read(u"bin/wso2server.sh"_s)->value();
    const QString folder = m_isEnterpriseIntegrator ? u"wso2/analytics/bin/"_s : u"bin/"_s;
    QByteArray launcher = sample.bytes;
    if (m_isEnterpriseIntegrator || m_productId.contains(QRegularExpression(u"das-3.[12]|esb"_s)))
        replace(launcher, "-Xmx1024m", "-Xmx2048m");
    if (m_productId != u"wso2das-3.0.0"_s)
        replace(launcher, "        start | stop",
                "        -dashboardNode) NODE_PARAMS=\"-DdisableIndexing=true\" ;;\n        start "
                "| stop");
    if (m_isEnterpriseIntegrator)
        replace(launcher, "/repository/conf\"", "/conf\"");
    if (m_isEnterpriseIntegrator && hasDas320EventProcessorFormat(m_productId)) {
        const QByteArray sparkEnvScript = "export CARBON_CONFIG_DIR_PATH=$CARBON_HOME/conf\n";
        const QByteArray exportStatements =
            "[ ! -e \"$CARBON_HOME/bin/load-spark-env-vars.sh\" ] ||\n"
            "    . \"$CARBON_HOME/bin/load-spark-env-vars.sh\"\n"
            "export CARBON_CONFIG_DIR_PATH=\"$CARBON_HOME/conf\"\n"
            "export CARBON_INTERNAL_LIB_DIR_PATH=\"$CARBON_HOME/../lib\"\n"
            "export CARBON_EXTERNAL_LIB_DIR_PATH=\"$CARBON_HOME/../../lib\"\n"
            "export CARBON_DROPINS_DIR_PATH=\"$CARBON_HOME/../../dropins\"\n"
            "export COMPONENTS_REPO=\"$CARBON_HOME/../components/plugins\"\n"
            "export CARBON_DATA_DIR_PATH=\"$CARBON_HOME/repository/data\"\n\n";
        replace(launcher, "# Exit code 121", exportStatements + "# Exit code 121");
        add(folder + u"load-spark-env-vars.sh"_s, "#!/bin/sh\n" + sparkEnvScript, 0755);
    }
    add(folder + u"wso2server.sh"_s, launcher, 0755);
}

/// Adds the files that only Enterprise Integrator has: a second set of configuration files, such as
/// carbon.xml, in the top-level conf folder, the analytics server's own version.txt, and from 6.1.0
/// the settings of the BPMN dashboards.
void StandInPack::addEnterpriseIntegratorFiles()
{
    for (const QString &name : {u"carbon.xml"_s, u"registry.xml"_s, u"user-mgt.xml"_s,
                                u"axis2/axis2.xml"_s, u"datasources/master-datasources.xml"_s})
        add(u"conf/"_s + name, file(name));
    add(u"wso2/analytics/bin/version.txt"_s, m_files[u"bin/version.txt"_s].bytes);
    if (m_productId == u"wso2ei-6.0.0"_s)
        return;
    add(configurationFolder() + u"/bps-analytics.xml"_s,
        "<!-- Stand-in, not a product file. -->\n"
        "<BPSAnalytics xmlns=\"http://wso2.org/bps/analytics/config\">\n"
        "    <AnalyticServer>\n"
        "        <DASServerUrl>https://localhost:9444</DASServerUrl>\n"
        "        <Username>admin</Username>\n"
        "        <Password>admin</Password>\n"
        "    </AnalyticServer>\n"
        "</BPSAnalytics>\n");
}

QByteArray standInJar(const QByteArray &content)
{
    return createZipInMemory({{.path = u"content"_s, .bytes = content}}).value();
}

} // namespace das::test
