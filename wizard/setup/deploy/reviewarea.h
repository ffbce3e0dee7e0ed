#pragma once

#include "frame/steps/stepstatus.h"
#include "frame/widgets/checklist.h"

namespace das {

class DeployRisks;
class DeployTarget;
class ExportLinks;
class MissingView;
class NetworkPanel;
class PlanDrawing;
class PlanPage;
class PlanSession;
class ReadinessPanel;
class ReviewView;
struct RunQuestion;

/// Shows what the user judges before a run changes anything: the tabs of the ReviewView, the
/// ReadinessPanel beside them, and the confirmations below them. It decides which tabs are offered,
/// and which of them opens.
class ReviewArea : public QWidget {
    Q_OBJECT

public:
    /// Adopts `folderTable`.
    ReviewArea(PlanSession &session, PlanPage &page, QWidget *folderTable);

    ReviewView &view() const { return *m_view; }
    /// Returns the links for the exports. The caller must add them to a layout.
    ExportLinks *exportLinks() const { return m_exportLinks; }
    const MissingView &missing() const { return *m_missing; }
    const ReadinessPanel &panel() const { return *m_panel; }

    /// Forgets the last comparison and the user's confirmations.
    void reset();
    /// Shows the review of a deployment by `target`.
    void refresh(DeployTarget &target);
    /// Shows what a run has found, until the next refresh().
    void showQuestion(const RunQuestion &question);
    /// Shows why a click has started nothing. An empty `text` removes the notice.
    void showNotice(const QString &text);
    /// Shows the field or the row that keeps `target` from starting.
    void showObstacle(const DeployTarget &target);

    /// Returns what the user must wait for, or which confirmation is still needed. Returns an empty
    /// string if there is neither.
    QString reasonNotReady() const;
    /// Returns which confirmation the user must still give, or an empty string.
    QString missingConfirmation() const;
    /// Returns true if a test has failed or the driver is missing.
    bool predictsFailure() const;
    /// Returns the summary of the review of `target` for the side list.
    StepStatus status(const DeployTarget &target) const;

signals:
    /// Emitted when refresh() would show something else.
    void changed();
    void testRequested();

private:
    void offerTabs(const DeployTarget &target);
    void showConsents(const QList<CheckRow> &rows);
    bool hasBlockingDetails(const DeployTarget &target) const;

    PlanSession &m_session;
    const PlanPage &m_page;
    ReviewView *m_view;
    MissingView *m_missing;
    CheckList *m_details; ///< The rows of the panel that need more room than a line.
    ReadinessPanel *m_panel;
    PlanDrawing *m_network;
    NetworkPanel *m_networkPanel;
    ExportLinks *m_exportLinks;
    CheckList *m_consentList;
    DeployRisks *m_consents;
    CheckList *m_notice;
};

} // namespace das
