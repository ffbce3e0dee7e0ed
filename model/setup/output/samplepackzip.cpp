#include "setup/output/samplepackzip.h"

#include "base/pack/packsource.h"
#include "base/support/fileio.h"
#include "base/support/text.h"
#include "setup/output/zipwriter.h"

#include <QDir>

namespace das {

Result<QString> writeSamplePack(const QString &folder, const QString &fileName)
{
    const QString topFolder = kSamplePackProductId + u"-sample"_s;
    QList<BundleFile> files;
    const std::unique_ptr<PackSource> pack = samplePack();
    for (const QString &path : samplePackFiles()) {
        const Result<std::optional<PackFile>> file = pack->read(path);
        if (!file)
            return std::unexpected(file.error());
        files.append({topFolder + u'/' + path, file->value().bytes, file->value().mode});
    }
    const Result<QByteArray> zip = createZipInMemory(files);
    if (!zip)
        return std::unexpected(zip.error());
    if (!QDir().mkpath(folder))
        return fail(Text::tr("cannot be created"), folder);
    const QString path = folder + u'/' + (fileName.isEmpty() ? topFolder + u".zip"_s : fileName);
    return writeFile(path, *zip, kPublicFileMode).transform([&path] { return path; });
}

} // namespace das
