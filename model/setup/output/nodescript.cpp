#include "setup/output/nodescript.h"

#include "base/support/fileio.h"

// This function is outside the namespace, because Q_INIT_RESOURCE works only in the global one.
static void initNodeResources()
{
    Q_INIT_RESOURCE(node);
}

namespace das {

QByteArray shellFiles(const QStringList &paths)
{
    initNodeResources();
    QByteArray text;
    for (const QString &path : paths)
        text += readFile(u":/das/node/"_s + path).value_or(QByteArray());
    return text;
}

QByteArray nodeScript()
{
    static const QByteArray script = shellFiles({u"node.sh"_s});
    return script;
}

} // namespace das
