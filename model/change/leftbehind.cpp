#include "change/leftbehind.h"

#include "change/peerfiles.h"
#include "support/text.h"

#include <QRegularExpression>

#include <algorithm>

namespace das {

namespace {

/// Returns the datasources whose database server or password is changed by the plan.
QList<DatasourceInfo> changedDatasources(const Facts &facts, const HomeNames &names,
                                         bool isNewPassword)
{
    QList<DatasourceInfo> changed;
    for (const auto &[purpose, source] : names.sources.asKeyValueRange()) {
        if (readJdbcUrl(source.url) && facts.satisfies(purpose + u".isPlanned"_s) &&
            (isNewPassword || !isSameServer(source.url, facts.texts.value(purpose + u".url"_s))))
            changed.append(source);
    }
    return changed;
}

/// Returns the datasources that DAS Setup does not edit, but that the user may have to update.
/// These are planned datasources in a non-standard file, and custom datasources with the same
/// database user and server as one that the plan changes.
QList<DatasourceInfo> staleDatasources(const Facts &facts, const HomeNames &names,
                                       bool isNewPassword)
{
    QMap<QString, DatasourceInfo> staleByName;
    for (const auto &[purpose, source] : names.sources.asKeyValueRange()) {
        if (!source.file.isEmpty() &&
            (isNewPassword || source.url != facts.texts.value(purpose + u".url"_s) ||
             source.user != facts.texts.value(purpose + u".user"_s)))
            staleByName.insert(source.name, source);
    }
    for (const DatasourceInfo &source : changedDatasources(facts, names, isNewPassword)) {
        for (const DatasourceInfo &customSource : names.otherSources) {
            if (customSource.user == source.user && isSameServer(customSource.url, source.url))
                staleByName.insert(customSource.name, customSource);
        }
    }
    return staleByName.values();
}

/// Returns the subset of `paths` whose files still contain `address` after `changes` are applied.
QStringList filesContaining(const QString &address, QStringList paths, const PackSource &pack,
                            const NodeChanges &changes)
{
    const QRegularExpression addressRegex(addressPattern(address));
    paths.removeDuplicates();
    paths.removeIf([&](const QString &path) {
        const auto changed = std::ranges::find(changes.files, path, &FileChange::path);
        const QByteArray bytes =
            changed != changes.files.end()
                ? changed->after
                : pack.read(path).value_or(std::nullopt).value_or(PackFile()).bytes;
        return !QString::fromLatin1(bytes).contains(addressRegex);
    });
    return paths;
}

/// Returns the configuration files of user stores that mention the database host of one of
/// `sources`. A user store with its own JDBC URL and password is not updated with the datasources.
QStringList userStoresUsingHostsOf(const QList<DatasourceInfo> &sources,
                                   const ProductProfile &profile, const PackSource &pack,
                                   const NodeChanges &changes)
{
    if (sources.isEmpty())
        return {};
    QStringList userStoreFiles{profile.configuration + u"/user-mgt.xml"_s};
    for (const QString &name : pack.fileNames(userStoreFolder(profile)))
        userStoreFiles.append(userStoreFolder(profile) + u'/' + name);
    QStringList matchingFiles;
    for (const DatasourceInfo &source : sources)
        matchingFiles +=
            filesContaining(u"//"_s + readJdbcUrl(source.url)->host.section(u',', 0, 0),
                            userStoreFiles, pack, changes);
    matchingFiles.removeDuplicates();
    return matchingFiles;
}

} // namespace

bool isSameServer(const QString &url, const QString &other)
{
    const std::optional<DatabaseUrl> parsedUrl = readJdbcUrl(url);
    const std::optional<DatabaseUrl> parsedOtherUrl = readJdbcUrl(other);
    return parsedUrl && parsedOtherUrl
               ? parsedUrl->host == parsedOtherUrl->host && parsedUrl->port == parsedOtherUrl->port
               : withoutUrlPassword(url) == withoutUrlPassword(other);
}

QStringList staleSettingNotes(const ProductProfile &profile, const PackSource &pack,
                              const Facts &facts, const HomeNames &names,
                              const NodeChanges &changes)
{
    const bool isNewPassword = std::ranges::any_of(changes.files, [](const FileChange &file) {
        return file.path.endsWith("-datasources.xml"_L1) &&
               std::ranges::any_of(file.changes, &Change::secret);
    });
    QStringList notes;
    for (const DatasourceInfo &source : staleDatasources(facts, names, isNewPassword))
        notes.append(
            Text::tr(
                "The datasource %1 in %2 is not changed; enter a new address or password there too")
                .arg(source.name,
                     pack.describe(profile.configuration + u"/datasources/"_s + source.file)));
    for (const QString &path : userStoresUsingHostsOf(
             changedDatasources(facts, names, isNewPassword), profile, pack, changes))
        notes.append(
            Text::tr(
                "The user store in %1 is not changed; enter a new address or password there too")
                .arg(pack.describe(path)));
    for (const auto &[purpose, source] : names.sources.asKeyValueRange()) {
        if (facts.satisfies(purpose + u".keepsVariable"_s))
            notes.append(Text::tr("The password of %1 stays in %2; set a new one there")
                             .arg(source.name, source.variable));
    }
    if (!names.hasMemberDiscovery || names.setsAddressAtStartup ||
        names.address == "127.0.0.1"_L1 || names.address.isEmpty() ||
        names.address == facts.texts.value(u"node.ip"_s))
        return notes;
    QStringList paths;
    for (const EditTemplate &editRule : profile.settings) {
        if (isFileWithNodeAddress(editRule.path))
            paths.append(editRule.path);
    }
    for (const QString &path : filesContaining(names.address, paths, pack, changes))
        notes.append(
            Text::tr("%1 still contains the old address %2; change it there if it means this node")
                .arg(pack.describe(path), names.address));
    return notes;
}

} // namespace das
