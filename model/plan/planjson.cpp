#include "plan/planjson.h"

#include "plan/jsontree.h"
#include "plan/settings.h"
#include "support/text.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace das {

namespace {

QString childPath(const QString &path, const QString &key)
{
    return path.isEmpty() ? key : path + u'/' + key;
}

/// Records the first error found while reading a plan file. After an error, reading continues with
/// empty values, so that the individual read functions need no error handling.
class PlanReader {
public:
    explicit PlanReader(QString file) : m_file(std::move(file)) {}

    /// Records an error at the key `path`, such as "nodes/0/ip", unless there is an error already.
    void refuse(const QString &path, int line, const QString &reason)
    {
        if (!m_error)
            m_error = Error{path.isEmpty() ? reason : path + u": "_s + reason, m_file, line};
    }
    const std::optional<Error> &error() const { return m_error; }

private:
    QString m_file;
    std::optional<Error> m_error;
};

/// The maximum number of nodes in a plan. Some validation rules compare all pairs of nodes, which
/// already takes seconds at this size.
constexpr std::size_t kMaxNodes = 5000;

/// Reads one JSON object of a plan file into the matching struct, such as a NodePlan. visitPart()
/// calls this visitor for each member. unknownKeys() returns the JSON keys that were not read.
class ObjectReader {
public:
    ObjectReader(PlanReader &reader, const JsonNode &node, QString path)
        : m_reader(reader),
          m_path(std::move(path)),
          m_object(node.kind == JsonNode::Kind::Object ? &node : nullptr),
          m_line(node.line)
    {
        if (m_object == nullptr)
            m_reader.refuse(m_path, m_line, Text::tr("must be a JSON object: {...}"));
    }

    /// Returns the value of `key`, or an invalid QVariant if the key is absent. Records an error if
    /// the type differs from that of `prototype`, or if a non-empty
    /// `allowedValues` lacks the value.
    QVariant value(QLatin1StringView key, const QVariant &prototype,
                   const QStringList &allowedValues = {}, Presence presence = Presence::Required)
    {
        const JsonNode *node = find(key, presence);
        if (node == nullptr)
            return {};
        switch (prototype.typeId()) {
        case QMetaType::Int:
            return readNumber(key, *node);
        case QMetaType::Bool:
            if (node->kind != JsonNode::Kind::Bool)
                recordKeyError(key, *node, Text::tr("must be true or false"));
            return node->boolean;
        case QMetaType::QStringList:
            return readTextList(key, allowedValues);
        default:
            if (!allowedValues.isEmpty() && !allowedValues.contains(readText(key, *node)))
                recordKeyError(key, *node,
                               Text::tr("\"%1\" is not valid; use %2")
                                   .arg(node->text, formatAlternatives(allowedValues)));
            return readText(key, *node);
        }
    }
    void readSetting(const Setting &setting, void *part, Presence presence)
    {
        const SettingAccessor &accessor = setting.accessor;
        const QVariant found =
            value(setting.key, accessor.read(part),
                  accessor.allowedValues ? accessor.allowedValues() : QStringList(), presence);
        if (found.isValid())
            accessor.write(part, found);
    }
    void settings(auto &part)
    {
        const SettingAccessor &kind = settingsOf(part).front().accessor;
        for (const Setting &setting : settingsOf(part)) {
            const bool isRequired = setting.presence == Presence::RequiredForFirstKind &&
                                    kind.read(&part) == kind.allowedValues().first();
            readSetting(setting, &part, isRequired ? Presence::Required : setting.presence);
        }
    }

