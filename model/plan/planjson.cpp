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

QString below(const QString &path, const QString &key)
{
    return path.isEmpty() ? key : path + u'/' + key;
}

/// Collects the result of reading one plan file. Only the first error is kept, so the functions
/// that read a part of the plan can continue with empty values and need not return errors.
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

/// Rules compare each node with each; this many take seconds.
constexpr std::size_t kMaxNodes = 5000;

/// Reads the members of one object of the plan; what no field asks for is unknown.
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

    /// The value of a key, of the type of `like`, and one of `words` if there are any. Invalid if
    /// it is not there.
    QVariant value(QLatin1StringView key, const QVariant &like, const QStringList &words = {},
                   Presence presence = Presence::Required)
    {
        const JsonNode *node = find(key, presence);
        if (node == nullptr)
            return {};
        switch (like.typeId()) {
        case QMetaType::Int:
            return numberOf(key, *node);
        case QMetaType::Bool:
            if (node->kind != JsonNode::Kind::Bool)
                refuse(key, *node, Text::tr("must be true or false"));
            return node->flag;
        case QMetaType::QStringList:
            return textsOf(key, words);
        default:
            if (!words.isEmpty() && !words.contains(textOf(key, *node)))
                refuse(key, *node,
                       Text::tr("\"%1\" is not valid; use %2").arg(node->text, listOf(words)));
            return textOf(key, *node);
        }
    }
    void setting(const Setting &setting, void *part, Presence presence)
    {
        const SettingMember &member = setting.of;
        const QVariant found = value(setting.key, member.read(part),
                                     member.words ? member.words() : QStringList(), presence);
        if (found.isValid())
            member.write(part, found);
    }
    void settings(auto &part)
    {
        const SettingMember &kind = settingsOf(part).front().of;
        for (const Setting &each : settingsOf(part)) {
            const bool isNeeded =
                each.presence == Presence::OfFirstKind && kind.read(&part) == kind.words().first();
            setting(each, &part, isNeeded ? Presence::Required : each.presence);
        }
    }

    void table(QLatin1StringView key, QList<HostEntry> &entries)
    {
        const JsonNode *node = find(key, Presence::Optional);
        if (node == nullptr)
            return;
        ObjectReader in(m_reader, *node, below(m_path, key));
        for (const JsonMember &entry : node->members)
            entries.append({entry.key, in.textOf(entry.key, entry.value)});
    }
    void object(QLatin1StringView key, auto &part, Presence presence = Presence::Required)
    {
        read(key, part, presence, [](auto &at, auto &of) { visitPart(at, of); });
    }
    void object(QLatin1StringView key, auto &part, auto fields)
    {
        read(key, part, Presence::Required, fields);
    }
    /// Objects by name, in the order of the file; one at least.
    template <typename Part>
    void named(QLatin1StringView key, QList<Part> &parts)
    {
        const JsonNode *node = find(key, Presence::Required);
        if (node == nullptr)
            return;
        const ObjectReader in(m_reader, *node, path(key));
        if (node->members.empty())
            refuse(key, *node, Text::tr("must contain at least one"));
        else
            parts.clear();
        static const QRegularExpression plain(u"\\A[A-Za-z0-9][A-Za-z0-9._-]{0,60}\\z"_s);
        for (const JsonMember &entry : node->members) {
            if (!plain.match(entry.key).hasMatch())
                refuse(key, *node,
                       Text::tr("use only letters, digits, - and _, not \"%1\"").arg(entry.key));
            ObjectReader of(m_reader, entry.value, below(path(key), entry.key));
            Part &part = parts.emplaceBack();
            part.name = entry.key;
            visitPart(of, part);
            part.unknown = of.unknown();
        }
    }
    template <typename Part>
    void list(QLatin1StringView key, QList<Part> &parts)
    {
        const std::vector<JsonNode> &nodes = items(key, Presence::Required);
        if (nodes.size() > kMaxNodes)
            refuse(key, nodes[kMaxNodes],
                   Text::tr("a cluster can have at most %1 nodes").arg(kMaxNodes));
        for (const JsonNode &node : nodes) {
            ObjectReader in(m_reader, node, below(path(key), QString::number(parts.size())));
            visitPart(in, parts.emplaceBack());
            parts.last().unknown = in.unknown();
        }
    }

    /// The members that no field has asked for.
    QJsonObject unknown() const
    {
        QJsonObject rest;
        for (const JsonMember &entry : m_object ? m_object->members : std::vector<JsonMember>())
            if (!m_known.contains(entry.key))
                rest.insert(entry.key, entry.value.toJsonValue());
        return rest;
    }

    void refuse(const QString &key, const JsonNode &node, const QString &reason)
    {
        m_reader.refuse(path(key), node.line, reason);
    }

