#include "base/plan/planvalues.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/sha256.h"
#include "setup/change/nodesettings.h"
#include "setup/change/planapplier.h"
#include "setup/change/settingrisks.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QTest>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace das::tst_nodesettings {

namespace {

const Secrets kSecrets{{kDatabasePasswordName, u"db-secret"_s},
                       {kSvnPasswordName, u"svn-secret"_s},
                       {kAdminPasswordName, u"admin-secret"_s}};

/// The files and the settings that the first node of a plan gets.
struct ConfiguredNode {
    QMap<QString, QByteArray> files;
    QList<RecordedSetting> settings;
};

Result<ConfiguredNode> configure(const ClusterPlan &plan, const Secrets &secrets = kSecrets)
{
    const ProductProfile &profile = *profileById(plan.product);
    const test::StandInPack pack(plan.product);
    return applyPlan(profile, plan, plan.nodes.first(), secrets, pack)
        .transform([&](const ChangeSet &changes) {
            ConfiguredNode node{{}, readNodeSettings(profile, withChanges(pack, changes.files))};
            for (const FileChange &file : changes.files)
                node.files.insert(file.path, file.after);
            return node;
        });
}

QVariant anotherValue(const PlanValue &value)
{
    if (value.value.typeId() == QMetaType::Bool)
        return !value.value.toBool();
    if (value.value.typeId() == QMetaType::Int)
        return value.value.toInt() + 7;
    if (value.value.typeId() == QMetaType::QVariantMap)
        return QVariantMap{{u"maxIdle"_s, 7}};
    QString text = valueToText(value.value) + u'7';
    if (value.setting->accessor.allowedValues != nullptr) {
        QStringList words = value.setting->accessor.allowedValues();
        words.removeAll(valueToText(value.value));
        text = words.value(0);
    }
    return valueFromText(text, value);
}

} // namespace

/// Tests the settings that are read from a node's files for its record.
class TestNodeSettings : public QObject {
    Q_OBJECT

private slots:
    void each_value_that_changes_a_file_changes_a_setting_data()
    {
        QTest::addColumn<QString>("product");
        QTest::addColumn<bool>("isPair");
        QTest::newRow("HBase, HDFS and Subversion") << u"wso2das-3.0.0"_s << false;
        QTest::newRow("pair") << u"wso2ei-6.1.1"_s << true;
    }
    void each_value_that_changes_a_file_changes_a_setting()
    {
        QFETCH(const QString, product);
        QFETCH(const bool, isPair);
        const ClusterPlan plan =
            samplePlan(isPair ? Pattern::MinimumHa : Pattern::FullyDistributed, product);
        const ConfiguredNode before = configure(plan).value();
        QStringList named;
        QStringList unnamed;
        for (const PlanValue &value : allPlanValues(plan)) {
            const bool isOfLaterNode =
                value.key.startsWith("nodes/"_L1) && value.key.section(u'/', 1, 1).toInt() > 1;
            const QVariant other = anotherValue(value);
            if (value.key == "product"_L1 || isOfLaterNode || !other.isValid())
                continue;
            ClusterPlan changed = plan;
            setValueAt(changed, value.key, other);
            const Result<ConfiguredNode> after = configure(changed);
            if (after && after->files != before.files)
                (after->settings == before.settings ? unnamed : named).append(value.key);
        }
        QCOMPARE(unnamed.join(u' '), QString());
        QCOMPARE_GT(named.size(), 20);
        for (const RecordedSetting &setting : before.settings) {
            QVERIFY2(!setting.label.isEmpty() && setting.label != setting.name,
                     qPrintable(setting.name));
            QVERIFY2(setting.risk.isEmpty() || allSettingRisks().contains(setting.risk),
                     qPrintable(setting.name));
        }
    }

    void every_node_has_a_line_for_every_setting()
    {
        const auto namesFor = [](Pattern pattern, const QString &product) {
            QStringList names;
            for (const RecordedSetting &setting :
                 configure(samplePlan(pattern, product)).value().settings)
                names.append(setting.name);
            names.sort();
            return names;
        };
        QStringList names = namesFor(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        QCOMPARE(namesFor(Pattern::MinimumHa, u"wso2das-3.0.0"_s), names);
        QCOMPARE(names.removeDuplicates(), 0);
    }

    void missing_line_means_none_only_for_the_settings_of_format_1_data()
    {
        QTest::addColumn<QByteArray>("lines");
        QTest::addColumn<QString>("name");
        QTest::addColumn<QString>("before");
        const QByteArray line = "setting node/port\tPort\tnone\t4000\ttext\tyes\t-\t-\n";
        const QString known = u"cluster/timeZone"_s;
        QTest::newRow("format 1") << "format 1\n" + line << known << kNoSettingValue;
        QTest::newRow("a later setting")
            << "format 1\n" + line << u"cluster/colour"_s << kUnrecordedSettingValue;
        QTest::newRow("no settings") << "format 1\n"_ba << known << kUnrecordedSettingValue;
        QTest::newRow("format 2") << "format 2\n" + line << known << kUnrecordedSettingValue;
    }
    void missing_line_means_none_only_for_the_settings_of_format_1()
    {
        QFETCH(const QByteArray, lines);
        QFETCH(const QString, name);
        QFETCH(const QString, before);
        const QList<RecordedSetting> earlier =
            parseNodeRecord("bundle 1\n" + lines).value().settings;
        QCOMPARE(withEarlierValues({{.name = name, .after = u"set"_s}}, earlier).first().before,
                 before);
        QCOMPARE(
            withEarlierValues({{.name = name, .after = kNoSettingValue}}, earlier).first().before,
            kNoSettingValue);
    }

    void password_has_a_slow_hash_with_the_domain_as_its_salt()
    {
        ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        plan.security.hasCustomAdminPassword = true;
        const QList<RecordedSetting> settings = configure(plan).value().settings;
        const auto hashOf = [&settings](const QString &name, const QString &domain) {
            return findSetting(withSlowHashes(settings, domain), name)->after;
        };
        // Colleagues must get the same value, so it is pinned. Python computes it as
        // pbkdf2_hmac("sha256", sha256(b"db-secret").hexdigest().encode(), b"orders", 20000, 16).
        const QString database = u"databases/users/password"_s;
        QCOMPARE(hashOf(database, u"orders"_s), u"2ff59e5871b4abc00c0f4a8c5e55ec7f"_s);
        QCOMPARE_NE(hashOf(database, u"other"_s), hashOf(database, u"orders"_s));

        QString record;
        for (const RecordedSetting &setting : withSlowHashes(settings, u"orders"_s))
            record += setting.toRecordLine();
        for (const QString &password : kSecrets) {
            const QString fastHash = sha256HexDigest(password.toUtf8());
            QCOMPARE_GT(std::ranges::count(settings, fastHash, &RecordedSetting::after), 0);
            QVERIFY(!record.contains(password) && !record.contains(fastHash.left(12)));
        }
    }
};

const test::Registration<TestNodeSettings> registration;

} // namespace das::tst_nodesettings

#include "tst_nodesettings.moc"
