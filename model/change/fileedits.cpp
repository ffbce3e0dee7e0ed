#include "change/fileedits.h"

#include "pack/snapshot.h"

#include <algorithm>

namespace das {

namespace {

/// Returns the edits of a node that the plan `before` has, at locations that `after` does not edit.
QList<FileEdits> withdrawnEdits(const ProductProfile &profile, const ClusterPlan &before,
                                const ClusterPlan &after, const QString &nodeId)
{
    const auto editsOf = [&](const ClusterPlan &plan) {
        return collectEditsPerFile(profile,
                                   templateVariablesFor(profile, plan, *plan.node(nodeId)));
    };
    if (before.node(nodeId) == nullptr || after.node(nodeId) == nullptr)
        return {};
    QList<FileEdits> files = editsOf(before);
    for (const FileEdits &planned : editsOf(after)) {
        if (const auto file = std::ranges::find(files, planned.path, &FileEdits::path);
            file != files.end())
            file->ops.removeIf([&planned](const EditOp &op) {
                return std::ranges::count(planned.ops, op.location, &EditOp::location) > 0;
            });
    }
    files.removeIf([](const FileEdits &file) { return file.ops.isEmpty(); });
    return files;
}

/// Returns true if the file in `files` can be read, and has the values of all `edits`. A password,
/// and any other value that a snapshot has masked, cannot be compared, and is assumed to be the
/// same.
bool areEditsInEffect(const FileEdits &edits, const PackSource &files)
{
    const std::optional<PackFile> file = files.read(edits.path).value_or(std::nullopt);
    if (!file)
        return false;
    const Result<SourceText> source = decodeDocument(edits.kind, file->bytes, edits.path);
    const auto replacesMaskedText = [&source](const TextEdit &edit) {
        const QStringView text = source->text().first(edit.span.end).sliced(edit.span.begin);
        return !secretPlaceholdersIn(text.toUtf8()).isEmpty();
    };
    return source && std::ranges::all_of(edits.ops, [&](const EditOp &op) {
               const Result<QList<TextEdit>> textEdits = planEdit(edits.kind, *source, op);
               return textEdits &&
                      (op.secret || std::ranges::all_of(*textEdits, replacesMaskedText));
           });
}

} // namespace

QList<FileEdits> collectEditsPerFile(const ProductProfile &profile,
                                     const TemplateVariables &templateVariables)
{
    QList<FileEdits> files;
    for (const FileEditRules &file : profile.files) {
        if (!templateVariables.satisfies(file.condition))
            continue;
        const auto editsForSameFile = std::ranges::find(files, file.path, &FileEdits::path);
        if (editsForSameFile == files.end())
            files.append({file.path, file.kind, file.optional,
                          expandEditRules(file, templateVariables), file.isCreatedIfMissing});
        else
            editsForSameFile->ops.append(expandEditRules(file, templateVariables));
    }
    return files;
}

QStringList filesThatKeepWithdrawnSettings(const ProductProfile &profile, const ClusterPlan &before,
                                           const ClusterPlan &after, const QString &nodeId,
                                           const PackSource &files)
{
    QStringList paths;
    for (const FileEdits &file : withdrawnEdits(profile, before, after, nodeId)) {
        if (areEditsInEffect(file, files))
            paths.append(file.path);
    }
    return paths;
}

} // namespace das
