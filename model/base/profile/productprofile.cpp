#include "base/profile/productprofile.h"

#include <QCoreApplication>

namespace das {

QString translateProfileText(const QString &text)
{
    return QCoreApplication::translate("profile", text.toUtf8().constData());
}

QString ProductProfile::analyticsFolder() const
{
    for (const QLatin1StringView suffix : {"repository/conf"_L1, "conf"_L1}) {
        if (configuration.endsWith(suffix)) {
            const QString parentFolder = configuration.chopped(suffix.size());
            return parentFolder.endsWith(u'/') ? parentFolder.chopped(1) : parentFolder;
        }
    }
    return {};
}

} // namespace das
