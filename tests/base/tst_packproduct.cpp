#include "base/pack/packproduct.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QFileInfo>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_packproduct {

namespace {

/// A product pack that contains at most bin/version.txt and a minimal carbon.xml.
class FakePack : public PackSource {
public:
    FakePack(std::optional<QByteArray> version, QString configuration)
        : m_version(std::move(version)),
          m_configurationFolder(std::move(configuration))
    {
    }
    Result<std::optional<PackFile>> read(const QString &path) const override
    {
        if (path == u"bin/version.txt"_s && m_version)
            return PackFile{*m_version};
        if (!m_configurationFolder.isEmpty() && path == m_configurationFolder + u"/carbon.xml"_s)
            return PackFile{"<Server/>"};
        return std::nullopt;
    }
    QStringList fileNames(const QString &) const override { return {}; }
    QString describe(const QString &path) const override { return u"/pack/"_s + path; }

private:
    std::optional<QByteArray> m_version;
    QString m_configurationFolder;
};

} // namespace

class TestPackProduct : public QObject {
    Q_OBJECT

private slots:
    void long_version_file_is_shortened_in_the_message()
    {
        for (const QByteArray &bytes : {QByteArray(1'000'000, '\n'), QByteArray(1'000'000, 'x')}) {
            const auto pack = recognisePack(FakePack(bytes, {}));
            QVERIFY_OK(pack);
            QVERIFY(pack->profile == nullptr);
            QCOMPARE_LT(pack->unsupportedReason.size(), 400);
        }
    }

    void every_profile_is_recognised()
    {
        for (const ProductProfile &profile : builtInProfiles()) {
            for (const char *lineEnding : {"", "\n", "\r\n", "\nsecond line\n"}) {
                const auto pack = recognisePack(
                    FakePack(profile.versionLine.toUtf8() + lineEnding, profile.configuration));
                QVERIFY_OK(pack);
                QVERIFY2(pack->profile != nullptr, qPrintable(pack->errorMessage));
                QCOMPARE(pack->profile->id, profile.id);
                QCOMPARE(pack->versionLine, profile.versionLine);
                QCOMPARE(pack->errorMessage, QString());
            }
        }
    }

    void unsupported_pack_is_reported_with_the_reason_data()
    {
        QTest::addColumn<QByteArray>("version");
        QTest::addColumn<QString>("configuration");
        QTest::addColumn<QString>("part");
        const auto addRow = [](const char *name, const char *version, const QString &part,
                               const QString &configuration = u"repository/conf"_s) {
            QTest::newRow(name) << QByteArray(version) << configuration << part;
        };
        addRow("first EI based on Stream Processor", "WSO2 Enterprise Integrator v6.4.0",
               u"based on Stream Processor"_s);
        addRow("later EI based on Stream Processor", "WSO2 Enterprise Integrator v6.10.0",
               u"based on Stream Processor"_s);
        addRow("Stream Processor", "WSO2 Stream Processor v4.4.0", u"the successor of"_s);
        addRow("unknown version of DAS", "WSO2 Data Analytics Server v2.9.9",
               u"this version of WSO2 Data Analytics Server v2.9.9 is not supported"_s);
        addRow("unknown version of EI", "WSO2 Enterprise Integrator v5.0.0",
               u"this version of WSO2 Enterprise Integrator v5.0.0 is not supported"_s);
        addRow("API Manager Analytics based on Stream Processor",
               "WSO2 API Manager Analytics v2.6.0",
               u"from version 2.6 on, it is based on Stream Processor"_s);
        addRow("Identity Server Analytics based on Stream Processor",
               "WSO2 Identity Server Analytics v5.7.0",
               u"from version 5.7 on, it is based on Stream Processor"_s);
        addRow("another product", "WSO2 API Manager v2.1.0",
               u"does not contain Data Analytics Server"_s);
        addRow(
            "built on DAS", "WSO2 IoT Server Analytics v3.1.0",
            u"WSO2 IoT Server Analytics v3.1.0 contains Data Analytics Server, but is not supported yet"_s);
        addRow("integrator alone", "WSO2 Enterprise Integrator v6.1.1",
               u"contains only the integrator"_s, u"conf"_s);
        addRow("nothing in the file", "", u"does not contain Data Analytics Server"_s);
        addRow("pack without the analytics server", "WSO2 Data Analytics Server v3.0.0",
               u"repository/conf/carbon.xml is missing"_s, {});
    }
    void unsupported_pack_is_reported_with_the_reason()
    {
        QFETCH(QByteArray, version);
        QFETCH(QString, configuration);
        QFETCH(QString, part);
        const auto pack = recognisePack(FakePack(version, configuration));
        QVERIFY_OK(pack);
        QVERIFY(pack->profile == nullptr);
        QVERIFY2(pack->errorMessage.contains(part), qPrintable(pack->errorMessage));
        QVERIFY2(pack->errorMessage.contains(builtInProfiles().first().title),
                 qPrintable(pack->errorMessage));
    }

