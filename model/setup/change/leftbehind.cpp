#include "setup/change/leftbehind.h"

#include "base/pack/home.h"
#include "base/profile/purging.h"
#include "base/support/text.h"
#include "setup/change/peerfiles.h"
#include "setup/change/settingeffects.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns the datasources whose database server or password is changed by the plan.
QList<DatasourceInfo> datasourcesChangedByPlan(const TemplateVariables &templateVariables,
                                               const InstalledSettings &installedSettings,
                                               bool isPasswordChanged)
{
    QList<DatasourceInfo> affectedDatasources;
    for (const auto &[databaseKey, datasource] :
         installedSettings.datasourcesByDatabaseKey.asKeyValueRange()) {
        if (readJdbcUrl(datasource.url) &&
            templateVariables.satisfies(databaseKey + u".isPlanned"_s) &&
            (isPasswordChanged ||
             !isSameServer(datasource.url, templateVariables.texts.value(databaseKey + u".url"_s))))
            affectedDatasources.append(datasource);
    }
    return affectedDatasources;
}

/// Returns the URL, the user and the password of the datasource `name` in `pack`.
QStringList connectionValues(const ProductProfile &profile, const PackSource &pack,
                             const QString &name)
{
    PackFiles files(pack, profile);
    const Home home = readHome(files, profile);
    const InstalledDatasource *source = home.findDatasource(&DatasourceInfo::name, name);
    return source == nullptr ? QStringList()
                             : QStringList{source->url, source->user, source->password.text};
}

/// Returns the datasources that the user may have to update by hand after the deployment:
/// - datasources that are defined in a file which DAS Setup does not edit
/// - custom datasources that use the same database server and user as a changed datasource
QList<DatasourceInfo> datasourcesToUpdateManually(const TemplateVariables &templateVariables,
                                                  const InstalledSettings &installedSettings,
                                                  bool isPasswordChanged)
{
    QMap<QString, DatasourceInfo> staleDatasourcesByName;
    for (const auto &[databaseKey, datasource] :
         installedSettings.datasourcesByDatabaseKey.asKeyValueRange()) {
        if (!datasource.file.isEmpty() &&
            (isPasswordChanged ||
             datasource.url != templateVariables.texts.value(databaseKey + u".url"_s) ||
             datasource.user != templateVariables.texts.value(databaseKey + u".user"_s)))
            staleDatasourcesByName.insert(datasource.name, datasource);
    }
    for (const DatasourceInfo &datasource :
         datasourcesChangedByPlan(templateVariables, installedSettings, isPasswordChanged)) {
        for (const DatasourceInfo &customDatasource : installedSettings.customDatasources) {
            if (customDatasource.user == datasource.user &&
                isSameServer(customDatasource.url, datasource.url))
                staleDatasourcesByName.insert(customDatasource.name, customDatasource);
        }
    }
    return staleDatasourcesByName.values();
}

/// Returns `file` without its XML comments, but with their line breaks.
QByteArray withoutXmlComments(QByteArray file)
{
    qsizetype begin = 0;
    while ((begin = file.indexOf("<!--", begin)) >= 0) {
        const qsizetype end = file.indexOf("-->", begin);
        if (end < 0)
            break;
        file.replace(begin, end - begin,
                     QByteArray(file.sliced(begin, end - begin).count('\n'), '\n'));
    }
    return file;
}

/// Returns the subset of `paths` whose files still contain `address` after `changes` are applied.
QStringList filesStillContainingAddress(const QString &address, QStringList paths,
                                        const PackSource &pack, const ChangeSet &changes)
{
    const QRegularExpression addressRegex(addressPattern(address));
    paths.removeDuplicates();
    paths.removeIf([&](const QString &path) {
        const FileChange *file = changes.findFile(path);
        const QByteArray bytes = file != nullptr ? file->after : bytesOrEmpty(pack, path);
        return !QString::fromLatin1(withoutXmlComments(bytes)).contains(addressRegex);
    });
    return paths;
}

/// Returns the paths of the files, such as carbon.xml, in which a node may store its own address.
QStringList filesWithNodeAddress(const ProductProfile &profile)
{
    static const QStringList names =
        u"axis2.xml carbon.xml catalina-server.xml data-bridge-config.xml designer.json "
        "event-processor.xml hazelcast.properties metrics.xml spark-defaults.conf wso2server.sh"_s
            .split(u' ');
    QStringList paths;
    for (const EditRule &editRule : profile.settingRules) {
        if (names.contains(editRule.path.section(u'/', -1)) && !paths.contains(editRule.path))
            paths.append(editRule.path);
    }
    return paths;
}

