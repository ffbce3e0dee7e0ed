// Tests that the translations in translations/*.ts are consistent with their source texts.
// packaging/release.sh checks that they are complete.
#include "base/plan/sampleplan.h"
#include "base/profile/profilecatalog.h"
#include "base/support/languages.h"
#include "setup/output/bundle.h"
#include "setup/prerequisites/databasesql.h"
#include "support/stock.h"
#include "support/testmain.h"

#include <QDomDocument>
#include <QTest>

namespace das::tst_translations {

using namespace Qt::StringLiterals;

namespace {

struct TranslationEntry {
    QString context;
    QString source;
    bool hasPluralForms = false;
    bool isFinished = false;
    QStringList translations; ///< One text for each plural form.
};

QString translationFilePath(const QString &code)
{
    return test::projectRootFolder() + u"/translations/das-setup_%1.ts"_s.arg(code);
}

QList<TranslationEntry> readMessages(const QString &code)
{
    QFile file(translationFilePath(code));
    QDomDocument document;
    if (!file.open(QIODevice::ReadOnly) || !document.setContent(&file))
        return {};
    QList<TranslationEntry> messages;
    const QDomNodeList elements = document.elementsByTagName(u"message"_s);
    for (int i = 0; i < elements.size(); ++i) {
        const QDomElement element = elements.at(i).toElement();
        const QDomElement translation = element.firstChildElement(u"translation"_s);
        TranslationEntry message{element.parentNode().firstChildElement(u"name"_s).text(),
                                 element.firstChildElement(u"source"_s).text(),
                                 element.attribute(u"numerus"_s) == "yes"_L1,
                                 translation.attribute(u"type"_s).isEmpty(),
                                 {}};
        if (message.hasPluralForms) {
            for (QDomElement form = translation.firstChildElement(); !form.isNull();
                 form = form.nextSiblingElement())
                message.translations.append(form.text());
        } else {
            message.translations.append(translation.text());
        }
        messages.append(message);
    }
    return messages;
}

QStringList placeholdersIn(const QString &text)
{
    static const QRegularExpression placeholder(u"%(?:[1-9]|n)"_s);
    QStringList found;
    for (const QRegularExpressionMatch &match : placeholder.globalMatch(text))
        found.append(match.captured());
    found.sort();
    found.removeDuplicates();
    return found;
}

int countMnemonics(QString text)
{
    static const QRegularExpression mnemonicPattern(u"&[\\p{L}\\p{N}]"_s);
    return int(text.remove(u"&&"_s).count(mnemonicPattern));
}

/// Describes how the translation `text` is inconsistent with its source, or returns an empty
/// string.
QString describeMismatchWithSource(const TranslationEntry &message, const QString &text,
                                   bool mayOmitCountPlaceholder)
{
    if (text.trimmed().isEmpty())
        return u"is empty"_s;
    QStringList expected = placeholdersIn(message.source);
    QStringList found = placeholdersIn(text);
    if (mayOmitCountPlaceholder) { // Some plural forms spell the number out, as in "two nodes".
        expected.removeAll(u"%n"_s);
        found.removeAll(u"%n"_s);
    }
    if (expected != found)
        return u"has other placeholders"_s;
    if (countMnemonics(message.source) != countMnemonics(text))
        return u"has another number of shortcuts"_s;
    if (message.source.front().isSpace() != text.front().isSpace() ||
        message.source.back().isSpace() != text.back().isSpace())
        return u"begins or ends otherwise"_s;
    if (message.source.endsWith("..."_L1) && !text.endsWith("..."_L1))
        return u"lacks the dots of a command that asks"_s;
    if (message.source.count(u'\n') != text.count(u'\n'))
        return u"has other lines"_s;
    return {};
}

} // namespace

class TestTranslations : public QObject {
    Q_OBJECT

private slots:
    void translations_are_consistent_with_their_source_texts_data() { addLanguageRows(); }
    void translations_are_consistent_with_their_source_texts()
    {
        QFETCH(QString, code);
        const QList<TranslationEntry> messages = readMessages(code);
        QVERIFY(messages.size() > (code == "en"_L1 ? 20 : 2000));
        QStringList inconsistencies;
        for (const TranslationEntry &message : messages) {
            if (!message.isFinished)
                continue; // An unfinished text is shown in English.
            for (qsizetype form = 0; form < message.translations.size(); ++form) {
                // The Arabic forms for zero, one and two, and the English singular, may omit %n.
                const bool mayOmitCountPlaceholder =
                    message.hasPluralForms && form < (code == "ar"_L1   ? 3
                                                      : code == "en"_L1 ? 1
                                                                        : 0);
                const QString &text = message.translations[form];
                if (const QString inconsistency =
                        describeMismatchWithSource(message, text, mayOmitCountPlaceholder);
                    !inconsistency.isEmpty())
                    inconsistencies.append(text + u' ' + inconsistency + u": "_s + message.source);
            }
        }
        QVERIFY2(inconsistencies.isEmpty(), qPrintable(inconsistencies.join(u'\n')));
    }