private:
    QString path(const QString &key) const { return below(m_path, key); }

    static QString listOf(QStringList words)
    {
        const QString last = u'"' + words.takeLast() + u'"';
        return words.isEmpty() ? last : u'"' + words.join(u"\", \""_s) + u"\" or "_s + last;
    }

    const JsonNode *find(const QString &key, Presence presence)
    {
        m_known.insert(key);
        if (m_object == nullptr)
            return nullptr;
        const JsonMember *entry = m_object->member(key);
        if (entry == nullptr && presence == Presence::Required)
            m_reader.refuse(path(key), m_line, Text::tr("is missing"));
        return entry == nullptr ? nullptr : &entry->value;
    }
    QString textOf(const QString &key, const JsonNode &node)
    {
        if (node.kind != JsonNode::Kind::Text)
            refuse(key, node, Text::tr("must be text in quotes"));
        return node.text;
    }
    int numberOf(const QString &key, const JsonNode &node)
    {
        if (node.kind != JsonNode::Kind::Integer)
            refuse(key, node, Text::tr("must be a whole number"));
        else if (!std::in_range<int>(node.integer))
            refuse(key, node, Text::tr("is out of range"));
        return int(node.integer);
    }
    QStringList textsOf(const QString &key, const QStringList &words)
    {
        QStringList texts;
        for (const JsonNode &item : items(key, Presence::Optional)) {
            const QString at = below(key, QString::number(texts.size()));
            if (!words.isEmpty() && !words.contains(item.text))
                refuse(at, item, Text::tr("must be %1").arg(listOf(words)));
            texts.append(textOf(at, item));
        }
        return texts;
    }
    const std::vector<JsonNode> &items(const QString &key, Presence presence)
    {
        static const std::vector<JsonNode> none;
        const JsonNode *node = find(key, presence);
        if (node != nullptr && node->kind != JsonNode::Kind::Array)
            refuse(key, *node, Text::tr("must be a list [...]"));
        return node == nullptr ? none : node->items;
    }
    void read(QLatin1StringView key, auto &part, Presence presence, auto fields)
    {
        static const JsonNode empty = JsonNode::ofKind(JsonNode::Kind::Object);
        const JsonNode *node = find(key, presence);
        if (node == nullptr && presence != Presence::Required)
            return;
        ObjectReader in(m_reader, node == nullptr ? empty : *node, path(key));
        fields(in, part);
        part.unknown = in.unknown();
    }

    PlanReader &m_reader;
    QString m_path;
    const JsonNode *m_object;
    int m_line;
    QSet<QString> m_known;
};

/// Keys that stand twice would lose a value; keys of passwords must not be there at all. In
/// `hosts` the keys are names that the user chose, and validate() tells of double ones.
void checkKeys(PlanReader &reader, const JsonNode &node, const QString &path)
{
    QSet<QString> seen;
    for (const JsonMember &entry : node.members) {
        const QString at = below(path, entry.key);
        if (seen.contains(entry.key))
            reader.refuse(at, entry.line, Text::tr("duplicate key"));
        seen.insert(entry.key);
        if (entry.key.contains("password"_L1, Qt::CaseInsensitive))
            reader.refuse(
                at, entry.line,
                Text::tr(
                    "a plan cannot contain a password; use --secrets FILE or the environment"));
        if (at != "hosts"_L1)
            checkKeys(reader, entry.value, at);
    }
    for (std::size_t i = 0; i < node.items.size(); ++i)
        checkKeys(reader, node.items[i], below(path, QString::number(i)));
}

