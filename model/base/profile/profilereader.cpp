#include "base/profile/profilereader.h"

#include "base/document/xmlpath.h"
#include "base/plan/databases.h"
#include "base/profile/strictxmlreader.h"
#include "base/profile/templatevariables.h"

#include <QDir>
#include <QSet>

#include <algorithm>
#include <array>

namespace das {

namespace {

constexpr std::array kDocumentKindKeywords{
    Keyword{DocumentKind::Xml, "xml"_L1}, Keyword{DocumentKind::Properties, "properties"_L1},
    Keyword{DocumentKind::Shell, "shell"_L1}, Keyword{DocumentKind::Json, "json"_L1}};
constexpr std::array kEditVerbKeywords{
    Keyword{EditVerb::Set, "set"_L1}, Keyword{EditVerb::Uncomment, "uncomment"_L1},
    Keyword{EditVerb::Ensure, "ensure"_L1}, Keyword{EditVerb::SetChildren, "set-children"_L1},
    Keyword{EditVerb::JavaOption, "java-option"_L1}};
constexpr std::array kRestartNeedKeywords{Keyword{RestartNeed::None, "none"_L1},
                                          Keyword{RestartNeed::AllServersTogether, "together"_L1}};

constexpr std::array kEditSubjectKeywords{
    Keyword{EditSubject::Key, "key"_L1}, Keyword{EditSubject::AdminPassword, "admin-password"_L1},
    Keyword{EditSubject::PlannedPoolSetting, "planned-pool-setting"_L1}};

constexpr std::array kFeatureKeywords{
    Keyword{Feature::Clustering, "clustering"_L1}, Keyword{Feature::HaMode, "ha-mode"_L1},
    Keyword{Feature::RecordStore, "record-store"_L1}, Keyword{Feature::Spark, "spark"_L1},
    Keyword{Feature::Synchronizer, "synchronizer"_L1}};

/// The optional XML attributes that every rule accepts, whether it edits or only reads a setting.
const QStringList kOptionalRuleAttributeNames{u"secret"_s,  u"default"_s, u"trimmed"_s,
                                              u"stock"_s,   u"issue"_s,   u"what"_s,
                                              u"feature"_s, u"part-of"_s};

/// Maps the boolean attributes of <traits> to the members of ProductTraits.
constexpr std::array kBooleanTraitAttributes{
    Keyword{&ProductTraits::hasAnalyticsFileSystem, "analytics-file-system"_L1},
    Keyword{&ProductTraits::hasWriteOptimizedStore, "write-optimized-store"_L1},
    Keyword{&ProductTraits::hasDashboardNodeLauncherOption, "dashboard-option"_L1},
    Keyword{&ProductTraits::hasMachineLearner, "machine-learner"_L1},
    Keyword{&ProductTraits::startupWaitsForPeers, "task-server-count"_L1},
    Keyword{&ProductTraits::hasMySqlStrictModeScript, "mysql57-script"_L1},
    Keyword{&ProductTraits::readsHazelcastXml, "hazelcast-xml"_L1},
    Keyword{&ProductTraits::portOffsetShiftsHaPorts, "ha-ports-follow-offset"_L1},
    Keyword{&ProductTraits::supportsHaPersistence, "ha-persistence"_L1}};
/// Maps the text attributes of <traits> to the members of ProductTraits.
constexpr std::array kTextTraitAttributes{
    Keyword{&ProductTraits::heapSize, "heap-size"_L1},
    Keyword{&ProductTraits::embeddedSparkMasterValue, "spark-master"_L1},
    Keyword{&ProductTraits::singleNodeModeName, "single-mode"_L1},
    Keyword{&ProductTraits::userStoreDatasourceName, "user-data-source"_L1},
    Keyword{&ProductTraits::registryDatasourceName, "registry-data-source"_L1}};

std::optional<QString> optionalAttribute(const QDomElement &element, const QString &name)
{
    return element.hasAttribute(name) ? std::optional(element.attribute(name)) : std::nullopt;
}

/// The state that is kept while a profile and the XML files that it includes are being parsed.
struct ProfileParseState {
    const IncludedFileReader &readIncludedFile;
    ProductProfile profile = {};
    /// The IDs of the rules that have been parsed so far, for detecting duplicates.
    QSet<QString> seenRuleIds = {};
    /// The names of the included files that are being parsed, for detecting circular includes.
    QStringList includeStack = {};
};

/// Parses one XML file, either a profile or a file that it includes, into a ProductProfile.
class ProfileFileReader {
public:
    ProfileFileReader(ProfileParseState &state, const QByteArray &bytes, const QString &file,
                      QLatin1StringView rootName)
        : m_sharedParseState(state),
          m_profile(state.profile),
          m_xml(bytes, file, rootName)
    {
    }

