#include "support/stock.h"
#include "support/testmain.h"

#include <QDirIterator>
#include <QFile>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;

namespace das::tst_layering {

namespace {

/// The folders of model/, from the lowest layer to the highest, each with the libraries that it
/// links, as in "base/plan:das_support,das_options". CMake defines DAS_MODEL_LAYERS.
const QStringList kModelLinks = QStringLiteral(DAS_MODEL_LAYERS).split(u' ', Qt::SkipEmptyParts);

/// The folders of model/ in the same order. A source file may include headers only from its own
/// folder and from earlier ones.
const QStringList kModelLayers =
    QStringList(kModelLinks).replaceInStrings(QRegularExpression(u":.*"_s), {});

/// The folders of wizard/, from the lowest layer to the highest.
const QStringList kWizardLayers =
    u"frame/look frame/session frame/steps frame/widgets frame/connections frame/page frame/window "
    "setup/product setup/diagram setup/changes setup/deploy setup/nodes setup/databases "
    "setup/eventstore setup/deploymentsync setup/security setup/window operate/steps operate/ssh "
    "operate/import operate/cluster operate/history operate/window"_s.split(u' ');

/// Returns the layer of a path below model/, wizard/ or app/cli/, such as "base/plan" or "sandbox".
QString layerOf(const QString &path)
{
    return path.section(u'/', 0, std::min<qsizetype>(path.count(u'/') - 1, 1));
}

/// The layers of each part of the programs, from the lowest to the highest.
const QMap<QString, QStringList> kLayersByTop{
    {u"model"_s, kModelLayers},
    {u"wizard"_s, kWizardLayers},
    {u"app/cli"_s, {u"frame"_s, u"setup"_s, u"operate"_s}}};

/// Returns true if `source`, which is a path below `top`, may include `header`.
bool mayInclude(const QString &top, const QString &source, QString header)
{
    if (header.contains("operate/"_L1) && !source.startsWith("operate/"_L1))
        return false;
    // The front ends have folders with the same names as the model, whose order does not apply.
    if (header.startsWith("cli/"_L1))
        header = header.section(u'/', 1);
    const QStringList layers = kLayersByTop[top];
    return !QFile::exists(test::projectRootFolder() + u'/' + top + u'/' + header) ||
           layers.indexOf(layerOf(header)) <= layers.indexOf(layerOf(source));
}

QStringList sourcesBelow(const QString &folder)
{
    QStringList files;
    QDirIterator iterator(test::projectRootFolder() + u'/' + folder, {u"*.h"_s, u"*.cpp"_s},
                          QDir::Files, QDirIterator::Subdirectories);
    while (iterator.hasNext())
        files.append(iterator.next());
    files.sort();
    return files;
}

QString textOfSource(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// Returns the header names in the #include lines of a file.
QStringList includedHeaders(const QString &path)
{
    static const QRegularExpression includePattern(u"^#include [<\"]([^>\"]+)[>\"]"_s,
                                                   QRegularExpression::MultilineOption);
    QStringList names;
    for (const QRegularExpressionMatch &match : includePattern.globalMatch(textOfSource(path)))
        names.append(match.captured(1));
    return names;
}

} // namespace

class TestLayering : public QObject {
    Q_OBJECT

private slots:
    void sources_include_only_lower_layers()
    {
        const QDir root(test::projectRootFolder());
        for (const auto &[top, layers] : kLayersByTop.asKeyValueRange()) {
            QVERIFY(sourcesBelow(top).size() > 20);
            for (const QString &path : sourcesBelow(top)) {
                const QString source = root.relativeFilePath(path);
                QVERIFY2(layers.contains(layerOf(source.mid(top.size() + 1))),
                         qPrintable(source + u" is in a folder that the order does not name"_s));
                for (const QString &name : includedHeaders(path))
                    QVERIFY2(mayInclude(top, source.mid(top.size() + 1), name),
                             qPrintable(source + u" includes "_s + name));
            }
        }
    }

