#include "setup/input/hadoopsettings.h"

#include "base/plan/hdfs.h"
#include "base/plan/zookeeper.h"
#include "base/support/text.h"
#include "setup/rules/ruletools.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// The default of hbase.master.port since HBase 1.0 (facts: event store, hbase).
constexpr int kDefaultHBaseMasterPort = 16000;

/// Reads the properties of the event store, and keeps the first error.
class HadoopSettingsReader {
public:
    HadoopSettingsReader(const HadoopConfiguration &configuration, const EventStorePlan &store)
        : m_configuration(configuration),
          m_settings{.store = store}
    {
    }

    Result<HadoopSettings> read()
    {
        static const QRegularExpression propertyOfHBase(uR"(\A(?:hbase\.|zookeeper\.znode))"_s);
        m_settings.store.kind = EventStoreKind::HBase;
        m_settings.hasQuorum = m_configuration.fileNames().contains("hbase-site.xml"_L1) ||
                               !m_configuration.propertyNames().filter(propertyOfHBase).isEmpty();
        if (m_settings.hasQuorum)
            readHBase();
        readFileSystem();
        if (m_error)
            return std::unexpected(*m_error);
        if (!m_settings.hasQuorum && !m_settings.hasFileSystem)
            return fail(Text::tr("The files name neither a ZooKeeper quorum nor an HDFS. Ask for "
                                 "hbase-site.xml, core-site.xml and hdfs-site.xml."));
        if (asksForKerberos(u"hadoop"_s) || asksForKerberos(u"hbase"_s))
            m_settings.warnings.prepend(
                Text::tr("The files ask for Kerberos, which DAS Setup does not set up or test."));
        if (const QStringList names = m_configuration.missingIncludes(); !names.isEmpty())
            m_settings.warnings.append(Text::tr("The files include %1, which was not read.")
                                           .arg(joinFirstFewNames(names)));
        return m_settings;
    }

private:
    QString text(const QString &name, const QString &defaultValue = {})
    {
        const Result<QString> value = m_configuration.value(name);
        if (!value && !m_error)
            m_error = value.error();
        return value && !value->isEmpty() ? *value : defaultValue;
    }

    QStringList list(const QString &name, const QString &defaultValue = {})
    {
        static const QRegularExpression separators(uR"([\s,]+)"_s);
        return text(name, defaultValue).split(separators, Qt::SkipEmptyParts);
    }

    void require(bool isValid, const QString &name)
    {
        if (!isValid && !m_error)
            m_error = Error{.message = Text::tr("The value \"%1\" of %2 is not valid.")
                                           .arg(withoutHostPassword(text(name)).left(200), name)};
    }

    int port(const QString &name, int defaultPort)
    {
        const int number = text(name, QString::number(defaultPort)).toInt();
        require(isValidPortNumber(number), name);
        return number;
    }

    bool asksForKerberos(const QString &service) const
    {
        return m_configuration.value(service + u".security.authentication"_s)
                   .value_or(QString())
                   .compare("kerberos"_L1, Qt::CaseInsensitive) == 0;
    }

    void readHBase()
    {
        EventStorePlan &store = m_settings.store;
        const EventStorePlan defaults = m_configuration.isExcerpt() ? store : EventStorePlan();
        const QList<HostAndPort> previousServers = zooKeeperServers(store);
        store.zookeeperQuorum =
            list(u"hbase.zookeeper.quorum"_s, defaults.zookeeperQuorum.isEmpty()
                                                  ? u"localhost"_s
                                                  : defaults.zookeeperQuorum.join(u','));
        store.zookeeperPort =
            port(u"hbase.zookeeper.property.clientPort"_s, defaults.zookeeperPort);
        store.znodeParent = text(u"zookeeper.znode.parent"_s, defaults.znodeParent);
        separatePortFromQuorum(store);
        const QList<HostAndPort> servers = zooKeeperServers(store);
        require(!servers.isEmpty() && std::ranges::all_of(servers, isHostName, &HostAndPort::name),
                u"hbase.zookeeper.quorum"_s);
        require(store.znodeParent.startsWith(u'/'), u"zookeeper.znode.parent"_s);
        if (std::ranges::any_of(servers, isLoopback, &HostAndPort::name))
            m_settings.warnings.append(Text::tr("The quorum of these files is localhost, which "
                                                "works only on the host of HBase. Enter the name "
                                                "of that host."));

        if (servers != previousServers) { // The servers that were found belong to another HBase.
            store.hbaseMaster.clear();
            store.backupMasters.clear();
            store.regionServers.clear();
            store.dataNodes.clear();
        }
        readMaster();
    }

