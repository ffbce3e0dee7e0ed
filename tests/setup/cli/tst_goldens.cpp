#include "base/pack/packsource.h"
#include "base/plan/planjson.h"
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/fileio.h"
#include "base/support/sha256.h"
#include "cli/frame/cli.h"
#include "setup/output/samplepackzip.h"
#include "support/clirun.h"
#include "support/fixedbundletime.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/stock.h"
#include "support/testmain.h"
#include "support/treesnapshot.h"

#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_goldens {

using test::CliRun;
using test::runCliCommand;

namespace {

/// File contents by output name, such as "node1/START-HERE.txt".
using Outputs = QMap<QString, QByteArray>;

const QString kUpdateGoldensVariable = u"DAS_SETUP_RECORD"_s;

QString goldensFolder()
{
    return test::testSourcesFolder() + u"/goldens/"_s;
}

bool isUpdatingGoldenFiles()
{
    return qEnvironmentVariableIsSet(kUpdateGoldensVariable.toLatin1().constData());
}

void addFolderToOutputs(Outputs &outputs, const QString &name, const QString &folder)
{
    const test::FolderSnapshot tree = test::snapshotTree(folder);
    for (auto file = tree.cbegin(); file != tree.cend(); ++file) {
        // The file .das-setup-files contains only the hashes of the other files.
        const bool isChecksumFile = file.key().endsWith(u".das-setup-files"_s);
        if (!isChecksumFile && QFileInfo(folder + u'/' + file.key()).isFile())
            outputs.insert(name + file.key(), file->content);
    }
}

/// Returns the files of all zips in `folder`, by "ZIP/PATH". Fails if a zip cannot be unpacked.
Result<Outputs> readFilesInZips(const QString &folder)
{
    Outputs files;
    for (const QFileInfo &zip : QDir(folder).entryInfoList({u"*.zip"_s}, QDir::Files)) {
        const QTemporaryDir target;
        if (QProcess::execute(u"unzip"_s, {u"-q"_s, zip.filePath(), u"-d"_s, target.path()}) != 0)
            return fail(u"cannot be unpacked"_s, zip.filePath());
        addFolderToOutputs(files, zip.completeBaseName() + u'/', target.path());
    }
    return files;
}

/// Splits `diff` by node, and adds each part to `outputs` as "NODE/changes.diff".
void addPerNodeDiffs(Outputs &outputs, const QByteArray &diff)
{
    for (qsizetype start = 0; start < diff.size();) {
        const qsizetype nextHeader = diff.indexOf("\n--- ", start);
        const qsizetype end = nextHeader < 0 ? diff.size() : nextHeader + 1;
        const QByteArray fileDiff = diff.sliced(start, end - start);
        const qsizetype nodeNameStart = fileDiff.indexOf("\n+++ b/") + 7;
        outputs[QString::fromUtf8(fileDiff.sliced(
                    nodeNameStart, fileDiff.indexOf('/', nodeNameStart) - nodeNameStart)) +
                u"/changes.diff"_s] += fileDiff;
        start = end;
    }
}

/// Runs check, diff, bundle and diagram on the sample plan with the product pack `source`, and
/// returns their outputs. Fails with the error message of a failed command.
Result<Outputs> generateOutputs(const QString &product, Pattern pattern, const QString &source)
{
    const QTemporaryDir folder;
    const auto path = [&folder](const QString &name) { return folder.filePath(name); };
    Outputs outputs;
    ClusterPlan plan = samplePlan(pattern, product);
    outputs.insert(u"plan.json"_s, planToJson(plan));
    plan.source = source;
    const QString file = path(u"cluster.dasplan"_s);
    if (Result<> writeResult = writeFile(file, planToJson(plan), kPublicFileMode); !writeResult)
        return std::unexpected(writeResult.error());
    const QList<QStringList> commandLines{{u"check"_s, file, u"--json"_s},
                                          {u"diff"_s, file},
                                          {u"bundle"_s, file, u"--out"_s, path(u"bundles"_s)},
                                          {u"diagram"_s, file, u"--out"_s, path(u"diagram.svg"_s)}};
    for (const QStringList &commandLine : commandLines) {
        const CliRun run = runCliCommand(commandLine);
        if (run.exitCode > ExitIssuesFound)
            return fail(commandLine.first() + u": "_s + QString::fromUtf8(run.err));
        if (commandLine.first() == "check"_L1)
            outputs.insert(u"check.json"_s, run.out);
        else if (commandLine.first() == "diff"_L1)
            addPerNodeDiffs(outputs, run.out);
    }
    addFolderToOutputs(outputs, {}, path(u"bundles"_s));
    outputs.removeIf([](const Outputs::iterator &it) { return it.key().endsWith(".zip"_L1); });
    const Result<Outputs> bundles = readFilesInZips(path(u"bundles"_s));
    if (!bundles)
        return bundles;
    outputs.insert(*bundles);
    // The parts of node.sh are those of resources/node/, as tst_scripttext shows.
    outputs.removeIf([](const Outputs::iterator &output) {
        return output.key().contains("/das-setup/"_L1) && output.key().endsWith(".sh"_L1) &&
               !output.key().endsWith("/node.sh"_L1);
    });
    outputs.insert(u"diagram.svg"_s, readFile(path(u"diagram.svg"_s)).value_or(QByteArray()));
    return outputs;
}

/// Returns `outputs` without what depends on the permissions of the pack's files: the modes in the
/// nodes' records, and the checksums of those records.
Outputs withoutFileModes(Outputs outputs)
{
    static const QRegularExpression mode(u"^file \\K[0-7]+|^\\w+(?=  das-setup/node.txt$)"_s,
                                         QRegularExpression::MultilineOption);
    for (const auto &[name, bytes] : outputs.asKeyValueRange()) {
        if (name.endsWith("/das-setup/node.txt"_L1) || name.endsWith("/das-setup/SHA256SUMS"_L1))
            bytes = QString::fromUtf8(bytes).remove(mode).toUtf8();
    }
    return outputs;
}

/// Returns those of `outputs` that are recorded as text: what a reviewer can read, for the sample
/// pack and the patterns of WSO2's two guides. `variant` is a name such as "sample/minimum-ha".
Outputs readableOutputs(const QString &variant, Outputs outputs)
{
    static const QRegularExpression readableName(
        u"^sample/(minimum-ha|fully-distributed)/(plan.json|check.json|cluster/.*|[^/]+/(changes.diff|START-HERE.txt|UPDATE.txt))$"_s);
    outputs.removeIf([&variant](const Outputs::iterator &output) {
        return !readableName.match(variant + u'/' + output.key()).hasMatch();
    });
    return outputs;
}

/// Returns one checksum of the names and the contents of all `outputs`.
QString checksumOf(const Outputs &outputs)
{
    QString list;
    for (const auto &[name, bytes] : outputs.asKeyValueRange())
        list += sha256HexDigest(bytes) + u"  "_s + name + u'\n';
    return sha256HexDigest(list.toUtf8());
}

QString checksumsFile()
{
    return goldensFolder() + u"checksums.txt"_s;
}

/// Returns the recorded checksum of each variant. The file has lines "VARIANT CHECKSUM".
QMap<QString, QString> readChecksums()
{
    QMap<QString, QString> checksums;
    const QString text = QString::fromUtf8(readFile(checksumsFile()).value_or(QByteArray()));
    for (const QString &line : text.split(u'\n', Qt::SkipEmptyParts))
        checksums.insert(line.section(u' ', 0, 0), line.section(u' ', 1));
    return checksums;
}

Result<> recordChecksum(const QString &variant, const QString &checksum)
{
    QMap<QString, QString> checksums = readChecksums();
    checksums.insert(variant, checksum);
    QString text;
    for (const auto &[name, value] : checksums.asKeyValueRange())
        text += name + u' ' + value + u'\n';
    return writeFile(checksumsFile(), text.toUtf8(), kPublicFileMode);
}

/// Replaces the contents of `folder` with `outputs`. Fails if a file cannot be written.
Result<> saveOutputs(const QString &folder, const Outputs &outputs)
{
    QDir(folder).removeRecursively();
    for (const auto &[name, bytes] : outputs.asKeyValueRange()) {
        const QFileInfo file(folder + u'/' + name);
        QDir().mkpath(file.path());
        if (Result<> written = writeFile(file.filePath(), bytes, kPublicFileMode); !written)
            return written;
    }
    return {};
}

/// Returns the names of the outputs that are changed, new or missing compared with the golden
/// files.
QStringList differingOutputNames(const Outputs &outputs, const Outputs &goldenOutputs)
{
    QStringList names;
    for (auto output = outputs.cbegin(); output != outputs.cend(); ++output) {
        if (!goldenOutputs.contains(output.key()))
            names.append(output.key() + u" (new)"_s);
        else if (goldenOutputs[output.key()] != output.value())
            names.append(output.key());
    }
    for (auto output = goldenOutputs.cbegin(); output != goldenOutputs.cend(); ++output) {
        if (!outputs.contains(output.key()))
            names.append(output.key() + u" (gone)"_s);
    }
    return names;
}

} // namespace

