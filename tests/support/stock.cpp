#include "support/stock.h"

#include <QDir>

namespace das::test {

using namespace Qt::StringLiterals;

QString unpackedPacksFolder()
{
    const QString folderFromEnvironment = qEnvironmentVariable("DAS_SETUP_STOCK");
    const QDir folder(folderFromEnvironment.isEmpty() ? projectRootFolder() + u"/../shared/stock"_s
                                                      : folderFromEnvironment);
    return folder.exists() ? folder.canonicalPath() : QString();
}

QStringList unpackedPackNames()
{
    if (unpackedPacksFolder().isEmpty()) {
        qInfo("Skipped in part: %s", kMissingPacksMessage);
        return {};
    }
    return QDir(unpackedPacksFolder()).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
}

QString fieldCasesFolder()
{
    return unpackedPacksFolder() + u"/../field-cases"_s;
}

QString testSourcesFolder()
{
    return QStringLiteral(DAS_TEST_DIR);
}

QString projectRootFolder()
{
    return QStringLiteral(DAS_SOURCE_DIR);
}

} // namespace das::test