QStringList notesAboutOldAddress(const QString &address, const QStringList &paths,
                                 const PackSource &pack, const ChangeSet &changes)
{
    const OverlayPack after = withChanges(pack, changes.files);
    QStringList notes;
    for (const QString &path : paths) {
        if (const QString lines =
                linesWithAddress(withoutXmlComments(bytesOrEmpty(after, path)), address);
            !lines.isEmpty())
            notes.append(Text::tr("%1 still contains the old address %2 (lines: %3); change it "
                                  "there if it means this node")
                             .arg(pack.describe(path), address, lines));
    }
    return notes;
}

/// Returns notes about the places where an administrator has entered a host name that the plan
/// replaces, such as in metrics.xml.
QStringList notesAboutOldHostNames(const ProductProfile &profile, const PackSource &pack,
                                   const TemplateVariables &templateVariables,
                                   const InstalledSettings &installedSettings,
                                   const ChangeSet &changes)
{
    static const QRegularExpression ownHostName(uR"(\A(?!localhost\z)(?![\d.]+\z)[\w.-]+\z)"_s);
    if (!installedSettings.proxyPort.isEmpty())
        return {}; // The names are those of a load balancer.
    const QString hostName = templateVariables.texts.value(u"node.hostName"_s);
    const QString managementHostName = templateVariables.texts.value(u"node.managementHostName"_s);
    QStringList notes;
    for (const auto &[oldName, newName] :
         {std::pair(installedSettings.hostName, hostName),
          std::pair(installedSettings.managementHostName, managementHostName)}) {
        if (oldName != newName && !newName.isEmpty() && oldName.contains(ownHostName))
            notes += notesAboutOldAddress(oldName, filesWithNodeAddress(profile), pack, changes);
    }
    notes.removeDuplicates();
    return notes;
}

/// Returns the user store configuration files that contain the database host of any of
/// `datasources`. Such a file may have its own JDBC URL and password, which the user must update.
QStringList userStoreFilesWithDatabaseHost(const QList<DatasourceInfo> &datasources,
                                           const ProductProfile &profile, const PackSource &pack,
                                           const ChangeSet &changes)
{
    if (datasources.isEmpty())
        return {};
    QStringList userStoreFiles{profile.configuration + u"/user-mgt.xml"_s};
    for (const QString &name : pack.fileNames(userStoreFolder(profile)))
        userStoreFiles.append(userStoreFolder(profile) + u'/' + name);
    QStringList filesWithDatabaseHost;
    for (const DatasourceInfo &datasource : datasources)
        filesWithDatabaseHost += filesStillContainingAddress(
            u"//"_s + readJdbcUrl(datasource.url).value().host.section(u',', 0, 0), userStoreFiles,
            pack, changes);
    filesWithDatabaseHost.removeDuplicates();
    return filesWithDatabaseHost;
}

/// Returns notes that tell the user which existing load balancer or purging settings stay in effect
/// although the plan does not contain them.
QStringList notesAboutKeptSettings(const ProductProfile &profile,
                                   const TemplateVariables &templateVariables,
                                   const InstalledSettings &installedSettings)
{
    QStringList notes;
    if (!installedSettings.proxyPort.isEmpty() &&
        templateVariables.satisfies(u"node.hostName !balancer.configuresNode"_s) &&
        templateVariables.texts.value(u"node.hostName"_s) != installedSettings.hostName)
        notes.append(Text::tr("proxyPort in catalina-server.xml and the host in the portal's "
                              "designer.json are not changed; reset them if the node is no longer "
                              "behind a load balancer"));
    const bool purgedTablesMatchPlan =
        installedSettings.purgedTables == plannedPurgedTables(profile);
    if (templateVariables.satisfies(u"eventStore.keepDays purging.hasOwnTables"_s) &&
        !purgedTablesMatchPlan)
        notes.append(Text::tr("analytics-config.xml has its own list of tables to purge, which is "
                              "not changed"));
    if (templateVariables.satisfies(u"!eventStore.keepDays"_s) &&
        installedSettings.isEventPurgingEnabled && purgedTablesMatchPlan)
        notes.append(Text::tr("Purging stays on and deletes old events; to stop it, set "
                              "purging-enable to false in analytics-config.xml of all nodes"));
    return notes;
}

/// Returns a note for each setting that avoids a fault of Spark, and that an imported node lacks.
QStringList notesAboutMissingSparkSettings(const ProductProfile &profile,
                                           const TemplateVariables &templateVariables)
{
    if (!templateVariables.satisfies(u"node.isImported node.runsSpark !cluster.isStandalone"_s))
        return {};
    QStringList notes;
    for (const EditRule &rule : profile.settingRules) {
        const auto line = [&] {
            return rule.op.location + u' ' + fillPlaceholders(rule.op.value, templateVariables);
        };
        if (rule.op.id == "spark.executorOptions"_L1 &&
            templateVariables.satisfies(u"!spark.hasConfigurationFolder"_s))
            notes.append(Text::tr("Spark's scripts can fail after a restart; to prevent that, put "
                                  "this line into spark-defaults.conf: %1")
                             .arg(line()));
        if (rule.op.id == "spark.dispatcherThreads"_L1 &&
            templateVariables.satisfies(u"!spark.hasDispatcherThreads"_s))
            notes.append(Text::tr("Spark can hang on a host with few cores; to prevent that, put "
                                  "this line into spark-defaults.conf: %1")
                             .arg(line()));
    }
    return notes;
}

} // namespace

