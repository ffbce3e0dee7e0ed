#include "change/settingeffects.h"

#include "document/ciphertext.h"
#include "pack/home.h"
#include "pack/snapshot.h"
#include "plan/databases.h"

#include <QRegularExpression>

namespace das {

namespace {

/// One version of a node's files.
struct FileVersion {
    FileVersion(const PackSource &pack, const ProductProfile &productProfile)
        : profile(productProfile),
          files(pack, profile),
          home(readHome(files, profile))
    {
    }

    std::optional<QString> password(const ConfigValue &value)
    {
        return readPassword(value, files, profile);
    }
    /// Returns the age in days from which events are deleted, or 0 if purging is off.
    int retentionDays()
    {
        return home.names.isEventPurgingEnabled ? files.value(u"purging.days"_s).text.toInt() : 0;
    }

    const ProductProfile &profile;
    PackFiles files;
    Home home;
};

bool differ(const std::optional<QString> &before, const std::optional<QString> &after)
{
    return before && after && before != after;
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
            !matchesMaskedText(databaseNameOf(*previous), databaseNameOf(next)))
            effects.usesNewDatabase = true;
        if (previous == nullptr || !leadsToServer(*previous) ||
            !differ(before.password(previous->password), after.password(next.password)))
            continue;
        effects.changedPasswordNames.append(kDatabasePasswordName);
        if (previous->url == next.url && previous->user == next.user)
            effects.pathsWithOnlyNewPassword.append(next.place.file.mid(pack.describe({}).size()));
    }
}

} // namespace

bool Account::mayBe(const QString &otherUrl, const QString &otherUser) const
{
    return matchesMaskedText(url, otherUrl) && matchesMaskedText(user, otherUser);
}

std::optional<Account> readSubversionAccount(PackFiles &files)
{
    if (files.value(u"sync.enabled"_s).text.trimmed() != "true"_L1)
        return std::nullopt;
    return Account{files.value(u"sync.url"_s).text, files.value(u"sync.user"_s).text};
}

std::optional<QString> readPassword(const ConfigValue &value, PackFiles &files,
                                    const ProductProfile &profile)
{
    if (value.alias.isEmpty())
        return value.exists ? std::optional(value.text) : std::nullopt;
    const SourceText &vault =
        files
            .document(profile.configuration + u"/security/cipher-text.properties"_s,
                      DocumentKind::CipherText, true)
            .source;
    EditOp entry;
    entry.location = value.alias;
    const QString password = currentCipherText(vault, entry).value_or(QString());
    return password.isEmpty() || isEncrypted(vault, value.alias) ? std::nullopt
                                                                 : std::optional(password);
}

bool matchesMaskedText(const QString &text, const QString &other)
{
    const QSet<QString> placeholders = secretPlaceholdersIn(text.toUtf8());
    if (placeholders.isEmpty())
        return text == other;
    QString pattern = QRegularExpression::escape(text);
    for (const QString &placeholder : placeholders)
        pattern.replace(placeholder, u".+"_s);
    return other.contains(QRegularExpression(QRegularExpression::anchoredPattern(pattern)));
}

bool changesOnlyMaskedText(const FileChange &file)
{
    return !file.changes.isEmpty() && std::ranges::all_of(file.changes, [](const Change &change) {
        return !secretPlaceholdersIn(change.before.toUtf8()).isEmpty() &&
               matchesMaskedText(change.before, change.after);
    });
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
        if (differ(previous.password(previous.files.value(settingId)),
                   next.password(next.files.value(settingId))))
            effects.changedPasswordNames.append(name);
    };
    if (readSubversionAccount(previous.files) && readSubversionAccount(next.files))
        comparePassword(kSvnPasswordName, u"sync.password"_s);
    comparePassword(kKeystorePasswordName, u"keystore.password"_s);
    comparePassword(kAdminPasswordName, u"admin.password"_s);
    effects.changedPasswordNames.removeDuplicates();
    if (previous.retentionDays() == 0 || next.retentionDays() < previous.retentionDays())
        effects.newRetentionDays = next.retentionDays();
    return effects;
}

} // namespace das
