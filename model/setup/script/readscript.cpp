#include "setup/script/readscript.h"

#include "base/pack/packinspection.h"
#include "base/pack/vaultinspection.h"
#include "setup/change/peerfiles.h"
#include "setup/output/nodescript.h"
#include "setup/records/noderecord.h"
#include "setup/script/folderscript.h"

#include <functional>

namespace das {

namespace {

/// Returns shell patterns for the files that DAS Setup reads or edits in an installation folder.
QStringList patternsOfRequiredFiles(const ProductProfile &profile)
{
    QStringList paths = QStringList{u"bin/version.txt"_s, u"bin/wso2carbon-version.txt"_s} +
                        startScriptPaths(profile) + profile.traits.indexNodeIdPaths;
    paths.append(profile.configuration + u"/datasources/*-datasources.xml"_s);
    paths.append(userStoreFolder(profile) + u"/*.xml"_s);
    paths += {vaultFilePath(profile), kRecordPath, kStoredPlanPath, kOriginalsFolder, kHistoryPath};
    for (const EditRule &place : profile.settingRules)
        paths.append(place.path);
    return paths;
}

/// Returns shell patterns for the files whose contents are sent only if the owner may read them.
QStringList patternsOfOptionalFiles(const ProductProfile &profile)
{
    return filePatternsForNodeComparison(profile)
           << pathsCopiedFromTemplateNode(profile).filter(u"/security"_s).first() + u"/*.jks"_s;
}

/// Returns shell patterns for the files, such as jars, of which only the names are needed.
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

QByteArray readScript(const QList<ProductProfile> &profiles, const FileSelection &selection)
{
    const auto pathsOfAllProfiles = [&profiles](const auto &pathsOf) {
        QStringList paths;
        for (const ProductProfile &profile : profiles)
            paths.append(std::invoke(pathsOf, profile));
        return paths;
    };
    const auto assignment = [](QLatin1StringView variable, QStringList lines) {
        lines.removeDuplicates();
        return shellAssignment(variable, lines.join(u'\n'));
    };
    QStringList required = pathsOfAllProfiles(patternsOfRequiredFiles) + selection.furtherPaths;
    if (selection.isForNewNode)
        required += pathsOfAllProfiles(pathsCopiedFromTemplateNode);
    const QString settings =
        kScriptHeader + assignment("read_usual_home"_L1, {selection.usualHome}) +
        assignment("read_configurations"_L1, pathsOfAllProfiles(&ProductProfile::configuration)) +
        assignment("read_required"_L1, required) +
        assignment("read_optional"_L1, pathsOfAllProfiles(patternsOfOptionalFiles)) +
        assignment("read_listed"_L1, pathsOfAllProfiles(patternsOfFilesListedByName)) +
        shellFlagAssignment("read_applications"_L1, selection.isForNewNode);
    return settings.toUtf8() +
           shellFiles({u"run/output.sh"_s, u"run/owner.sh"_s, u"run/read.sh"_s}) +
           "\nrun_read \"$@\"\n";
}

} // namespace das