    void hostTable(QLatin1StringView key, QList<HostEntry> &entries)
    {
        const JsonNode *node = find(key, Presence::Optional);
        if (node == nullptr)
            return;
        ObjectReader reader(m_reader, *node, childPath(m_path, key));
        for (const JsonMember &entry : node->members)
            entries.append({entry.key, reader.readText(entry.key, entry.value)});
    }
    void object(QLatin1StringView key, auto &part, Presence presence = Presence::Required)
    {
        readObject(key, part, presence,
                   [](auto &reader, auto &target) { visitPart(reader, target); });
    }
    void object(QLatin1StringView key, auto &part, auto readFields)
    {
        readObject(key, part, Presence::Required, readFields);
    }
    /// Reads a JSON object of named entries, such as "connections", into a list in file order.
    /// Records an error if the object is empty.
    template <typename Part>
    void namedObjects(QLatin1StringView key, QList<Part> &parts)
    {
        const JsonNode *node = find(key, Presence::Required);
        if (node == nullptr)
            return;
        const ObjectReader reader(m_reader, *node, path(key));
        if (node->members.empty())
            recordKeyError(key, *node, Text::tr("must contain at least one"));
        else
            parts.clear();
        static const QRegularExpression validName(u"\\A[A-Za-z0-9][A-Za-z0-9._-]{0,60}\\z"_s);
        for (const JsonMember &entry : node->members) {
            if (!validName.match(entry.key).hasMatch())
                recordKeyError(
                    key, *node,
                    Text::tr("use only letters, digits, - and _, not \"%1\"").arg(entry.key));
            ObjectReader partReader(m_reader, entry.value, childPath(path(key), entry.key));
            Part &part = parts.emplaceBack();
            part.name = entry.key;
            visitPart(partReader, part);
            part.unknownKeys = partReader.unknownKeys();
        }
    }
    template <typename Part>
    void list(QLatin1StringView key, QList<Part> &parts)
    {
        const std::vector<JsonNode> &nodes = items(key, Presence::Required);
        if (nodes.size() > kMaxNodes)
            recordKeyError(key, nodes[kMaxNodes],
                           Text::tr("a cluster can have at most %1 nodes").arg(kMaxNodes));
        for (const JsonNode &node : nodes) {
            ObjectReader reader(m_reader, node,
                                childPath(path(key), QString::number(parts.size())));
            visitPart(reader, parts.emplaceBack());
            parts.last().unknownKeys = reader.unknownKeys();
        }
    }

    /// Returns the members of the JSON object that have not been read.
    QJsonObject unknownKeys() const
    {
        QJsonObject unreadMembers;
        for (const JsonMember &entry : m_object ? m_object->members : std::vector<JsonMember>())
            if (!m_requestedKeys.contains(entry.key))
                unreadMembers.insert(entry.key, entry.value.toJsonValue());
        return unreadMembers;
    }

    void recordKeyError(const QString &key, const JsonNode &node, const QString &reason)
    {
        m_reader.refuse(path(key), node.line, reason);
    }

private:
    QString path(const QString &key) const { return childPath(m_path, key); }

    static QString formatAlternatives(QStringList allowedValues)
    {
        const QString last = u'"' + allowedValues.takeLast() + u'"';
        return allowedValues.isEmpty()
                   ? last
                   : u'"' + allowedValues.join(u"\", \""_s) + u"\" or "_s + last;
    }

