#include "support/stock.h"

#include <QDir>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

/// Returns the folder that the environment variable `name` names, or an empty string if it is not
/// set. Ends the test if that folder is missing, so that a mistake cannot skip tests unnoticed.
QString folderOfVariable(const char *name)
{
    const QString folder = qEnvironmentVariable(name);
    if (folder.isEmpty())
        return {};
    if (!QDir::isAbsolutePath(folder) || !QDir(folder).exists())
        qFatal("%s must be the absolute path of a folder, but it is %s", name, qPrintable(folder));
    return QDir(folder).canonicalPath();
}

} // namespace

QString unpackedPacksFolder()
{
    return folderOfVariable("DAS_SETUP_STOCK");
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
    return folderOfVariable("DAS_SETUP_FIELD_CASES");
}

QString guideCopiesFolder()
{
    return folderOfVariable("DAS_SETUP_GUIDES");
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
