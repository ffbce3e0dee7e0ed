#pragma once

#include "base/support/result.h"
#include "setup/diagram/diagramexport.h"
#include "setup/review/reviewexport.h"

#include <QWidget>

#include <functional>

class QPushButton;

namespace das {

class PlanPage;
class PlanSession;

/// The links "Export for review..." and "Export drawing...". They write in a worker thread.
class ExportLinks : public QWidget {
    Q_OBJECT

public:
    /// Uses the containing `page` to open dialogs.
    ExportLinks(PlanSession &session, PlanPage &page);

    /// Chooses the drawing that is exported as a picture.
    void setDiagramLayout(DiagramLayout diagramLayout) { m_diagramLayout = diagramLayout; }
    /// Sets the function that says, at the time of a click, what the page for a review shows.
    void setReviewSource(const std::function<ReviewExportRequest()> &source)
    {
        m_reviewSource = source;
    }

private:
    using Renderer = std::function<Result<QByteArray>()>;

    void exportDrawing(ExportFormat format);
    void askForPath(QPushButton *link, const QString &fileName, const Renderer &render);
    void write(QPushButton *link, const QString &path, const Renderer &render);

    PlanSession &m_session;
    PlanPage &m_page;
    QPushButton *m_drawingLink;
    QPushButton *m_reviewLink;
    DiagramLayout m_diagramLayout = layoutTopology;
    std::function<ReviewExportRequest()> m_reviewSource;
};

} // namespace das
