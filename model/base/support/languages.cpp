#include "base/support/languages.h"

#include "base/support/literals.h"

#include <QCoreApplication>
#include <QLibraryInfo>
#include <QLocale>
#include <QRegularExpression>
#include <QTranslator>

/// Registers the embedded translation files. Q_INIT_RESOURCE must be used outside any namespace.
void initTranslations()
{
    Q_INIT_RESOURCE(translations);
}

namespace das {

namespace {

thread_local int t_englishOnlyScopeCount = 0;

/// Translates the application's own texts, unless an EnglishTextScope object exists in this thread.
class Translator : public QTranslator {
public:
    explicit Translator(BidiIsolation argumentIsolation, QObject *parent)
        : QTranslator(parent),
          m_bidiIsolation(argumentIsolation)
    {
    }

    QString translate(const char *context, const char *source, const char *disambiguation,
                      int count) const override
    {
        if (t_englishOnlyScopeCount > 0)
            return {};
        QString text = QTranslator::translate(context, source, disambiguation, count);
        // Wrap %1 to %9 in Unicode bidirectional isolates (U+2068, U+2069), so that an argument
        // such as a path keeps its direction within right-to-left text.
        static const QRegularExpression placeholderPattern(u"(%[1-9])"_s);
        if (m_bidiIsolation == BidiIsolation::On)
            text.replace(placeholderPattern, u"\u2068\\1\u2069"_s);
        return text;
    }

private:
    BidiIsolation m_bidiIsolation;
};

/// Returns a locale of the same language that uses the digits 0 to 9. Addresses, ports and counts
/// are always shown with these digits, so all other numbers must use them too.
QLocale withWesternDigits(const QLocale &locale)
{
    if (locale.zeroDigit() == u'0')
        return locale;
    const QList<QLocale> sameLanguageLocales =
        QLocale::matchingLocales(locale.language(), locale.script(), QLocale::AnyTerritory);
    const auto westernDigitLocale =
        std::ranges::find(sameLanguageLocales, QStringLiteral("0"), &QLocale::zeroDigit);
    return westernDigitLocale == sameLanguageLocales.end() ? locale : *westernDigitLocale;
}

/// Removes the installed translator named `name`, and installs `translator` in its place if it has
/// loaded its translation file.
void replaceTranslator(const QString &name, QTranslator *translator, bool hasLoadedTranslationFile)
{
    // Deleting the previous translator also uninstalls it.
    delete QCoreApplication::instance()->findChild<QTranslator *>(name);
    translator->setObjectName(name);
    if (hasLoadedTranslationFile)
        QCoreApplication::installTranslator(translator);
}

/// Returns 2 if the locales match exactly, 1 if only their territories differ, and 0 otherwise.
int localeMatchScore(const QLocale &supportedLocale, const QLocale &preferredLocale)
{
    if (supportedLocale.language() != preferredLocale.language() ||
        supportedLocale.script() != preferredLocale.script())
        return 0;
    return supportedLocale.territory() == preferredLocale.territory() ? 2 : 1;
}

} // namespace

const QList<Language> &languages()
{
    static const QList<Language> supportedLanguages{
        {u"de"_s, u"Deutsch"_s}, {u"en"_s, u"English"_s},
        {u"es"_s, u"Español"_s}, {u"pt_BR"_s, u"Português (Brasil)"_s},
        {u"ar"_s, u"العربية"_s}, {u"zh_CN"_s, u"简体中文"_s},
    };
    return supportedLanguages;
}

QString bestSupportedLanguage(const QStringList &preferredLocales)
{
    for (const QString &name : preferredLocales) {
        QString bestLanguageCode;
        int bestScore = 0;
        for (const Language &language : languages()) {
            const int score = localeMatchScore(QLocale(language.code), QLocale(name));
            if (score > bestScore) {
                bestLanguageCode = language.code;
                bestScore = score;
            }
        }
        if (bestScore > 0)
            return bestLanguageCode;
    }
    return u"en"_s;
}

void useLanguage(const QString &code, BidiIsolation argumentIsolation)
{
    initTranslations();
    const QLocale locale(code);
    const QLocale systemLocale = QLocale::system();
    QLocale::setDefault(
        withWesternDigits(localeMatchScore(locale, systemLocale) > 0 ? systemLocale : locale));

    QCoreApplication *application = QCoreApplication::instance();
    auto *qtTranslator = new QTranslator(application);
    replaceTranslator(u"qtTexts"_s, qtTranslator,
                      qtTranslator->load(u"qtbase_"_s + code,
                                         QLibraryInfo::path(QLibraryInfo::TranslationsPath)));
    // Install the English translation before that of the chosen language, so that Qt falls back to
    // it. It supplies correct plurals ("1 node", not "1 nodes") for untranslated texts.
    auto *englishPluralTranslator = new Translator(BidiIsolation::Off, application);
    replaceTranslator(u"englishPlurals"_s, englishPluralTranslator,
                      englishPluralTranslator->load(u":/das/das-setup_en.qm"_s));
    const bool isRightToLeft = locale.textDirection() == Qt::RightToLeft;
    auto *applicationTranslator =
        new Translator(isRightToLeft ? argumentIsolation : BidiIsolation::Off, application);
    replaceTranslator(u"ourTexts"_s, applicationTranslator,
                      applicationTranslator->load(u":/das/das-setup_"_s + code + u".qm"_s));
}

EnglishTextScope::EnglishTextScope()
{
    ++t_englishOnlyScopeCount;
}

EnglishTextScope::~EnglishTextScope()
{
    --t_englishOnlyScopeCount;
}

} // namespace das