    const JsonNode *find(const QString &key, Presence presence)
    {
        m_requestedKeys.insert(key);
        if (m_object == nullptr)
            return nullptr;
        const JsonMember *entry = m_object->member(key);
        if (entry == nullptr && presence == Presence::Required)
            m_reader.refuse(path(key), m_line, Text::tr("is missing"));
        return entry == nullptr ? nullptr : &entry->value;
    }
    QString readText(const QString &key, const JsonNode &node)
    {
        if (node.kind != JsonNode::Kind::Text)
            recordKeyError(key, node, Text::tr("must be text in quotes"));
        return node.text;
    }
    int readNumber(const QString &key, const JsonNode &node)
    {
        if (node.kind != JsonNode::Kind::Integer)
            recordKeyError(key, node, Text::tr("must be a whole number"));
        else if (!std::in_range<int>(node.integer))
            recordKeyError(key, node, Text::tr("is out of range"));
        return int(node.integer);
    }
    QStringList readTextList(const QString &key, const QStringList &allowedValues)
    {
        QStringList texts;
        for (const JsonNode &item : items(key, Presence::Optional)) {
            const QString keyPath = childPath(key, QString::number(texts.size()));
            if (!allowedValues.isEmpty() && !allowedValues.contains(item.text))
                recordKeyError(keyPath, item,
                               Text::tr("must be %1").arg(formatAlternatives(allowedValues)));
            texts.append(readText(keyPath, item));
        }
        return texts;
    }
    const std::vector<JsonNode> &items(const QString &key, Presence presence)
    {
        static const std::vector<JsonNode> noItems;
        const JsonNode *node = find(key, presence);
        if (node != nullptr && node->kind != JsonNode::Kind::Array)
            recordKeyError(key, *node, Text::tr("must be a list [...]"));
        return node == nullptr ? noItems : node->items;
    }
    void readObject(QLatin1StringView key, auto &part, Presence presence, auto readFields)
    {
        static const JsonNode empty = JsonNode::withKind(JsonNode::Kind::Object);
        const JsonNode *node = find(key, presence);
        if (node == nullptr && presence != Presence::Required)
            return;
        ObjectReader reader(m_reader, node == nullptr ? empty : *node, path(key));
        readFields(reader, part);
        part.unknownKeys = reader.unknownKeys();
    }

