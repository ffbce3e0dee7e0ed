// Tests load the English translation, because it provides the English plural forms.
#include "support/languages.h"

#include <QCoreApplication>
#include <QLocale>

static void useEnglishLocale()
{
    das::useLanguage(QStringLiteral("en"));
    QLocale::setDefault(QLocale::c());
}
Q_COREAPP_STARTUP_FUNCTION(useEnglishLocale)
