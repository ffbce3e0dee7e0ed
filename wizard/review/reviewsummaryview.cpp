#include "review/reviewsummaryview.h"

#include "look/colours.h"
#include "support/literals.h"
#include "widgets/fieldhelp.h"

#include <QAbstractTextDocumentLayout>
#include <QPainter>
#include <QtMath>

#include <algorithm>

namespace das {

ReviewSummaryView::ReviewSummaryView(int maxVisibleLineCount)
    : m_maxVisibleLineCount(maxVisibleLineCount)
{
    setObjectName(u"reviewSummary"_s);
    setAccessibleName(tr("Summary"));
    setHelp(*this, tr("What will change on the nodes, and which servers will restart."));
    setReadOnly(true);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setTabChangesFocus(true);
    setFrameShape(QFrame::NoFrame);
    viewport()->setAutoFillBackground(false);
    document()->setDocumentMargin(0);
    connect(document()->documentLayout(), &QAbstractTextDocumentLayout::documentSizeChanged, this,
            &ReviewSummaryView::fitHeightToText);
}

void ReviewSummaryView::setLines(const QStringList &lines)
{
    setPlainText(lines.join(u'\n'));
    setVisible(!lines.isEmpty());
}

void ReviewSummaryView::setMaxVisibleLineCount(int count)
{
    m_maxVisibleLineCount = count;
    fitHeightToText();
}

void ReviewSummaryView::paintEvent(QPaintEvent *event)
{
    // The view has no frame that could show the focus.
    if (hasFocus())
        QPainter(viewport()).fillRect(viewport()->rect(), selectionBackgroundColour(palette()));
    QTextEdit::paintEvent(event);
}

void ReviewSummaryView::fitHeightToText()
{
    // Half a line more shows that the text continues.
    const qreal maxHeight = (m_maxVisibleLineCount + 0.5) * fontMetrics().lineSpacing();
    setFixedHeight(qCeil(std::min(document()->size().height(), maxHeight)));
}

} // namespace das
