#include "operate/import/importedhome.h"

#include "base/plan/databases.h"
#include "base/plan/storedplan.h"
#include "base/support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Reports missing configuration files, malformed Spark settings, and XML elements or datasources
/// that are defined twice (facts: files, datasource files).
void checkConfigurationFiles(ImportState &state, const ImportedInstallation &home)
{
    for (const QString &path : home.inspection.missingFiles)
        state.addIssue(home, {home.path + u'/' + path, 0},
                       {u"import.file.missing"_s, Text::tr("%1 has no %2").arg(home.id, path),
                        Text::tr("Every pack of %1 contains it.").arg(state.profile.title),
                        Text::tr("Copy it from the pack"), Severity::Error,
                        IssueFlag::AlsoWithoutCluster});
    for (const auto &[ignoredElement, effectiveLineNumber] : home.duplicateElements) {
        if (!state.hasIssueAt(ignoredElement.place))
            state.addIssue(home, ignoredElement.place,
                           {u"import.value.twice"_s,
                            Text::tr("%1: %2 exists twice").arg(home.id, ignoredElement.text),
                            Text::tr("The product uses line %1.").arg(effectiveLineNumber),
                            Text::tr("Remove the other one"), Severity::Warning,
                            IssueFlag::AlsoWithoutCluster});
    }
    for (const ConfigValue &key : home.roles.testFlag(Role::Analyzer)
                                      ? home.sparkKeysWithoutSeparator
                                      : QList<ConfigValue>())
        state.addIssue(home, key.place,
                       {u"import.spark.blank"_s,
                        Text::tr("%1: %2 is not separated from its value").arg(home.id, key.text),
                        Text::tr("The server ignores the line."),
                        Text::tr("Add a space after %1").arg(key.text)});
    for (const InstalledDatasource &source : home.datasources) {
        const InstalledDatasource *firstDatasourceWithName =
            home.findDatasource(&DatasourceInfo::name, source.name);
        if (firstDatasourceWithName != &source && firstDatasourceWithName != nullptr)
            state.addIssue(
                home, source.place,
                {u"import.datasource.twice"_s,
                 Text::tr("%1 defines the datasource %2 twice").arg(home.id, source.name),
                 Text::tr(
                     "The first is in %1, line %2. The server then loads no further datasource.")
                     .arg(firstDatasourceWithName->place.file,
                          QString::number(firstDatasourceWithName->place.line)),
                 Text::tr("Remove one of them"), Severity::Error, IssueFlag::AlsoWithoutCluster});
    }
}

/// Reports a missing or empty datasource reference. `dependentComponentName` is the display name of
/// the component that needs the datasource, such as "the mounted registry".
void reportMissingDatasource(ImportState &state, const ImportedInstallation &home,
                             const QString &dependentComponentName, const ConfigValue &name)
{
    state.addIssue(
        home, name.place,
        name.text.isEmpty()
            ? IssueDraft{u"import.datasource.unnamed"_s,
                         Text::tr("%1: %2 has no datasource").arg(home.id, dependentComponentName),
                         Text::tr("The element is missing or misspelled."),
                         Text::tr(
                             "Enter a datasource; the Review page and `das-setup diff` show where"),
                         Severity::Error, IssueFlag::AlsoWithoutCluster}
            : IssueDraft{u"import.datasource.missing"_s,
                         Text::tr("%1: %2 uses the datasource \"%3\", which is missing")
                             .arg(home.id, dependentComponentName, name.text),
                         Text::tr("It may be in a comment, or have another name."),
                         Text::tr("Enter an existing datasource"), Severity::Error,
                         IssueFlag::AlsoWithoutCluster});
}

QString fixTextForUnsharedDatabase(const ImportedInstallation &home, const QString &databaseKey)
{
    const InstalledDatasource *unusedDatasource =
        databaseKey == "users"_L1 ? home.unusedUserDatasource() : nullptr;
    if (unusedDatasource == nullptr)
        return Text::tr("Enter the datasource that all nodes share");
    return Text::tr("Enter %1 there. The datasource %2 is defined but not used. Users who exist "
                    "only in the node's own database must be created again")
        .arg(unusedDatasource->jndiName, unusedDatasource->name);
}

