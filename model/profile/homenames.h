#pragma once

#include "profile/productprofile.h"

#include <QSet>

namespace das {

/// A datasource of a home.
struct SourceName {
    QString name;          ///< what analytics-config.xml calls it by
    QString jndiName;      ///< what registry.xml, user-mgt.xml and metrics.xml call it by
    QString url = {};      ///< as it stands there; empty in a stock pack
    QString file = {};     ///< its name; in HomeNames::sources only where no edit reaches it
    QString user = {};     ///< who opens it there
    QString alias = {};    ///< of its password in Secure Vault
    QString variable = {}; ///< "${name}", where that stands for its password
};

/// A remote instance of registry.xml.
struct InstanceName {
    QString id;
    QString configuration;  ///< the name of its dbConfig
    bool hasCacheId = true; ///< its cacheId is user@URL, or it is made anew
};

/// What a home calls things that plans do not speak of, and what is settled in it already. Edits
/// go by these names, so that homes which were configured in another way stay as they are.
struct HomeNames {
    QMap<QString, SourceName> sources; ///< by purpose: "local", "users", ...
    QList<SourceName> ownSources;      ///< of the administrator, for no purpose of a plan
    QString hbaseSource = u"WSO2_ANALYTICS_RS_DB_HBASE"_s; ///< of the events
    QString hdfsSource = u"WSO2_ANALYTICS_FS_DB_HDFS"_s;
    InstanceName registry;       ///< behind /_system/governance
    InstanceName configRegistry; ///< behind /_system/config, where that is another database
    QString configMountInstance; ///< what mounts /_system/config from the same database
    QSet<QString> settledStores; ///< record stores beside EVENT_STORE that lie where all see them
    QString address;             ///< that it announces
    QHash<QString, qint64> members; ///< well-known ones, "host:port", with their lines
    QStringList modesBeforeHa;      ///< of the event processor, enabled and in front of HA
    bool findsMembers = false;      ///< clustering is on, or it has a way of its own
    bool isVaultEncrypted = false;  ///< ciphertool.sh has run
    bool hasSvnAlias = false;
    int taskServerCount = -1; ///< -1: none stands there
    // Of homes that are in a cluster already:
    bool hasAddressOfStart = false; ///< a container writes localMemberHost when it starts
    bool usesStorm = false;         ///< the event processor runs there
    bool hasOffsetOption = false;   ///< -DportOffset=NUMBER in the launcher overrides carbon.xml
    bool isInHa = false;            ///< whose presentation port nobody opens
    bool isPresenter = false;       ///< in HA mode, but no worker (facts: event processing, modes)
    QString sparkMaster;            ///< "local" serves as well as "carbon" there
};

/// Those of a stock pack, and of what is added to one.
HomeNames stockNames(const ProductProfile &profile);

} // namespace das
