#include "import/homereading.h"

#include "home/homevalues.h"
#include "import/planneddatabases.h"
#include "plan/databases.h"
#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace das {

namespace {

/// A property of a Hadoop datasource (facts: files, datasource files).
struct HadoopRow {
    QLatin1StringView key;
    QLatin1StringView property;
    QLatin1StringView preset;
    QLatin1StringView type; ///< of the datasource
};
constexpr std::array kHadoopRows{
    HadoopRow{"eventStore/hbaseMaster"_L1, "hbase.master"_L1, ""_L1, "HBASE"_L1},
    HadoopRow{"eventStore/zookeeperQuorum"_L1, "hbase.zookeeper.quorum"_L1, "localhost"_L1,
              "HBASE"_L1},
    HadoopRow{"eventStore/zookeeperPort"_L1, "hbase.zookeeper.property.clientPort"_L1, "2181"_L1,
              "HBASE"_L1},
    HadoopRow{"eventStore/znodeParent"_L1, "zookeeper.znode.parent"_L1, kUsualZnode, "HBASE"_L1},
    HadoopRow{"eventStore/hdfs"_L1, "fs.default.name"_L1, ""_L1, "HDFS"_L1},
    HadoopRow{"eventStore/dfsDataDir"_L1, "dfs.data.dir"_L1, ""_L1, "HDFS"_L1},
};

/// What only the node itself reads may lie in a file of its own.
Fault embedded(const QString &id, const QString &source, bool isShared)
{
    return {isShared ? "import.database.embedded" : "import.database.own-file",
            Text::tr("%1: %2 is an H2 file on that node only").arg(id, source),
            isShared ? Text::tr("Other nodes cannot read it.")
                     : Text::tr("It works, but is lost with the node."),
            Text::tr("Use a database on the server"),
            isShared ? Severity::Error : Severity::Warning};
}

/// The guides have "[MySQL DB url]:[port]" there. An IPv6 address has no such letters.
bool holdsPlaceholder(const QString &url)
{
    static const QRegularExpression placeholder(uR"(\[[^\]]*[g-zG-Z][^\]]*\])"_s);
    return placeholder.match(url).hasMatch();
}

/// "//user:password@host", or Oracle's "thin:user/password@host".
bool holdsAccount(const QString &url)
{
    static const QRegularExpression account(u"//[^/]*@|:thin:[^@]+@"_s);
    return account.match(url).hasMatch();
}

Fault otherUrl(const QString &id, const DataSource &source)
{
    const bool isPlaceholder = holdsPlaceholder(source.url.text);
    return {
        "import.database.url",
        (isPlaceholder
             ? Text::tr("%1: the URL of %2 still contains a placeholder from the guide")
             : Text::tr("%1: the URL of %2 does not have the form jdbc:mysql://HOST:PORT/DATABASE"))
            .arg(id, source.name),
        Text::tr("A plan needs this form."),
        isPlaceholder ? Text::tr("Replace the placeholder")
                      : Text::tr("Correct it, or enter the database in the plan")};
}

Fault inVault(const QString &id, const QString &source)
{
    return {"import.vault", Text::tr("%1: a URL or user of %2 is in Secure Vault").arg(id, source),
            Text::tr("The file contains only its alias."), Text::tr("Enter it in the plan")};
}

Fault passwordInUrl(const QString &id, const QString &source)
{
    return {"mysql.url-options.secret",
            Text::tr("%1: the URL of %2 contains a password").arg(id, source),
            Text::tr("The plan does not contain it."),
            Text::tr("Remove it from the URL. It has its own element")};
}

Fault noSource(const QString &id, const QString &what, const QString &name)
{
    return {"import.datasource.missing",
            Text::tr("%1: %2 uses the datasource \"%3\", which is missing").arg(id, what, name),
            Text::tr("It may be in a comment, or have another name."),
            Text::tr("Enter an existing datasource")};
}

Fault noReference(const QString &id, const QString &what)
{
    return {"import.datasource.unnamed", Text::tr("%1: %2 has no datasource").arg(id, what),
            Text::tr("The element is missing or misspelled."),
            Text::tr("Enter a datasource; `das-setup diff` shows where")};
}

Fault sharesOwn(const QString &id, const QString &what, const QString &name)
{
    return {"import.database.local", Text::tr("%1 keeps %2 in its own database").arg(id, what),
            Text::tr("\"%1\" is what this node's registry uses.").arg(name),
            Text::tr("Enter the datasource that all nodes share")};
}

/// What a datasource says of its database. What is not taken apart stays whole.
struct Named {
    const DatabaseType *type = &defaultDatabaseType();
    DatabaseUrl url;    ///< empty where that stays whole
    QString ofServer;   ///< the whole URL, with {database} for the database
    QString ofDatabase; ///< the whole URL, where nobody knows what in it is the database
    QString name;       ///< where databases are accounts, the URL does not name one
    QString account;
};

Named readSource(const DataSource &source)
{
    const QString url = withoutUrlPassword(source.url.text);
    Named named;
    named.account = accountOf(url, source.user.text);
    if (const DatabaseType *type = databaseTypeOf(url))
        named.type = type;
    const std::optional<WholeUrl> whole = readWholeUrl(url);
    if (const std::optional<DatabaseUrl> parts = readJdbcUrl(url)) {
        named.url = *parts;
        named.name = parts->database;
    } else if (whole) {
        named.ofServer = whole->url;
        named.name = whole->database;
    } else {
        named.ofDatabase = url;
    }
    if (named.type->isByAccount)
        named.name = named.account;
    if (named.url.port.isEmpty())
        named.url.port = QString::number(named.type->port);
    return named;
}

/// Reads the databases of one home.
class HomeDatabases {
public:
    HomeDatabases(const HomeFiles &files, qsizetype node, ImportNotes &notes)
        : m_files(files),
          m_node(node),
          m_home(notes.homes[node]),
          m_notes(notes)
    {
    }