    Result<> read()
    {
        const QDomElement root = m_xml.root();
        if (root.tagName() == "profile"_L1)
            readProfileAttributes(root);
        else
            m_xml.checkAttributes(root, {});
        for (const QDomElement &element : m_xml.children(root))
            readTopLevelElement(element);
        return m_xml.result();
    }

private:
    /// Returns `text` with the ${product.*} placeholders replaced by the profile's paths.
    QString withPathPlaceholdersFilled(QString text) const
    {
        return text.replace(u"${product.statisticsFile}"_s, statisticsDatasourceFile(m_profile.id))
            .replace(u"${product.configuration}"_s, m_profile.configuration)
            .replace(u"${product.launcher}"_s, m_profile.launcher)
            .replace(u"${product.repository}"_s,
                     QDir::cleanPath(m_profile.launcher + u"/../../repository"_s))
            .replace(u"${product.driverFolder}"_s, m_profile.driverFolder)
            .replace(u"${product.bundleFolder}"_s, m_profile.osgiBundleFolder);
    }

    void readProfileAttributes(const QDomElement &root)
    {
        m_xml.checkAttributes(root, {u"id"_s, u"title"_s, u"version-line"_s, u"kernels"_s,
                                     u"configuration"_s, u"launcher"_s, u"driver-folder"_s,
                                     u"bundle-folder"_s, u"patterns"_s});
        m_profile.id = root.attribute(u"id"_s);
        m_profile.title = root.attribute(u"title"_s);
        m_profile.versionLine = root.attribute(u"version-line"_s);
        m_profile.carbonKernelVersions = root.attribute(u"kernels"_s).split(u' ');
        m_profile.configuration = root.attribute(u"configuration"_s);
        m_profile.launcher = root.attribute(u"launcher"_s);
        m_profile.driverFolder = root.attribute(u"driver-folder"_s);
        m_profile.osgiBundleFolder = root.attribute(u"bundle-folder"_s);
        for (const QString &name : root.attribute(u"patterns"_s).split(u' ', Qt::SkipEmptyParts)) {
            const std::optional<Pattern> pattern = patternFromKeyword(name);
            if (!pattern)
                return m_xml.recordError(root, u"there is no pattern \"%1\""_s.arg(name));
            m_profile.patterns.append(*pattern);
        }
    }

    void readTopLevelElement(const QDomElement &element)
    {
        const QString name = element.tagName();
        if (name == "file"_L1)
            return readFile(element);
        if (name == "traits"_L1)
            readTraits(element);
        else if (name == "use"_L1)
            readIncludeElement(element);
        else if (name == "port"_L1)
            readPort(element);
        else if (name == "copy"_L1)
            readCopyRule(element);
        else if (name == "read"_L1)
            readImportedSetting(element);
        else
            m_xml.recordError(element, u"unknown element <%1>"_s.arg(name));
        m_xml.checkElementIsEmpty(element);
    }

