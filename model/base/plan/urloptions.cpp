#include "base/plan/urloptions.h"

#include "base/support/literals.h"

#include <QStringList>

namespace das {

QString urlOption(const QString &urlOptions, const QString &name)
{
    QString value; // If a parameter is repeated, the drivers use its last value.
    for (const QString &option : urlOptions.split(u'&')) {
        if (option.section(u'=', 0, 0).trimmed().compare(name, Qt::CaseInsensitive) == 0)
            value = option.section(u'=', 1).trimmed();
    }
    return value;
}

bool leavesTlsToDriver(const QString &urlOptions)
{
    return urlOption(urlOptions, u"sslMode"_s).toUpper() == "PREFERRED"_L1 &&
           urlOption(urlOptions, u"useSSL"_s).toLower() == "false"_L1;
}

QString withUrlOption(const QString &urlOptions, const QString &parameter)
{
    const QString others = withoutUrlOption(urlOptions, parameter.section(u'=', 0, 0));
    return others.isEmpty() ? parameter : others + u'&' + parameter;
}

QString withoutUrlOption(const QString &urlOptions, const QString &name)
{
    QStringList options = urlOptions.split(u'&');
    options.removeIf([&name](const QString &option) {
        return option.section(u'=', 0, 0).trimmed().compare(name, Qt::CaseInsensitive) == 0;
    });
    return options.join(u'&');
}

} // namespace das