    void readReferences(NodePlan &plan)
    {
        const DataSource *own = nullptr;
        for (const KnownDatabase &row : databaseRows()) {
            const HomeValue name = row.reference(m_files, m_home.values);
            const auto shared =
                std::ranges::find(sharedDatabases(), row.member, &SharedDatabase::member);
            const bool isOwn = shared == sharedDatabases().end();
            if (!isOwn && !shared->isOf(m_notes.profile.id))
                continue;
            const QString what = isOwn ? Text::tr("its own registry") : Text::tr(shared->owner);
            if (!name.isThere) {
                if (!row.isOptional)
                    add(name.place, noReference(m_home.id, what));
                continue;
            }
            const DataSource *source = row.isByJndiName
                                           ? dataSourceAt(m_home.sources, name.text)
                                           : dataSourceNamed(m_home.sources, name.text);
            if (source == nullptr)
                add(name.place, noSource(m_home.id, what, name.text));
            else if (source == own)
                add(name.place, sharesOwn(m_home.id, what, name.text));
            else if (isOwn || shared->isNeeded || !isEmbedded(*source))
                see(isOwn ? kLocalKey : QString(shared->key), *source, row.isShared);
            if (isOwn)
                own = source;
        }
        if (own != nullptr && !isEmbedded(*own) && isReadable(*own)) {
            plan.database = readSource(*own).name;
            m_notes.places.insert(nodeWhere(m_node) + u"/database"_s, own->url.place);
        }
    }

    /// The stores beside the events', each of which must be the same on all nodes.
    void readStores()
    {
        const QList<Store> stores = storesOf(m_home.values, m_notes.profile.traits);
        QStringList used;
        for (const Store &store : stores) {
            const bool isEvents = &store == &stores.first();
            m_notes.see(m_node, isEvents ? u"eventStore/kind"_s : kStoreKey + store.name,
                        at(store.kind, store.implementation), store.name);
            const DataSource *source = dataSourceNamed(m_home.sources, store.dataSource.text);
            if (source == nullptr) {
                if (!isEvents || store.kind == kEventStoreWords.front().word)
                    add(store.dataSource.place,
                        noSource(m_home.id, store.name, store.dataSource.text));
                continue;
            }
            if (used.contains(source->name))
                continue;
            used.append(source->name);
            if (!source->properties.isEmpty())
                readHadoop(*source);
            else if (!isEvents && isEmbedded(*source))
                add(source->url.place, embedded(m_home.id, source->name, true));
        }
        findUnused(used);
    }

private:
    static HomeValue at(const QString &text, const HomeValue &value)
    {
        return {text, value.place, true, false};
    }
    static bool isEmbedded(const DataSource &source) { return isEmbeddedUrl(source.url.text); }

