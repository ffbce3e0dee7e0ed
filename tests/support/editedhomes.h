#pragma once

#include "change/computechanges.h"
#include "import/importhomes.h"
#include "profile/profilecatalog.h"
#include "support/standinpack.h"

#include <QMap>
#include <QRegularExpression>

namespace das::test {

/// A pack with some files replaced.
class EditedPack final : public PackSource {
public:
    EditedPack(const PackSource &pack, QString home) : m_pack(pack), m_home(std::move(home)) {}

    QMap<QString, QByteArray> files;
    QStringList missing;

    Result<std::optional<PackFile>> read(const QString &path) const override
    {
        if (missing.contains(path))
            return std::optional<PackFile>();
        const auto found = files.constFind(path);
        if (found == files.constEnd())
            return m_pack.read(path);
        return std::optional(PackFile{*found, 0644});
    }
    QStringList fileNames(const QString &folder) const override
    {
        QStringList names = m_pack.fileNames(folder);
        names.removeIf([&](const QString &name) { return missing.contains(folder + u'/' + name); });
        return names;
    }
    QString describe(const QString &path) const override { return m_home + u'/' + path; }

private:
    const PackSource &m_pack;
    QString m_home;
};

/// What homes are configured with.
inline const Secrets kHomeSecrets{
    {kDatabasePasswordName, QStringLiteral("db-secret")},
    {QStringLiteral("connections.metrics.password"), QStringLiteral("db-secret")},
    {kSvnPasswordName, QStringLiteral("svn-secret")}};

/// The homes of a plan, configured.
struct Homes {
    /// `called` tells plans of one product and pattern apart.
    explicit Homes(const ClusterPlan &from, const QString &called = {})
        : plan(from),
          name(called),
          pack(from.product)
    {
        opened.profile = profileById(plan.product);
        for (const NodePlan &node : plan.nodes) {
            auto home = std::make_unique<EditedPack>(pack, node.home);
            home->files = configured(node);
            edited.append(home.get());
            opened.homes.push_back({node.home, std::move(home)});
        }
    }

    QByteArray bytes(qsizetype node, const QString &path) const
    {
        return edited[node]->read(path)->value().bytes;
    }

    /// Replaces the first match, which must be there.
    void edit(qsizetype node, const QString &path, const QString &pattern, const QString &after)
    {
        QString text = QString::fromLatin1(bytes(node, path));
        const QRegularExpressionMatch match = QRegularExpression(pattern).match(text);
        if (!match.hasMatch())
            qFatal("%s has no %s", qPrintable(path), qPrintable(pattern));
        text.replace(match.capturedStart(), match.capturedLength(), after);
        edited[node]->files.insert(path, text.toLatin1());
    }

    /// Replaces every match in all homes; `%n` in `after` is the number of the node. There must be
    /// one.
    void editAll(const QString &path, const QString &pattern, const QString &after)
    {
        for (qsizetype node = 0; node < edited.size(); ++node) {
            const QString text = QString::fromLatin1(bytes(node, path));
            const QString changed = QString(text).replace(
                QRegularExpression(pattern),
                QString(after).replace(QStringLiteral("%n"), QString::number(node + 1)));
            if (changed == text)
                qFatal("%s has no %s", qPrintable(path), qPrintable(pattern));
            edited[node]->files.insert(path, changed.toLatin1());
        }
    }

    /// What the plan makes of a home as it is now.
    Result<NodeChanges> changes(qsizetype node, const Secrets &secrets = kHomeSecrets) const
    {
        return computeChanges(*opened.profile, plan, plan.nodes[node], secrets, *edited[node]);
    }

    /// The files that configure a node. They are computed once for all tests.
    QMap<QString, QByteArray> configured(const NodePlan &node) const
    {
        static QMap<QString, QMap<QString, QByteArray>> known;
        QMap<QString, QByteArray> &files = known[name + plan.product + u'/' + node.id];
        if (!files.isEmpty())
            return files;
        const auto changes = computeChanges(*opened.profile, plan, node, kHomeSecrets, pack);
        if (!changes)
            qFatal("%s", qPrintable(changes.error().text()));
        for (const FileChange &file : changes->files)
            files.insert(file.path, file.after);
        return files;
    }

    ClusterPlan plan;
    QString name;
    StandInPack pack;
    OpenedHomes opened;
    QList<EditedPack *> edited;
};

} // namespace das::test
