#pragma once

/// \file
/// Holds the state of the plan that the wizard edits. main() creates one PlanSession and passes it
/// to the window and its pages, which follow the session's signals.
#include "base/plan/clusterplan.h"
#include "base/support/result.h"
#include "frame/session/inspectedfiles.h"
#include "frame/session/planissues.h"
#include "frame/session/sessionpasswords.h"
#include "frame/session/visitedsteps.h"

#include <QObject>
#include <QSet>
#include <QUndoStack>

#include <functional>
#include <memory>

namespace das {

class ClusterKeys;
class ConnectionTests;
class DeploymentState;
class FoundValueEntry;
class GeneratedPasswords;
class RememberedPasswords;
class SandboxRun;

/// Owns the plan that is being edited, with its file and its undo stack.
/// Pages read plan() and change it only through update().
///
/// The session also owns the objects that work on the plan for all pages, such as the connection
/// tests. They outlive the window, which is created anew when the language changes.
class PlanSession : public QObject {
    Q_OBJECT

public:
    using PlanEdit = std::function<void(ClusterPlan &)>;

    PlanSession();
    ~PlanSession() override;

    SessionPasswords &passwords() { return m_passwords; }
    const SessionPasswords &passwords() const { return m_passwords; }
    PlanIssues &issues() { return m_issues; }
    const PlanIssues &issues() const { return m_issues; }
    VisitedSteps &visitedSteps() { return m_visitedSteps; }
    const VisitedSteps &visitedSteps() const { return m_visitedSteps; }
    InspectedFiles &inspectedFiles() { return m_files; }
    GeneratedPasswords &generatedPasswords() const { return *m_generatedPasswords; }
    RememberedPasswords &rememberedPasswords() const { return *m_rememberedPasswords; }
    ClusterKeys &clusterKeys() const { return *m_clusterKeys; }
    ConnectionTests &connectionTests() const { return *m_connectionTests; }
    DeploymentState &deploymentState() const { return *m_deploymentState; }
    FoundValueEntry &foundValueEntry() const { return *m_foundValueEntry; }
    SandboxRun &sandbox() const { return *m_sandbox; }

    const ClusterPlan &plan() const { return m_plan; }
    /// Returns the plan with the jars that were downloaded earlier, which the command line uses
    /// too.
    ClusterPlan planWithDownloadedJars() const;
    /// Applies `change` to the plan as one undo step named `undoText`, such as "add 4 nodes". Does
    /// nothing if the plan stays the same. Consecutive updates with the same non-empty `mergeKey`,
    /// such as keystrokes in one field, merge into one undo step. A password in a URL is left out.
    void update(const QString &undoText, const PlanEdit &change, const QString &mergeKey = {});
    /// Makes the next update() a separate undo step. Call this when a field loses the focus.
    void endUndoMerging();
    /// Undoes the updates that have merged since endUndoMerging(), such as the typing in a field.
    void undoTyping();
    QUndoStack &undoStack() { return m_undoStack; }
    /// Calls `store`, which passes the text that is being typed in a table cell to update(). The
    /// previous text is undone first, so that a half-typed name or range leaves no trace.
    void typeInCell(const std::function<void()> &store);
    /// Ends the typing in a cell, and undoes it unless `isKept` is true.
    void finishTypingInCell(bool isKept);
    bool isTypingInCell() const { return m_isTypingInCell; }

    /// Returns the latest results of inspecting the product pack, installation folders and jars.
    const PackInspectionResults &packs() const { return m_files.results(); }

    /// Suspends validation until resumeValidation() is called, so that the window appears sooner.
    void deferValidation() { m_isValidationDeferred = true; }
    /// Returns whether validation is suspended to speed up the program's start. During that time,
    /// callers should also postpone slow work, such as loading the product profiles.
    bool isValidationDeferred() const { return m_isValidationDeferred; }
    /// Resumes validation after deferValidation(), and emits PlanIssues::changed(). Does nothing if
    /// validation is not deferred.
    void resumeValidation();
    /// Applies the automatic fix of `issue` as an undo step. Does nothing if the issue has no such
    /// fix.
    void applyFix(const Issue &issue);
    /// Returns the product profile, or nullptr if the product is unsupported or not chosen yet.
    const ProductProfile *profile() const;

