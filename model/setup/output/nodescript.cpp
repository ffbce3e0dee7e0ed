#include "setup/output/nodescript.h"

#include "base/support/fileio.h"
#include "base/support/shellquote.h"
#include "setup/output/nodebundles.h"

#include <QDir>

// This function is outside the namespace, because Q_INIT_RESOURCE works only in the global one.
static void initNodeResources()
{
    Q_INIT_RESOURCE(node);
}

namespace das {

QString shellAssignment(QLatin1StringView variable, const QString &value)
{
    return variable + u'=' + shellQuoted(value) + u'\n';
}

QString shellFlagAssignment(QLatin1StringView variable, bool isSet)
{
    return shellAssignment(variable, isSet ? u"1"_s : u"0"_s);
}

QString serverPathVariables(const ProductProfile &profile)
{
    return shellAssignment("analytics_folder"_L1, profile.analyticsFolder()) +
           shellAssignment("launcher"_L1, profile.launcher) +
           shellAssignment("configuration"_L1, profile.configuration) +
           shellAssignment("log"_L1, logFile(profile));
}

QStringList shellFilePaths(const QString &folder)
{
    initNodeResources();
    QStringList paths;
    for (const QString &name : QDir(u":/das/node/"_s + folder).entryList(QDir::Files, QDir::Name))
        paths.append(folder + u'/' + name);
    return paths;
}

QByteArray shellFiles(const QStringList &paths)
{
    initNodeResources();
    QByteArray text;
    for (const QString &path : paths)
        text += readFile(u":/das/node/"_s + path).value_or(QByteArray());
    return text;
}

QStringList nodeScriptPaths()
{
    return QStringList{u"node.sh"_s} + shellFilePaths(u"lib"_s);
}

QByteArray sharedServerCode()
{
    const QByteArray part = shellFiles({u"lib/server.sh"_s});
    return part.first(part.indexOf("# ==== Only node.sh uses the rest"));
}

} // namespace das