    /// In some product packs, version.txt contains unexpanded build placeholders instead of a
    /// version. The product must then be identified from other files.
    void pack_without_a_version_is_recognised_by_other_files_data()
    {
        QTest::addColumn<QString>("packProductId"); // The product that the fake pack imitates.
        QTest::addColumn<QStringList>("files");
        QTest::addColumn<QString>("chosenProductId"); // The product ID that the user chose, if any.
        // The ID of the product that must be detected. If the pack is ambiguous, the IDs of all
        // products that match.
        QTest::addColumn<QString>("expectedProductIds");
        const QString kernelVersionPrefix = u"bin/wso2carbon-version.txt=WSO2 Carbon Framework v"_s;
        const QString bundle = u"wso2/components/plugins/org.wso2.carbon.core_"_s;
        QTest::newRow("by the kernel version file")
            << u"wso2ei-6.0.0"_s << QStringList{kernelVersionPrefix + u"4.4.14"_s} << QString()
            << u"wso2ei-6.0.0"_s;
        QTest::newRow("by the version of an OSGi bundle")
            << u"wso2ei-6.2.0"_s << QStringList{bundle + u"4.4.26.jar="_s} << QString()
            << u"wso2ei-6.2.0"_s;
        QTest::newRow("by product name and kernel version")
            << u"wso2das-3.1.0"_s << QStringList{kernelVersionPrefix + u"4.4.9"_s} << QString()
            << u"wso2das-3.1.0"_s;
        QTest::newRow("kernel version shared with another product")
            << u"wso2is-analytics-5.5.0"_s << QStringList{kernelVersionPrefix + u"4.4.26"_s}
            << QString() << u"wso2is-analytics-5.5.0"_s;
        QTest::newRow("two releases, one profile")
            << u"wso2am-analytics-2.2.0"_s << QStringList{kernelVersionPrefix + u"4.4.32"_s}
            << QString() << u"wso2am-analytics-2.2.0"_s;
        QTest::newRow("two releases with the same kernel version")
            << u"wso2ei-6.1.1"_s << QStringList{kernelVersionPrefix + u"4.4.16"_s} << QString()
            << u"wso2ei-6.1.0 wso2ei-6.1.1"_s;
        QTest::newRow("user's choice resolves the ambiguity")
            << u"wso2ei-6.1.1"_s << QStringList{kernelVersionPrefix + u"4.4.16"_s}
            << u"wso2ei-6.1.0"_s << u"wso2ei-6.1.0"_s;
        QTest::newRow("user's choice contradicts the kernel version")
            << u"wso2ei-6.1.1"_s << QStringList{kernelVersionPrefix + u"4.4.14"_s}
            << u"wso2ei-6.1.0"_s << u"wso2ei-6.0.0"_s;
        QTest::newRow("folder name resolves the ambiguity")
            << u"wso2ei-6.1.1"_s << QStringList{kernelVersionPrefix + u"4.4.16"_s, u"named"_s}
            << QString() << u"wso2ei-6.1.1"_s;
        QTest::newRow("no kernel") << u"wso2das-3.0.0"_s << QStringList() << QString()
                                   << u"wso2das-3.0.0 wso2das-3.0.1 wso2das-3.1.0 wso2das-3.2.0"_s;
        QTest::newRow("unknown kernel")
            << u"wso2das-3.0.0"_s << QStringList{kernelVersionPrefix + u"4.5.0"_s} << QString()
            << QString();
    }
    void pack_without_a_version_is_recognised_by_other_files()
    {
        QFETCH(const QString, packProductId);
        QFETCH(const QStringList, files);
        QFETCH(const QString, chosenProductId);
        QFETCH(const QString, expectedProductIds);
        const QTemporaryDir folder;
        const QString home =
            folder.filePath(files.contains(u"named"_s) ? packProductId + u"-node1"_s : u"node1"_s);
        QVERIFY_OK(test::StandInPack(packProductId).writeTo(home));
        for (const QString &file :
             files + QStringList{u"bin/version.txt=${product.name} v${x}"_s}) {
            const QString path = home + u'/' + file.section(u'=', 0, 0);
            QVERIFY(QDir().mkpath(QFileInfo(path).path()));
            QVERIFY_OK(writeFile(path, file.section(u'=', 1).toUtf8(), kPublicFileMode));
        }
        const auto pack = openPack(home);
        QVERIFY_OK(pack);
        const auto recognised = recognisePack(**pack, chosenProductId);
        QVERIFY_OK(recognised);
        const QString candidates = recognised->candidateProductIds.join(u' ');
        QCOMPARE(recognised->profile != nullptr ? recognised->profile->id : candidates,
                 expectedProductIds);
        QCOMPARE(recognised->errorMessage.isEmpty(), recognised->profile != nullptr);
    }