    void readTraits(const QDomElement &element)
    {
        QStringList requiredAttributes{u"port-offset"_s, u"node-id-files"_s};
        for (const auto &trait : kBooleanTraitAttributes)
            requiredAttributes.append(trait.word);
        for (const auto &trait : kTextTraitAttributes)
            requiredAttributes.append(trait.word);
        m_xml.checkAttributes(element, requiredAttributes,
                              {u"needs-java8"_s, u"spark-local-ip"_s, u"locates-sign-ins"_s,
                               u"executors-need-same-key"_s, u"spark-loads-filters"_s});
        ProductTraits &traits = m_profile.traits;
        traits.portOffset = m_xml.readIntAttribute(element, u"port-offset"_s);
        traits.indexNodeIdPaths =
            element.attribute(u"node-id-files"_s).split(u' ', Qt::SkipEmptyParts);
        traits.needsJava8 = m_xml.readBoolAttribute(element, u"needs-java8"_s);
        traits.locatesSignIns = m_xml.readBoolAttribute(element, u"locates-sign-ins"_s);
        traits.executorsNeedSameKey =
            m_xml.readBoolAttribute(element, u"executors-need-same-key"_s);
        traits.readsSparkLocalIp = m_xml.readBoolAttribute(element, u"spark-local-ip"_s, true);
        traits.sparkLoadsFilters = m_xml.readBoolAttribute(element, u"spark-loads-filters"_s, true);
        for (const auto &trait : kBooleanTraitAttributes)
            traits.*trait.value = m_xml.readBoolAttribute(element, trait.word);
        for (const auto &trait : kTextTraitAttributes)
            traits.*trait.value = element.attribute(trait.word);
    }

    void readIncludeElement(const QDomElement &element)
    {
        m_xml.checkAttributes(element, {u"part"_s});
        if (!m_xml.result())
            return;
        const QString name = element.attribute(u"part"_s);
        if (m_sharedParseState.includeStack.contains(name))
            return m_xml.recordError(element, u"the part %1 is used in itself"_s.arg(name));
        const Result<QByteArray> bytes = m_sharedParseState.readIncludedFile(name);
        if (!bytes)
            return m_xml.recordError(element, bytes.error().message);
        m_sharedParseState.includeStack.append(name);
        ProfileFileReader includedFileParser(m_sharedParseState, *bytes,
                                             u"parts/%1.xml"_s.arg(name), "part"_L1);
        if (const Result<> readResult = includedFileParser.read(); !readResult)
            m_xml.recordError(readResult.error());
        m_sharedParseState.includeStack.removeLast();
    }

    void readPort(const QDomElement &element)
    {
        m_xml.checkAttributes(
            element, {u"id"_s, u"number"_s, u"users"_s, u"what"_s},
            {u"when"_s, u"offset-when"_s, u"movable"_s, u"group"_s, u"encrypted"_s});
        const QStringList validPeerKinds{u"cluster"_s, u"clients"_s,     u"people"_s, u"local"_s,
                                         u"closed"_s,  u"unprotected"_s, u"none"_s};
        if (!validPeerKinds.contains(element.attribute(u"users"_s)))
            m_xml.recordError(element,
                              u"users must be one of %1"_s.arg(validPeerKinds.join(u", "_s)));
        m_profile.ports.append({.id = element.attribute(u"id"_s),
                                .number = m_xml.readIntAttribute(element, u"number"_s),
                                .condition = readCondition(element, u"when"_s),
                                .portOffsetCondition = readCondition(element, u"offset-when"_s),
                                .peerKind = element.attribute(u"users"_s),
                                .description = element.attribute(u"what"_s),
                                .isMovable = m_xml.readBoolAttribute(element, u"movable"_s),
                                .group = element.attribute(u"group"_s),
                                .isEncrypted = m_xml.readBoolAttribute(element, u"encrypted"_s)});
    }

    void readCopyRule(const QDomElement &element)
    {
        m_xml.checkAttributes(element, {u"id"_s, u"for-each"_s, u"to"_s, u"why"_s});
        m_profile.copyRules.append(
            {.id = readUniqueId(element),
             .forEachListName = readForEachListName(element),
             .destinationFolder = withPathPlaceholdersFilled(element.attribute(u"to"_s)),
             .reason = element.attribute(u"why"_s)});
    }

    /// Parses the XML attributes that edit rules and read-only rules have in common.
    EditRule readCommonRuleAttributes(const QDomElement &element)
    {
        EditRule setting;
        setting.op.id = readUniqueId(element);
        setting.op.location = element.attribute(u"at"_s);
        setting.op.secret = m_xml.readBoolAttribute(element, u"secret"_s);
        setting.op.defaultValue = optionalAttribute(element, u"default"_s);
        setting.ignoresSurroundingWhitespace = m_xml.readBoolAttribute(element, u"trimmed"_s);
        setting.originalValuePattern = optionalAttribute(element, u"stock"_s);
        setting.issueId = element.attribute(u"issue"_s);
        setting.feature = readKeyword(element, u"feature"_s, kFeatureKeywords);
        setting.parentId = element.attribute(u"part-of"_s);
        setting.displayName = element.attribute(u"what"_s);
        return setting;
    }

