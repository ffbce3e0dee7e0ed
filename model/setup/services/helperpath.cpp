#include "setup/services/helperpath.h"

#include <QCoreApplication>
#include <QDir>

namespace das {

QString helperProgramPath(const QString &fileName)
{
    return QDir::cleanPath(QCoreApplication::applicationDirPath() + u'/' +
                           QStringLiteral(DAS_HELPER_FOLDER) + u'/' + fileName);
}

} // namespace das
