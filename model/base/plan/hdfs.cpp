#include "base/plan/hdfs.h"

#include <QRegularExpression>

namespace das {

namespace {

/// Returns "name" for "hdfs://name", and an empty string for any other URL. QUrl is not used,
/// because Hadoop distinguishes upper and lower case.
QString nameserviceOf(const QString &url)
{
    static const QRegularExpression pattern(uR"(\A\s*hdfs://([\w.-]+)/?\s*\z)"_s);
    return pattern.match(url).captured(1);
}

QString nameNodeIdsProperty(const QString &nameservice)
{
    return u"dfs.ha.namenodes."_s + nameservice;
}

QString nameNodeAddressProperty(const QString &nameservice, const QString &id)
{
    return u"dfs.namenode.rpc-address.%1.%2"_s.arg(nameservice, id.trimmed());
}

} // namespace

QList<QUrl> nameNodeUrls(const EventStorePlan &store)
{
    QList<QUrl> urls;
    for (const QString &nameNode : store.nameNodes)
        urls.append(QUrl(u"hdfs://"_s + nameNode.trimmed()));
    return urls.isEmpty() ? QList{QUrl(store.hdfs.trimmed())} : urls;
}

QString hdfsFileSystemUrl(const EventStorePlan &store)
{
    return store.nameNodes.isEmpty() || !nameserviceOf(store.hdfs).isEmpty()
               ? store.hdfs
               : QString(kDefaultNameserviceUrl);
}

QStringList nameNodesIn(const HadoopProperties &properties)
{
    const QString nameservice = nameserviceOf(properties.value(kFileSystemProperty));
    QStringList nameNodes;
    for (const QString &id :
         properties.value(nameNodeIdsProperty(nameservice)).split(u',', Qt::SkipEmptyParts)) {
        const QString address = properties.value(nameNodeAddressProperty(nameservice, id));
        nameNodes.append(readHost(address, kDefaultNameNodePort).text());
    }
    return nameNodes;
}

HadoopProperties missingNameNodeProperties(const EventStorePlan &store,
                                           const HadoopProperties &current)
{
    const QString nameservice = nameserviceOf(hdfsFileSystemUrl(store));
    if (store.nameNodes.isEmpty() ||
        (nameNodesIn(current) == store.nameNodes &&
         nameserviceOf(current.value(kFileSystemProperty)) == nameservice))
        return {};
    HadoopProperties properties{
        {u"dfs.nameservices"_s, nameservice},
        {u"dfs.client.failover.proxy.provider."_s + nameservice,
         u"org.apache.hadoop.hdfs.server.namenode.ha.ConfiguredFailoverProxyProvider"_s}};
    QStringList ids;
    for (const QString &nameNode : store.nameNodes) {
        ids.append(u"nn%1"_s.arg(ids.size() + 1));
        properties.insert(nameNodeAddressProperty(nameservice, ids.last()), nameNode.trimmed());
    }
    properties.insert(nameNodeIdsProperty(nameservice), ids.join(u','));
    return properties;
}

} // namespace das