/// Compares every output of every sample plan with the golden files in tests/goldens, so that no
/// output changes by accident.
class TestGoldens : public QObject {
    Q_OBJECT

    const test::FixedBundleTime m_fixedTime;

private slots:
    void initTestCase()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        // Hide the user's home folder. Otherwise, the commands would suggest jars that they find
        // there, and their output would differ between computers.
        qputenv("HOME", "/nowhere");
    }

    void outputs_match_the_golden_files_data()
    {
        QTest::addColumn<QString>("pack");
        QTest::addColumn<QString>("product");
        QTest::addColumn<Pattern>("pattern");
        const auto addRowPerPattern = [](const QString &pack, const ProductProfile &profile) {
            for (const Pattern pattern : profile.patterns)
                QTest::addRow("%s, %s, %s", qPrintable(pack), qPrintable(profile.id),
                              qPrintable(patternName(pattern)))
                    << pack << profile.id << pattern;
        };
        for (const ProductProfile &profile : builtInProfiles()) {
            addRowPerPattern(profile.id == kSamplePackProductId ? u"sample"_s : profile.id,
                             profile);
            if (test::unpackedPackNames().contains(profile.id))
                addRowPerPattern(u"stock-"_s + profile.id, profile);
        }
    }

    void outputs_match_the_golden_files()
    {
        QFETCH(QString, pack);
        QFETCH(QString, product);
        QFETCH(Pattern, pattern);
        const QTemporaryDir folder;
        QString source = folder.filePath(u"pack"_s);
        const bool isWso2Pack = pack.startsWith("stock-"_L1);
        if (isWso2Pack)
            source = test::unpackedPacksFolder() + u'/' + product;
        else if (pack == "sample"_L1)
            source = writeSamplePack(folder.path()).value();
        else
            QVERIFY_OK(test::StandInPack(product).writeTo(source));
        Result<Outputs> outputs = generateOutputs(product, pattern, source);
        QVERIFY_OK(outputs);
        if (isWso2Pack) // Each user has unpacked these files in another way.
            outputs = withoutFileModes(*outputs);
        const QString variant = pack + u'/' + patternName(pattern);
        const Outputs texts = readableOutputs(variant, *outputs);
        if (isUpdatingGoldenFiles()) {
            QVERIFY_OK(saveOutputs(goldensFolder() + u"texts/"_s + variant, texts));
            QVERIFY_OK(recordChecksum(variant, checksumOf(*outputs)));
            QVERIFY_OK(saveOutputs(u"goldens-recorded/"_s + variant, *outputs));
        }
        Outputs recordedTexts;
        addFolderToOutputs(recordedTexts, {}, goldensFolder() + u"texts/"_s + variant);
        QStringList differences = differingOutputNames(texts, recordedTexts);
        if (readChecksums().value(variant) != checksumOf(*outputs))
            differences.append(u"the checksum of all files"_s);
        const QString leftOutput = QDir().absoluteFilePath(u"goldens-actual/"_s + variant);
        QVERIFY_OK(saveOutputs(leftOutput, differences.isEmpty() ? Outputs() : *outputs));
        QVERIFY2(differences.isEmpty(),
                 qPrintable(u"These outputs are not as recorded:\n  %1\nThe output is in %2. See "
                            "\"Recorded outputs\" in tests/README.md."_s.arg(
                                differences.join(u"\n  "_s), leftOutput)));
    }

    void skips_if_the_real_product_packs_are_missing() { DAS_NEEDS_PRODUCT_PACKS(); }
};

const test::Registration<TestGoldens> registration;

} // namespace das::tst_goldens

#include "tst_goldens.moc"