    void analytics_subfolder_is_refused_with_a_hint_to_the_top_folder()
    {
        const QTemporaryDir folder;
        test::StandInPack pack(u"wso2ei-6.3.0"_s);
        QVERIFY_OK(pack.writeTo(folder.path()));
        const auto analyticsSubfolderPack = openPack(folder.filePath(u"wso2/analytics"_s));
        QVERIFY_OK(analyticsSubfolderPack);
        const auto recognised = recognisePack(**analyticsSubfolderPack);
        QVERIFY_OK(recognised);
        QVERIFY(recognised->profile == nullptr);
        QVERIFY2(recognised->errorMessage.contains(
                     u"choose the top folder of the pack: this is only wso2/analytics"_s),
                 qPrintable(recognised->errorMessage));
        const auto fullPack = openPack(folder.path());
        QVERIFY_OK(fullPack);
        QCOMPARE(recognisePack(**fullPack)->profile->id, u"wso2ei-6.3.0"_s);
    }

    void missing_version_file_is_an_error()
    {
        QVERIFY_ERROR(recognisePack(FakePack(std::nullopt, {})), u"/pack/bin/version.txt"_s);
    }

    void original_packs_and_the_sample_pack_are_recognised()
    {
        const auto sample = recognisePack(*samplePack());
        QVERIFY_OK(sample);
        QVERIFY2(sample->profile != nullptr, qPrintable(sample->errorMessage));
        QCOMPARE(sample->profile->id, u"wso2das-3.0.0"_s);
        DAS_NEEDS_PRODUCT_PACKS();
        for (const QString &packProductId : test::unpackedPackNames()) {
            if (profileById(packProductId) == nullptr)
                continue;
            const auto pack = openPack(test::unpackedPacksFolder() + u'/' + packProductId);
            QVERIFY_OK(pack);
            const auto recognised = recognisePack(**pack);
            QVERIFY_OK(recognised);
            QVERIFY2(recognised->profile != nullptr, qPrintable(recognised->errorMessage));
            QCOMPARE(recognised->profile->id, packProductId);
        }
    }
};

const test::Registration<TestPackProduct> registration;

} // namespace das::tst_packproduct

#include "tst_packproduct.moc"