    /// Parses a <read> element, which describes a setting that DAS Setup reads but never changes.
    void readImportedSetting(const QDomElement &element)
    {
        m_xml.checkAttributes(element, {u"id"_s, u"file"_s, u"at"_s},
                              kOptionalRuleAttributeNames + QStringList{u"optional"_s});
        const QString file = element.attribute(u"file"_s);
        EditRule setting = readCommonRuleAttributes(element);
        setting.path = m_profile.configuration + u'/' + file;
        setting.isOptional = m_xml.readBoolAttribute(element, u"optional"_s);
        if (file == "${product.launcher}"_L1) { // Settings in the start script are Java options.
            setting.path = m_profile.launcher;
            setting.kind = DocumentKind::Shell;
            setting.op.verb = EditVerb::JavaOption;
        } else if (file.endsWith(".properties"_L1)) {
            setting.kind = DocumentKind::Properties;
        }
        checkXmlPathSyntax(element, setting);
        m_profile.settingRules.append(setting);
    }

    void readFile(const QDomElement &element)
    {
        m_xml.checkAttributes(element, {u"path"_s, u"kind"_s},
                              {u"when"_s, u"optional"_s, u"create"_s});
        const DocumentKind kind = readKeyword(element, u"kind"_s, kDocumentKindKeywords);
        FileEditRules file{withPathPlaceholdersFilled(element.attribute(u"path"_s)), kind,
                           readCondition(element, u"when"_s),
                           m_xml.readBoolAttribute(element, u"optional"_s)};
        file.isCreatedIfMissing = m_xml.readBoolAttribute(element, u"create"_s);
        file.optional = file.optional || file.isCreatedIfMissing;
        for (const QDomElement &edit : m_xml.children(element))
            readEditRule(edit, file);
        m_profile.files.append(file);
    }

    void readEditRule(const QDomElement &element, FileEditRules &file)
    {
        const auto *verbKeyword =
            std::ranges::find(kEditVerbKeywords, element.tagName(), &Keyword<EditVerb>::word);
        if (verbKeyword == kEditVerbKeywords.end())
            return m_xml.recordError(element, u"there is no edit <%1>"_s.arg(element.tagName()));
        const EditVerb verb = verbKeyword->value;
        const bool takesXmlFragment = verb == EditVerb::Ensure || verb == EditVerb::SetChildren;
        QStringList requiredAttributes{u"id"_s, u"at"_s, u"why"_s};
        if (!takesXmlFragment)
            requiredAttributes.append(u"value"_s);
        m_xml.checkAttributes(element, requiredAttributes,
                              kOptionalRuleAttributeNames +
                                  QStringList{u"after"_s, u"when"_s, u"for-each"_s, u"once"_s,
                                              u"restart"_s, u"subject"_s, u"unset"_s, u"setting"_s,
                                              u"label"_s, u"risk"_s});
        EditRule edit = readCommonRuleAttributes(element);
        edit.op.verb = verb;
        edit.op.value = takesXmlFragment ? m_xml.readCdata(element) : element.attribute(u"value"_s);
        edit.op.precedingSiblingPath = element.attribute(u"after"_s);
        edit.op.insertsOnlyIfMissing = m_xml.readBoolAttribute(element, u"once"_s);
        edit.op.reason = element.attribute(u"why"_s);
        if (element.hasAttribute(u"restart"_s))
            edit.op.restartNeed = readKeyword(element, u"restart"_s, kRestartNeedKeywords);
        edit.settingName = element.attribute(u"setting"_s);
        edit.settingLabel = element.attribute(u"label"_s);
        edit.risk = element.attribute(u"risk"_s);
        edit.op.subject = readKeyword(element, u"subject"_s, kEditSubjectKeywords);
        edit.op.unsetValue = optionalAttribute(element, u"unset"_s);
        if (edit.op.unsetValue)
            edit.op.unsetValue->replace(u"${product.heapSize}"_s, m_profile.traits.heapSize);
        edit.path = file.path;
        edit.kind = file.kind;
        edit.isOptional = file.optional;
        edit.condition = readCondition(element, u"when"_s);
        edit.forEachListName = readForEachListName(element);
        if (!takesXmlFragment)
            m_xml.checkElementIsEmpty(element);
        checkPlaceholders(element, edit);
        checkXmlPathSyntax(element, edit);
        file.edits.append(edit);
        m_profile.settingRules.emplaceBack(edit).condition.append(u' ' + file.condition);
    }

