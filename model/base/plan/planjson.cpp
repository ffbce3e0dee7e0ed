#include "base/plan/planjson.h"

#include "base/plan/closestword.h"
#include "base/plan/jsontree.h"
#include "base/plan/planmigration.h"
#include "base/plan/pooloptions.h"
#include "base/plan/settings.h"
#include "base/plan/zookeeper.h"
#include "base/support/log.h"
#include "base/support/text.h"

#include <QRegularExpression>
#include <QSet>

#include <array>
#include <optional>
#include <utility>

namespace das {

DAS_LOGGING_CATEGORY(lcPlan, "plan")

namespace {

QString childKeyPath(const QString &path, const QString &key)
{
    return path.isEmpty() ? key : path + u'/' + key;
}

/// Records the first error found while reading a plan file. After an error, reading continues with
/// empty values, so that the individual read functions need no error handling.
class ReadErrorRecorder {
public:
    explicit ReadErrorRecorder(QString file) : m_planFilePath(std::move(file)) {}

    /// Records an error at the key `path`, such as "nodes/0/ip", unless there is an error already.
    void recordError(const QString &path, int line, const QString &reason)
    {
        if (!m_firstError)
            m_firstError =
                Error{path.isEmpty() ? reason : path + u": "_s + reason, m_planFilePath, line};
    }
    /// Overwrites the recorded error with a more helpful one, for example when a missing key turns
    /// out to be misspelled.
    void replaceError(const QString &path, int line, const QString &reason)
    {
        m_firstError.reset();
        recordError(path, line, reason);
    }
    const std::optional<Error> &error() const { return m_firstError; }

private:
    QString m_planFilePath;
    std::optional<Error> m_firstError;
};

/// The maximum number of nodes in a plan. Some validation rules compare all pairs of nodes, which
/// already takes seconds at this size.
constexpr std::size_t kMaxNodesPerPlan = 5000;

/// Reads one JSON object of a plan file into the matching struct, such as a NodePlan. It is the
/// visitor that visitPlanSection() calls for each member of the struct.
class PlanSectionReader {
public:
    PlanSectionReader(ReadErrorRecorder &errorRecorder, const JsonNode &node, const QString &path)
        : m_errorRecorder(errorRecorder),
          m_objectKeyPath(node.keyPathInFile.isEmpty() ? path : node.keyPathInFile),
          m_object(node.kind == JsonNode::Kind::Object ? &node : nullptr),
          m_line(node.line)
    {
        if (m_object == nullptr)
            m_errorRecorder.recordError(m_objectKeyPath, m_line,
                                        Text::tr("must be a JSON object: {...}"));
    }

    /// Returns the value of `key`, or an invalid QVariant if the key is absent.
    ///
    /// Records an error if the value does not have the same type as `prototype`. If `allowedValues`
    /// is not empty, a value that it does not list is an error too.
    QVariant value(const QString &key, const QVariant &prototype,
                   const QStringList &allowedValues = {},
                   KeyPresence presence = KeyPresence::Required)
    {
        const JsonNode *node = findValue(key, presence);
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
        case QMetaType::QVariantMap:
            return readPoolOptions(key, *node);
        default:
            if (!allowedValues.isEmpty() && !allowedValues.contains(readText(key, *node)))
                recordKeyError(key, *node,
                               Text::tr("\"%1\" is not valid; use %2")
                                   .arg(node->text, formatAllowedValues(allowedValues)));
            return readText(key, *node);
        }
    }
    void readSetting(const Setting &setting, void *section, KeyPresence presence)
    {
        const SettingAccessor &accessor = setting.accessor;
        const JsonNode *node = findValue(setting.key, presence);
        if (node == nullptr && setting.defaultValue != nullptr)
            accessor.write(section, setting.defaultValue(section));
        if (node == nullptr ||
            (node->kind == JsonNode::Kind::Null && presence != KeyPresence::Required))
            return;
        const QVariant jsonValue =
            value(setting.key, accessor.read(section),
                  accessor.allowedValues ? accessor.allowedValues() : QStringList(), presence);
        if (const SettingForm &form = setting.form;
            form.kind == SettingForm::Kind::Text && !form.accepts(jsonValue))
            recordKeyError(setting.key, *node,
                           Text::tr("\"%1\" is not valid; use %2")
                               .arg(jsonValue.toString(),
                                    formatAllowedValues({QLatin1StringView(form.example)})));
        accessor.write(section, jsonValue);
    }
    void visitSettings(auto &section)
    {
        const SettingAccessor &typeSettingAccessor = settingDescriptions(section).front().accessor;
        for (const Setting &setting : settingDescriptions(section)) {
            const bool isRequiredByHBaseOrSvn =
                setting.presence == KeyPresence::RequiredForHBaseOrSvn &&
                typeSettingAccessor.read(&section) == typeSettingAccessor.allowedValues().first();
            readSetting(setting, &section,
                        isRequiredByHBaseOrSvn ? KeyPresence::Required : setting.presence);
        }
    }

