#pragma once

#include "home/homefiles.h"

#include <QList>
#include <QMap>
#include <QString>

namespace das {

/// One active datasource of a home. Names are not trimmed (facts: files, values).
struct DataSource {
    QString name;     ///< what analytics-config.xml calls it by
    QString jndiName; ///< what registry.xml, user-mgt.xml and metrics.xml call it by
    QString type;     ///< "RDBMS", "HBASE", "HDFS"
    QString fileName; ///< "master-datasources.xml"
    Place place;
    HomeValue url;
    HomeValue user;
    HomeValue driver;
    HomeValue pool;                      ///< the most connections it opens
    QString alias;                       ///< of its password in Secure Vault
    QMap<QString, HomeValue> properties; ///< of HBASE and HDFS
};

/// All datasources of a home, in the order in which the product reads them (facts: files,
/// datasource files).
QList<DataSource> dataSourcesOf(const HomeFiles &files);

/// nullptr if there is none of that name.
const DataSource *dataSourceNamed(const QList<DataSource> &sources, const QString &name);
const DataSource *dataSourceAt(const QList<DataSource> &sources, const QString &jndiName);

} // namespace das
