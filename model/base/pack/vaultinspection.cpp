#include "base/pack/vaultinspection.h"

#include "base/document/propertiesedit.h"

#include <algorithm>

namespace das {

QString vaultFilePath(const ProductProfile &profile)
{
    return profile.configuration + u"/security/cipher-text.properties"_s;
}

bool isVaultEncrypted(const ProductProfile &profile, PackFiles &files)
{
    // A plain password is enclosed in brackets (facts: vault, ciphertool.sh).
    return std::ranges::any_of(
        parseProperties(
            files.document(vaultFilePath(profile), DocumentKind::Properties, true).source),
        [](const Property &entry) {
            return !entry.value.isEmpty() && !entry.value.contains(u'[');
        });
}

bool hasSecureVault(const ProductProfile &profile, PackFiles &files)
{
    for (const QString &file : files.datasourceFiles()) {
        for (const ConfigElement &datasource : files.xmlDocument(file).findAll(
                 u"/datasources-configuration/datasources/datasource"_s)) {
            if (!datasource.value(u"/definition/configuration/password"_s).alias.isEmpty())
                return true;
        }
    }
    return isVaultEncrypted(profile, files);
}

} // namespace das
