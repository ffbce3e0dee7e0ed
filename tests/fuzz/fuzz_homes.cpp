// Fuzzes the import of a server's installation folder. The fuzzer's input becomes the content of
// one configuration file. The other files are either built-in sample files or absent.
#include "base/plan/planjson.h"
#include "base/profile/profilecatalog.h"
#include "fuzz.h"
#include "operate/import/importhomes.h"
#include "setup/change/settingeffects.h"

#include <fuzzer/FuzzedDataProvider.h>

using namespace das;
using namespace Qt::StringLiterals;

namespace {

class EmptyPack final : public PackSource {
public:
    Result<std::optional<PackFile>> read(const QString &) const override
    {
        return std::optional<PackFile>();
    }
    QStringList fileNames(const QString &) const override { return {}; }
    QString describe(const QString &path) const override { return path; }
};

} // namespace

int LLVMFuzzerTestOneInput(const uint8_t *data, std::size_t size)
{
    static const QStringList files = samplePackFiles();
    static const std::unique_ptr<const PackSource> sample = samplePack();
    static const EmptyPack emptyPack{};
    static const ProductProfile *profile = profileById(kSamplePackProductId);

    FuzzedDataProvider input(data, size);
    const qsizetype replacedFileIndex = input.ConsumeIntegral<uint8_t>() % files.size();
    const PackSource *basePack = input.ConsumeBool() ? sample.get() : &emptyPack;
    FileChange change;
    change.path = files[replacedFileIndex];
    change.after = QByteArray::fromStdString(input.ConsumeRemainingBytesAsString());

    ChangeSet changes;
    changes.files.append(change);

    OpenedInstallations opened{profile, {}};
    opened.homes.push_back(
        {u"/home/a"_s, std::make_unique<OverlayPack>(withChanges(*basePack, changes.files))});
    const Result<ImportedCluster> cluster = importHomes(opened);
    if (!cluster)
        return 0;
    const Result<ClusterPlan> reloadedPlan = planFromJson(planToJson(cluster->plan), u"file"_s);
    fuzz::require(reloadedPlan && *reloadedPlan == cluster->plan,
                  u"an imported plan can be written and read"_s);
    return 0;
}
