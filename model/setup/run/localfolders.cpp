#include "setup/run/localfolders.h"

#include "base/pack/packproduct.h"
#include "base/support/literals.h"
#include "base/support/text.h"
#include "setup/script/nodeclient.h"

#include <QDir>
#include <QFileInfo>

namespace das {

Result<DeploymentInput> inputForFolders(const QStringList &folders)
{
    for (const QString &folder : folders) {
        if (!QFileInfo(folder).isDir())
            return fail(Text::tr("is not a folder; choose the installation folder of a node"),
                        folder);
    }
    const Result<RecognisedPack> product =
        openPack(folders.first()).and_then([](const auto &pack) { return recognisePack(*pack); });
    if (!product)
        return std::unexpected(product.error());
    if (product->profile == nullptr)
        return fail(product->errorMessage, folders.first());
    DeploymentInput input{{}, {}, {}, product->profile};
    for (const QString &folder : folders) {
        const QString path = QDir(folder).absolutePath();
        if (input.plan.node(path) != nullptr)
            continue;
        NodePlan &node = input.plan.nodes.emplaceBack();
        node.id = path;
        node.home = path;
    }
    return input;
}

Result<QStringList> removeRestoredBackups(const DeploymentInput &input)
{
    QList<NodeCommandLine> commands;
    for (const NodePlan &node : input.plan.nodes)
        commands.append({node.id, {u"prune"_s}});
    QStringList paths;
    for (const NodeOutput &output : NodeClient(input).run(commands)) {
        if (output.failure)
            return fail(output.failure->cause);
        paths += valuesForKey(parseKeyValueOutput(output.output), "removed"_L1);
    }
    return paths;
}

} // namespace das
