#include "support/stock.h"

#include <QDir>

namespace das::test {

using namespace Qt::StringLiterals;

QString stockFolder()
{
    const QString configuredFolder = qEnvironmentVariable("DAS_SETUP_STOCK");
    const QDir folder(configuredFolder.isEmpty() ? sourceFolder() + u"/../shared/stock"_s
                                                 : configuredFolder);
    return folder.exists() ? folder.canonicalPath() : QString();
}

QStringList stockTrees()
{
    if (stockFolder().isEmpty()) {
        qInfo("Skipped in part: %s", kMissingStockReason);
        return {};
    }
    return QDir(stockFolder()).entryList(QDir::Dirs | QDir::NoDotAndDotDot, QDir::Name);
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
