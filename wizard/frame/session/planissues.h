#pragma once

#include "base/plan/clusterplan.h"
#include "base/plan/issue.h"

#include <QObject>
#include <QSet>

namespace das {

class PlanSession;

/// Provides the issues of the open plan. They come from the rules, from the import of the cluster,
/// and from the connection tests. Only errors of the rules block a deployment.
class PlanIssues : public QObject {
    Q_OBJECT

public:
    explicit PlanIssues(const PlanSession &session) : m_session(session) {}

    /// Returns the issues of the rules without missingValues(), errors first.
    const QList<Issue> &ofRules() const;
    /// Returns those of ofRules() for which matchesAnySettingPrefix() is true.
    QList<Issue> ofSettings(const QStringList &settingPrefixes) const;
    /// Returns the issues that the import has found in the nodes' files. An issue is left out once
    /// the user has edited the setting that it concerns.
    QList<Issue> ofImport() const;
    /// Returns the issues of all three sources, errors first.
    QList<Issue> all() const;
    /// Returns the issues about required fields of a new plan that are still empty. They are kept
    /// apart, so that a new plan does not start out full of errors.
    const QList<Issue> &missingValues() const;
    /// Moves missingValues() to ofRules().
    void revealMissingValues();

    /// Stores the issues of an import. Pass an empty list to clear them after a deployment.
    void setOfImport(const QList<Issue> &issues);
    /// Stores the failures and warnings of the connection tests. This function emits no signal,
    /// because ConnectionTests emits its own.
    void setOfConnectionTests(const QList<Issue> &issues) { m_connectionTestIssues = issues; }

    /// Lets the rules run again when their issues are next needed. It emits no signal.
    void invalidate() { m_isCacheValid = false; }
    /// Calls invalidate() after an edit, and notes which settings the user has filled in.
    void followPlan();
    /// Forgets what belongs to the previous plan.
    void clear();
    /// Regenerates the texts after the application's language has changed.
    void translate();

signals:
    /// Emitted when the issues may have changed although the plan has not, for example after the
    /// product pack has been inspected.
    void changed();

private:
    bool isMissingValueIssue(const Issue &issue) const;

    const PlanSession &m_session;
    /// The paths of all text settings that have had a value at some time, such as "cluster/domain".
    /// If the user clears one of these, its error is shown at once, even in a new plan.
    QSet<QString> m_settingsEverFilledIn;
    bool m_shouldReportEmptyRequiredFields = false;
    QList<Issue> m_connectionTestIssues;
    QList<Issue> m_importIssues;
    ClusterPlan m_importedPlan; ///< The plan as it was right after the import.
    mutable QList<Issue> m_issues;
    mutable QList<Issue> m_missingValueIssues;
    mutable bool m_isCacheValid = false;
};

/// Returns whether the setting path `settingPath`, such as "cluster/domain", equals one of
/// `settingPrefixes` or is below one. In a prefix, "*" matches any one segment, as in
/// "nodes/*/database". A prefix that begins with "!" excludes its settings.
bool matchesAnySettingPrefix(const QString &settingPath, const QStringList &settingPrefixes);
/// Returns those of `issues` whose setting matches one of `settingPrefixes`.
QList<Issue> issuesOfSettings(const QList<Issue> &issues, const QStringList &settingPrefixes);

} // namespace das
