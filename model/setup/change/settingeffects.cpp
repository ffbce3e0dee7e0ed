#include "setup/change/settingeffects.h"

#include "base/pack/home.h"

namespace das {

namespace {

/// One version of a node's files.
struct FileVersion {
    FileVersion(const PackSource &pack, const ProductProfile &profile)
        : files(pack, profile),
          home(readHome(files, profile))
    {
    }

    /// Returns the age in days from which events are deleted, or 0 if purging is off.
    int retentionDays()
    {
        return home.names.isEventPurgingEnabled ? files.value(u"purging.days"_s).text.toInt() : 0;
    }

    PackFiles files;
    Home home;
};

/// Returns true if both passwords are known and differ. A password in Secure Vault is unknown.
bool differ(const ConfigValue &before, const ConfigValue &after)
{
    return before.exists && after.exists && before.alias.isEmpty() && after.alias.isEmpty() &&
           before.text != after.text;
}

bool leadsToServer(const InstalledDatasource &datasource)
{
    return !datasource.url.isEmpty() && !isEmbeddedUrl(datasource.url);
}

QString databaseNameOf(const InstalledDatasource &datasource)
{
    return readJdbcUrl(datasource.url).value_or(DatabaseUrl()).database;
}

void compareDatasources(FileVersion &before, FileVersion &after, const PackSource &pack,
                        SettingEffects &effects)
{
    for (const InstalledDatasource &next : std::as_const(after.home.datasources)) {
        const InstalledDatasource *previous =
            before.home.findDatasource(&DatasourceInfo::name, next.name);
        if (!leadsToServer(next))
            continue;
        if (previous == nullptr || !leadsToServer(*previous) ||
            databaseNameOf(*previous) != databaseNameOf(next))
            effects.usesNewDatabase = true;
        if (previous == nullptr || !leadsToServer(*previous) ||
            !differ(previous->password, next.password))
            continue;
        effects.changedPasswordNames.append(kDatabasePasswordName);
        if (previous->url == next.url && previous->user == next.user)
            effects.pathsWithOnlyNewPassword.append(next.place.file.mid(pack.describe({}).size()));
    }
}

} // namespace

std::optional<Account> readSubversionAccount(PackFiles &files)
{
    if (files.value(u"sync.enabled"_s).text.trimmed() != "true"_L1)
        return std::nullopt;
    return Account{files.value(u"sync.url"_s).text, files.value(u"sync.user"_s).text};
}

OverlayPack withChanges(const PackSource &files, const QList<FileChange> &changes)
{
    OverlayPack changed(files);
    for (const FileChange &file : changes)
        changed.setFile(file.path, file.after.isEmpty()
                                       ? std::nullopt
                                       : std::optional(PackFile{file.after, file.mode}));
    return changed;
}

SettingEffects compareSettings(const ProductProfile &profile, const PackSource &before,
                               const PackSource &after)
{
    FileVersion previous(before, profile);
    FileVersion next(after, profile);
    SettingEffects effects{.enablesClustering =
                               next.home.isClustered && !previous.home.isClustered};
    compareDatasources(previous, next, after, effects);
    const auto comparePassword = [&](QLatin1StringView name, const QString &settingId) {
        if (differ(previous.files.value(settingId), next.files.value(settingId)))
            effects.changedPasswordNames.append(name);
    };
    if (readSubversionAccount(previous.files) && readSubversionAccount(next.files))
        comparePassword(kSvnPasswordName, u"sync.password"_s);
    comparePassword(kKeystorePasswordName, u"keystore.password"_s);
    comparePassword(kAdminPasswordName, u"admin.password"_s);
    comparePassword(kClusterPasswordName, u"members.password"_s);
    effects.changedPasswordNames.removeDuplicates();
    if (previous.retentionDays() == 0 || next.retentionDays() < previous.retentionDays())
        effects.newRetentionDays = next.retentionDays();
    return effects;
}

} // namespace das
