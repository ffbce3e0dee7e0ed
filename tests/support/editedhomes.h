#pragma once

#include "base/plan/planjson.h"
#include "base/profile/profilecatalog.h"
#include "setup/change/planapplier.h"
#include "support/standinpack.h"

#include <QMap>
#include <QRegularExpression>

namespace das::test {

/// An in-memory view of a product pack in which a test can replace or hide files.
class EditedPack final : public PackSource {
public:
    EditedPack(const PackSource &pack, QString home)
        : m_underlyingPack(pack),
          m_installationFolder(std::move(home))
    {
    }

    QMap<QString, QByteArray> files;
    QStringList missing;

    Result<std::optional<PackFile>> read(const QString &path) const override
    {
        if (missing.contains(path))
            return std::optional<PackFile>();
        const auto found = files.constFind(path);
        if (found == files.constEnd())
            return m_underlyingPack.read(path);
        return std::optional(PackFile{*found, 0644});
    }
    QStringList fileNames(const QString &folder) const override
    {
        QStringList names = m_underlyingPack.fileNames(folder);
        for (const QString &path : files.keys()) {
            if (path.section(u'/', 0, -2) == folder && !names.contains(path.section(u'/', -1)))
                names.append(path.section(u'/', -1));
        }
        names.removeIf([&](const QString &name) { return missing.contains(folder + u'/' + name); });
        return names;
    }
    QString describe(const QString &path) const override
    {
        return m_installationFolder + u'/' + path;
    }

private:
    const PackSource &m_underlyingPack;
    QString m_installationFolder;
};

/// The database and Subversion passwords that are stored in the simulated installation folders.
inline const Secrets kPasswordsInConfigFiles{
    {kDatabasePasswordName, QStringLiteral("db-secret")},
    {QStringLiteral("connections.metrics.password"), QStringLiteral("db-secret")},
    {kSvnPasswordName, QStringLiteral("svn-secret")}};

/// In-memory installation folders for all nodes of a plan, configured according to the plan.
struct InMemoryHomes {
    /// Creates a simulated installation folder for each node of `clusterPlan`.
    explicit InMemoryHomes(const ClusterPlan &clusterPlan)
        : plan(clusterPlan),
          pack(clusterPlan.product)
    {
        for (const NodePlan &node : plan.nodes) {
            auto home = std::make_unique<EditedPack>(pack, node.home);
            home->files = configuredFiles(node);
            edited.append(home.get());
            m_ownedHomes.push_back(std::move(home));
        }
    }

    QByteArray bytes(qsizetype node, const QString &path) const
    {
        return edited[node]->read(path)->value().bytes;
    }

    /// Replaces the first match of `pattern` in one node's file. Aborts if nothing matches.
    void edit(qsizetype node, const QString &path, const QString &pattern,
              const QString &replacement)
    {
        QString text = QString::fromLatin1(bytes(node, path));
        const QRegularExpressionMatch match = QRegularExpression(pattern).match(text);
        if (!match.hasMatch())
            qFatal("%s has no %s", qPrintable(path), qPrintable(pattern));
        text.replace(match.capturedStart(), match.capturedLength(), replacement);
        edited[node]->files.insert(path, text.toLatin1());
    }

    /// Replaces every match of `pattern` on all nodes. `%n` in `replacement` becomes the node's
    /// number, starting at 1. Aborts if a node's file does not change.
    void replaceOnAllNodes(const QString &path, const QString &pattern, const QString &replacement)
    {
        for (qsizetype node = 0; node < edited.size(); ++node) {
            const QString text = QString::fromLatin1(bytes(node, path));
            const QString textAfterReplacement = QString(text).replace(
                QRegularExpression(pattern),
                QString(replacement).replace(QStringLiteral("%n"), QString::number(node + 1)));
            if (textAfterReplacement == text)
                qFatal("%s has no %s", qPrintable(path), qPrintable(pattern));
            edited[node]->files.insert(path, textAfterReplacement.toLatin1());
        }
    }

    /// Computes the changes that the plan would make to the files of the node at index `node`.
    Result<ChangeSet> changes(qsizetype node,
                              const Secrets &secrets = kPasswordsInConfigFiles) const
    {
        return applyPlan(*profile, plan, plan.nodes[node], secrets, *edited[node], origin);
    }

    /// Applies the changes of `plan` to the files of all nodes. Aborts if the changes cannot be
    /// computed.
    void deploy()
    {
        for (qsizetype node = 0; node < edited.size(); ++node) {
            const Result<ChangeSet> nodeChanges = changes(node);
            if (!nodeChanges)
                qFatal("%s", qPrintable(nodeChanges.error().text()));
            for (const FileChange &file : nodeChanges->files)
                edited[node]->files.insert(file.path, file.after);
        }
    }

    /// Returns the configuration files that the plan generates for `node`, keyed by path. The
    /// result is cached.
    QMap<QString, QByteArray> configuredFiles(const NodePlan &node) const
    {
        static QMap<QByteArray, QMap<QString, QByteArray>> filesByPlanAndNode;
        QMap<QString, QByteArray> &files = filesByPlanAndNode[planToJson(plan) + node.id.toUtf8()];
        if (!files.isEmpty())
            return files;
        const auto changes = applyPlan(*profile, plan, node, kPasswordsInConfigFiles, pack);
        if (!changes)
            qFatal("%s", qPrintable(changes.error().text()));
        for (const FileChange &file : changes->files)
            files.insert(file.path, file.after);
        return files;
    }

    ClusterPlan plan;
    FileOrigin origin;
    StandInPack pack;
    const ProductProfile *profile = profileById(plan.product);
    QList<EditedPack *> edited;

private:
    std::vector<std::unique_ptr<EditedPack>> m_ownedHomes;
};

} // namespace das::test
