#include "setup/services/checkid.h"

#include "base/support/text.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace das {

namespace {

struct CheckDescription {
    CheckId id;
    QLatin1StringView name;
    const char *title;
};

constexpr auto kCheckDescriptions = std::to_array<CheckDescription>({
    {CheckId::Server, "server"_L1, QT_TRANSLATE_NOOP("das", "Server")},
    {CheckId::Tls, "tls"_L1, QT_TRANSLATE_NOOP("das", "Encryption")},
    {CheckId::SignIn, "sign-in"_L1, QT_TRANSLATE_NOOP("das", "Sign-in")},
    {CheckId::Version, "version"_L1, QT_TRANSLATE_NOOP("das", "Version")},
    {CheckId::Databases, "databases"_L1, QT_TRANSLATE_NOOP("das", "Databases")},
    {CheckId::DatabasePrivileges, "rights"_L1, QT_TRANSLATE_NOOP("das", "Privileges")},
    {CheckId::CharacterSets, "encoding"_L1, QT_TRANSLATE_NOOP("das", "Character sets")},
    {CheckId::Settings, "settings"_L1, QT_TRANSLATE_NOOP("das", "Settings")},
    {CheckId::Connections, "connections"_L1, QT_TRANSLATE_NOOP("das", "Connections")},
    {CheckId::Driver, "driver"_L1, QT_TRANSLATE_NOOP("das", "Driver")},
    {CheckId::Session, "session"_L1, QT_TRANSLATE_NOOP("das", "Session")},
    {CheckId::Role, "role"_L1, QT_TRANSLATE_NOOP("das", "Role")},
    {CheckId::Znodes, "znodes"_L1, QT_TRANSLATE_NOOP("das", "Znodes")},
    {CheckId::HBasePrivileges, "privileges"_L1, QT_TRANSLATE_NOOP("das", "Privileges")},
    {CheckId::Names, "names"_L1, QT_TRANSLATE_NOOP("das", "Names")},
    {CheckId::Master, "master"_L1, QT_TRANSLATE_NOOP("das", "Master")},
    {CheckId::RegionServers, "region-servers"_L1, QT_TRANSLATE_NOOP("das", "Region servers")},
    {CheckId::State, "state"_L1, QT_TRANSLATE_NOOP("das", "State")},
    {CheckId::SafeMode, "safe-mode"_L1, QT_TRANSLATE_NOOP("das", "Safe mode")},
    {CheckId::Capacity, "capacity"_L1, QT_TRANSLATE_NOOP("das", "Capacity")},
    {CheckId::Writing, "writing"_L1, QT_TRANSLATE_NOOP("das", "Writing")},
    {CheckId::DataNodes, "data-nodes"_L1, QT_TRANSLATE_NOOP("das", "DataNodes")},
    {CheckId::Certificate, "certificate"_L1, QT_TRANSLATE_NOOP("das", "Certificate")},
    {CheckId::Repository, "repository"_L1, QT_TRANSLATE_NOOP("das", "Repository")},
    {CheckId::Reading, "read"_L1, QT_TRANSLATE_NOOP("das", "Reading")},
    {CheckId::Committing, "commit"_L1, QT_TRANSLATE_NOOP("das", "Committing")},
    {CheckId::Clock, "clock"_L1, QT_TRANSLATE_NOOP("das", "Clock")},
    {CheckId::Ports, "ports"_L1, QT_TRANSLATE_NOOP("das", "Free ports")},
});

const CheckDescription &descriptionOfCheck(CheckId check)
{
    const auto *found = std::ranges::find(kCheckDescriptions, check, &CheckDescription::id);
    Q_ASSERT(found != kCheckDescriptions.end());
    return *found;
}

} // namespace

QString checkName(CheckId check)
{
    return descriptionOfCheck(check).name;
}

std::optional<CheckId> checkWithName(const QString &name)
{
    const auto *found = std::ranges::find(kCheckDescriptions, name, &CheckDescription::name);
    return found == kCheckDescriptions.end() ? std::nullopt : std::optional(found->id);
}

QString checkTitle(CheckId check)
{
    return Text::tr(descriptionOfCheck(check).title);
}

} // namespace das
