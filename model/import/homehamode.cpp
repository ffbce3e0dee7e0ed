#include "import/importedhome.h"

#include "profile/ports.h"

namespace das {

QStringList haSettingsToKeep(const ImportState &state, const ImportedInstallation &home)
{
    QStringList settings;
    for (const PortTemplate &original : state.profile.ports) {
        const EffectivePort port{original.id, original.number, {}, {}};
        const int number = home.settingValue(port.settingId()).text.toInt();
        if (home.isHaWorker && port.isMovable() && isValidPortNumber(number) &&
            number != original.number)
            settings.append(port.settingId() + u'=' + QString::number(number));
    }
    return settings;
}

} // namespace das