    void visitHostEntries(QLatin1StringView key, QList<HostEntry> &entries)
    {
        const JsonNode *node = findValue(key, KeyPresence::Optional);
        if (node == nullptr)
            return;
        PlanSectionReader reader(m_errorRecorder, *node, childKeyPath(m_objectKeyPath, key));
        for (const JsonMember &jsonMember : node->members)
            entries.append({jsonMember.key, reader.readText(jsonMember.key, jsonMember.value)});
    }
    void visitObject(QLatin1StringView key, auto &section,
                     KeyPresence presence = KeyPresence::Required)
    {
        const JsonNode withoutKeys{.kind = JsonNode::Kind::Object, .members = {}, .line = m_line};
        if (const JsonNode *node = findValue(key, presence))
            readSection(*node, path(key), section);
        else if (presence != KeyPresence::Required)
            readSection(withoutKeys, path(key), section);
    }
    /// Reads a JSON object of named entries, such as "connections", into a list in file order.
    /// Records an error if the object is empty.
    template <typename Section>
    void visitNamedObjects(QLatin1StringView key, QList<Section> &sections)
    {
        const JsonNode *node = findValue(key, KeyPresence::Required);
        if (node == nullptr)
            return;
        const PlanSectionReader reader(m_errorRecorder, *node, path(key));
        if (node->members.empty())
            recordKeyError(key, *node, Text::tr("must contain at least one"));
        else
            sections.clear();
        static const QRegularExpression entryNamePattern(
            u"\\A[A-Za-z0-9][A-Za-z0-9._-]{0,60}\\z"_s);
        for (const JsonMember &jsonMember : node->members) {
            if (!entryNamePattern.match(jsonMember.key).hasMatch())
                recordKeyError(
                    key, *node,
                    Text::tr("use only letters, digits, - and _, not \"%1\"").arg(jsonMember.key));
            Section &section = sections.emplaceBack();
            section.name = jsonMember.key;
            readSection(jsonMember.value, childKeyPath(path(key), jsonMember.key), section);
        }
    }
    template <typename Section>
    void visitList(QLatin1StringView key, QList<Section> &sections)
    {
        const std::vector<JsonNode> &nodes = items(key, KeyPresence::Required);
        if (nodes.size() > kMaxNodesPerPlan)
            recordKeyError(key, nodes[kMaxNodesPerPlan],
                           Text::tr("a cluster can have at most %1 nodes").arg(kMaxNodesPerPlan));
        for (const JsonNode &node : nodes) {
            const QString itemPath = childKeyPath(path(key), QString::number(sections.size()));
            readSection(node, itemPath, sections.emplaceBack());
        }
    }

    /// Returns the members of the JSON object that are not known plan settings.
    ///
    /// An unknown key may be a misspelling of a required key that was reported as missing. In that
    /// case, the recorded error is replaced with "unknown key. Did you mean ...?".
    QJsonObject unknownKeys()
    {
        QJsonObject unreadMembers;
        for (const JsonMember &jsonMember :
             m_object ? m_object->members : std::vector<JsonMember>()) {
            if (m_recognizedKeys.contains(jsonMember.key))
                continue;
            unreadMembers.insert(jsonMember.key, jsonMember.value.toJsonValue());
            if (!closestWord(jsonMember.key, {m_missingKey}).isEmpty())
                m_errorRecorder.replaceError(
                    path(jsonMember.key), jsonMember.line,
                    Text::tr("unknown key. Did you mean \"%1\"?").arg(m_missingKey));
        }
        return unreadMembers;
    }

    void recordKeyError(const QString &key, const JsonNode &node, const QString &reason)
    {
        m_errorRecorder.recordError(path(key), node.line, reason);
    }

private:
    QString path(const QString &key) const { return childKeyPath(m_objectKeyPath, key); }

    static QString formatAllowedValues(QStringList allowedValues)
    {
        const QString lastQuotedValue = u'"' + allowedValues.takeLast() + u'"';
        if (allowedValues.isEmpty())
            return lastQuotedValue;
        //: %1 is one or more allowed values, and %2 is the last one.
        return Text::tr("%1 or %2")
            .arg(u'"' + allowedValues.join(u"\", \""_s) + u'"', lastQuotedValue);
    }