    PlanReader &m_reader;
    QString m_path;
    const JsonNode *m_object;
    int m_line;
    QSet<QString> m_requestedKeys;
};

/// Records an error for any duplicate key, which would lose a value, and for any password key.
/// Skips the "hosts" object: its keys are host names, and validate() reports duplicates among them.
void checkKeys(PlanReader &reader, const JsonNode &node, const QString &path)
{
    QSet<QString> seenKeys;
    for (const JsonMember &entry : node.members) {
        const QString keyPath = childPath(path, entry.key);
        if (seenKeys.contains(entry.key))
            reader.refuse(keyPath, entry.line, Text::tr("duplicate key"));
        seenKeys.insert(entry.key);
        if (entry.key.contains("password"_L1, Qt::CaseInsensitive))
            reader.refuse(
                keyPath, entry.line,
                Text::tr(
                    "a plan cannot contain a password; use --secrets FILE or the environment"));
        if (keyPath != "hosts"_L1)
            checkKeys(reader, entry.value, keyPath);
    }
    for (std::size_t i = 0; i < node.items.size(); ++i)
        checkKeys(reader, node.items[i], childPath(path, QString::number(i)));
}

/// Checks the "format" and "version" keys and returns the format version of the plan file.
int readFormatVersion(ObjectReader &root, const JsonNode &tree)
{
    root.value("format"_L1, QString(), {u"das-setup-plan"_s});
    constexpr int kCurrentVersion = 2;
    const QVariant found = root.value("version"_L1, kCurrentVersion);
    const int version = found.isValid() ? found.toInt() : kCurrentVersion;
    if (version < 1 || version > kCurrentVersion)
        root.recordKeyError(u"version"_s, tree.member(u"version")->value,
                            Text::tr("%1 is not supported; this program supports versions up to %2")
                                .arg(version)
                                .arg(kCurrentVersion));
    return version;
}

void readVersion1DatabaseNames(ObjectReader &names, ClusterPlan &plan)
{
    const QString server = plan.connection().name;
    for (const SharedDatabase &shared : sharedDatabases()) {
        Database &database = plan.databases.*shared.member;
        const Presence presence = shared.isNeededBy(plan) ? Presence::Required : Presence::Optional;
        if (shared.presence == Presence::Required || shared.holdsEvents)
            database.name = names.value(shared.key, QString(), {}, presence).toString();
        if (!database.name.isEmpty())
            database.connection = server;
    }
    plan.databases.local.connection = server;
}

/// Reads format version 1, which has a single server under the key "mysql" and only
/// a name for each database.
void readVersion1(ObjectReader &root, ClusterPlan &plan)
{
    const QLatin1StringView server = defaultDatabaseType().name;
    root.settings(plan);
    root.object(server, plan.connection(), [&plan, server](ObjectReader &reader, auto &connection) {
        connection.name = server;
        // Skip the first setting, "type", which version 1 does not have.
        for (const Setting &setting : settingsOf(connection).subspan(1)) {
            if (setting.presence != Presence::IfSet)
                reader.readSetting(setting, &connection, setting.presence);
        }
        reader.object("databases"_L1, plan.databases, [&plan](ObjectReader &names, auto &) {
            readVersion1DatabaseNames(names, plan);
        });
    });
    visitPartsAfterDatabases(root, plan);
}

/// Records an error if a database names a connection that does not exist. Such a database would
/// otherwise silently use the first connection.
void checkConnections(PlanReader &reader, const JsonNode &tree, const ClusterPlan &plan)
{
    const JsonMember *databases = tree.member(u"databases"_s);
    for (const JsonMember &purpose :
         databases ? databases->value.members : std::vector<JsonMember>()) {
        const JsonMember *connectionMember = purpose.value.member(u"connection"_s);
        QStringList connectionNames;
        for (const DatabaseConnection &connection : plan.connections)
            connectionNames.append(connection.name);
        if (connectionMember != nullptr && !connectionMember->value.text.isEmpty() &&
            !connectionNames.contains(connectionMember->value.text))
            reader.refuse(u"databases/%1/connection"_s.arg(purpose.key),
                          connectionMember->value.line,
                          Text::tr("\"%1\" is not valid; use %2")
                              .arg(connectionMember->value.text, connectionNames.join(u", "_s)));
    }
}

/// Records an error if the Spark master, the config registry path or HBase's znode parent has a
/// format that the WSO2 products do not accept (facts: files, values).
void checkValueFormats(PlanReader &reader, const JsonNode &tree)
{
    struct ValueFormat {
        QLatin1StringView part;
        QLatin1StringView key;
        bool (*isValid)(const QString &value);
        QLatin1StringView example;
    };
    constexpr auto isPath = [](const QString &value) { return value.startsWith(u'/'); };
    constexpr std::array kValueFormats{
        ValueFormat{"spark"_L1, "master"_L1, isExternalSpark, "spark://host:port"_L1},
        ValueFormat{"registry"_L1, "configPath"_L1, isPath, "/_system/config"_L1},
        ValueFormat{"eventStore"_L1, "znodeParent"_L1, isPath, "/hbase"_L1}};
    for (const ValueFormat &format : kValueFormats) {
        const JsonMember *part = tree.member(QString(format.part));
        const JsonMember *value =
            part == nullptr ? nullptr : part->value.member(QString(format.key));
        if (value != nullptr && !format.isValid(value->value.text))
            reader.refuse(childPath(format.part, format.key), value->value.line,
                          Text::tr("\"%1\" is not valid; use %2")
                              .arg(value->value.text, u'"' + format.example + u'"'));
    }
}

} // namespace

Result<ClusterPlan> planFromJson(const QByteArray &json, const QString &file)
{
    const Result<JsonNode> tree = parseJson(json, file);
    if (!tree)
        return tl::unexpected(tree.error());
    PlanReader reader(file);
    checkKeys(reader, *tree, {});
    ObjectReader root(reader, *tree, {});
    const int version = readFormatVersion(root, *tree);
    ClusterPlan plan;
    // Read the event store first, because its kind determines which databases are required.
    root.object("eventStore"_L1, plan.eventStore);
    if (version == 1)
        readVersion1(root, plan);
    else
        visitPart(root, plan);
    if (version > 1) {
        checkConnections(reader, *tree, plan);
        checkValueFormats(reader, *tree);
    }
    plan.unknownKeys = root.unknownKeys();
    if (reader.error())
        return tl::unexpected(*reader.error());
    return plan;
}

} // namespace das