    void each_text_has_a_context_that_the_programs_use()
    {
        // If lupdate cannot find a header, it names a context without its namespace.
        const QStringList contextsWithoutClass{u"das"_s, u"node.sh"_s, u"profile"_s};
        for (const TranslationEntry &message : readMessages(u"de"_s))
            QVERIFY2(message.context.startsWith("das::"_L1) ||
                         contextsWithoutClass.contains(message.context),
                     qPrintable(message.context + u": "_s + message.source));
    }

    void plural_form_count_matches_the_language_data()
    {
        QTest::addColumn<QString>("code");
        QTest::addColumn<int>("forms");
        for (const Language &language : languages()) {
            const bool hasNoPlural = language.code == "zh_CN"_L1;
            QTest::newRow(qPrintable(language.code)) << language.code
                                                     << (language.code == "ar"_L1 ? 6
                                                         : hasNoPlural            ? 1
                                                                                  : 2);
        }
    }
    void plural_form_count_matches_the_language()
    {
        QFETCH(QString, code);
        QFETCH(int, forms);
        int pluralMessageCount = 0;
        for (const TranslationEntry &message : readMessages(code)) {
            if (!message.hasPluralForms)
                continue;
            QVERIFY2(message.translations.size() == forms, qPrintable(message.source));
            ++pluralMessageCount;
        }
        QVERIFY(pluralMessageCount > 20);
    }

    void plural_form_follows_the_count_data()
    {
        QTest::addColumn<QString>("code");
        QTest::addColumn<int>("count");
        QTest::addColumn<QString>("text");
        const auto row = [](const char *code, int count, const QString &text) {
            QTest::addRow("%s %d", code, count) << QString::fromLatin1(code) << count << text;
        };
        row("en", 1, u"1 node"_s);
        row("en", 2, u"2 nodes"_s);
        row("de", 1, u"1 Knoten"_s);
        row("es", 1, u"1 nodo"_s);
        row("es", 5, u"5 nodos"_s);
        row("pt_BR", 1, u"1 nó"_s);
        row("pt_BR", 2, u"2 nós"_s);
        row("zh_CN", 3, u"3 个节点"_s);
    }
    void plural_form_follows_the_count()
    {
        QFETCH(QString, code);
        QFETCH(int, count);
        useLanguage(code);
        QTEST(QCoreApplication::translate("das::NodesPage", "%n nodes", nullptr, count), "text");
        useLanguage(u"en"_s);
    }

