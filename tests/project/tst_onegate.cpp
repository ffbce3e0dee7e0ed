#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/support/fileio.h"
#include "cli/frame/cli.h"
#include "setup/deploy/deploypage.h"
#include "setup/output/zipwriter.h"
#include "setup/rules/rules.h"
#include "support/bundlescriptfixture.h"
#include "support/clirun.h"
#include "support/planmistakes.h"
#include "support/resultmacros.h"
#include "support/samplekeystores.h"
#include "support/standinpack.h"
#include "support/testmain.h"
#include "support/wizarddriver.h"

#include <QApplication>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>

namespace das::tst_onegate {

namespace {

/// Spoils a plan, or its files. The pack is the folder "pack" in `folder`.
using FileMutation = std::function<void(ClusterPlan &plan, const QDir &folder)>;

struct FileMistake {
    QString ruleId;
    FileMutation change;
};

QString createFile(const QDir &folder, const QString &name, const QByteArray &bytes)
{
    test::BundleScriptFixture::createFile(folder.filePath(name), bytes);
    return folder.filePath(name);
}

QString createJar(const QDir &folder, const QString &name)
{
    const BundleFile manifest{.path = u"META-INF/MANIFEST.MF"_s,
                              .bytes = "Manifest-Version: 1.0\n"};
    return createFile(folder, name, createZipInMemory({manifest}).value());
}

QString createPack(const QDir &folder, const QString &name, const QString &product)
{
    test::StandInPack(product).writeTo(folder.filePath(name)).value();
    return folder.filePath(name);
}

/// Returns a mistake for each error that only the files show.
QList<FileMistake> fileMistakes()
{
    QList<FileMistake> rows;
    const auto add = [&rows](const QString &ruleId, const FileMutation &change) {
        rows.append({.ruleId = ruleId, .change = change});
    };
    add(u"mysql.url-options.ssl-mode"_s, [](ClusterPlan &plan, const QDir &folder) {
        createJar(folder, u"pack/repository/components/lib/mysql-connector-java-5.1.49.jar"_s);
        plan.connection().driverJar.clear();
        plan.connection().urlOptions = u"sslMode=REQUIRED"_s;
    });
    add(u"mysql.driver-jar.not-a-driver"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.connection().driverJar = createJar(folder, u"other.jar"_s);
    });
    add(u"sync.client-jars.no-bundle"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.deploymentSync.clientJars[0] = createJar(folder, u"svnkit-all-1.8.7.wso2v1.jar"_s);
    });
    add(u"keystore.unusable"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.security.keystore =
            createFile(folder, u"cluster.jks"_s, test::sampleKeystore(u"trust.jks"_s));
    });
    add(u"pack.unusable"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.source = createFile(folder, u"pack.zip"_s, "no zip");
    });
    add(u"pack.product"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.source = createPack(folder, u"other"_s, u"wso2das-3.1.0"_s);
    });
    add(u"pack.incomplete"_s, [](ClusterPlan & /*plan*/, const QDir &folder) {
        QFile::remove(folder.filePath(u"pack/repository/conf/registry.xml"_s));
    });
    add(u"pack.unreadable"_s, [](ClusterPlan & /*plan*/, const QDir &folder) {
        createFile(folder, u"pack/repository/conf/registry.xml"_s, "<open>");
    });
    add(u"pack.line-ends"_s, [](ClusterPlan & /*plan*/, const QDir &folder) {
        const QString launcher = u"pack/bin/wso2server.sh"_s;
        createFile(folder, launcher,
                   readFile(folder.filePath(launcher)).value().replace("\n", "\r\n"));
    });
    add(u"pack.vault"_s,
        [](ClusterPlan &plan, const QDir & /*folder*/) { plan.cluster.usesSecureVault = true; });
    add(u"pack.home.product"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.nodes[0].localFolder = createPack(folder, u"other"_s, u"wso2das-3.1.0"_s);
    });
    add(u"pack.analyzer-keys"_s, [](ClusterPlan &plan, const QDir &folder) {
        plan.product = u"wso2das-3.2.0"_s;
        plan.source = createPack(folder, u"other"_s, plan.product);
        for (const qsizetype index : {2, 3}) {
            const QString name = plan.nodes[index].id;
            plan.nodes[index].localFolder = createPack(folder, name, plan.product);
            createFile(folder, name + u"/repository/resources/security/wso2carbon.jks"_s,
                       test::sampleKeystore(index == 2 ? u"own.jks"_s : u"stock.jks"_s));
        }
    });
    return rows;
}

QStringList errorIds(const QList<Issue> &issues)
{
    QStringList ids;
    for (const Issue &issue : issues) {
        if (issue.severity == Severity::Error)
            ids.append(issue.id);
    }
    return ids;
}

