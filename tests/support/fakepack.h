#pragma once

#include "base/pack/packinspection.h"
#include "base/pack/packsource.h"
#include "base/profile/profilecatalog.h"

#include <QMap>

#include <memory>

namespace das::test {

/// The ID and the configuration folder of the product that most tests with a FakePack use.
inline const QString kProductId = u"wso2das-3.1.0"_s;
inline const QString kConfigurationFolder = u"repository/conf/"_s;

/// The sample pack with some files added or replaced.
class FakePack {
public:
    explicit FakePack(const QMap<QString, QByteArray> &files)
    {
        m_pack = std::make_unique<OverlayPack>(*m_samplePack);
        for (const auto &[path, bytes] : files.asKeyValueRange())
            m_pack->setFile(path, PackFile{bytes});
    }
    PackInspectionResult inspect(const QString &product) const
    {
        return inspectPackFiles(*m_pack, *profileById(product));
    }

private:
    std::unique_ptr<PackSource> m_samplePack = samplePack();
    std::unique_ptr<OverlayPack> m_pack;
};

} // namespace das::test