    void best_matching_language_is_chosen_data()
    {
        QTest::addColumn<QStringList>("wanted");
        QTest::addColumn<QString>("code");
        QTest::newRow("nothing") << QStringList() << u"en"_s;
        QTest::newRow("C") << QStringList{u"C"_s} << u"en"_s;
        QTest::newRow("another country") << QStringList{u"de-CH"_s} << u"de"_s;
        QTest::newRow("Portugal") << QStringList{u"pt-PT"_s, u"pt"_s} << u"pt_BR"_s;
        QTest::newRow("simplified Chinese") << QStringList{u"zh-Hans-SG"_s} << u"zh_CN"_s;
        QTest::newRow("traditional Chinese") << QStringList{u"zh-Hant-TW"_s} << u"en"_s;
        QTest::newRow("second choice") << QStringList{u"fi-FI"_s, u"es-MX"_s} << u"es"_s;
        QTest::newRow("first choice") << QStringList{u"ar-EG"_s, u"es-MX"_s} << u"ar"_s;
        QTest::newRow("invalid language name") << QStringList{u"../../x"_s} << u"en"_s;
    }
    void best_matching_language_is_chosen()
    {
        QFETCH(QStringList, wanted);
        QTEST(bestSupportedLanguage(wanted), "code");
    }

    void arabic_locale_uses_western_digits()
    {
        useLanguage(u"ar"_s);
        const QLocale locale;
        useLanguage(u"en"_s);
        QCOMPARE(locale.toString(306), u"306"_s);
        QCOMPARE(locale.textDirection(), Qt::RightToLeft);
    }

    void arguments_are_isolated_in_right_to_left_languages()
    {
        const char *source = "%1 and %2 have the same host name, %3";
        useLanguage(u"ar"_s, BidiIsolation::On);
        const QString arabicWithBidiIsolates = QCoreApplication::translate("das", source);
        useLanguage(u"ar"_s);
        const QString arabicWithoutBidiIsolates = QCoreApplication::translate("das", source);
        useLanguage(u"de"_s, BidiIsolation::On);
        const QString germanText = QCoreApplication::translate("das", source);
        useLanguage(u"en"_s);
        QVERIFY(arabicWithBidiIsolates.contains(u"\u2068%1\u2069"_s) &&
                arabicWithBidiIsolates.contains(u"\u2068%3\u2069"_s));
        QVERIFY(!arabicWithoutBidiIsolates.contains(u'\u2068'));
        QVERIFY(arabicWithoutBidiIsolates != QString::fromLatin1(source));
        QVERIFY(!germanText.contains(u'\u2068'));
        QCOMPARE(QCoreApplication::translate("das", source), QString::fromLatin1(source));
    }

    void generated_files_are_the_same_in_every_language()
    {
        const ClusterPlan plan = samplePlan(Pattern::FullyDistributed, u"wso2das-3.0.0"_s);
        const ProductProfile *profile = profileById(plan.product);
        QVERIFY(profile != nullptr);
        const QList<BundleFile> english = clusterWideFiles(*profile, plan, {});
        const QString sql = createDatabasesSql(*profile, plan);
        useLanguage(u"de"_s);
        const QList<BundleFile> germanBundleFiles = clusterWideFiles(*profile, plan, {});
        const QString germanSql = createDatabasesSql(*profile, plan);
        const QString textTranslatedAfterExport =
            QCoreApplication::translate("profile", "Thrift events");
        useLanguage(u"en"_s);
        QCOMPARE(germanBundleFiles.size(), english.size());
        for (qsizetype i = 0; i < english.size(); ++i)
            QVERIFY2(germanBundleFiles[i].bytes == english[i].bytes, qPrintable(english[i].path));
        QCOMPARE(germanSql, sql);
        QVERIFY(textTranslatedAfterExport != "Thrift events"_L1);
    }

    void english_has_all_plural_forms()
    {
        for (const TranslationEntry &message : readMessages(u"en"_s))
            QVERIFY2(message.isFinished, qPrintable(message.source));
    }

    void texts_of_profiles_are_translated()
    {
        useLanguage(u"de"_s);
        const QString germanText = QCoreApplication::translate("profile", "Thrift events");
        useLanguage(u"en"_s);
        QVERIFY(germanText != "Thrift events"_L1);
    }

private:
    static void addLanguageRows()
    {
        QTest::addColumn<QString>("code");
        for (const Language &language : languages())
            QTest::newRow(qPrintable(language.code)) << language.code;
    }
};

const test::Registration<TestTranslations> registration;

} // namespace das::tst_translations

#include "tst_translations.moc"