void checkDatasourceReferences(ImportState &state, const ImportedInstallation &home)
{
    const InstalledDatasource *localRegistryDatasource =
        home.datasourceForDatabase(kLocalRegistryJsonKey);
    if (localRegistryDatasource == nullptr)
        reportMissingDatasource(state, home, Text::tr("its own registry"),
                                home.datasourceNamesByDatabase[kLocalRegistryJsonKey]);
    for (const SharedDatabase &sharedDatabase : sharedDatabases()) {
        const ConfigValue name = home.datasourceNamesByDatabase.value(sharedDatabase.key);
        const InstalledDatasource *source = home.datasourceForDatabase(sharedDatabase.key);
        if (source == nullptr && home.datasourceNamesByDatabase.contains(sharedDatabase.key))
            reportMissingDatasource(state, home, Text::tr(sharedDatabase.nameInMessages), name);
        else if (source != nullptr && source == localRegistryDatasource)
            state.addIssue(home, name.place,
                           {u"import.database.local"_s,
                            Text::tr("%1 keeps %2 in its own database")
                                .arg(home.id, Text::tr(sharedDatabase.nameInMessages)),
                            Text::tr("\"%1\" is what this node's registry uses.").arg(name.text),
                            fixTextForUnsharedDatabase(home, sharedDatabase.key)});
    }
}

/// Reports event stores whose datasource is missing or is an embedded database. Also reports HBase
/// datasources that analytics-config.xml does not use (facts: event store, stores).
void checkRecordStores(ImportState &state, const ImportedInstallation &home)
{
    for (const auto &[store, reference] : home.datasourceNamesByStore.asKeyValueRange()) {
        const InstalledDatasource *source =
            home.findDatasource(&DatasourceInfo::name, reference.text);
        if (source == nullptr && !state.hasIssueAt(reference.place))
            reportMissingDatasource(state, home, store, reference);
        else if (source != nullptr && isEmbeddedUrl(source->url) &&
                 !state.hasIssueAt(source->urlValue.place))
            state.addIssue(home, source->urlValue.place,
                           embeddedDatabaseIssue(home, source->name, true));
    }
    for (const InstalledDatasource &source : home.datasources) {
        if (source.type == "HBASE"_L1 &&
            std::ranges::count(home.datasourceNamesByStore, source.name, &ConfigValue::text) == 0)
            state.addIssue(
                home, source.place,
                {u"import.datasource.unused"_s,
                 Text::tr("%1: no store uses the datasource %2").arg(home.id, source.name),
                 Text::tr("The events do not go to HBase."),
                 Text::tr("Enter it in analytics-config.xml, or remove it"), Severity::Error,
                 IssueFlag::AlsoWithoutCluster});
    }
}

void checkRegistryMount(ImportState &state, const ImportedInstallation &home, const QString &path)
{
    const RegistryMount mount = home.mountAt(path);
    if (!mount.path.exists)
        return state.addIssue(
            home, home.settingValue(u"registry.mount."_s + path.section(u'/', -1)).place,
            {u"import.mount.missing"_s, Text::tr("%1 does not mount %2").arg(home.id, path),
             Text::tr("It does not share that part of the registry."),
             Text::tr("Add the mount; the Review page and `das-setup diff` show it")});
    const ConfigValue brokenReference =
        mount.dbConfig.exists ? mount.dbConfig : mount.remoteInstanceId;
    const QString reason = mount.dbConfig.exists
                               ? Text::tr("The dbConfig \"%1\" with a dataSource is missing.")
                               : Text::tr("The remoteInstance \"%1\" with a dbConfig is missing.");
    if (!mount.dataSource.exists)
        state.addIssue(
            home, brokenReference.place,
            {u"import.mount.broken"_s,
             Text::tr("%1: the mount of %2 has no database").arg(home.id, path),
             reason.arg(brokenReference.text),
             Text::tr("Use the same name for both. Data in the local registry stays there")});
}

void checkRegistryMounts(ImportState &state, const ImportedInstallation &home)
{
    checkRegistryMount(state, home, kGovernanceMountPath);
    checkRegistryMount(state, home, kConfigMountPath);
    // A path that is mounted twice stops the registry from starting (facts: registry, duplicates).
    for (const RegistryMount &mount : home.mounts) {
        if (const FileLocation firstMountPlace = home.mountAt(mount.path.text).path.place;
            firstMountPlace != mount.path.place)
            state.addIssue(home, mount.path.place,
                           {u"import.mount.twice"_s,
                            Text::tr("%1 mounts %2 twice").arg(home.id, mount.path.text),
                            Text::tr("The first is in line %1. The registry then does not start.")
                                .arg(firstMountPlace.line),
                            Text::tr("Remove one of the two"), Severity::Error,
                            IssueFlag::AlsoWithoutCluster});
    }
    // Report a wrong <cacheId> in registry.xml only as a hint, because the server ignores that
    // element if <dbConfig> is set (facts: registry, cacheid).
    const RegistryMount mount = home.mounts.value(0);
    const InstalledDatasource *source =
        home.findDatasource(&DatasourceInfo::jndiName, mount.dataSource.text);
    if (source != nullptr && mount.cacheId.exists && !mount.cacheIdMatchesDatasource &&
        !source->url.isEmpty() && source->userValue.alias.isEmpty() &&
        withoutUrlPassword(source->url) == source->url)
        state.addIssue(
            home, mount.cacheId.place,
            {u"import.mount.cache-id"_s,
             Text::tr("%1: the cacheId is not the user and URL of %2").arg(home.id, source->name),
             Text::tr("It has no effect together with a dbConfig."), Text::tr("Nothing to do"),
             Severity::Hint});
}

