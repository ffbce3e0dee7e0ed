// Tests that user-visible texts and type names use the project's standard terms instead of obsolete
// ones. Public names, such as commands, options, keys, IDs and file names, are exempt. It also
// checks other conventions that the text of the sources shows.
#include "support/stock.h"
#include "support/testmain.h"

#include <QDirIterator>
#include <QRegularExpression>
#include <QTest>

namespace das::tst_words {

using namespace Qt::StringLiterals;

namespace {

struct ObsoleteTerm {
    const char *pattern;
    const char *replacement;
};

constexpr ObsoleteTerm kObsoletePhrases[]{
    {R"(\bstock packs?\b)", "product pack"},
    {R"((?<![\w\x22/.-])[Hh]omes?\b(?![\x22/]| directory))", "installation folder"},
    {R"(\b[Ff]indings?\b)", "issue"},
    {R"(\b[Rr]oll(ed|s|ing)?[ -]out\b)", "deploy, deployment"},
    {R"(\b[Pp]ut(s|ting)?( \S+){0,4} back\b)", "restore"},
    {R"(\b[Gg]o(es|ing)? on\b|\bwent on\b)", "continue, keep, resume"},
    {R"(\b[Ll]ook(s|ed|ing)? (again|into)\b)", "refresh, check"},
    {R"(\b[Pp]roved?\b)", "tested"},
    {R"(\bNext is off\b)", "what to do"},
    {R"(\b(is|are) no\b(?! longer))", "is not a, is missing"},
    {R"(\bdoes not do\b|\bdo without\b)", "is not supported"},
    {R"(\b(lets?|is let)( \S+){0,2} in\b)", "access denied, signed in"},
    {R"(\bthis machine\b)", "this computer"},
    {R"(\baccounts?\b)", "user"},
    {R"(\bkey ring\b)", "keyring"},
    {R"(\b([Kk]ey|[Tt]rust) store\b)", "keystore, truststore"},
    {R"(\b[Dd]ata sources?\b)", "datasource"},
    {R"(\bURL options?\b)", "URL parameter"},
    {R"(\bclient jars?\b)", "SVN client library"},
    {R"(\b(knocks?|speaks?|wants?|lies|stands?|says)\b)", "a literal verb"},
};

/// Obsolete words in type names, with the standard terms that replace them.
constexpr ObsoleteTerm kObsoleteTypeNames[]{
    {"Findings?", "Issue"},
    {"RollOut|RolledOut", "Rollout, Deployment"},
    {"WayBack", "Restore"},
    {"Deed", "Action"},
    {"Door|Knock", "Handshake"},
    {"Hello", "Reply, Greeting"},
    {"KeyRing|Ring(?=$|Answer|Session)", "Keyring"},
    {"BringUp", "Runbook"},
    {"Sighting", "Observation"},
    {"GoesOn|MayReadOn", "CancelCheck, ReadProgress"},
    {"Wish$", "Mode"},
    {"Turning", "Wrapping, Spinner"},
};

QString fileText(const QString &path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
}

/// Returns the user-visible texts of all sources and XML resources below `folder`.
QStringList userVisibleTextsInFolder(const QString &folder)
{
    static const QRegularExpression gapBetweenLiterals(u"\"\\s*\\n\\s*u?\""_s);
    static const QRegularExpression text(u"(?:\\btr\\(|(?:translate|NOOP)\\(\\s*\"[^\"]*\",)\\s*"
                                         "\"((?:\\\\.|[^\"\\\\])*)\""_s);
    static const QRegularExpression attribute(u"\\b(?:why|what|means|cure)=\"([^\"]*)\""_s);
    QStringList texts;
    QDirIterator files(test::projectRootFolder() + u'/' + folder,
                       {u"*.cpp"_s, u"*.h"_s, u"*.xml"_s}, QDir::Files,
                       QDirIterator::Subdirectories);
    while (files.hasNext()) {
        const QString path = files.next();
        const QRegularExpression &textPattern = path.endsWith(".xml"_L1) ? attribute : text;
        for (const QRegularExpressionMatch &match :
             textPattern.globalMatch(fileText(path).remove(gapBetweenLiterals)))
            texts.append(match.captured(1));
    }
    return texts;
}

} // namespace

class TestWords : public QObject {
    Q_OBJECT

private slots:
    void texts_use_the_standard_terms_data()
    {
        QTest::addColumn<QString>("folder");
        for (const char *folder : {"app", "model", "resources", "wizard"})
            QTest::newRow(folder) << QString::fromLatin1(folder);
    }
    void texts_use_the_standard_terms()
    {
        QFETCH(QString, folder);
        const QStringList texts = userVisibleTextsInFolder(folder);
        QVERIFY(texts.size() > 100);
        QStringList violations;
        for (const ObsoleteTerm &term : kObsoletePhrases) {
            const QRegularExpression pattern(QString::fromLatin1(term.pattern));
            for (const QString &text : texts.filter(pattern))
                violations.append(
                    u"say \"%1\": %2"_s.arg(QString::fromLatin1(term.replacement), text));
        }
        QVERIFY2(violations.isEmpty(), qPrintable(violations.join(u'\n')));
    }