    void include_in_the_wrong_direction_is_found_data()
    {
        QTest::addColumn<QString>("top");
        QTest::addColumn<QString>("source");
        QTest::addColumn<QString>("header");
        const auto addRow = [](const char *top, const char *source, const char *header) {
            QTest::addRow("%s/%s, %s", top, source, header)
                << QString::fromUtf8(top) << QString::fromUtf8(source) << QString::fromUtf8(header);
        };
        addRow("model", "base/plan/x.cpp", "setup/change/changeset.h");
        addRow("model", "setup/output/x.cpp", "setup/review/review.h");
        addRow("model", "setup/output/x.cpp", "setup/services/probe.h");
        addRow("model", "setup/run/x.cpp", "operate/ssh/sshtransport.h");
        addRow("model", "sandbox/x.cpp", "operate/status/hostclient.h");
        addRow("wizard", "frame/page/x.cpp", "setup/nodes/nodespage.h");
        addRow("wizard", "setup/deploy/x.cpp", "operate/rollout/deployonhosts.h");
        addRow("wizard", "setup/window/x.cpp", "operate/cluster/clusterpage.h");
        addRow("app/cli", "frame/x.cpp", "cli/setup/rundeployment.h");
        addRow("app/cli", "setup/x.cpp", "cli/operate/signin.h");
        addRow("app/cli", "setup/x.cpp", "operate/logs/knownerrors.h");
    }
    void include_in_the_wrong_direction_is_found()
    {
        QFETCH(const QString, top);
        QFETCH(const QString, source);
        QFETCH(const QString, header);
        QVERIFY(!mayInclude(top, source, header));
    }

    void libraries_link_exactly_the_folders_that_they_include()
    {
        for (const QString &entry : kModelLinks) {
            const QString folder = entry.section(u':', 0, 0);
            const QStringList libraries = entry.section(u':', 1).split(u',');
            QSet<QString> includedFolders;
            for (const QString &path : sourcesBelow(u"model/"_s + folder)) {
                for (const QString &name : includedHeaders(path))
                    includedFolders.insert(layerOf(name));
            }
            for (const QString &other : kModelLayers) {
                QVERIFY2(other == folder ||
                             libraries.contains(u"das_"_s + other.section(u'/', -1)) ==
                                 includedFolders.contains(other),
                         qPrintable(u"%1 must link %2 if and only if it includes its headers"_s.arg(
                             folder, other)));
            }
        }
    }

    void unsafe_defaults_of_qt_are_not_used_data()
    {
        QTest::addColumn<QString>("pattern");
        QTest::addColumn<QStringList>("examples");
        QTest::newRow("a socket without Direct<> takes a proxy from the environment")
            << uR"((new |make_\w+<|optional<)Q\w+(Socket|Server)\b|\bQ\w+(Socket|Server) \w+[;({]|QNetworkAccessManager[ >]+\w*[;({])"_s
            << QStringList{u"QTcpServer server;"_s, u"new QTcpSocket(client)"_s,
                           u"std::make_unique<QSslSocket>()"_s, u"QNetworkAccessManager m_web;"_s};
        QTest::newRow("work without runInBackground() blocks the thread pool that paints")
            << uR"(QtConcurrent::(?!run\(\s*&\w*[pP]ool|run\(\) )|globalInstance\(|Launch::Async)"_s
            << QStringList{u"QtConcurrent::run([] {})"_s, u"QtConcurrent::mapped(nodes, check)"_s,
                           u"QThreadPool::globalInstance()->start(task)"_s};
    }
    void unsafe_defaults_of_qt_are_not_used()
    {
        QFETCH(const QString, pattern);
        QFETCH(const QStringList, examples);
        const QRegularExpression unsafeCode(pattern);
        QCOMPARE(examples.filter(unsafeCode), examples);
        for (const QString &path :
             sourcesBelow(u"model"_s) + sourcesBelow(u"wizard"_s) + sourcesBelow(u"app"_s)) {
            const QRegularExpressionMatch match = unsafeCode.match(textOfSource(path));
            QVERIFY2(!match.hasMatch(), qPrintable(path + u" has "_s + match.captured()));
        }
    }

    void model_and_cli_include_no_gui_headers()
    {
        static const QRegularExpression guiHeaderPattern(
            u"^(Q(Widget|Wizard|Dialog|Painter|Graphics|Icon|Pixmap|Image|Palette|Font|Color|"
            u"GuiApplication|Application)|"
            "QtGui|QtWidgets|QtSvg)"_s);
        for (const QString &path : sourcesBelow(u"model"_s) + sourcesBelow(u"app/cli"_s)) {
            for (const QString &name : includedHeaders(path))
                QVERIFY2(!guiHeaderPattern.match(name).hasMatch(),
                         qPrintable(path + u" includes "_s + name));
        }
    }
};

const test::Registration<TestLayering> registration;

} // namespace das::tst_layering

#include "tst_layering.moc"
