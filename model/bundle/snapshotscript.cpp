#include "bundle/snapshotscript.h"

#include "change/peerfiles.h"
#include "document/xmlpath.h"
#include "pack/vaultinspection.h"
#include "plan/pooloptions.h"
#include "profile/poolsettings.h"
#include "profile/profilecatalog.h"
#include "support/shellquote.h"

#include <functional>

namespace das {

namespace {

/// The paths of XML values that DAS Setup reads although no edit rule of a product profile mentions
/// them. They must stay unmasked when a node's configuration is copied.
constexpr const char *kXmlPathsReadWithoutEditRule[]{
    "/Server/Name",
    "/UserManager/Realm/UserStoreManager/Property[@name='dataSource']",
    "/UserManager/Realm/UserStoreManager/Property[@name='url']",
    "/UserStoreManager/Property[@name='dataSource']",
    "/UserStoreManager/Property[@name='url']",
    "/analytics-dataservice-configuration/analytics-data-purging/purge-include-tables/table",
    "/axisconfig/clustering/members/member/hostName",
    "/axisconfig/clustering/members/member/port",
    "/datasources-configuration/datasources/datasource/definition/@type",
    "/datasources-configuration/datasources/datasource/definition/configuration/maxActive",
    "/datasources-configuration/datasources/datasource/jndiConfig/name",
    "/wso2registry/dbConfig/dataSource",
    "/wso2registry/remoteInstance/dbConfig",
};

/// The lower-case names of JDBC URL parameters that never contain a secret. Their values are not
/// masked when a node's configuration is copied. Neither are booleans, timeouts and sizes.
constexpr QLatin1StringView kHarmlessUrlParameters{
    "address address_list applicationintent applicationname authentication authenticationscheme "
    "autosave characterencoding charactersetresults charset clientcertificatekeystoretype "
    "clientcertificatekeystoreurl connect_data connectioncollation connectiontimezone "
    "currentschema database databasename delay description description_list domain "
    "enabledtlsprotocols encrypt failover failover_mode gssencmode host hostnameincertificate "
    "instance instance_name instancename load_balance loadbalancestrategy loggerlevel method mode "
    "port portnumber preferquerymode protocol responsebuffering retries schema searchpath "
    "selectmethod server servername serversslcert servertimezone service_name sid source_route ssl "
    "sslcert sslfactory sslmode sslprotocol sslrootcert stringtype targetservertype tlsversions "
    "trustcertificatekeystoretype trustcertificatekeystoreurl truststore truststoretype type user "
    "username zerodatetimebehavior"};

/// Returns the rules that keep the XML path `path` usable after a file's secrets have been masked.
/// For example, the condition [@name='url'] matches only if the name attribute stays unmasked.
QStringList maskingExemptionsForPredicates(const XmlPath &path)
{
    QStringList exemptionRules;
    QString place = u"xml "_s;
    for (const XmlStep &step : path.steps) {
        place += u'/' + step.name;
        for (const XmlPredicate &predicate : step.predicates) {
            if (predicate.testedPart == XmlPredicate::TestedPart::OwnText)
                exemptionRules.append(u"text "_s + predicate.value);
            else if (predicate.testedPart == XmlPredicate::TestedPart::Attribute)
                exemptionRules.append(place + u"/@"_s + predicate.name);
            else
                exemptionRules.append(place + u'/' + predicate.name);
        }
    }
    return exemptionRules;
}

/// Converts `path` to the notation of the secret masking script (secrets.sh): "/a/b",
/// "/a/b/@attribute", or "/a/b[key]" for one entry in a list of named values.
QString toMaskingScriptPath(const XmlPath &path)
{
    QString place;
    for (const XmlStep &step : path.steps)
        place += u'/' + step.name;
    if (!path.attribute.isEmpty())
        return place + u"/@"_s + path.attribute;
    const bool endsWithValueElement = path.steps.size() > 1 && path.steps.last().name == "value"_L1;
    const XmlStep &entry = path.steps[path.steps.size() - (endsWithValueElement ? 2 : 1)];
    if (entry.predicates.isEmpty() || entry.predicates.first().name.isEmpty())
        return place;
    return place + u'[' + entry.predicates.first().value + u']';
}

QStringList maskingExemptionsForXmlSetting(const EditOp &op)
{
    const Result<XmlPath> path = parseXmlPath(op.location);
    if (!path || path->steps.isEmpty())
        return {};
    QStringList exemptionRules = maskingExemptionsForPredicates(*path);
    if (op.verb == EditVerb::Uncomment)
        exemptionRules.append(u"commented "_s + path->steps.last().name);
    if (op.verb == EditVerb::Ensure || op.verb == EditVerb::SetChildren)
        return exemptionRules;
    if (!op.secret)
        exemptionRules.append(u"xml "_s + toMaskingScriptPath(*path));
    else if (!op.value.isEmpty())
        exemptionRules.append(u"password "_s + toMaskingScriptPath(*path));
    return exemptionRules;
}

QStringList maskingExemptionsForSetting(DocumentKind kind, const EditOp &op)
{
    if (kind == DocumentKind::Xml)
        return maskingExemptionsForXmlSetting(op);
    if (op.secret || op.location.contains("${"_L1))
        return {};
    if (kind == DocumentKind::Json)
        return {u"json "_s + op.location};
    return {(kind == DocumentKind::Shell ? u"shell "_s : u"key "_s) +
            op.location.section(u' ', -1)};
}

/// Returns the rules that tell secrets.sh which configuration values may stay unmasked, one per
/// line. Each rule consists of a kind, such as "xml", and the location of the value.
QString maskingRules()
{
    QStringList exemptionRules;
    for (const ProductProfile &profile : builtInProfiles()) {
        for (const EditRule &setting : profile.settingRules)
            exemptionRules += maskingExemptionsForSetting(setting.kind, setting.op);
        for (const QString &path : profile.traits.indexNodeIdPaths)
            exemptionRules.append(u"id "_s + path);
    }
    for (const char *place : kXmlPathsReadWithoutEditRule) {
        EditOp op;
        op.location = QString::fromLatin1(place);
        exemptionRules += maskingExemptionsForXmlSetting(op);
    }
    for (const QString &name : poolOptionPrototypes().keys())
        exemptionRules.append(
            u"xml /datasources-configuration/datasources/datasource/definition/configuration/"_s +
            name);
    // This option is part of a value in spark-defaults.conf (facts: spark, configuration folder).
    exemptionRules.append(u"shell -Dcarbon.config.dir.path"_s);
    for (const QString &name : QString(kHarmlessUrlParameters).split(u' '))
        exemptionRules.append(u"parameter "_s + name);
    exemptionRules.removeDuplicates();
    exemptionRules.sort();
    return exemptionRules.join(u'\n');
}

/// Returns shell patterns for the files that DAS Setup reads or edits in an installation folder.
QStringList snapshotFilePatterns(const ProductProfile &profile)
{
    QStringList paths =
        QStringList{u"bin/version.txt"_s, u"bin/wso2carbon-version.txt"_s, profile.launcher} +
        profile.traits.indexNodeIdPaths;
    paths.append(profile.configuration + u"/datasources/*-datasources.xml"_s);
    paths.append(userStoreFolder(profile) + u"/*.xml"_s);
    paths.append(vaultFilePath(profile));
    for (const EditRule &place : profile.settingRules)
        paths.append(place.path);
    return paths;
}

QStringList keystorePaths(const ProductProfile &profile)
{
    return {pathsCopiedFromTemplateNode(profile).filter(u"/security"_s).first() + u"/*.jks"_s};
}

/// Returns shell patterns for the files, such as jars, that a snapshot (a copy of a node's
/// configuration) lists by name without their content.
QStringList patternsOfFilesListedByName(const ProductProfile &profile)
{
    return {profile.driverFolder + u"/*.jar"_s, profile.osgiBundleFolder + u"/*.jar"_s,
            profile.configuration + u"/etc/hazelcast.xml"_s,
            u"*/components/plugins/org.wso2.carbon.core_*"_s};
}

} // namespace

QStringList filePatternsForNodeComparison(const ProductProfile &profile)
{
    // Do not compare files that each server writes itself, such as its index ID and its encrypted
    // passwords, because they are expected to differ (facts: files, own files of a node).
    QStringList patterns{profile.launcher, userStoreFolder(profile) + u"/*.xml"_s};
    for (const QString &pattern :
         u"*.xml *.properties analytics/*.xml analytics/spark/*.xml analytics/spark/*.conf "
         "axis2/*.xml cep/*.xml data-bridge/*.xml datasources/*-datasources.xml etc/*.xml "
         "identity/*.xml security/*.xml tomcat/*.xml"_s.split(u' '))
        patterns.append(profile.configuration + u'/' + pattern);
    for (const FileEditRules &file : profile.files) {
        if (file.kind == DocumentKind::Json)
            patterns.append(file.path);
    }
    return patterns;
}

QString secretMaskingShellVariables()
{
    static const QString variables = u"masking_rules="_s + shellQuoted(maskingRules()) + u'\n';
    return variables;
}

QString snapshotShellVariables(const QList<ProductProfile> &profiles, const QString &usualHome)
{
    const auto pathListAssignment = [&profiles](QLatin1StringView variable,
                                                const auto &pathsOf) -> QString {
        QStringList paths;
        for (const ProductProfile &profile : profiles)
            paths.append(std::invoke(pathsOf, profile));
        paths.removeDuplicates();
        return variable + u'=' + shellQuoted(paths.join(u'\n')) + u'\n';
    };
    return u"snapshot_usual_home="_s + shellQuoted(usualHome) + u'\n' +
           pathListAssignment("snapshot_configurations"_L1, &ProductProfile::configuration) +
           pathListAssignment("snapshot_files"_L1, snapshotFilePatterns) +
           pathListAssignment("snapshot_listed"_L1, patternsOfFilesListedByName) +
           pathListAssignment("snapshot_compared"_L1, filePatternsForNodeComparison) +
           pathListAssignment("snapshot_folders"_L1, pathsCopiedFromTemplateNode) +
           pathListAssignment("snapshot_keystores"_L1, keystorePaths);
}

} // namespace das
