#include "base/profile/profilecatalog.h"

#include "base/profile/profilereader.h"
#include "base/support/fileio.h"
#include "base/support/log.h"

#include <QDir>
#include <QSet>

#include <map>
#include <mutex>

static void initProfileResources()
{
    Q_INIT_RESOURCE(profiles);
}

namespace das {

DAS_LOGGING_CATEGORY(lcProfile, "profile")

namespace {

const QString kProfileFolder = u":/das/profiles/"_s;

/// Returns the sorted IDs of the built-in profiles, which are their file names without ".xml".
QStringList profileIds()
{
    static const QStringList ids = [] {
        initProfileResources();
        QStringList names = QDir(kProfileFolder).entryList({u"*.xml"_s}, QDir::Files, QDir::Name);
        for (QString &name : names)
            name.chop(4);
        return names;
    }();
    return ids;
}

Result<QByteArray> readIncludedFile(const QString &name)
{
    return readFile(kProfileFolder + u"parts/"_s + name + u".xml"_s);
}

Result<ProductProfile> loadProfile(const QString &id)
{
    qCDebug(lcProfile) << "load" << id;
    const QString name = id + u".xml"_s;
    const Result<QByteArray> bytes = readFile(kProfileFolder + name);
    if (!bytes)
        return std::unexpected(bytes.error());
    Result<ProductProfile> profile = readProfile(*bytes, name, readIncludedFile);
    if (profile && profile->id != id)
        return fail(u"the id must be the file's name"_s, name);
    return profile;
}

} // namespace

Result<QList<ProductProfile>> loadProfiles()
{
    QList<ProductProfile> profiles;
    QSet<QString> seenVersionStrings;
    for (const QString &id : profileIds()) {
        const Result<ProductProfile> profile = loadProfile(id);
        if (!profile)
            return std::unexpected(profile.error());
        if (seenVersionStrings.contains(profile->versionLine))
            return fail(u"the version line must be unique"_s, id + u".xml"_s);
        seenVersionStrings.insert(profile->versionLine);
        profiles.append(*profile);
    }
    return profiles;
}

const QList<ProductProfile> &builtInProfiles()
{
    static const QList<ProductProfile> profiles = [] {
        QList<ProductProfile> allProfiles;
        for (const QString &id : profileIds())
            allProfiles.append(*profileById(id));
        return allProfiles;
    }();
    return profiles;
}

const ProductProfile *profileByVersionLine(const QString &versionLine)
{
    // Parsing a profile is slow, so only those are parsed whose file contains the line.
    for (const QString &id : profileIds()) {
        const QByteArray bytes = readFile(kProfileFolder + id + u".xml"_s).value_or(QByteArray());
        if (bytes.contains(versionLine.toUtf8()) && profileById(id)->versionLine == versionLine)
            return profileById(id);
    }
    return nullptr;
}

const ProductProfile *profileById(QStringView id)
{
    static std::mutex mutex;
    // std::map never moves its elements, so the returned pointers remain valid.
    static std::map<QString, ProductProfile> profileCacheById;
    const QString profileId = id.toString();
    const std::scoped_lock lock(mutex);
    if (const auto cachedProfile = profileCacheById.find(profileId);
        cachedProfile != profileCacheById.end())
        return &cachedProfile->second;
    if (!profileIds().contains(profileId))
        return nullptr;
    const Result<ProductProfile> loadedProfile = loadProfile(profileId);
    if (!loadedProfile)
        qFatal("%s", qUtf8Printable(loadedProfile.error().text()));
    return &profileCacheById.emplace(profileId, *loadedProfile).first->second;
}

} // namespace das
