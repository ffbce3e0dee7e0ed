#include "cli/cli.h"
#include "export/samplepackzip.h"
#include "pack/packsource.h"
#include "plan/planjson.h"
#include "plan/sampleplan.h"
#include "profile/profilecatalog.h"
#include "support/clirun.h"
#include "support/fileio.h"
#include "support/resultmacros.h"
#include "support/standinpack.h"
#include "support/stock.h"
#include "support/treesnapshot.h"

#include <QCryptographicHash>
#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das {

using test::CliRun;
using test::runCliCommand;

namespace {

/// By name, such as "sample/minimum-ha/node1/das-setup/README.md".
using Outputs = QMap<QString, QByteArray>;

const QString kRecord = u"DAS_SETUP_RECORD"_s;

QString goldens()
{
    return test::testSourcesFolder() + u"/goldens/"_s;
}

bool isRecording()
{
    return qEnvironmentVariableIsSet(kRecord.toLatin1().constData());
}

void addFolder(Outputs &outputs, const QString &name, const QString &folder)
{
    const test::FolderSnapshot tree = test::snapshotTree(folder);
    for (auto file = tree.cbegin(); file != tree.cend(); ++file) {
        const bool isRecord = file.key().endsWith(u".das-setup-files"_s); // hashes of the others
        if (!isRecord && QFileInfo(folder + u'/' + file.key()).isFile())
            outputs.insert(name + file.key(), file->content);
    }
}

/// The files in the zips of a folder, by "ZIP/PATH".
Result<Outputs> unpackedZips(const QString &folder)
{
    Outputs files;
    for (const QFileInfo &zip : QDir(folder).entryInfoList({u"*.zip"_s}, QDir::Files)) {
        const QTemporaryDir target;
        if (QProcess::execute(u"unzip"_s, {u"-q"_s, zip.filePath(), u"-d"_s, target.path()}) != 0)
            return fail(u"cannot be unpacked"_s, zip.filePath());
        addFolder(files, zip.completeBaseName() + u'/', target.path());
    }
    return files;
}

/// The diff of each node by itself.
void addDiffs(Outputs &outputs, const QByteArray &diff)
{
    for (qsizetype at = 0; at < diff.size();) {
        const qsizetype next = diff.indexOf("\n--- ", at);
        const qsizetype end = next < 0 ? diff.size() : next + 1;
        const QByteArray file = diff.sliced(at, end - at);
        const qsizetype node = file.indexOf("\n+++ b/") + 7;
        outputs[QString::fromUtf8(file.sliced(node, file.indexOf('/', node) - node)) +
                u"/changes.diff"_s] += file;
        at = end;
    }
}

/// What stands in the sources as it is, or was written by `bundle` or `diff` too, is not recorded
/// twice.
void removeKnown(Outputs &outputs)
{
    const QString sources = test::projectRootFolder() + u"/resources/ansible/"_s;
    const Outputs all = outputs;
    outputs.removeIf([&](const Outputs::iterator &output) {
        if (!output.key().startsWith("rollout/"_L1))
            return false;
        const QString name = output.key().mid(8);
        const QString diff = QFileInfo(name).completeBaseName() + u"/changes.diff"_s;
        return output.value() == all.value(name) ||
               (name.endsWith(".diff"_L1) && output.value() == all.value(diff)) ||
               readFile(sources + name) == output.value();
    });
}

/// What every verb that writes or prints something makes of the sample plan, over the pack at
/// `source`. Fails with what a verb said.
Result<Outputs> outputsOf(const QString &product, Pattern pattern, const QString &source)
{
    const QTemporaryDir folder;
    const auto path = [&folder](const QString &name) { return folder.filePath(name); };
    Outputs outputs;
    ClusterPlan plan = samplePlan(pattern, product);
    outputs.insert(u"plan.json"_s, planToJson(plan));
    plan.source = source;
    const QString file = path(u"cluster.dasplan"_s);
    if (Result<> written = writeFile(file, planToJson(plan), kPublicFileMode); !written)
        return tl::unexpected(written.error());
    const QList<QStringList> calls{{u"check"_s, file, u"--json"_s},
                                   {u"diff"_s, file},
                                   {u"bundle"_s, file, u"--out"_s, path(u"bundles"_s)},
                                   {u"ansible"_s, file, u"--out"_s, path(u"rollout"_s)},
                                   {u"diagram"_s, file, u"--out"_s, path(u"diagram.svg"_s)}};
    for (const QStringList &call : calls) {
        const CliRun run = runCliCommand(call);
        if (run.exitCode > ExitIssuesFound)
            return fail(call.first() + u": "_s + QString::fromUtf8(run.err));
        if (call.first() == "check"_L1)
            outputs.insert(u"check.json"_s, run.out);
        else if (call.first() == "diff"_L1)
            addDiffs(outputs, run.out);
    }
    addFolder(outputs, {}, path(u"bundles"_s));
    addFolder(outputs, u"rollout/"_s, path(u"rollout"_s));
    removeKnown(outputs);
    outputs.removeIf([](const Outputs::iterator &it) { return it.key().endsWith(".zip"_L1); });
    const Result<Outputs> bundles = unpackedZips(path(u"bundles"_s));
    const Result<Outputs> unfilled = unpackedZips(path(u"rollout/bundles"_s));
    if (!bundles || !unfilled)
        return bundles ? unfilled : bundles;
    outputs.insert(*bundles);
    // The same files with placeholders in place of passwords: one sum is enough for each host.
    for (auto entry = unfilled->cbegin(); entry != unfilled->cend(); ++entry)
        outputs[u"rollout/bundles/"_s + entry.key().section(u'/', 0, 0) + u"/all"_s] +=
            entry.key().toUtf8() + '\0' + entry.value();
    outputs.insert(u"diagram.svg"_s, readFile(path(u"diagram.svg"_s)).value_or(QByteArray()));
    return outputs;
}

/// What people read is recorded as text where it comes from our own sample pack; the rest, and all
/// of other packs, as SHA-256. A changed file of the pack stands in changes.diff.
bool isText(const QString &name)
{
    static const QRegularExpression text(
        u"^sample/[^/]+/(plan.json|check.json|cluster/.*|[^/]+/(changes.diff|das-setup/README.md)|"
        "rollout/(?!bundles/|cluster/).*)$"_s);
    return text.match(name).hasMatch();
}

QByteArray sumOf(const QByteArray &bytes)
{
    return QCryptographicHash::hash(bytes, QCryptographicHash::Sha256).toHex();
}

/// The recorded outputs whose names begin with `prefix`: texts, and the sums of the others. Those
/// of one name stand in one file, so that changes of different outputs do not meet.
Outputs recorded(const QString &prefix)
{
    Outputs outputs;
    addFolder(outputs, {}, goldens() + u"texts"_s);
    for (const QFileInfo &file : QDir(goldens() + u"sums"_s).entryInfoList(QDir::Files)) {
        for (const QByteArray &line :
             readFile(file.filePath()).value_or(QByteArray()).split('\n')) {
            if (!line.isEmpty())
                outputs.insert(QString::fromUtf8(line.mid(66)), line.first(64));
        }
    }
    outputs.removeIf([&](const Outputs::iterator &it) { return !it.key().startsWith(prefix); });
    return outputs;
}

/// Writes `outputs` in place of what was recorded under the prefix.
Result<> record(const QString &prefix, const Outputs &outputs)
{
    QDir(goldens() + u"texts/"_s + prefix).removeRecursively();
    Outputs all = recorded({});
    all.removeIf([&](const Outputs::iterator &it) { return it.key().startsWith(prefix); });
    all.insert(outputs);
    QMap<QString, QByteArray> sums; // by the names of their files
    for (auto output = all.cbegin(); output != all.cend(); ++output) {
        if (!isText(output.key())) {
            sums[output.key().section(u'/', -1)] +=
                output.value() + "  " + output.key().toUtf8() + '\n';
            continue;
        }
        const QString path = goldens() + u"texts/"_s + output.key();
        QDir().mkpath(QFileInfo(path).path());
        if (Result<> written = writeFile(path, output.value(), kPublicFileMode); !written)
            return written;
    }
    QDir(goldens() + u"sums"_s).removeRecursively();
    QDir().mkpath(goldens() + u"sums"_s);
    for (auto file = sums.cbegin(); file != sums.cend(); ++file) {
        if (Result<> written =
                writeFile(goldens() + u"sums/"_s + file.key(), file.value(), kPublicFileMode);
            !written)
            return written;
    }
    return {};
}

/// The names of what is another, or in one of both only.
QStringList differences(const Outputs &outputs, const Outputs &recorded)
{
    QStringList names;
    for (auto output = outputs.cbegin(); output != outputs.cend(); ++output) {
        if (!recorded.contains(output.key()))
            names.append(output.key() + u" (new)"_s);
        else if (recorded[output.key()] != output.value())
            names.append(output.key());
    }
    for (auto output = recorded.cbegin(); output != recorded.cend(); ++output) {
        if (!outputs.contains(output.key()))
            names.append(output.key() + u" (gone)"_s);
    }
    return names;
}

} // namespace