    const JsonNode *findValue(const QString &key, KeyPresence presence)
    {
        m_recognizedKeys.insert(key);
        if (m_object == nullptr)
            return nullptr;
        const JsonMember *jsonMember = m_object->member(key);
        if (jsonMember == nullptr && presence == KeyPresence::Required &&
            !m_errorRecorder.error()) {
            m_errorRecorder.recordError(path(key), m_line, Text::tr("is missing"));
            m_missingKey = key;
        }
        return jsonMember == nullptr ? nullptr : &jsonMember->value;
    }
    QString readText(const QString &key, const JsonNode &node)
    {
        if (node.kind != JsonNode::Kind::Text)
            recordKeyError(key, node, Text::tr("must be text in quotes"));
        else if (node.text.size() > kMaxPlanTextLength)
            recordKeyError(key, node,
                           Text::tr("has more than %L1 characters").arg(kMaxPlanTextLength));
        return node.text;
    }
    int readNumber(const QString &key, const JsonNode &node)
    {
        if (node.kind != JsonNode::Kind::Integer)
            recordKeyError(key, node, Text::tr("must be a whole number"));
        else if (!std::in_range<int>(node.integerValue))
            recordKeyError(key, node, Text::tr("is out of range"));
        return int(node.integerValue);
    }
    QStringList readTextList(const QString &key, const QStringList &allowedValues)
    {
        QStringList texts;
        for (const JsonNode &item : items(key, KeyPresence::Optional)) {
            const QString keyPath = childKeyPath(key, QString::number(texts.size()));
            if (!allowedValues.isEmpty() && !allowedValues.contains(item.text))
                recordKeyError(keyPath, item,
                               Text::tr("must be %1").arg(formatAllowedValues(allowedValues)));
            texts.append(readText(keyPath, item));
        }
        return texts;
    }
    QVariant readPoolOption(const JsonMember &member)
    {
        const QVariant option = value(member.key, poolOptionPrototypes()[member.key]);
        if (const QString problem = findPoolOptionProblem(member.key, option); !problem.isEmpty())
            recordKeyError(member.key, member.value, problem);
        return option;
    }
    /// Refuses an unknown name, because the server would silently ignore it.
    QVariantMap readPoolOptions(const QString &key, const JsonNode &node)
    {
        PlanSectionReader reader(m_errorRecorder, node, path(key));
        const QVariantMap &prototypes = poolOptionPrototypes();
        QVariantMap options;
        for (const JsonMember &member : node.members) {
            const QString &name = member.key;
            if (prototypes.contains(name))
                options.insert(name, reader.readPoolOption(member));
            else if (const QString meant = closestWord(name, prototypes.keys()); !meant.isEmpty())
                reader.recordKeyError(name, member.value,
                                      Text::tr("unknown key. Did you mean \"%1\"?").arg(meant));
            else
                reader.recordKeyError(name, member.value,
                                      Text::tr("\"%1\" is not valid; use %2")
                                          .arg(name, formatAllowedValues(prototypes.keys())));
        }
        return options;
    }
    const std::vector<JsonNode> &items(const QString &key, KeyPresence presence)
    {
        static const std::vector<JsonNode> emptyArray;
        const JsonNode *node = findValue(key, presence);
        if (node != nullptr && node->kind != JsonNode::Kind::Array)
            recordKeyError(key, *node, Text::tr("must be a list [...]"));
        return node == nullptr ? emptyArray : node->items;
    }
    void readSection(const JsonNode &node, const QString &keyPath, auto &section)
    {
        PlanSectionReader reader(m_errorRecorder, node, keyPath);
        visitPlanSection(reader, section);
        section.unknownKeys = reader.unknownKeys();
    }