/// Reports nodes on which high-availability (HA) mode is wrongly on or off. Exactly two event
/// receivers must use HA mode, and no other node (facts: event processing, two receivers).
void checkHaMode(ImportState &state)
{
    QList<const ImportedInstallation *> receiversWithoutHighAvailability;
    qsizetype highAvailabilityReceiverCount = 0;
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        if (isImportedPresenter(state.plan.nodes[home.nodeIndex]))
            continue;
        const bool isReceiver = home.roles.testFlag(Role::Receiver);
        if (!home.isHaWorker && isReceiver)
            receiversWithoutHighAvailability.append(&home);
        else if (home.isHaWorker && !isReceiver)
            state.addIssue(home, home.eventProcessorMode.place,
                           {u"import.ha.role"_s,
                            Text::tr("%1 runs in HA mode, but is not a receiver").arg(home.id),
                            Text::tr("It may become active instead of a receiver."),
                            Text::tr("Turn off HA mode there")});
        else if (home.isHaWorker && ++highAvailabilityReceiverCount > 2)
            state.addIssue(home, home.eventProcessorMode.place,
                           {u"import.ha.many"_s,
                            Text::tr("%1 runs in HA mode, like two other receivers").arg(home.id),
                            Text::tr("It publishes each event again."),
                            Text::tr("Turn off HA mode there")});
    }
    const auto usesApacheStorm = [](const ImportedInstallation *home) {
        return home->names.usesStorm;
    };
    if ((highAvailabilityReceiverCount == 0 &&
         std::ranges::all_of(receiversWithoutHighAvailability, usesApacheStorm)) ||
        highAvailabilityReceiverCount >= 2 || state.plan.nodesWith(Role::Receiver).size() < 2)
        return;
    for (const ImportedInstallation *home : std::as_const(receiversWithoutHighAvailability))
        state.addIssue(
            *home, home->eventProcessorMode.place,
            {u"import.ha.off"_s, Text::tr("%1 is a receiver without HA mode").arg(home->id),
             home->eventProcessorMode.exists
                 ? Text::tr(
                       "The mode \"%1\" is enabled first, so each receiver publishes every event.")
                       .arg(home->eventProcessorMode.text)
                 : Text::tr("No mode is enabled, so each receiver publishes every event."),
             Text::tr("Enable the mode HA, and disable the modes before it"),
             home->rolesAreKnown ? Severity::Error : Severity::Warning});
}

} // namespace

IssueDraft embeddedDatabaseIssue(const ImportedInstallation &home, const QString &datasourceName,
                                 bool mustDatabaseBeShared)
{
    return {mustDatabaseBeShared ? u"import.database.embedded"_s : u"import.database.own-file"_s,
            Text::tr("%1: %2 is an H2 file on that node only").arg(home.id, datasourceName),
            mustDatabaseBeShared
                ? Text::tr("Other nodes cannot read it.")
                : Text::tr("The other nodes use a server. It works, but is lost with the node."),
            Text::tr("Use a database on the server"),
            mustDatabaseBeShared ? Severity::Error : Severity::Warning};
}

void checkNodeConfigurations(ImportState &state)
{
    checkHaMode(state);
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        checkDatasourceReferences(state, home);
        checkRecordStores(state, home);
        checkRegistryMounts(state, home);
        checkConfigurationFiles(state, home);
        if (!home.rolesAreKnown)
            state.addIssue(
                home, {home.path, 0},
                {u"import.roles.unknown"_s,
                 Text::tr("The roles of %1 are only in its start command. DAS Setup assumes %2")
                     .arg(home.id, roleNames(home.plannedRoles()).join(u", "_s)),
                 Text::tr("A node that starts without options has all roles."),
                 Text::tr("Correct the roles in the plan"), Severity::Warning});
        if (home.sentFiles != nullptr && !home.sentFiles->isRunning)
            state.addIssue(home, {home.sentFiles->location(), 0},
                           {u"import.node.stopped"_s, Text::tr("%1 is not running").arg(home.id),
                            QString(), Text::tr("Deploy the plan to start it"), Severity::Warning,
                            IssueFlag::AlsoWithoutCluster});
    }
}

} // namespace das