QString addressPattern(const QString &address)
{
    return u"(?<![\\w.-])%1(?![\\w-]|\\.\\w)"_s.arg(QRegularExpression::escape(address));
}

QString linesWithAddress(const QByteArray &file, const QString &address, const QByteArray &ignored)
{
    if (!file.contains(address.toUtf8()))
        return {};
    const QRegularExpression pattern(addressPattern(address));
    const QByteArrayList lines = file.split('\n');
    QStringList numbers;
    for (qsizetype i = 0; i < lines.size(); ++i) {
        if (QString::fromUtf8(lines[i]).contains(pattern) && !ignored.contains(lines[i].trimmed()))
            numbers.append(QString::number(i + 1));
    }
    return numbers.join(u", "_s);
}

bool isSameServer(const QString &firstUrl, const QString &secondUrl)
{
    const std::optional<DatabaseUrl> parsedFirstUrl = readJdbcUrl(firstUrl);
    const std::optional<DatabaseUrl> parsedSecondUrl = readJdbcUrl(secondUrl);
    return parsedFirstUrl && parsedSecondUrl
               ? parsedFirstUrl->host == parsedSecondUrl->host &&
                     parsedFirstUrl->port == parsedSecondUrl->port
               : withoutUrlPassword(firstUrl) == withoutUrlPassword(secondUrl);
}

QStringList staleSettingNotes(const ProductProfile &profile, const PackSource &pack,
                              const TemplateVariables &templateVariables,
                              const InstalledSettings &installedSettings, const ChangeSet &changes)
{
    const bool isPasswordChanged =
        changes.effects.changedPasswordNames.contains(kDatabasePasswordName);
    QStringList notes = notesAboutKeptSettings(profile, templateVariables, installedSettings) +
                        notesAboutMissingSparkSettings(profile, templateVariables);
    QList<DatasourceInfo> staleDatasources =
        datasourcesToUpdateManually(templateVariables, installedSettings, isPasswordChanged);
    // The plan also edits some datasources that belong to no database, such as that of the index.
    staleDatasources.removeIf([&](const DatasourceInfo &datasource) {
        return connectionValues(profile, pack, datasource.name) !=
               connectionValues(profile, withChanges(pack, changes.files), datasource.name);
    });
    for (const DatasourceInfo &datasource : std::as_const(staleDatasources))
        notes.append(
            Text::tr(
                "The datasource %1 in %2 is not changed; enter a new address or password there too")
                .arg(datasource.name,
                     pack.describe(profile.configuration + u"/datasources/"_s + datasource.file)));
    for (const QString &path : userStoreFilesWithDatabaseHost(
             datasourcesChangedByPlan(templateVariables, installedSettings, isPasswordChanged),
             profile, pack, changes))
        notes.append(
            Text::tr(
                "The user store in %1 is not changed; enter a new address or password there too")
                .arg(pack.describe(path)));
    for (const auto &[databaseKey, datasource] :
         installedSettings.datasourcesByDatabaseKey.asKeyValueRange()) {
        if (templateVariables.satisfies(databaseKey + u".keepsVariable"_s))
            notes.append(Text::tr("The password of %1 stays in %2; set a new one there")
                             .arg(datasource.name, datasource.variable));
    }
    if (installedSettings.isCopyOfPeer)
        return notes; // The old addresses are those of the peer; see notesAboutMentionsOfPeer().
    notes += notesAboutOldHostNames(profile, pack, templateVariables, installedSettings, changes);
    if (!installedSettings.isClusterMembershipConfigured ||
        installedSettings.isLocalMemberHostPlaceholder ||
        installedSettings.address == "127.0.0.1"_L1 || installedSettings.address.isEmpty() ||
        installedSettings.address == templateVariables.texts.value(u"node.ip"_s))
        return notes;
    // A clone has the address of its original, which rightly stays in the list of members.
    QStringList paths = filesWithNodeAddress(profile);
    if (std::ranges::any_of(templateVariables.lists.value(u"cluster.members"_s),
                            [&](const TextMap &member) {
                                return !member.keys(installedSettings.address).isEmpty();
                            }))
        paths.removeIf([](const QString &path) { return path.endsWith("/axis2.xml"_L1); });
    return notes + notesAboutOldAddress(installedSettings.address, paths, pack, changes);
}

} // namespace das
