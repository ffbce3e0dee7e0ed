#include "base/profile/profilecatalog.h"
#include "setup/change/planapplier.h"
#include "setup/rules/derivedvalues.h"
#include "setup/rules/initialplan.h"
#include "setup/rules/validate.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/testmain.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_innodb {

namespace {

bool hasIssue(const ClusterPlan &plan, const QString &id)
{
    return std::ranges::count(validate(plan, profileById(plan.product)), id, &Issue::id) > 0;
}

/// Returns `plan` with another type of database server, as the window changes it.
ClusterPlan withDatabaseType(const ClusterPlan &plan, const QString &scheme)
{
    ClusterPlan changed = plan;
    changeDatabaseType(changed.connection(), *databaseTypeOfUrl(scheme));
    updateDerivedValues(plan, changed, true);
    return changed;
}

ClusterPlan withEventStore(const ClusterPlan &plan, EventStoreKind kind)
{
    ClusterPlan changed = plan;
    changed.eventStore.kind = kind;
    changed.databases.eventStore.name = u"events"_s;
    updateDerivedValues(plan, changed, true);
    return changed;
}

} // namespace

/// Tests that the record stores of a new plan create no MyISAM tables.
class TestInnoDb : public QObject {
    Q_OBJECT

private slots:
    void new_plan_of_every_product_asks_for_innodb()
    {
        for (const ProductProfile &profile : builtInProfiles()) {
            for (const Pattern pattern : profile.patterns) {
                QVERIFY(createInitialPlan(pattern, profile.id).eventStore.innoDb);
                QVERIFY(createExamplePlan(pattern, profile.id).eventStore.innoDb);
            }
        }
    }

    void no_store_of_a_new_pair_has_a_myisam_category_data()
    {
        QTest::addColumn<QString>("product");
        for (const ProductProfile &profile : builtInProfiles())
            QTest::newRow(qPrintable(profile.id)) << profile.id;
    }
    void no_store_of_a_new_pair_has_a_myisam_category()
    {
        static const QRegularExpression myIsamCategory(u">(large_dataset|write)_optimized<"_s);
        QFETCH(const QString, product);
        const ClusterPlan plan = createExamplePlan(Pattern::MinimumHa, product);
        const Result<ChangeSet> changes =
            applyPlan(*profileById(product), plan, plan.nodes.first(),
                      {{kAdminPasswordName, u"secret"_s}}, test::StandInPack(product));
        QVERIFY_OK(changes);
        const auto file = std::ranges::find_if(changes->files, [](const auto &change) {
            return change.path.endsWith("/analytics-config.xml"_L1);
        });
        QVERIFY(file != changes->files.end());
        QVERIFY2(!QString::fromUtf8(file->after).contains(myIsamCategory), file->after.constData());
    }

    void setting_follows_the_type_of_database_server()
    {
        ClusterPlan plan = createExamplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        plan = withDatabaseType(plan, u"jdbc:postgresql:"_s);
        QVERIFY(!plan.eventStore.innoDb);
        QVERIFY(!hasIssue(plan, u"key.unused"_s));
        plan = withDatabaseType(plan, u"jdbc:mysql:"_s);
        QVERIFY(plan.eventStore.innoDb);
        plan = withEventStore(plan, EventStoreKind::Database);
        QVERIFY(plan.eventStore.innoDb);
        QVERIFY(withEventStore(plan, EventStoreKind::HBase).eventStore.innoDb);
    }

    void plan_on_mysql_without_the_setting_does_not_get_it()
    {
        ClusterPlan plan = createExamplePlan(Pattern::FullyDistributed, u"wso2das-3.1.0"_s);
        plan.eventStore.innoDb = false;
        QVERIFY(!withEventStore(plan, EventStoreKind::Database).eventStore.innoDb);
    }

    void purging_on_myisam_is_reported_for_das_3_0()
    {
        for (const ProductProfile &profile : builtInProfiles()) {
            ClusterPlan plan = createExamplePlan(Pattern::MinimumHa, profile.id);
            plan.eventStore.eventRetentionDays = 30;
            QVERIFY(!hasIssue(plan, u"purging.myisam"_s));
            plan.eventStore.innoDb = false;
            QCOMPARE(hasIssue(plan, u"purging.myisam"_s), profile.id.startsWith("wso2das-3.0."_L1));
            QVERIFY(!hasIssue(withDatabaseType(plan, u"jdbc:postgresql:"_s), u"purging.myisam"_s));
        }
    }
};

const test::Registration<TestInnoDb> registration;

} // namespace das::tst_innodb

#include "tst_innodb.moc"
