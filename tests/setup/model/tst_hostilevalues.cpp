#include "base/document/planedit.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "base/support/oneline.h"
#include "setup/change/planapplier.h"
#include "setup/output/bundle.h"
#include "setup/output/nodebundles.h"
#include "setup/rules/validate.h"
#include "support/hostilevalues.h"
#include "support/resultmacros.h"
#include "support/serverprocess.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_hostilevalues {

using test::HostileValue;
using test::kHarmlessValue;
using test::PlanTextField;

namespace {

Result<> createFile(const QString &path, const QByteArray &bytes)
{
    QDir().mkpath(QFileInfo(path).path());
    return writeFile(path, bytes, kPublicFileMode);
}

/// Writes every kind of file that is generated from a plan into `folder`: the bundles of a
/// receiver and an analyzer, and the files for the whole cluster.
Result<> writeGeneratedFiles(const ClusterPlan &plan, const Secrets &secrets, const QString &folder)
{
    const ProductProfile &profile = *profileById(kSamplePackProductId);
    static const BundleStamp stamp = newBundleStamp(); // The outputs are compared with each other.
    QList<ChangeSet> changes;
    for (const Role role : {Role::Receiver, Role::Analyzer}) {
        const NodePlan node = plan.nodesWith(role).first();
        const QString roleFolder = folder + u'/' + roleName(role) + u'/';
        const Result<ChangeSet> nodeChanges =
            applyPlan(profile, plan, node, secrets, *samplePack());
        if (!nodeChanges)
            return std::unexpected(nodeChanges.error());
        QList<BundleFile> files =
            NodeBundles(profile, plan).filesForNode(node, *nodeChanges, stamp);
        for (const FileChange &file : nodeChanges->files)
            files.append({file.path, file.after});
        for (const BundleFile &file : std::as_const(files)) {
            if (const Result<> written = createFile(roleFolder + file.path, file.bytes); !written)
                return written;
        }
        changes.append(*nodeChanges);
    }
    for (const BundleFile &file : clusterWideFiles(profile, plan, changes)) {
        if (const Result<> written = createFile(folder + u'/' + file.path, file.bytes); !written)
            return written;
    }
    return {};
}

/// Returns true if validating `plan` reports an error for the setting `planKey`, and offers a fix.
bool isRefused(const ClusterPlan &plan, const QString &planKey)
{
    const QList<Issue> issues = validate(plan, profileById(kSamplePackProductId));
    return std::ranges::any_of(issues, [&](const Issue &issue) {
        return issue.severity == Severity::Error && issue.where.startsWith(planKey) &&
               !issue.message.isEmpty() && !issue.fix.label.isEmpty();
    });
}

/// Runs readback.py, which reads the generated files with independent parsers. Returns the test
/// values that it did not read back unchanged. `baselineOutputFolder` has the files for a value
/// without special characters. Each item of `valuesAndOutputFolders` is a test value and the folder
/// with its files.
QStringList findAlteredValues(const QString &baselineOutputFolder,
                              const QList<std::pair<QString, QString>> &valuesAndOutputFolders)
{
    QJsonArray rows;
    for (const auto &[value, folder] : valuesAndOutputFolders)
        rows.append(QJsonObject{{u"value"_s, value}, {u"folder"_s, folder}});
    const QJsonObject manifest{{u"harmless"_s, kHarmlessValue},
                               {u"reference"_s, baselineOutputFolder},
                               {u"cases"_s, rows}};
    QProcess python;
    const QTemporaryDir
        workingFolder; // A value that is executed as a command would create a file here.
    python.setWorkingDirectory(workingFolder.path());
    python.start(u"python3"_s, {test::testSourcesFolder() + u"/support/readback.py"_s});
    python.write(QJsonDocument(manifest).toJson());
    python.closeWriteChannel();
    if (!python.waitForFinished(120'000) || python.exitCode() != 0)
        return {QString::fromUtf8(python.readAllStandardError())};
    if (!QDir(workingFolder.path()).isEmpty())
        return {u"a value was executed"_s};
    QStringList mismatches;
    for (const QJsonValue &line : QJsonDocument::fromJson(python.readAllStandardOutput()).array())
        mismatches.append(line.toString());
    return mismatches;
}

} // namespace

/// Puts every value with special characters into every text field of a plan. Either validation
/// refuses the value, or independent parsers read it back unchanged from the generated files.
class TestHostileValues : public QObject {
    Q_OBJECT

private slots:
    void initTestCase() { DAS_NEEDS_PROGRAM("python3"); }

    void hostile_value_is_refused_or_written_unchanged_data()
    {
        QTest::addColumn<int>("field");
        for (qsizetype i = 0; i < test::planTextFields().size(); ++i)
            QTest::newRow(test::planTextFields()[i].where) << int(i);
    }
    void hostile_value_is_refused_or_written_unchanged()
    {
        QFETCH(const int, field);
        const PlanTextField &textField = test::planTextFields()[field];
        const QTemporaryDir folder;
        const Secrets secrets{{kDatabasePasswordName, u"db-secret"_s},
                              {kSvnPasswordName, u"svn-secret"_s}};
        const auto planWithFieldValue = [&](const QString &value) {
            return test::samplePlanWithFieldValue(textField, value, folder.path());
        };
        const QString baselineOutputFolder = folder.filePath(u"reference"_s);
        QVERIFY_OK(
            writeGeneratedFiles(planWithFieldValue(kHarmlessValue), secrets, baselineOutputFolder));
        QList<std::pair<QString, QString>> valuesAndOutputFolders;
        int refusedValueCount = 0;
        for (const HostileValue &value : test::hostileValues()) {
            const ClusterPlan plan = planWithFieldValue(value.value);
            if (isRefused(plan, QLatin1StringView(textField.where))) {
                ++refusedValueCount;
                continue;
            }
            const QString caseFolder =
                folder.filePath(u"case-"_s + QString::number(valuesAndOutputFolders.size()));
            const Result<> written = writeGeneratedFiles(plan, secrets, caseFolder);
            if (!written && !QFileInfo::exists(written.error().file)) {
                // This test value is not a valid file name, so the test could not create a jar with
                // that name. The export is then expected to fail on the missing jar.
                QVERIFY(written.error().file.contains(value.value));
                continue;
            }
            QVERIFY2(written, qPrintable(QLatin1StringView(value.name) + u": "_s +
                                         (written ? QString() : written.error().text())));
            valuesAndOutputFolders.append({value.value, caseFolder});
        }
        QCOMPARE_GT(refusedValueCount, 8); // Every field refuses values such as control characters.
        QCOMPARE(findAlteredValues(baselineOutputFolder, valuesAndOutputFolders).join(u'\n'),
                 QString());
    }

    /// In the start scripts of WSO2 Enterprise Integrator, DAS Setup sets a Java option and a shell
    /// variable. The test uses a small script with the same structure.
    void launcher_passes_the_exact_value_to_java()
    {
        const QByteArray script = "#!/bin/sh\n"
                                  "show() { for word; do printf '%s\\0' \"$word\"; done; }\n"
                                  "link=old\n"
                                  "show \"$link\"\n"
                                  "show \\\n"
                                  "    -Dkey=\"old\" \\\n"
                                  "    org.wso2.carbon.bootstrap.Bootstrap $*\n";
        const QTemporaryDir folder;
        int launcherRunCount = 0;
        for (const HostileValue &value : test::hostileValues()) {
            Result<SourceText> source = decodeDocument(DocumentKind::Shell, script, u"x.sh"_s);
            QVERIFY_OK(source);
            const QString hostilePath = u"/home/"_s + value.value + u"/../lib"_s;
            for (const auto &[verb, location] : {std::pair(EditVerb::Set, u"link"_s),
                                                 std::pair(EditVerb::JavaOption, u"-Dkey"_s)}) {
                EditOp op;
                op.verb = verb;
                op.location = location;
                op.value = hostilePath;
                const Result<QList<TextEdit>> edits =
                    source.and_then([&op](const SourceText &text) {
                        return planEdit(DocumentKind::Shell, text, op);
                    });
                source = edits ? source->withEdits(*edits) : std::unexpected(edits.error());
            }
            if (!source) {
                QVERIFY2(std::ranges::any_of(value.value, isControlOrBidiCharacter) ||
                             !value.value.isValidUtf16(),
                         qPrintable(source.error().text()));
                continue;
            }
            const QString file = folder.filePath(u"x.sh"_s);
            QVERIFY_OK(writeFile(file, source->bytes(), kPublicFileMode));
            const QTemporaryDir workingFolder;
            QProcess shell;
            shell.setWorkingDirectory(workingFolder.path());
            shell.start(u"sh"_s, {file});
            QVERIFY(shell.waitForFinished());
            QCOMPARE(shell.readAllStandardOutput().split('\0').mid(0, 3),
                     (QByteArrayList{hostilePath.toUtf8(), "-Dkey=" + hostilePath.toUtf8(),
                                     "org.wso2.carbon.bootstrap.Bootstrap"}));
            QCOMPARE(shell.readAllStandardError(), QByteArray());
            QVERIFY(QDir(workingFolder.path()).isEmpty());
            ++launcherRunCount;
        }
        QCOMPARE_GT(launcherRunCount, 30);
    }

    void hostile_password_is_refused_or_written_unchanged()
    {
        const QTemporaryDir folder;
        const ClusterPlan plan = test::samplePlanWithFieldValue(test::planTextFields().first(),
                                                                u"10.0.0.1"_s, folder.path());
        const QString baselineOutputFolder = folder.filePath(u"reference"_s);
        QVERIFY_OK(writeGeneratedFiles(
            plan, {{kDatabasePasswordName, kHarmlessValue}, {kSvnPasswordName, kHarmlessValue}},
            baselineOutputFolder));
        QList<std::pair<QString, QString>> valuesAndOutputFolders;
        QStringList refusedValues;
        for (const HostileValue &value : test::hostileValues()) {
            const QString caseFolder =
                folder.filePath(u"case-"_s + QString::number(valuesAndOutputFolders.size()));
            const Result<> written = writeGeneratedFiles(
                plan, {{kDatabasePasswordName, value.value}, {kSvnPasswordName, value.value}},
                caseFolder);
            if (written) {
                valuesAndOutputFolders.append({value.value, caseFolder});
                continue;
            }
            refusedValues.append(QLatin1StringView(value.name));
            QVERIFY2(written.error().message.startsWith(u"mysql.password "_s),
                     qPrintable(written.error().text()));
        }
        QCOMPARE(refusedValues.join(u", "_s),
                 u"variable, line break, return, tab, NUL, escape, no character, half a pair"_s);
        QCOMPARE(findAlteredValues(baselineOutputFolder, valuesAndOutputFolders).join(u'\n'),
                 QString());
    }
};

const test::Registration<TestHostileValues> registration;

} // namespace das::tst_hostilevalues

#include "tst_hostilevalues.moc"
