#include "base/plan/planjson.h"
#include "base/plan/planvalues.h"
#include "base/profile/profilecatalog.h"
#include "setup/rules/initialplan.h"
#include "setup/rules/validate.h"
#include "support/documents.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QFile>
#include <QFileInfo>
#include <QRegularExpression>
#include <QSet>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_documents {

using namespace test;

namespace {

const QString kPlanFileReferencePage = u"resources/guide/plan-file.md"_s;

/// Returns the anchor that GitHub generates for each heading of a document.
QStringList headingAnchors(const QString &path)
{
    static const QRegularExpression punctuationPattern(
        u"[^\\w\\- ]"_s, QRegularExpression::UseUnicodePropertiesOption);
    QStringList anchors;
    for (const QString &heading : allCaptures(textWithoutCode(path), u"^#+ (.*)$"_s))
        anchors.append(heading.toLower().remove(punctuationPattern).replace(u' ', u'-'));
    return anchors;
}

/// A key of the plan file, with the details that the reference page must mention.
struct PlanKey {
    QString path;
    bool isOptional = false;
    QStringList allowedValues;
    QString meaning;
    InCopy inCopy = InCopy::Kept;
};

/// Returns all keys that settings.cpp defines, in a form such as "nodes/NUMBER/ip".
QList<PlanKey> planKeys()
{
    ClusterPlan plan;
    plan.connection().name = u"NAME"_s;
    plan.hosts.append({u"NAME"_s, {}});
    plan.nodes.append(NodePlan());
    QList<PlanKey> keys;
    for (auto [where, setting, value] : allPlanValues(plan)) {
        where.replace(u"/0/"_s, u"/NUMBER/"_s)
            .replace(u"databases/users/"_s, u"databases/PURPOSE/"_s);
        if (!where.startsWith("databases/"_L1) || where.contains("PURPOSE"_L1))
            keys.append({where,
                         setting->presence == KeyPresence::Optional ||
                             setting->presence == KeyPresence::OmittedIfDefault,
                         setting->accessor.allowedValues ? setting->accessor.allowedValues()
                                                         : QStringList(),
                         QString::fromUtf8(setting->meaning), setting->inCopy});
    }
    return keys;
}

/// Returns the value of `plan` for a key of the reference page, as that page writes it. A key with
/// a placeholder stands for the first connection, database or node.
QString documentedValue(const ClusterPlan &plan, QString key)
{
    key.replace(u"NUMBER"_s, u"0"_s)
        .replace(u"PURPOSE"_s, u"users"_s)
        .replace(u"connections/NAME"_s, u"connections/*"_s);
    const std::optional<PlanValue> value = valueAt(plan, key);
    return value ? valueToText(value->value) : QString();
}

/// Returns the new plans of the window and of `das-setup sample`, for each product and pattern.
QList<ClusterPlan> newPlans()
{
    QList<ClusterPlan> plans;
    for (const ProductProfile &profile : builtInProfiles()) {
        for (const Pattern pattern : profile.patterns) {
            if (pattern != Pattern::Custom) // The window gives that pattern no nodes.
                plans.append(createInitialPlan(pattern, profile.id));
        }
    }
    return plans;
}

} // namespace

/// Tests that the documentation matches the files, plan keys and products that exist.
class TestDocuments : public QObject {
    Q_OBJECT

private slots:
    void links_have_existing_targets()
    {
        int count = 0;
        for (const QString &path : documentPaths()) {
            for (const QString &link :
                 allCaptures(textWithoutCode(path), u"\\]\\(([^)\\s]+)\\)"_s)) {
                if (link.contains(u"://"_s))
                    continue;
                const QString file = link.section(u'#', 0, 0);
                const QString target =
                    file.isEmpty() ? path : QDir::cleanPath(QFileInfo(path).path() + u'/' + file);
                QVERIFY2(QFileInfo::exists(test::projectRootFolder() + u'/' + target),
                         qPrintable(path + u" links "_s + link));
                QVERIFY2(!link.contains(u'#') ||
                             headingAnchors(target).contains(link.section(u'#', 1)),
                         qPrintable(path + u" links "_s + link));
                ++count;
            }
        }
        QVERIFY(count > 50);
    }