    /// Returns the path of the plan file, or an empty string if the plan was never saved.
    const QString &filePath() const { return m_filePath; }
    /// Returns an ID that identifies the open plan even if it has no file. Starting or opening
    /// another plan generates a new ID.
    QString currentPlanId() const { return m_currentPlanId; }
    /// Returns the name of the cluster, or else that of the plan file, or else "New plan".
    QString name() const;
    /// Sets the name of the cluster. In a new plan, this also updates the Hazelcast clustering
    /// domain, whose default is based on the name.
    void rename(const QString &clusterName);
    /// Returns the default folder for saving the plan file and the node bundles: ~/das-setup/NAME.
    QString defaultPlanFolder() const;
    /// Returns whether the user started the plan from scratch, as opposed to opening, importing or
    /// recovering it.
    bool isNew() const { return m_isNew; }
    /// Returns whether computed defaults, such as node host names, are updated when the plan is
    /// edited. This is true for plans created in the wizard, and false for imported plans.
    bool shouldRecomputeDefaults() const { return m_shouldRecomputeDefaults; }
    /// Sets whether computed defaults, such as node host names, are updated when the plan is
    /// edited. Crash recovery calls this to restore the flag.
    void setShouldRecomputeDefaults(bool shouldRecomputeDefaults)
    {
        m_shouldRecomputeDefaults = shouldRecomputeDefaults;
    }
    bool isModified() const { return !m_undoStack.isClean(); }
    /// Returns whether the plan file has changed on disk since this session last read or wrote it.
    bool hasFileChangedOnDisk() const;
    /// Makes hasFileChangedOnDisk() return true, for a plan that is older than its file.
    void markFileAsChangedOnDisk() { m_savedFileContent.clear(); }
    /// Resolves a path that the user entered. A leading ~ expands to the user's home folder. A
    /// relative path is resolved against the folder of the plan file, if there is a plan file.
    QString resolvePath(const QString &path) const;

    /// Makes `plan` the current plan, and clears the undo stack and the passwords. `filePath` is
    /// the plan's file, or empty if it has none. If `hasUnsavedChanges` is true, the plan starts
    /// out as modified.
    void start(const ClusterPlan &plan, bool hasUnsavedChanges = false,
               const QString &filePath = {});
    /// Loads a plan file. Fails, and keeps the current plan, if the file cannot be read or parsed.
    Result<> open(const QString &path);
    /// Starts a new cluster like that of the plan file `path`. Fails as open() does.
    Result<> startCopyOf(const QString &path);
    /// Returns the plan from which startCopyOf() has made the open one, or nullptr.
    const ClusterPlan *original() const { return m_original ? &*m_original : nullptr; }
    /// Reads the plan's file again, and clears the undo stack. The passwords and the test results
    /// stay. Fails as open() does.
    Result<> reload();
    /// Saves the plan to `path`. Relative paths become absolute if the plan's folder changes. Fails
    /// if the file cannot be written.
    Result<> save(const QString &path);

signals:
    /// Emitted when any value of the plan changes, so that pages and diagrams can reload.
    void planChanged();
    /// Emitted when another plan is opened or started. planChanged() is emitted afterwards.
    void planReplaced();
    /// Emitted when the plan's file path or modified state changes, and after each save.
    void fileStateChanged();
    /// Emitted when the keystore, the secrets file or a missing product pack has arrived or
    /// changed.
    void awaitedFileChanged();
    void typingInCellFinished(bool isKept);

private:
    friend class PlanCommand;
    void setPlan(const ClusterPlan &plan);
    void fillInDiscoveredJars();
    bool shouldDomainFollowClusterName() const;
    void followInspectedFiles(const PackInspectionResults &previous);

    ClusterPlan m_plan;
    std::optional<ClusterPlan> m_original;
    QUndoStack m_undoStack;
    QString m_filePath;
    QString m_currentPlanId;
    /// The content of the plan file when it was last read or written.
    QByteArray m_savedFileContent;
    bool m_isNew = true;
    bool m_shouldRecomputeDefaults = true;
    int m_undoMergeGroupId = 0;
    bool m_isTypingInCell = false;
    /// The index of the undo stack after typeInCell(), or -1 if that has not changed the plan.
    int m_undoIndexOfTypedCell = -1;
    /// The jar path settings that the user has cleared, such as "connections/main/driverJar". They
    /// are remembered so that the automatic search for jars does not fill them in again.
    QSet<QString> m_jarSettingsClearedByUser;
    QSet<QString> m_filledInDriverPaths; ///< The drivers that this search has entered in the plan.
    bool m_isValidationDeferred = false;

    SessionPasswords m_passwords;
    InspectedFiles m_files;
    VisitedSteps m_visitedSteps;
    PlanIssues m_issues{*this};

    // These members use the ones above, so they are constructed last and destroyed first.
    std::unique_ptr<GeneratedPasswords> m_generatedPasswords;
    std::unique_ptr<RememberedPasswords> m_rememberedPasswords;
    std::unique_ptr<ClusterKeys> m_clusterKeys;
    std::unique_ptr<ConnectionTests> m_connectionTests;
    std::unique_ptr<DeploymentState> m_deploymentState;
    std::unique_ptr<FoundValueEntry> m_foundValueEntry;
    std::unique_ptr<SandboxRun> m_sandbox;
};

} // namespace das
