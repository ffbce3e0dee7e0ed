#include "support/packzip.h"

#include "setup/output/samplepackzip.h"
#include "support/stock.h"

#include <QProcess>
#include <QTemporaryDir>

namespace das::test {

using namespace Qt::StringLiterals;

bool makePackZip(const QString &path, const QStringList &options)
{
    const QTemporaryDir folder;
    const Result<QString> samplePackPath = writeSamplePack(folder.path());
    if (!samplePackPath)
        return false;
    QProcess python;
    python.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    const QString script = testSourcesFolder() + u"/support/packzip.py"_s;
    python.start(u"python3"_s, QStringList{script, *samplePackPath, path} + options);
    return python.waitForFinished(120'000) && python.exitCode() == 0;
}

} // namespace das::test
