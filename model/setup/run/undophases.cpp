#include "setup/run/phases.h"

namespace das {

namespace {

/// Announces the removal of the node's installation folder, in place of its list of restored files.
void announceFolderRemoval(DeploymentRun &run, const QString &node)
{
    run.progressForNode(node).details.clear();
    const QString note = Text::tr("The folders that this deployment created are deleted, or "
                                  "renamed if they contain more than the product pack.");
    if (!run.notes.contains(note))
        run.notes.append(note);
}

bool isKeystoreOrJar(const QString &path)
{
    return path.endsWith(".jks"_L1) || path.endsWith(".jar"_L1);
}

/// Reads the current and the previous version of each file in `versions` from `node`. A file whose
/// text cannot be shown is returned as a binary one, with its hash in place of its contents.
QList<FileChange> readRestoredFiles(DeploymentRun &run, const QString &node,
                                    const QMap<QString, QString> &versions)
{
    QStringList paths = versions.keys() + versions.values();
    paths.removeIf(isKeystoreOrJar);
    const HomeInMemory texts =
        run.client().readFiles({node}, {.furtherPaths = paths}).first().value_or(HomeInMemory());
    QList<FileChange> files;
    for (const auto &[path, previousPath] : versions.asKeyValueRange()) {
        FileChange file{
            path, bytesOrEmpty(texts, path), bytesOrEmpty(texts, previousPath), {}, false, false,
            {}};
        file.isBinary = file.before == file.after || (file.before + file.after).contains('\0');
        if (file.isBinary) {
            file.before = run.installed.find(node)->fileHashes.value(path).toLatin1();
            file.after.clear();
        }
        files.append(file);
    }
    return files;
}

} // namespace

Result<> requireIntactHistory(DeploymentRun &run)
{
    for (const NodeInstallation &state : std::as_const(run.installed.nodes)) {
        if (state.history.isDamaged)
            run.fail(
                state.node,
                {Text::tr("One of its records is damaged, so it is unknown what to undo"),
                 Text::tr("Run \"node.sh undo ID\" on each node, or deploy the previous plan")});
    }
    return {};
}

QMap<QString, QString> previousVersionsOfFiles(const NodeHistory &history, const QString &restoreTo)
{
    QMap<QString, QString> versions;
    const InstalledBundle installed = history.installed();
    for (const RecordedFile &file : installed.files) {
        if (restoreTo == "-"_L1 && file.installed != file.original)
            versions.insert(file.path, kOriginalsFolder + u'/' + file.path);
    }
    for (const InstalledBundle &bundle : history.bundles) {
        for (const QString &path : bundle.changedPaths) {
            if (bundle.name > restoreTo && !versions.contains(path))
                versions.insert(path, bundle.savedFilePath(path));
        }
    }
    return versions;
}

Result<> requireBackups(DeploymentRun &run)
{
    QStringList nodesWithoutBackup;
    bool hasOtherNodes = false;
    for (const NodeInstallation &node : std::as_const(run.installed.nodes)) {
        if (!node.history.isDeployed())
            continue;
        if (run.outline.restoreTargetOf(node.node) != "-"_L1)
            hasOtherNodes = true;
        else if (!node.history.bundles.first().hasBackup)
            nodesWithoutBackup.append(node.node);
    }
    if (nodesWithoutBackup.isEmpty())
        return {};
    const QString nodes = nodesWithoutBackup.join(u", "_s);
    if (hasOtherNodes)
        return fail(Text::tr("Nothing was undone, because these nodes have no backup of the last "
                             "deployment: %1. Deploy an earlier plan instead")
                        .arg(nodes));
    run.notes.append(Text::tr("These nodes have no backup of the last deployment: %1. The undo "
                              "therefore takes back all deployments, and restores the original "
                              "files. To take back less, deploy an earlier plan instead.")
                         .arg(nodes));
    return {};
}

Result<> readFilesToRestore(DeploymentRun &run)
{
    for (const auto &[node, restoreTo, removesNode] : std::as_const(run.outline.restores)) {
        if (restoreTo != "-"_L1 || !removesNode)
            run.restoredFiles[node] = readRestoredFiles(
                run, node, previousVersionsOfFiles(run.installed.find(node)->history, restoreTo));
    }
    return {};
}

Result<> checkRestores(DeploymentRun &run)
{
    QList<NodeCommandLine> checks;
    for (const Restore &restore : std::as_const(run.outline.restores))
        checks.append(
            {restore.node, QStringList{u"undo"_s, u"--check"_s, u"--to"_s, restore.restoreTo} +
                               run.undoOptions(restore.node)});
    const QList<NodeOutput> outputs = run.client().run(checks);
    for (qsizetype i = 0; i < checks.size(); ++i) {
        const QString &node = checks[i].node;
        const QList<KeyValueLine> lines = parseKeyValueOutput(outputs[i].output);
        run.progressForNode(node).warnings += valuesForKey(lines, "warning"_L1);
        run.progressForNode(node).warnings.removeDuplicates();
        if (!valuesForKey(lines, "removes_folder"_L1).isEmpty())
            announceFolderRemoval(run, node);
        if (const std::optional<NodeFailure> &failure = outputs[i].failure;
            failure && outputs[i].exitCode != kExitCodeHasChanges)
            run.fail(node, *failure);
    }
    return {};
}

} // namespace das
