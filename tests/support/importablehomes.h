#pragma once

#include "operate/import/importhomes.h"
#include "support/editedhomes.h"

namespace das::test {

/// InMemoryHomes that importHomes() can read. `opened` follows the edits of their files.
struct ImportableHomes : InMemoryHomes {
    explicit ImportableHomes(const ClusterPlan &clusterPlan) : InMemoryHomes(clusterPlan)
    {
        opened.profile = profile;
        for (qsizetype node = 0; node < edited.size(); ++node) {
            const QString &home = plan.nodes[node].home;
            opened.homes.push_back({home, std::make_unique<EditedPack>(*edited[node], home)});
        }
    }

    /// Imports the nodes, and returns the issues whose IDs start with `prefix`.
    QList<Issue> importAndGetIssues(const QString &prefix) const
    {
        QList<Issue> issues = importHomes(opened).value().issues;
        issues.removeIf([&prefix](const Issue &issue) { return !issue.id.startsWith(prefix); });
        return issues;
    }

    OpenedInstallations opened;
};

} // namespace das::test
