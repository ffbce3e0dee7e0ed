#include "cli/operate/commands.h"

#include "base/plan/planjson.h"
#include "base/support/text.h"
#include "cli/operate/signin.h"
#include "cli/setup/secretsource.h"
#include "operate/import/remoteimport.h"

#include <QFileInfo>
#include <QJsonObject>

namespace das {

namespace {

void reportIssues(const ImportedCluster &imported, CommandContext &context)
{
    for (const Issue &issue : imported.issues) {
        if (issue.severity == Severity::Error)
            context.exitCode = ExitIssuesFound;
        QJsonObject object = issueToJson(issue);
        object.insert(u"file"_s, issue.place.file);
        object.insert(u"line"_s, issue.place.line);
        context.jsonItems.append(object);
    }
    if (context.wantsJson())
        return context.printJsonItems();
    const QList<Row> rows = issueRows(imported.issues);
    context.printMessageRows(rows);
    context.printMessage(Text::tr("imported nodes: %1, issues: %2")
                             .arg(imported.plan.nodes.size())
                             .arg(rows.size()));
}

/// Asks for the password of SSH, of sudo or of a jump host. Returns false if the user enters none.
bool askForImportPassword(RemoteImport &remoteImport, const CommandContext &context)
{
    const bool asksForSshPassword = remoteImport.passwordKind() != PasswordKind::Sudo;
    const QString host = remoteImport.hostsAwaitingAnswer().value(0);
    const QString password =
        promptForPassword(passwordQuestion(remoteImport.passwordKind(), host), context)
            .value_or(QString());
    remoteImport.setPassword(password);
    if (password.isEmpty()) {
        const QString message =
            asksForSshPassword
                ? Text::tr("Skipped: %1 needs an SSH password, or a key that you have copied "
                           "to it with ssh-copy-id")
                : Text::tr("Skipped: %1 needs a password for sudo, or another SSH user");
        context.printMessage(message.arg(host));
    }
    return !password.isEmpty();
}

/// Asks the user the question that has paused the import over SSH, such as whether to trust a new
/// host key. Returns false if the user declines or there is no terminal.
bool askUserToContinueImport(RemoteImport &remoteImport, const CommandContext &context)
{
    const auto count = static_cast<int>(remoteImport.hostsAwaitingAnswer().size());
    const auto askForConfirmation = [&](const QString &state, const QString &autoConfirmFlag,
                                        const QString &question) {
        for (const QString &hostDescription : remoteImport.hostsAwaitingAnswer())
            context.printMessageRows({{state, hostDescription}});
        const bool isAnsweredYes = context.hasFlag(autoConfirmFlag) || context.askYesNo(question);
        if (!isAnsweredYes && !context.isInteractive())
            context.printMessage(
                Text::tr("Skipped; %1 answers the question: %2").arg(autoConfirmFlag, question));
        return isAnsweredYes;
    };
    switch (remoteImport.question()) {
    case RemoteImport::Question::HostKeys:
        return askForConfirmation(u"new key"_s, u"--new-keys"_s,
                                  Text::tr("%n unknown host keys. Trust them?", nullptr, count));
    case RemoteImport::Question::Members:
        return askForConfirmation(
            u"member"_s, u"--yes"_s,
            Text::tr("Sign in to %n more hosts of the cluster?", nullptr, count));
    case RemoteImport::Question::Password:
    case RemoteImport::Question::None:
        break;
    }
    return askForImportPassword(remoteImport, context);
}

std::optional<ImportedCluster> importOverSsh(const QStringList &addresses, const QStringList &paths,
                                             CommandContext &context)
{
    RemoteImport remoteImport(addresses);
    const auto neverCancel = [] { return false; };
    Result<> importStepResult = remoteImport.run(neverCancel);
    for (; importStepResult && remoteImport.question() != RemoteImport::Question::None;
         importStepResult = remoteImport.run(neverCancel)) {
        if (!askUserToContinueImport(remoteImport, context))
            remoteImport.decline();
    }
    const Result<ImportedCluster> importedCluster = importStepResult.and_then(
        [&] { return remoteImport.import(context.text(u"--product"_s), paths); });
    if (!importedCluster)
        context.reportError(ExitFailure, importedCluster.error());
    return importedCluster ? std::optional(*importedCluster) : std::nullopt;
}

std::optional<ImportedCluster> importFromPaths(const QStringList &paths, CommandContext &context)
{
    const auto opened = openInstallations(paths, context.text(u"--product"_s));
    if (!opened) {
        context.reportError(opened.error().isInvalidInputPath ? ExitUsage : ExitFailure,
                            opened.error().error);
        if (!opened.error().candidateProductIds.isEmpty())
            context.printMessage(Text::tr("Choose the product: --product %1")
                                     .arg(opened.error().candidateProductIds.join(u" | "_s)));
        return std::nullopt;
    }
    const Result<ImportedCluster> imported = importHomes(*opened);
    if (!imported)
        context.reportError(ExitFailure, imported.error());
    return imported ? std::optional(*imported) : std::nullopt;
}

/// Returns `plan` with relative paths for the copies that are in the folder of `planFile`, so that
/// the user can move that folder.
ClusterPlan withRelativeCopies(ClusterPlan plan, const QString &planFile)
{
    const QString prefix = QFileInfo(planFile).absolutePath() + u'/';
    for (NodePlan &node : plan.nodes) {
        if (node.localFolder.startsWith(prefix))
            node.localFolder.remove(0, prefix.size());
    }
    return plan;
}

void runImport(CommandContext &context)
{
    QStringList addresses;
    QStringList paths;
    for (const QString &location : context.optionValues(u"HOME"_s)) {
        if (isSshAddress(location) && !QFileInfo::exists(location))
            addresses.append(location);
        else
            paths += installationFoldersIn(location);
    }
    if (addresses.isEmpty() && rejectOptionsForSsh({u"--yes"_s, u"--new-keys"_s}, context))
        return;
    const QString planPath = context.text(u"--out"_s);
    const std::optional<ImportedCluster> imported = addresses.isEmpty()
                                                        ? importFromPaths(paths, context)
                                                        : importOverSsh(addresses, paths, context);
    if (!imported)
        return;
    if (!planPath.isEmpty()) {
        if (!context.write(planPath, planToJson(withRelativeCopies(imported->plan, planPath))))
            return;
    } else if (!context.wantsJson()) {
        context.printJson(planToJson(imported->plan));
    }
    context.setPlanFile(planPath);
    reportIssues(*imported, context);
    if (!planPath.isEmpty())
        context.suggestNextCommand(u"diff"_s);
}

} // namespace

Command importCommand()
{
    return {
        u"import"_s,
        Text::tr("Imports an existing cluster into a plan, and lists its issues"),
        Text::tr("The plan takes the value that most nodes have. Passwords are not imported. "
                 "Exit code 1: an error was found."),
        {u"das-setup import admin@192.0.2.11 --out found.dasplan"_s,
         u"das-setup import /srv/receiver1 /srv/receiver2 --out found.dasplan"_s,
         u"das-setup diff found.dasplan"_s},
        {{u"HOME"_s,
          OptionKind::PositionalList,
          Text::tr("USER@HOST of a node, the installation folders of all nodes or unpacked copies "
                   "of their "
                   "configuration, or their parent folder"),
          {},
          Completion::folder()},
         {u"--out"_s, OptionKind::Text, Text::tr("The plan file to create"), u"FILE"_s,
          Completion::file(u"dasplan"_s)},
         {u"--product"_s, OptionKind::Text,
          Text::tr("The product, if it is not detected. For ids, see `das-setup products`"),
          u"ID"_s, Completion::oneOf(productIds)},
         {u"--yes"_s, OptionKind::Flag, Text::tr("Signs in to the other members without asking")},
         trustNewHostKeysOption(),
         {u"--json"_s, OptionKind::Flag,
          Text::tr("Prints the issues instead of the plan, as a JSON array of objects with these "
                   "keys: %1")
              .arg(u"rule, severity, where, message, detail, fix, file, line"_s)}},
        runImport};
}

} // namespace das
