#include "operate/import/importedhome.h"

#include "base/document/propertiesedit.h"
#include "base/plan/databases.h"
#include "setup/change/baseline.h"

#include <QDir>
#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Follows the XML path of `editRule` from the root, and adds the outermost element that occurs
/// more than once to `home.duplicateElements`.
void findDuplicateElements(PackFiles &files, const EditRule &editRule, ImportedInstallation &home)
{
    const XmlPath path = parseXmlPath(editRule.op.location).value_or(XmlPath());
    const ConfigElement documentRoot{&files.document(editRule.path, editRule.kind)};
    for (qsizetype depth = 2; depth <= path.steps.size(); ++depth) {
        const QString xmlPathPrefix = XmlPath{path.steps.first(depth), {}}.text();
        const QList<ConfigElement> matchingElements = documentRoot.findAll(xmlPathPrefix);
        if (matchingElements.size() < 2)
            continue;
        const XmlStep &step = path.steps[depth - 1];
        const FileLocation effectiveElementLocation = documentRoot.value(xmlPathPrefix).place;
        const FileLocation ignoredElementLocation =
            (effectiveElementLocation == matchingElements.first().place()
                 ? matchingElements.last()
                 : matchingElements.first())
                .place();
        home.duplicateElements.append(
            {{step.predicates.isEmpty() ? step.name : step.predicates.first().value,
              ignoredElementLocation},
             effectiveElementLocation.line});
        return;
    }
}

/// Finds lines of Spark's configuration in which the space between a key and its value is missing,
/// and adds them to `home.sparkKeysWithoutSeparator`.
void findSparkKeysWithoutSeparator(PackFiles &files, const EditRule &editRule,
                                   ImportedInstallation &home)
{
    const ConfigDocument &file = files.document(editRule.path, editRule.kind);
    const QString &key = editRule.op.location;
    for (const Property &property : parseProperties(file.source)) {
        if (property.key.size() > key.size() && property.key.startsWith(key) &&
            property.key[key.size()] != u'.')
            home.sparkKeysWithoutSeparator.append(
                {key, {file.file, file.lines.lineAt(property.begin)}});
    }
}

} // namespace

QString ImportedInstallation::origin() const
{
    if (sentFiles != nullptr)
        return sentFiles->location();
    static const QRegularExpression location(uR"(\A[\w.-]+:/[^\n]*\z)"_s);
    if (const QString text = QString::fromUtf8(bytesOrEmpty(*pack, kCopyOriginFileName)).trimmed();
        text.contains(location))
        return QDir::cleanPath(text);
    const NodePlan stored = storedPlan ? storedPlan->nodes[storedNodeIndex] : NodePlan();
    const bool isCopy = stored.home.startsWith(u'/') && QFileInfo(stored.home) != QFileInfo(path);
    return isCopy ? stored.ip + u':' + stored.home : path;
}

bool ImportedInstallation::isSettingUnused(const EditRule &rule) const
{
    if (const auto parent = values.constFind(rule.parentId); parent != values.cend())
        return !parent->exists;
    switch (rule.feature) {
    case Feature::Synchronizer:
        return settingValue(u"sync.enabled"_s).text != "true"_L1;
    case Feature::RecordStore:
        return !settingValue(rule.op.id).exists;
    case Feature::HaMode:
        return !isHaWorker;
    case Feature::Spark: // Only analyzers use these settings (facts: spark, settings).
        return !roles.testFlag(Role::Analyzer);
    case Feature::Clustering: // These settings describe the node even while clustering is off.
    case Feature::None:
        break;
    }
    // A Java option overrides the port offset in the configuration file.
    return rule.op.id == "server.offset"_L1 && names.launcherSetsPortOffset;
}

const InstalledDatasource *ImportedInstallation::unusedUserDatasource() const
{
    const InstalledDatasource *activeUserDatasource = datasourceForDatabase(u"users"_s);
    // A single server keeps its users in its own database by default, so a name proves nothing.
    if (runsAlone() || activeUserDatasource == nullptr ||
        activeUserDatasource != datasourceForDatabase(kLocalRegistryJsonKey))
        return nullptr;
    // Matches the names that WSO2's guides and Puppet modules give to the datasource for user
    // management ("UM"), such as WSO2_DAS_UM and WSO2UM_DB.
    static const QRegularExpression userDatasourceNameRegex(
        u"(?i)user|(?<![a-z])um(?:db)?(?![a-z])"_s);
    QList<const InstalledDatasource *> candidates;
    for (const InstalledDatasource &source : datasources) {
        const auto databaseUsesDatasource = [&](const QString &key) {
            return datasourceForDatabase(key) == &source;
        };
        if (source.url.startsWith("jdbc:"_L1) && !isEmbeddedUrl(source.url) &&
            (source.name + u' ' + source.jndiName).contains(userDatasourceNameRegex) &&
            std::ranges::none_of(datasourceNamesByDatabase.keys(), databaseUsesDatasource))
            candidates.append(&source);
    }
    return candidates.size() == 1 ? candidates.first() : nullptr;
}

Result<ImportedInstallation> readHomeForImport(const OpenedInstallation &opened,
                                               const ProductProfile &profile)
{
    PackFiles files(*opened.pack, profile);
    ImportedInstallation home{readHome(files, profile)};
    home.pack = opened.pack.get();
    home.sentFiles = dynamic_cast<const HomeInMemory *>(opened.pack.get());
    home.path = opened.path;
    const TemplateVariables templateVariables =
        TemplateVariableBuilder(profile, {}, {}, home.names).forNode({});
    for (const EditRule &editRule : profile.settingRules) {
        if (editRule.op.secret || editRule.op.location.contains("${item."_L1))
            continue;
        home.values.insert(editRule.op.id, files.value(editRule, templateVariables));
        if (!editRule.op.reason.isEmpty() &&
            (editRule.path.endsWith("/carbon.xml"_L1) || editRule.path.endsWith("/axis2.xml"_L1)))
            findDuplicateElements(files, editRule, home);
        else if (editRule.op.value.startsWith("${spark."_L1) &&
                 editRule.kind == DocumentKind::Properties)
            findSparkKeysWithoutSeparator(files, editRule, home);
    }
    if (files.error())
        return std::unexpected(*files.error());
    home.endpoint = u"%1:%2"_s.arg(home.names.address)
                        .arg(home.settingValue(u"clustering.port"_s).text.toInt());
    home.inspection = inspectPackFiles(*opened.pack, profile, files);
    home.inspection.path = opened.path;
    home.artifactHashes = readArtifactHashes(*opened.pack, profile);
    return home;
}

} // namespace das