/// Outputs change on purpose only: every one of every sample plan is as tests/goldens has it.
class TestGoldens : public QObject {
    Q_OBJECT

private slots:
    void initTestCase()
    {
        qputenv("DAS_SETUP_MYSQL_PASSWORD", "db-secret");
        qputenv("DAS_SETUP_SVN_PASSWORD", "svn-secret");
        qputenv("HOME", "/nowhere"); // jars that lie there would be offered
    }

    void outputs_match_the_golden_files_data()
    {
        QTest::addColumn<QString>("pack");
        QTest::addColumn<QString>("product");
        QTest::addColumn<Pattern>("pattern");
        const auto addRows = [](const QString &pack, const ProductProfile &profile) {
            for (const Pattern pattern : profile.patterns)
                QTest::addRow("%s, %s, %s", qPrintable(pack), qPrintable(profile.id),
                              qPrintable(patternName(pattern)))
                    << pack << profile.id << pattern;
        };
        for (const ProductProfile &profile : builtInProfiles()) {
            addRows(profile.id == kSamplePackProductId ? u"sample"_s : profile.id, profile);
            if (test::unpackedPackNames().contains(profile.id))
                addRows(u"stock-"_s + profile.id, profile);
        }
    }

    void outputs_match_the_golden_files()
    {
        QFETCH(QString, pack);
        QFETCH(QString, product);
        QFETCH(Pattern, pattern);
        const QTemporaryDir folder;
        QString source = folder.filePath(u"pack"_s);
        if (pack.startsWith("stock-"_L1))
            source = test::unpackedPacksFolder() + u'/' + product;
        else if (pack == "sample"_L1)
            source = writeSamplePack(folder.path()).value();
        else
            QVERIFY_OK(test::StandInPack(product).writeTo(source));
        const Result<Outputs> made = outputsOf(product, pattern, source);
        QVERIFY_OK(made);
        const QString prefix = pack + u'/' + patternName(pattern) + u'/';
        Outputs outputs;
        for (auto output = made->cbegin(); output != made->cend(); ++output) {
            const QString name = prefix + output.key();
            outputs.insert(name, isText(name) ? output.value() : sumOf(output.value()));
        }
        if (isRecording())
            QVERIFY_OK(record(prefix, outputs));
        const QStringList differing = differences(outputs, recorded(prefix));
        QVERIFY2(
            differing.isEmpty(),
            qPrintable(u"these outputs are not as recorded:\n  %1\nIf that is meant, record them "
                       "with\n  %2=1 ctest --test-dir build/dev -R '^tst_goldens$'\nand look at "
                       "`git diff tests/goldens` before you commit it"_s.arg(
                           differing.join(u"\n  "_s), kRecord)));
    }

    void skips_if_the_stock_trees_are_missing() { DAS_NEEDS_STOCK(); }
};

} // namespace das

QTEST_GUILESS_MAIN(das::TestGoldens)
#include "tst_goldens.moc"