    /// Returns the value of `keywords` that `attribute` names, or the enum's first value if the
    /// attribute is missing. Records an error for an unknown keyword.
    template <typename Enum, std::size_t Count>
    Enum readKeyword(const QDomElement &element, const QString &attribute,
                     const std::array<Keyword<Enum>, Count> &keywords)
    {
        const QString name = element.attribute(attribute);
        const auto *keyword = std::ranges::find(keywords, name, &Keyword<Enum>::word);
        if (keyword != keywords.end())
            return keyword->value;
        if (element.hasAttribute(attribute))
            m_xml.recordError(element, u"there is no %1 \"%2\""_s.arg(attribute, name));
        return {};
    }

    /// Returns the attribute "id", and records an error if the profile or an included file has
    /// already used it. Previews and tests identify the profile's rules by this ID.
    QString readUniqueId(const QDomElement &element)
    {
        QString id = element.attribute(u"id"_s);
        if (m_sharedParseState.seenRuleIds.contains(id))
            m_xml.recordError(element, u"the id \"%1\" is used twice"_s.arg(id));
        m_sharedParseState.seenRuleIds.insert(id);
        return id;
    }

    /// Returns a condition attribute, such as when="sync.isSvn". Records an error if the condition
    /// names an unknown boolean template variable.
    QString readCondition(const QDomElement &element, const QString &attribute)
    {
        QString condition = element.attribute(attribute);
        for (const QString &conditionTerm : condition.split(u' ', Qt::SkipEmptyParts)) {
            const QString name =
                conditionTerm.startsWith(u'!') ? conditionTerm.mid(1) : conditionTerm;
            if (!exampleTemplateVariables().flags.contains(name))
                m_xml.recordError(element, u"there is no flag fact \"%1\""_s.arg(name));
        }
        return condition;
    }

    /// Returns the attribute "for-each". Records an error if it names no list in
    /// TemplateVariables::lists.
    QString readForEachListName(const QDomElement &element)
    {
        QString name = element.attribute(u"for-each"_s);
        if (element.hasAttribute(u"for-each"_s) && !exampleTemplateVariables().lists.contains(name))
            m_xml.recordError(element, u"there is no list fact \"%1\""_s.arg(name));
        return name;
    }

    void checkXmlPathSyntax(const QDomElement &element, const EditRule &edit)
    {
        if (edit.kind != DocumentKind::Xml)
            return;
        for (const QString &path : {edit.op.location, edit.op.precedingSiblingPath}) {
            const Result<XmlPath> parsedPath =
                parseXmlPath(QString(path).replace(u"${item.name}"_s, u"name"_s));
            if (!path.isEmpty() && !parsedPath)
                m_xml.recordError(element, parsedPath.error().message);
        }
    }

    void checkPlaceholders(const QDomElement &element, const EditRule &edit)
    {
        const TemplateVariables &exampleVariables = exampleTemplateVariables();
        const QString textWithPlaceholders =
            edit.op.location + edit.op.value + edit.op.precedingSiblingPath;
        for (const QString &name : placeholdersIn(textWithPlaceholders)) {
            if (!exampleVariables.texts.contains(name) &&
                !exampleVariables.lists.value(edit.forEachListName).value(0).contains(name))
                m_xml.recordError(element, u"there is no fact \"%1\""_s.arg(name));
        }
    }

    ProfileParseState &m_sharedParseState;
    ProductProfile &m_profile;
    StrictXmlReader m_xml;
};

} // namespace

Result<ProductProfile> readProfile(const QByteArray &bytes, const QString &file,
                                   const IncludedFileReader &readIncludedFile)
{
    ProfileParseState state{readIncludedFile};
    return ProfileFileReader(state, bytes, file, "profile"_L1).read().transform([&state] {
        return state.profile;
    });
}

} // namespace das
