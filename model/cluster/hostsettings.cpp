#include "cluster/hostsettings.h"

#include "support/fileio.h"
#include "support/text.h"

#include <yaml-cpp/yaml.h>

namespace das {

namespace {

/// Returns the setting `name`, or `defaultValue` if it is missing or null. If a key appears several
/// times, the last value wins, as it does in Ansible.
template <typename T>
T settingOrDefault(const YAML::Node &values, const char *name, const T &defaultValue)
{
    T result = defaultValue;
    for (const auto &entry : values) {
        if (entry.first.as<std::string>() == name)
            result = entry.second.IsNull() ? defaultValue : entry.second.as<T>();
    }
    return result;
}

HostSettings parseHostSettings(const YAML::Node &values)
{
    HostSettings settings;
    settings.javaHome =
        QString::fromStdString(settingOrDefault(values, "das_java_home", std::string()));
    for (const std::string &version :
         settingOrDefault(values, "das_java_versions", std::vector<std::string>()))
        settings.acceptedJavaVersions.append(QString::fromStdString(version));
    settings.isHostCheckEnabled =
        settingOrDefault(values, "das_check_hosts", settings.isHostCheckEnabled);
    settings.installsService = settingOrDefault(values, "das_service", settings.installsService);
    settings.freeMegabytes = settingOrDefault(values, "das_free_megabytes", settings.freeMegabytes);
    settings.hostsFile = QString::fromStdString(
        settingOrDefault(values, "das_hosts_file", settings.hostsFile.toStdString()));
    if (!settingOrDefault(values, "das_manage_hosts", true))
        settings.hostsFile.clear();
    settings.timeoutSeconds = settingOrDefault(values, "das_timeout", settings.timeoutSeconds);
    return settings;
}

} // namespace

Result<HostSettings> readHostSettings(const QString &file)
{
    if (file.isEmpty())
        return HostSettings();
    return readFile(file).and_then([&file](const QByteArray &text) -> Result<HostSettings> {
        try {
            return parseHostSettings(YAML::Load(text.toStdString()));
        } catch (const YAML::Exception &error) {
            return fail(Text::tr("correct this setting: %1").arg(QString::fromStdString(error.msg)),
                        file, error.mark.line + 1);
        }
    });
}

} // namespace das
