#include "setup/change/recordedfiles.h"

#include "base/document/secretvalues.h"
#include "base/profile/templatevariables.h"
#include "base/support/sha256.h"
#include "setup/change/withdrawal.h"

#include <algorithm>

namespace das {

namespace {

using BundledFiles = QMap<QString, BundledFile>;

QString hashOrEmpty(const std::optional<PackFile> &file)
{
    return file ? sha256HexDigest(file->bytes) : QString();
}

/// Makes `current` the file's installed version. It is the new base if somebody has edited it.
void adoptCurrentVersion(BundledFile &file, const std::optional<PackFile> &current)
{
    if (const QString hash = hashOrEmpty(current); hash != file.record.installed)
        file.record.base = file.record.installed = hash;
    if (current)
        file.contents = PackFile{current->bytes, current->mode & 0700};
}

/// Returns the entry of a file that no bundle has maintained so far.
BundledFile firstEntry(const QString &path, const std::optional<PackFile> &current)
{
    BundledFile file{{.path = path, .original = hashOrEmpty(current)}, {}, current};
    adoptCurrentVersion(file, current);
    if (file.original && !secretNamesIn(file.original->bytes).isEmpty())
        file.original->mode &= 0700;
    return file;
}

/// Only a zip repeats the jars, because a run knows that the node has them.
BundledFiles filesOfRecord(const NodeFiles &files, bool includesJars)
{
    BundledFiles bundled;
    for (const RecordedFile &recorded : files.record().files) {
        if (recorded.isJar() && recorded.installed.isEmpty())
            continue; // A replaced driver is deleted only once.
        BundledFile &file = bundled[recorded.path] = {recorded};
        if (std::optional<PackFile> original = files.savedOriginal(recorded.path);
            hashOrEmpty(original) == recorded.original)
            file.original = std::move(original);
        if (recorded.isJar() && !includesJars)
            continue;
        if (const auto current = files.current().read(recorded.path).value_or(std::nullopt))
            adoptCurrentVersion(file, current);
    }
    return bundled;
}

void addChange(BundledFiles &bundled, const FileChange &change, const NodeFiles &files)
{
    if (change.isDeleted() && change.path.endsWith(".jar"_L1)) {
        bundled[change.path] = {{.path = change.path}}; // The backup keeps a replaced driver.
        return;
    }
    std::optional<PackFile> before;
    if (!change.isNew) {
        before = files.current().read(change.path).value_or(std::nullopt).value_or(PackFile());
        before->bytes = change.before;
    }
    if (!bundled.contains(change.path))
        bundled[change.path] = firstEntry(change.path, before);
    BundledFile &file = bundled[change.path];
    adoptCurrentVersion(file, before);
    file.contents =
        change.after.isEmpty() ? std::nullopt : std::optional(PackFile{change.after, change.mode});
    file.record.installed = hashOrEmpty(file.contents);
    file.record.mode = change.mode;
}

void addUnchangedFiles(BundledFiles &bundled, const DeploymentInput &input, const NodePlan &node,
                       const PackSource &copy)
{
    const TemplateVariables variables = templateVariablesFor(*input.profile, input.plan, node);
    const auto isOptionalSetting = [](const EditRule &rule) {
        return rule.op.unsetValue.has_value();
    };
    for (const FileEditRules &file : input.profile->files) {
        const std::optional<PackFile> current = copy.read(file.path).value_or(std::nullopt);
        if (!bundled.contains(file.path) && (current || file.isCreatedIfMissing) &&
            (variables.satisfies(file.condition) ||
             std::ranges::any_of(file.edits, isOptionalSetting)))
            bundled.insert(file.path, firstEntry(file.path, current));
    }
}

} // namespace

QList<BundledFile> findBundledFiles(const DeploymentInput &input, const Baseline &baseline,
                                    const NodeFiles &files, const ChangeSet &changes)
{
    BundledFiles bundled = filesOfRecord(files, baseline.isForBundle);
    const QMap<QString, QByteArray> originals =
        originalsWithOverwrittenEdits(*input.profile, input.plan, baseline.node, files);
    for (const auto &[path, bytes] : originals.asKeyValueRange()) {
        if (BundledFile &file = bundled[path]; file.original) {
            file.original->bytes = bytes;
            file.record.original = hashOrEmpty(file.original);
        }
    }
    for (const FileChange &change : changes.files)
        addChange(bundled, change, files);
    if (changes.startsFromCopy && !changes.isNew)
        addUnchangedFiles(bundled, input, baseline.node, files.current());
    return bundled.values();
}

} // namespace das