    void type_names_use_the_standard_terms()
    {
        static const QRegularExpression type(u"\\b(?:class|struct) (\\w+)[^;()]*\\{"_s);
        QStringList names;
        for (const char *folder : {"app", "model", "wizard"}) {
            QDirIterator files(test::projectRootFolder() + u'/' + QLatin1StringView(folder),
                               {u"*.cpp"_s, u"*.h"_s}, QDir::Files, QDirIterator::Subdirectories);
            while (files.hasNext())
                for (const QRegularExpressionMatch &match :
                     type.globalMatch(fileText(files.next())))
                    names.append(match.captured(1));
        }
        QVERIFY(names.size() > 300);
        QStringList violations;
        for (const ObsoleteTerm &term : kObsoleteTypeNames)
            for (const QString &name :
                 names.filter(QRegularExpression(QString::fromLatin1(term.pattern))))
                violations.append(
                    u"call \"%1\": %2"_s.arg(QString::fromLatin1(term.replacement), name));
        QVERIFY2(violations.isEmpty(), qPrintable(violations.join(u'\n')));
    }

    void no_code_takes_an_id_apart()
    {
        static const QRegularExpression dissection(
            uR"((\bid|[a-z]Id|\bproduct)\.(startsWith|endsWith|section)\()"_s);
        const QStringList exemptFiles{
            u"bundle.cpp"_s, // It checks that the name of a node can be that of a file.
            u"sampleplan.cpp"_s, u"changetreemodel.cpp"_s, // They make a name from an ID.
        };
        QStringList violations;
        for (const char *folder : {"app", "model", "wizard"}) {
            QDirIterator files(test::projectRootFolder() + u'/' + QLatin1StringView(folder),
                               {u"*.cpp"_s, u"*.h"_s}, QDir::Files, QDirIterator::Subdirectories);
            while (files.hasNext())
                if (fileText(files.next()).contains(dissection) &&
                    !exemptFiles.contains(files.fileName()))
                    violations.append(files.filePath());
        }
        QVERIFY2(violations.isEmpty(), qPrintable(violations.join(u'\n')));
    }

    void test_functions_are_snake_case()
    {
        static const QRegularExpression privateSlotsPattern(
            u"(?ms)^private slots:$.*?^(?:\\};|\\w+:$)"_s);
        static const QRegularExpression testFunctionPattern(u"(?m)^    void\\s+(\\w+)\\(\\)"_s);
        static const QRegularExpression allowedNamePattern(
            u"^(?:[a-z0-9_]+|initTestCase(?:_data)?|cleanupTestCase)$"_s);
        QStringList names;
        QDirIterator files(test::projectRootFolder() + u"/tests"_s, {u"*.cpp"_s}, QDir::Files,
                           QDirIterator::Subdirectories);
        while (files.hasNext()) {
            const QString section = privateSlotsPattern.match(fileText(files.next())).captured();
            for (const QRegularExpressionMatch &match : testFunctionPattern.globalMatch(section))
                names.append(match.captured(1));
        }
        QVERIFY(names.size() > 1000);
        names.removeIf(
            [](const QString &name) { return allowedNamePattern.match(name).hasMatch(); });
        QVERIFY2(names.isEmpty(), qPrintable(u"not snake_case: "_s + names.join(u' ')));
    }
};

const test::Registration<TestWords> registration;

} // namespace das::tst_words

#include "tst_words.moc"
