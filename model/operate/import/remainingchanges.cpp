#include "operate/import/importedhome.h"

#include "base/document/secretvalues.h"
#include "base/support/text.h"
#include "setup/change/changecalculator.h"
#include "setup/rules/validate.h"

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
        // Ignore a node whose changes cannot be computed, because a deployment would fail too and
        // change nothing.
        const ChangeSet changes =
            changeCalculator.changesFor(baselines[home.nodeIndex]).value_or(ChangeSet());
        for (const FileChange &file : changes.files) {
            if (changesMoreThanPasswords(file))
                reportFileChange(state, home, file);
        }
    }
}

} // namespace das