    /// Most files do not name the master, because clients find it through ZooKeeper. HBase ignores
    /// hbase.master, so that property can tell the host, but not the port.
    void readMaster()
    {
        const QString host = text(u"hbase.master.hostname"_s,
                                  readHost(text(u"hbase.master"_s).section(u"//"_s, -1)).name);
        if (isHostName(host) && !isLoopback(host))
            m_settings.store.hbaseMaster =
                HostAndPort{.name = host,
                            .port = port(u"hbase.master.port"_s, kDefaultHBaseMasterPort)}
                    .text();
    }

    /// Returns the host or nameservice of the HDFS, with its port if the files state one.
    QString fileSystemAuthority()
    {
        static const QRegularExpression url(uR"(\Ahdfs://([^/]+))"_s);
        QString fileSystem = text(kFileSystemProperty);
        if (!fileSystem.contains(u'/') && fileSystem != "local"_L1)
            fileSystem.prepend("hdfs://"_L1); // Hadoop 1 has only "host:port".
        if (QString authority = url.match(fileSystem).captured(1); !authority.isEmpty())
            return authority;
        if (QString authority =
                url.match(m_configuration.value(u"hbase.rootdir"_s).value_or(QString()))
                    .captured(1);
            !authority.isEmpty())
            return authority;
        const QStringList nameservices =
            list(u"dfs.internal.nameservices"_s, text(u"dfs.nameservices"_s));
        const QString planned = url.match(m_settings.store.hdfs).captured(1);
        if (nameservices.contains(planned))
            return planned;
        return nameservices.size() == 1 ? nameservices.first()
                                        : text(u"dfs.namenode.rpc-address"_s);
    }

    void readFileSystem()
    {
        const QString authority = fileSystemAuthority();
        if (authority.isEmpty())
            return;
        require(isHostName(readHost(authority).name), kFileSystemProperty);
        HadoopProperties properties{{kFileSystemProperty, u"hdfs://"_s + authority}};
        for (const QString &name : m_configuration.propertyNames()) {
            if (name == u"dfs.ha.namenodes."_s + authority ||
                name.startsWith(u"dfs.namenode.rpc-address.%1."_s.arg(authority)))
                properties.insert(name, text(name));
        }
        const QStringList nameNodes = nameNodesIn(properties);
        require(std::ranges::all_of(nameNodes, isEndpoint), u"dfs.ha.namenodes."_s + authority);

        // The NameNodes of a nameservice stay if the files are taken one by one.
        EventStorePlan &store = m_settings.store;
        if (!nameNodes.isEmpty() || store.hdfs != properties[kFileSystemProperty])
            store.nameNodes = nameNodes;
        store.hdfs = properties[kFileSystemProperty];
        m_settings.hasFileSystem = true;
        if (store.nameNodes.isEmpty() && !authority.contains(u':') && !authority.contains(u'.'))
            m_settings.warnings.append(
                Text::tr("If %1 is a nameservice, add hdfs-site.xml, which names its NameNodes.")
                    .arg(authority));
    }

    const HadoopConfiguration &m_configuration;
    HadoopSettings m_settings;
    std::optional<Error> m_error;
};

} // namespace

Result<HadoopSettings> readHadoopSettings(const HadoopConfiguration &configuration,
                                          const EventStorePlan &store)
{
    return HadoopSettingsReader(configuration, store).read();
}

} // namespace das