/// The version of the file.
int readFormat(ObjectReader &root, const JsonNode &tree)
{
    root.value("format"_L1, QString(), {u"das-setup-plan"_s});
    constexpr int kVersion = 2;
    const QVariant found = root.value("version"_L1, kVersion);
    const int version = found.isValid() ? found.toInt() : kVersion;
    if (version < 1 || version > kVersion)
        root.refuse(u"version"_s, tree.member(u"version")->value,
                    Text::tr("%1 is not supported; this program supports versions up to %2")
                        .arg(version)
                        .arg(kVersion));
    return version;
}

void readNamesOfVersion1(ObjectReader &names, ClusterPlan &plan)
{
    const QString server = plan.connection().name;
    for (const SharedDatabase &shared : sharedDatabases()) {
        Database &database = plan.databases.*shared.member;
        const Presence presence = shared.counts(plan) ? Presence::Required : Presence::Optional;
        if (shared.presence == Presence::Required || shared.holdsEvents)
            database.name = names.value(shared.key, QString(), {}, presence).toString();
        if (!database.name.isEmpty())
            database.connection = server;
    }
    plan.databases.local.connection = server;
}

/// Version 1 knew one server, called as its kind is, with a name for each database.
void readVersion1(ObjectReader &root, ClusterPlan &plan)
{
    const QLatin1StringView server = defaultDatabaseType().name;
    root.settings(plan);
    root.object(server, plan.connection(), [&plan, server](ObjectReader &in, auto &connection) {
        connection.name = server;
        for (const Setting &setting : settingsOf(connection).subspan(1)) { // behind the type
            if (setting.presence != Presence::IfSet)
                in.setting(setting, &connection, setting.presence);
        }
        in.object("databases"_L1, plan.databases,
                  [&plan](ObjectReader &names, auto &) { readNamesOfVersion1(names, plan); });
    });
    visitLaterParts(root, plan);
}

/// A database on a connection that is not there would lie on another server without a word.
void checkConnections(PlanReader &reader, const JsonNode &tree, const ClusterPlan &plan)
{
    const JsonMember *databases = tree.member(u"databases"_s);
    for (const JsonMember &purpose :
         databases ? databases->value.members : std::vector<JsonMember>()) {
        const JsonMember *named = purpose.value.member(u"connection"_s);
        QStringList known;
        for (const DatabaseConnection &connection : plan.connections)
            known.append(connection.name);
        if (named != nullptr && !named->value.text.isEmpty() && !known.contains(named->value.text))
            reader.refuse(u"databases/%1/connection"_s.arg(purpose.key), named->value.line,
                          Text::tr("\"%1\" is not valid; use %2")
                              .arg(named->value.text, known.join(u", "_s)));
    }
}

/// Texts that only one form of has a meaning to the products (facts: files, values).
void checkForms(PlanReader &reader, const JsonNode &tree)
{
    struct Form {
        QLatin1StringView part;
        QLatin1StringView key;
        bool (*fits)(const QString &value);
        QLatin1StringView example;
    };
    constexpr auto isPath = [](const QString &value) { return value.startsWith(u'/'); };
    constexpr std::array kForms{
        Form{"spark"_L1, "master"_L1, isExternalSpark, "spark://host:port"_L1},
        Form{"registry"_L1, "configPath"_L1, isPath, "/_system/config"_L1},
        Form{"eventStore"_L1, "znodeParent"_L1, isPath, "/hbase"_L1}};
    for (const Form &form : kForms) {
        const JsonMember *part = tree.member(QString(form.part));
        const JsonMember *value = part == nullptr ? nullptr : part->value.member(QString(form.key));
        if (value != nullptr && !form.fits(value->value.text))
            reader.refuse(below(form.part, form.key), value->value.line,
                          Text::tr("\"%1\" is not valid; use %2")
                              .arg(value->value.text, u'"' + form.example + u'"'));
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
    const int version = readFormat(root, *tree);
    ClusterPlan plan;
    root.object("eventStore"_L1, plan.eventStore); // which databases must be there depends on it
    if (version == 1)
        readVersion1(root, plan);
    else
        visitPart(root, plan);
    if (version > 1) {
        checkConnections(reader, *tree, plan);
        checkForms(reader, *tree);
    }
    plan.unknown = root.unknown();
    if (reader.error())
        return tl::unexpected(*reader.error());
    return plan;
}

} // namespace das
