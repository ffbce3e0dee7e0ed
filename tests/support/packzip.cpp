#include "support/packzip.h"

#include "setup/output/samplepackzip.h"
#include "support/stock.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QProcess>
#include <QTemporaryDir>

namespace das::test {

using namespace Qt::StringLiterals;

namespace {

bool runPackZipScript(const QStringList &arguments, QByteArray *output = nullptr)
{
    QProcess python;
    python.setProcessChannelMode(QProcess::ForwardedErrorChannel);
    python.start(u"python3"_s,
                 QStringList{testSourcesFolder() + u"/support/packzip.py"_s} + arguments);
    const bool hasSucceeded = python.waitForFinished(120'000) && python.exitCode() == 0;
    if (output != nullptr)
        *output = python.readAllStandardOutput();
    return hasSucceeded;
}

QStringList toStringList(const QJsonValue &value)
{
    QStringList names;
    for (const QJsonValue &name : value.toArray())
        names.append(name.toString());
    return names;
}

} // namespace

bool makePackZip(const QString &path, const QStringList &options)
{
    const QTemporaryDir folder;
    const Result<QString> samplePackPath = writeSamplePack(folder.path());
    return samplePackPath &&
           runPackZipScript(QStringList{u"make"_s, *samplePackPath, path} + options);
}

ZipDifference compareZips(const QString &originalZipPath, const QString &modifiedZipPath)
{
    QByteArray output;
    if (!runPackZipScript({u"compare"_s, originalZipPath, modifiedZipPath}, &output))
        return {};
    const QJsonObject object = QJsonDocument::fromJson(output).object();
    return {toStringList(object[u"differing"_s]), toStringList(object[u"new"_s]),
            object[u"restSame"_s].toBool()};
}

} // namespace das::test
