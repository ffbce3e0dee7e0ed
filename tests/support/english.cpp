// Loads the English translation in the test programs. Without it, plurals would read "2 node(s)".
#include "support/languages.h"

#include <QCoreApplication>
#include <QLocale>

static void useEnglishLocale()
{
    das::useLanguage(QStringLiteral("en"));
    QLocale::setDefault(QLocale::c());
}
Q_COREAPP_STARTUP_FUNCTION(useEnglishLocale)
