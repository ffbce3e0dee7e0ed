#include "bundle/replacedsecrets.h"

#include "change/baseline.h"
#include "change/guardedsettings.h"
#include "pack/ziparchive.h"
#include "support/text.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the guarded values of the bundle of `nodeId` in `folder`, or none if it cannot be read.
QMap<QString, QString> readValuesOfBundle(const QString &folder, const QString &nodeId)
{
    constexpr qsizetype kMaxRecordSize = qsizetype(256) * 1024;
    const Result<ZipArchive> zip = openZip(folder + u'/' + nodeId + u".zip"_s);
    if (!zip)
        return {};
    // A bundle with the whole product has all files in a top folder.
    const char *firstName = zip_get_name(zip->get(), 0, 0);
    for (const QString &prefix :
         {QString(), QString::fromUtf8(firstName).section(u'/', 0, 0) + u'/'}) {
        const ZipFile file(zip_fopen(zip->get(), (prefix + kRecordPath).toUtf8().constData(), 0));
        if (!file)
            continue;
        QByteArray text(kMaxRecordSize, Qt::Uninitialized);
        text.resize(std::max<qsizetype>(zip_fread(file.get(), text.data(), kMaxRecordSize), 0));
        return parseNodeRecord(text).value_or(NodeRecord()).settings;
    }
    return {};
}

} // namespace

SecretFingerprints readKnownSecretFingerprints(const DeploymentInput &input, const QString &folder)
{
    SecretFingerprints known;
    for (const Baseline &baseline : knownBaselines(input)) {
        const Result<NodeFiles> files =
            baseline.kind == BaselineKind::Pack ? fail({}) : openBaseline(baseline, *input.profile);
        known.insert(baseline.node.id,
                     files ? readGuardedValues(*input.profile, input.plan, files->current())
                           : readValuesOfBundle(folder, baseline.node.id));
    }
    return known;
}

QStringList describeReplacedSecrets(const SecretFingerprints &known, const QString &folder)
{
    const QString productDefault = u"-"_s;
    QMap<QString, QStringList> nodesByName;
    for (const auto &[node, before] : known.asKeyValueRange()) {
        const QMap<QString, QString> after =
            before.isEmpty() ? before : readValuesOfBundle(folder, node);
        for (const auto &[name, value] : after.asKeyValueRange()) {
            if (const QString own = before.value(name, productDefault);
                own != productDefault && own != value)
                nodesByName[name].append(node);
        }
    }
    QStringList warnings;
    if (const QStringList nodes = nodesByName.value(u"administrator"_s); !nodes.isEmpty())
        warnings.append(
            Text::tr(
                "These bundles have another administrator's password than the files or the earlier "
                "bundles of: %1. If "
                "you intend that, tell their administrators to install with --accept "
                "password-change. Otherwise, create the bundles again with the cluster's password.")
                .arg(nodes.join(u", "_s)));
    if (const QStringList nodes = nodesByName.value(u"key"_s); !nodes.isEmpty())
        warnings.append(
            Text::tr(
                "These bundles have another key than the files or the earlier bundles of: %1. If "
                "you intend that, tell their administrators to install with --accept key-change. "
                "Otherwise, create the bundles again with the cluster's keystore.")
                .arg(nodes.join(u", "_s)));
    return warnings;
}

} // namespace das
