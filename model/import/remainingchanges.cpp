#include "import/importedhome.h"

#include "change/nodepasswords.h"
#include "document/secretvalues.h"
#include "pack/backups.h"
#include "support/text.h"

#include <QFileInfo>

#include <algorithm>

namespace das {

namespace {

/// Returns true if `file` differs in more than its passwords, which an import does not know.
bool changesMoreThanPasswords(const FileChange &file)
{
    return file.isBinary || withPasswordsMasked(QString::fromUtf8(file.before)) !=
                                withPasswordsMasked(QString::fromUtf8(file.after));
}

void reportFileChange(ImportState &state, const ImportedInstallation &home, const FileChange &file)
{
    const QString path = home.snapshot == nullptr ? home.path + u'/' + file.path
                                                  : home.snapshot->describe(file.path);
    // Do not add a hint for a file that already has an error or warning. That issue already tells
    // the user that the file needs to change.
    const auto isErrorOrWarningForFile = [&path](const Issue &issue) {
        return issue.place.file == path && issue.severity != Severity::Hint;
    };
    if (std::ranges::any_of(state.issues, isErrorOrWarningForFile) ||
        std::ranges::count(state.additionalIssueLocations, path, &FileLocation::file) > 0)
        return;
    // If DAS Setup has deployed to this folder before, `file.changes` describes the differences
    // from the product's original file, not from the node's current file. Such changes would
    // mislead the user, so they are not listed.
    const bool areChangesRelativeToCurrentFile =
        home.snapshot != nullptr || !QFileInfo::exists(backupFolder(home.path));
    const auto isAlreadyReported = [&](const Change &change) {
        const FileLocation place = home.settingValue(change.editId).place;
        return change.secret || (place.line > 0 && state.hasIssueAt(place));
    };
    QStringList reasons;
    for (const Change &change : file.changes) {
        if (areChangesRelativeToCurrentFile && !isAlreadyReported(change))
            reasons.append(change.reason);
    }
    reasons.removeDuplicates();
    const bool fileHasImportIssue = std::ranges::any_of(state.issues, [&path](const Issue &issue) {
        return issue.place.file == path && issue.id.startsWith("import."_L1);
    });
    if (reasons.isEmpty() && fileHasImportIssue)
        return;
    state.addIssue(
        home, {path, 0},
        {u"import.change"_s,
         Text::tr("%1: a deployment would change %2").arg(home.id, file.path.section(u'/', -1)),
         reasons.isEmpty() ? QString() : reasons.join(u". "_s) + u'.',
         Text::tr("Review the change with `das-setup diff`"), Severity::Hint});
}

} // namespace

void reportRemainingFileChanges(ImportState &state)
{
    DeploymentInput input{state.plan, {}, {}, &state.profile};
    input.isPreview = true;
    const QList<NodeSource> sources = currentNodeSources(input);
    input.secrets = selectDeploymentPasswords(input, sources, {}).secrets;
    DeploymentChangeCalculator changeCalculator(input);
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        // Ignore a node whose changes cannot be computed, because a deployment would fail too and
        // change nothing.
        const NodeChanges changes =
            changeCalculator.changesFor(sources[home.nodeIndex]).value_or(NodeChanges());
        for (const FileChange &file : changes.files) {
            if (changesMoreThanPasswords(file))
                reportFileChange(state, home, file);
        }
    }
}

} // namespace das