    /// A path such as `model/base/plan/settings.cpp` must exist relative to the repository or to
    /// the document. Paths with a placeholder, such as `profiles/ID.xml`, are skipped.
    void mentioned_files_exist()
    {
        static const QRegularExpression placeholder(u"[/_][A-Z]{2}"_s);
        const QDir repositoryRoot(test::projectRootFolder());
        int count = 0;
        for (const QString &path :
             {u"CONTRIBUTING.md"_s, u"model/README.md"_s, u"wizard/README.md"_s,
              u"resources/README.md"_s, u"tests/README.md"_s, u"packaging/README.md"_s,
              u"translations/README.md"_s, u"resources/profiles/README.md"_s,
              u"model/base/plan/README.md"_s, u"model/setup/rules/README.md"_s,
              u"model/setup/services/README.md"_s, u"model/operate/README.md"_s}) {
            const QDir documentFolder(repositoryRoot.filePath(QFileInfo(path).path()));
            for (const QString &name :
                 allCaptures(textWithoutCode(path),
                             u"`([\\w.-]+/[\\w./-]*\\.(?:cpp|h|xml|md|py|txt|sh))`"_s)) {
                QVERIFY2(name.contains(placeholder) || repositoryRoot.exists(name) ||
                             documentFolder.exists(name),
                         qPrintable(path + u" names "_s + name));
                ++count;
            }
        }
        QVERIFY(count > 40);
    }

    void table_of_keys_is_that_of_the_rows()
    {
        QString table = u"| Key | Meaning | In a copy |\n| --- | --- | --- |\n"_s;
        const QStringList inCopyTexts{u"kept"_s, u"renamed"_s, u"reset"_s};
        for (const PlanKey &key : planKeys()) {
            for (const QString &word : key.allowedValues)
                QVERIFY2(key.meaning.contains(u'`' + word + u'`'),
                         qPrintable(key.path + u" lacks "_s + word));
            table += u"| `%1` | %2%3 | %4 |\n"_s.arg(key.path,
                                                     key.isOptional ? u"optional: "_s : QString(),
                                                     key.meaning, inCopyTexts[int(key.inCopy)]);
        }
        QFile file(projectRootFolder() + u'/' + kPlanFileReferencePage);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QString page = QString::fromUtf8(file.readAll());
        if (qEnvironmentVariableIsSet("DAS_SETUP_RECORD")) {
            const qsizetype start = page.indexOf("| Key |"_L1);
            page.replace(start, page.indexOf("\n\n"_L1, start) + 1 - start, table);
            file.close();
            QVERIFY(file.open(QIODevice::WriteOnly));
            file.write(page.toUtf8());
        }
        QVERIFY2(page.contains(table + u'\n'),
                 "write it anew: DAS_SETUP_RECORD=1 ctest -R tst_documents");
    }

    /// A row states a default in one form, so that no statement escapes the comparison.
    void stated_defaults_are_those_of_plans()
    {
        const QString page = textWithoutCode(kPlanFileReferencePage);
        const QString defaultPattern = u"[Tt]he default is `([^`]*)`"_s;
        ClusterPlan planWithoutKeys;
        planWithoutKeys.nodes.append(NodePlan());
        useDefaultSettings(planWithoutKeys);
        int count = 0;
        for (const PlanKey &key : planKeys()) {
            const QString row = allCaptures(page, u"^(\\| `%1` \\|.*)$"_s.arg(key.path)).value(0);
            const QStringList defaults = allCaptures(row, defaultPattern);
            // The default of another program, such as "Spark's default", is not that of a plan.
            QVERIFY2(allCaptures(row, u"(?i)((?<!'s )default(?! depends)|new plan)"_s).size() ==
                         defaults.size(),
                     qPrintable(row));
            for (const QString &value : defaults) {
                for (const ClusterPlan &plan : newPlans() << planWithoutKeys)
                    QVERIFY2(documentedValue(plan, key.path) == value,
                             qPrintable(plan.product + u": "_s + row));
            }
            count += int(defaults.size());
        }
        QVERIFY(count > 20);
    }

    void every_database_is_documented()
    {
        QStringList keys;
        for (const SharedDatabase &shared : sharedDatabases())
            keys.append(shared.key);
        const QString databases = textWithoutCode(kPlanFileReferencePage)
                                      .section(u"\n## Databases"_s, 1)
                                      .section(u"\n## "_s, 0, 0);
        QCOMPARE(allCaptures(databases, u"^\\| `(\\w+)` \\|"_s), keys + QStringList{u"local"_s});
    }

    void documented_sample_plan_has_no_errors()
    {
        const QString json = readDocument(kPlanFileReferencePage)
                                 .section(u"```json\n"_s, 1, 1)
                                 .section(u"```"_s, 0, 0);
        const Result<ClusterPlan> plan = planFromJson(json.toUtf8(), kPlanFileReferencePage);
        QVERIFY2(plan, plan ? "" : qPrintable(plan.error().text()));
        for (const Issue &issue : validate(*plan, profileById(plan->product)))
            QVERIFY2(issue.severity != Severity::Error, qPrintable(issue.id));
    }

    void every_product_is_listed()
    {
        const QString page = readDocument(u"resources/guide/limits.md"_s);
        for (const ProductProfile &profile : builtInProfiles())
            QVERIFY2(page.contains(u'`' + profile.id + u'`'), qPrintable(profile.id));
    }
};

const test::Registration<TestDocuments> registration;

} // namespace das::tst_documents

#include "tst_documents.moc"
