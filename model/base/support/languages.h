#pragma once

#include <QList>
#include <QString>

namespace das {

struct Language {
    QString code; ///< The locale name, such as "pt_BR".
    QString name; ///< The native name of the language, such as "Deutsch".
};

/// Returns the supported user interface languages, sorted by name. To add a language, list it in
/// languages.cpp and create translations/das-setup_<code>.ts.
const QList<Language> &languages();

/// Returns the code of the supported language that best matches `preferredLocales`, or "en" if none
/// matches. `preferredLocales` lists locale names, such as "de-CH" or "C", in order of preference.
QString bestSupportedLanguage(const QStringList &preferredLocales);

/// Controls whether the %1 arguments of translated texts are wrapped in invisible Unicode
/// characters (bidirectional isolates) that keep a path or address readable within right-to-left
/// text.
enum class BidiIsolation { Off, On };

/// Switches the application's texts, Qt's texts and the default locale to the language `code`.
///
/// In a right-to-left language, BidiIsolation::On surrounds each argument with invisible Unicode
/// characters, so that addresses and paths keep their left-to-right order within a sentence.
void useLanguage(const QString &code, BidiIsolation argumentIsolation = BidiIsolation::Off);

/// Disables translation in the current thread for the lifetime of the object. Generated files use
/// it so that their content does not depend on the user's language.
class EnglishTextScope {
public:
    EnglishTextScope();
    ~EnglishTextScope();
    Q_DISABLE_COPY_MOVE(EnglishTextScope)
};

} // namespace das
