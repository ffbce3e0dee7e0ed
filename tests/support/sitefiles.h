#pragma once

/// \file
/// Writes Hadoop's site files for the tests.

#include <QStringList>

namespace das::test {

/// Returns a site file with `properties`, each of which has the form "name=value".
inline QString siteFile(const QStringList &properties)
{
    QString xml = QStringLiteral("<?xml version=\"1.0\"?>\n<configuration>\n");
    for (const QString &property : properties)
        xml += QStringLiteral(
                   "  <property>\n    <name>%1</name>\n    <value>%2</value>\n  </property>\n")
                   .arg(property.section(u'=', 0, 0), property.section(u'=', 1));
    return xml + QStringLiteral("</configuration>\n");
}

/// The site files of a cluster with three ZooKeeper servers and two NameNodes.
inline const QString kHBaseSite = siteFile(
    {QStringLiteral("hbase.zookeeper.quorum=zk1.example.com,zk2.example.com,zk3.example.com"),
     QStringLiteral("hbase.zookeeper.property.clientPort=2182"),
     QStringLiteral("zookeeper.znode.parent=/hbase-unsecure"),
     QStringLiteral("hbase.master.port=60000")});
inline const QString kCoreSite = siteFile({QStringLiteral("fs.defaultFS=hdfs://analytics")});
inline const QString kHdfsSite = siteFile(
    {QStringLiteral("dfs.nameservices=analytics"), QStringLiteral("dfs.ha.namenodes.analytics=a,b"),
     QStringLiteral("dfs.namenode.rpc-address.analytics.a=nn1.example.com:8020"),
     QStringLiteral("dfs.namenode.rpc-address.analytics.b=nn2.example.com:8020")});

} // namespace das::test
