#include "support/stock.h"

#include <QDir>

namespace das::test {

using namespace Qt::StringLiterals;

QString unpackedPacksFolder()
{
    const QString configuredFolder = qEnvironmentVariable("DAS_SETUP_STOCK");
    const QDir folder(configuredFolder.isEmpty() ? sourceFolder() + u"/../shared/stock"_s
                                                 : configuredFolder);
    return folder.exists() ? folder.canonicalPath() : QString();
}

QStringList unpackedPackNames()
{
    if (unpackedPacksFolder().isEmpty()) {
        qInfo("Skipped in part: %s", kNoUnpackedPacksMessage);
        return {};
    }
    return QDir(unpackedPacksFolder()).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
}

QString testFolder()
{
    return QStringLiteral(DAS_TEST_DIR);
}

QString sourceFolder()
{
    return QStringLiteral(DAS_SOURCE_DIR);
}

} // namespace das::test