QStringList errorIds(const test::CliRun &check)
{
    QStringList ids;
    for (const QJsonValue issue : QJsonDocument::fromJson(check.out).array()) {
        if (issue[u"severity"_s] == "error"_L1)
            ids.append(issue[u"rule"_s].toString());
    }
    return ids;
}

} // namespace

/// Tests that `check`, the window and the three commands that write agree about each mistake.
class TestOneGate : public QObject {
    Q_OBJECT

    /// Verifies that `command` names exactly those of the `errors` of check that block `use`.
    static void verifyRefusal(const QStringList &command, PlanUse use, const QStringList &errors)
    {
        const auto blocks = [use](const QString &id) {
            return findRule(id)->blockedUses.testFlag(use);
        };
        if (use == PlanUse::Hosts && std::ranges::none_of(errors, blocks))
            return; // The command would go on to contact the hosts.
        const test::CliRun run = test::runCliCommand(command);
        for (const QString &id : errors)
            QVERIFY2(run.err.contains('[' + id.toUtf8() + ']') == blocks(id), run.err.constData());
        const bool isRefused = run.err.contains("Correct these ");
        QVERIFY2(isRefused == std::ranges::any_of(errors, blocks), run.err.constData());
        QVERIFY(!isRefused || run.exitCode >= ExitUsage);
    }

    /// Verifies that each way to deploy in the window is blocked by its `errors`, and by no others.
    static void verifyWindow(const QString &planFile, QStringList errors)
    {
        test::WizardDriver driver;
        QVERIFY_OK(driver.session().open(planFile));
        errors.removeIf([](const QString &id) {
            return findRule(id)->flags.testFlag(IssueFlag::PendingKeystore);
        });
        driver.wizard().goToStep(u"review"_s);
        QTRY_COMPARE(errorIds(driver.session().issues()), errors);
        const QList<DeployTarget *> methods =
            driver.wizard().findChild<DeployPage *>()->deployMethods();
        QCOMPARE(methods.size(), 3);
        for (const DeployTarget *method : methods) {
            QCOMPARE(method->blockingError() != nullptr,
                     std::ranges::any_of(errors, [method](const QString &id) {
                         return findRule(id)->blockedUses.testFlag(method->methodDescription().use);
                     }));
        }
    }

private slots:
    void each_error_about_files_has_a_mistake()
    {
        for (const QString &id : ruleIds()) {
            const Rule &rule = *findRule(id);
            if (rule.severity == Severity::Error && rule.flags.testFlag(IssueFlag::AboutFiles))
                QVERIFY2(std::ranges::contains(fileMistakes(), id, &FileMistake::ruleId), rule.id);
        }
    }

    void all_ways_agree_data()
    {
        QTest::addColumn<QString>("ruleId");
        QTest::addColumn<FileMutation>("change");
        int number = 0;
        for (const test::Mistake &mistake : test::mistakes()) {
            const QString id = mistake.issueLine.section(u' ', 1, 1);
            if (id != "product.unsupported"_L1) // No command can even load such a plan.
                QTest::addRow("%d %s", ++number, qPrintable(id))
                    << id << FileMutation([mistake](ClusterPlan &plan, const QDir & /*folder*/) {
                           mistake.change(plan);
                       });
        }
        for (const FileMistake &mistake : fileMistakes())
            QTest::newRow(qPrintable(mistake.ruleId)) << mistake.ruleId << mistake.change;
    }
    void all_ways_agree()
    {
        QFETCH(const QString, ruleId);
        QFETCH(const FileMutation, change);
        const QTemporaryDir folder;
        ClusterPlan plan = test::planWithoutIssues();
        plan.source = folder.filePath(u"pack"_s);
        const QString product = plan.product;
        createPack(folder.path(), u"pack"_s, product);
        change(plan, folder.path());
        if (plan.product != product && !plan.source.isEmpty() && !plan.source.endsWith("other"_L1))
            plan.source = createPack(folder.path(), u"other"_s, plan.product);
        const QString file = createFile(folder.path(), u"plan.dasplan"_s, planToJson(plan));

        const QStringList errors = errorIds(test::runCliCommand({u"check"_s, file, u"--json"_s}));
        QCOMPARE(errors.contains(ruleId), findRule(ruleId)->severity == Severity::Error);
        // No command has a password, so that one which passes the gate writes nothing either.
        verifyRefusal({u"bundle"_s, file, u"--out"_s, folder.filePath(u"zips"_s)}, PlanUse::Bundles,
                      errors);
        verifyRefusal({u"deploy"_s, file, u"--local"_s, u"--dry-run"_s}, PlanUse::Folders, errors);
        verifyRefusal({u"deploy"_s, file, u"--user"_s, u"admin"_s}, PlanUse::Hosts, errors);
        QVERIFY(!QFileInfo::exists(folder.filePath(u"zips"_s)));
        verifyWindow(file, errors);
    }
};

const test::Registration<TestOneGate, QApplication> registration;

} // namespace das::tst_onegate

#include "tst_onegate.moc"