    ReadErrorRecorder &m_errorRecorder;
    QString m_objectKeyPath;
    const JsonNode *m_object;
    int m_line;
    QSet<QString> m_recognizedKeys;
    QString m_missingKey; ///< The missing required key that caused the recorded error, if any.
};

/// Recursively checks the keys of a JSON tree, and records an error for a duplicate key or a key
/// that contains "password". Skips the "hosts" object, because its keys are arbitrary host names.
void rejectDuplicateAndPasswordKeys(ReadErrorRecorder &errorRecorder, const JsonNode &node,
                                    const QString &path)
{
    QSet<QString> seenKeys;
    for (const JsonMember &jsonMember : node.members) {
        const QString keyPath = childKeyPath(path, jsonMember.key);
        if (seenKeys.contains(jsonMember.key))
            errorRecorder.recordError(keyPath, jsonMember.line, Text::tr("duplicate key"));
        seenKeys.insert(jsonMember.key);
        if (jsonMember.key.contains("password"_L1, Qt::CaseInsensitive))
            errorRecorder.recordError(
                keyPath, jsonMember.line,
                Text::tr("a plan cannot contain a password; remove it, and enter it in the window, "
                         "or use --secrets FILE or the environment"));
        if (keyPath != "hosts"_L1)
            rejectDuplicateAndPasswordKeys(errorRecorder, jsonMember.value, keyPath);
    }
    for (std::size_t i = 0; i < node.items.size(); ++i)
        rejectDuplicateAndPasswordKeys(errorRecorder, node.items[i],
                                       childKeyPath(path, QString::number(i)));
}

/// Checks the "format" and "version" keys and returns the format version of the plan file.
int readFormatVersion(PlanSectionReader &root, const JsonNode &tree)
{
    root.value("format"_L1, QString(), {u"das-setup-plan"_s});
    const QVariant jsonValue = root.value("version"_L1, kPlanFormatVersion);
    const int version = jsonValue.isValid() ? jsonValue.toInt() : kPlanFormatVersion;
    if (version < 1 || version > kPlanFormatVersion)
        root.recordKeyError(u"version"_s, tree.member(u"version")->value,
                            Text::tr("%1 is not supported; this program supports versions up to %2")
                                .arg(version)
                                .arg(kPlanFormatVersion));
    return version;
}

/// Records an error if a database names a connection that does not exist. Without this check, the
/// database would silently use the plan's first connection.
void checkConnectionReferences(ReadErrorRecorder &errorRecorder, const JsonNode &tree,
                               const ClusterPlan &plan)
{
    const JsonMember *databases = tree.member(u"databases"_s);
    for (const JsonMember &databaseMember :
         databases ? databases->value.members : std::vector<JsonMember>()) {
        const JsonMember *connectionMember = databaseMember.value.member(u"connection"_s);
        QStringList connectionNames;
        for (const DatabaseConnection &connection : plan.connections)
            connectionNames.append(connection.name);
        if (connectionMember != nullptr && !connectionMember->value.text.isEmpty() &&
            !connectionNames.contains(connectionMember->value.text))
            errorRecorder.recordError(
                u"databases/%1/connection"_s.arg(databaseMember.key), connectionMember->value.line,
                Text::tr("\"%1\" is not valid; use %2")
                    .arg(connectionMember->value.text, connectionNames.join(u", "_s)));
    }
}

/// Users add a node by copying the entry of an imported one. The copy was not imported, so it must
/// not start from the other node's files.
void forgetRepeatedOrigins(QList<NodePlan> &nodes)
{
    QSet<std::pair<QString, QString>> origins;
    for (const NodePlan &node : std::as_const(nodes)) {
        if (node.importedFrom == node.home)
            origins.insert({node.importedFrom, node.localFolder});
    }
    for (NodePlan &node : nodes) {
        const std::pair origin(node.importedFrom, node.localFolder);
        if (origins.contains(origin) && node.importedFrom != node.home)
            node.importedFrom.clear();
        origins.insert(origin);
    }
}

/// Accepts a quorum that ends in a znode, unless the plan names another one. In the file of an
/// imported node, such a path is a prefix of HBase's znode, so it is left to the rules.
void acceptZnodeInQuorum(ClusterPlan &plan)
{
    EventStorePlan &store = plan.eventStore;
    EventStorePlan separated = store;
    separateZnodeFromQuorum(separated);
    if ((store.znodeParent == kDefaultZnodeParent || store.znodeParent == separated.znodeParent) &&
        std::ranges::none_of(plan.nodes, &NodePlan::wasImported))
        store = separated;
}

} // namespace

Result<ClusterPlan> planFromJson(const QByteArray &json, const QString &file, PlanOrigin origin)
{
    Result<JsonNode> tree = parseJson(json, file);
    if (!tree)
        return std::unexpected(tree.error());
    ReadErrorRecorder errorRecorder(file);
    rejectDuplicateAndPasswordKeys(errorRecorder, *tree, {});
    PlanSectionReader root(errorRecorder, *tree, {});
    migratePlan(*tree, readFormatVersion(root, *tree), origin);
    ClusterPlan plan;
    visitPlanSection(root, plan);
    checkConnectionReferences(errorRecorder, *tree, plan);
    forgetRepeatedOrigins(plan.nodes);
    acceptZnodeInQuorum(plan);
    plan.unknownKeys = root.unknownKeys();
    if (errorRecorder.error())
        return std::unexpected(*errorRecorder.error());
    qCDebug(lcPlan) << "read" << file << "for" << plan.product << "with" << plan.nodes.size()
                    << "nodes";
    return plan;
}

} // namespace das
