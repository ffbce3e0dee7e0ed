#include "operate/import/importedhome.h"

#include "base/document/secretvalues.h"
#include "base/document/sourcetext.h"
#include "base/support/text.h"
#include "setup/change/changecalculator.h"
#include "setup/rules/validate.h"

#include <algorithm>

namespace das {

namespace {

/// Returns true if `file` differs in more than its passwords, which an import does not know.
bool changesMoreThanPasswords(const FileChange &file)
{
    return file.isBinary || withPasswordsMasked(textOfFile(file.before)) !=
                                withPasswordsMasked(textOfFile(file.after));
}

void reportFileChange(ImportState &state, const ImportedInstallation &home, const FileChange &file)
{
    const QString path = home.pack->describe(file.path);
    // Do not add a hint for a file that already has an error or warning. That issue already tells
    // the user that the file needs to change.
    const auto isErrorOrWarningForFile = [&path](const Issue &issue) {
        return issue.place.file == path && issue.severity != Severity::Hint;
    };
    if (std::ranges::any_of(state.issues, isErrorOrWarningForFile) ||
        std::ranges::count(state.additionalIssueLocations, path, &FileLocation::file) > 0)
        return;
    const auto isAlreadyReported = [&](const Change &change) {
        const FileLocation place = home.settingValue(change.editId).place;
        return change.secret || (place.line > 0 && state.hasIssueAt(place));
    };
    QStringList reasons;
    for (const Change &change : file.changes) {
        if (!isAlreadyReported(change))
            reasons.append(change.reason);
    }
    reasons.removeDuplicates();
    const bool fileHasImportIssue = std::ranges::any_of(state.issues, [&path](const Issue &issue) {
        return issue.place.file == path && !ruleIds().contains(issue.id);
    });
    if (reasons.isEmpty() && fileHasImportIssue)
        return;
    state.addIssue(
        home, {path, 0},
        {u"import.change"_s,
         Text::tr("%1: a deployment would change %2").arg(home.id, file.path.section(u'/', -1)),
         reasons.isEmpty() ? QString() : reasons.join(u". "_s) + u'.',
         Text::tr("Review the change: open the Review page, or run `das-setup diff`"),
         Severity::Hint});
}

/// Reports `error` as `check` does if it concerns a file of the node that has no error yet. The
/// rules report missing files, and the errors of the plan.
void reportUneditableFile(ImportState &state, const ImportedInstallation &home, const Error &error)
{
    const auto isErrorForFile = [&error](const Issue &issue) {
        return issue.place.file == error.file && issue.severity == Severity::Error;
    };
    if (!error.where.isEmpty() || !error.file.startsWith(home.pack->describe({})) ||
        !home.inspection.missingFiles.isEmpty() ||
        std::ranges::any_of(state.issues, isErrorForFile))
        return;
    state.addIssue(home, {error.file, 0},
                   {u"pack.unreadable"_s, Text::tr("A file of %1 cannot be edited").arg(home.id),
                    error.text(), Text::tr("Correct the file, or copy it from the original pack")});
}

} // namespace

void reportRemainingFileChanges(ImportState &state)
{
    DeploymentInput input{state.plan, {}, {}, &state.profile};
    input.isPreview = true;
    QList<Baseline> baselines = knownBaselines(input);
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        if (home.sentFiles != nullptr)
            baselines[home.nodeIndex] = {state.plan.nodes[home.nodeIndex],
                                         {},
                                         BaselineKind::Node,
                                         std::make_shared<HomeInMemory>(*home.sentFiles)};
    }
    ChangeCalculator changeCalculator(input, baselines);
    for (const ImportedInstallation &home : std::as_const(state.homes)) {
        const Result<ChangeSet> changes = changeCalculator.changesFor(baselines[home.nodeIndex]);
        if (!changes) {
            reportUneditableFile(state, home, changes.error());
            continue;
        }
        for (const FileChange &file : changes->files) {
            if (changesMoreThanPasswords(file))
                reportFileChange(state, home, file);
        }
    }
}

} // namespace das