    /// Whether the URL holds no more than a plan may.
    static bool isReadable(const DataSource &source)
    {
        return !source.url.isInVault &&
               (readJdbcUrl(source.url.text) ||
                !(holdsPlaceholder(source.url.text) || holdsAccount(source.url.text)));
    }

    void add(const Place &place, const Fault &fault) { m_notes.addIssue(m_node, place, fault); }

    /// Notes where the database of a purpose is, part by part.
    void see(const QString &purpose, const DataSource &source, bool isShared)
    {
        const auto note = [&](QLatin1StringView part, const HomeValue &value) {
            m_notes.see(m_node, databaseKey(purpose, part), value, source.name);
        };
        if (source.url.isInVault)
            return add(source.url.place, inVault(m_home.id, source.name));
        if (isEmbedded(source)) {
            note("type"_L1, at(kEmbedded, source.url));
            if (isShared)
                add(source.url.place, embedded(m_home.id, source.name, true));
            return;
        }
        if (!isReadable(source))
            return add(source.url.place, otherUrl(m_home.id, source));
        const std::optional<DatabaseUrl> url = readJdbcUrl(source.url.text);
        if (url ? url->heldPassword : withoutUrlPassword(source.url.text) != source.url.text)
            add(source.url.place, passwordInUrl(m_home.id, source.name));
        const Named named = readSource(source);
        note("type"_L1, at({}, source.url));
        note("server"_L1, at(named.type->name, source.url));
        note("host"_L1, at(named.url.host, source.url));
        note("port"_L1, at(named.url.port, source.url));
        note("urlOptions"_L1, at(named.url.options, source.url));
        note("service"_L1, at(named.url.service, source.url));
        note("sid"_L1, at(named.url.sid, source.url));
        note("instance"_L1, at(named.url.instance, source.url));
        note("wholeUrl"_L1, at(named.ofServer, source.url));
        note("schema"_L1, at(named.url.schema, source.url));
        if (purpose != kLocalKey) // each node has one
            note("name"_L1, at(named.name, source.url));
        note("url"_L1, at(named.ofDatabase, source.url));
        if (source.user.isInVault)
            add(source.user.place, inVault(m_home.id, source.name));
        else
            note("user"_L1, at(named.account, source.user));
        note("driverClass"_L1, source.driver);
    }

    void readHadoop(const DataSource &source)
    {
        for (const HadoopRow &row : kHadoopRows) {
            if (row.type != source.type)
                continue;
            HomeValue value = source.properties.value(row.property);
            if (!value.isThere)
                value = {row.preset, source.place, false, false};
            value.text = withoutUrlPassword(value.text);
            m_notes.see(m_node, row.key, value);
        }
        findProvider(source);
    }

    void findProvider(const DataSource &source)
    {
        if (!m_home.at(source.type == "HBASE"_L1 ? "hbase.provider"_L1 : "hdfs.provider"_L1)
                 .isThere)
            add(source.place,
                {"import.provider.missing",
                 Text::tr("%1: the type %2 has no provider").arg(m_home.id, source.type),
                 Text::tr("The provider is missing or in a comment, so the server cannot open %1.")
                     .arg(source.name),
                 Text::tr("Add the provider to analytics-datasources.xml, or remove the comment "
                          "around it")});
    }

    /// A datasource alone does nothing: analytics-config.xml has to name it (facts: event store,
    /// stores).
    void findUnused(const QStringList &used)
    {
        for (const DataSource &source : m_home.sources) {
            if (source.type == "HBASE"_L1 && !used.contains(source.name))
                add(source.place,
                    {"import.datasource.unused",
                     Text::tr("%1: no store uses the datasource %2").arg(m_home.id, source.name),
                     Text::tr("The events do not go to HBase."),
                     Text::tr("Enter it in analytics-config.xml, or remove it")});
        }
    }

    const HomeFiles &m_files;
    qsizetype m_node;
    const HomeReading &m_home;
    ImportNotes &m_notes;
};

} // namespace

void readDatabases(const HomeFiles &files, qsizetype node, ClusterPlan &plan, ImportNotes &notes)
{
    HomeDatabases databases(files, node, notes);
    databases.readReferences(plan.nodes[node]);
    databases.readStores();
}

} // namespace das
