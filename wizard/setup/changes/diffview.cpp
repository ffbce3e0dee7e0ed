#include "setup/changes/diffview.h"

#include "base/document/secretvalues.h"
#include "frame/look/colours.h"
#include "frame/look/grid.h"
#include "setup/changes/worddiff.h"

#include <QPainter>
#include <QRegularExpression>
#include <QScrollBar>
#include <QStringTokenizer>
#include <QTextBlock>

namespace das {

namespace {

constexpr int kCurrentHunkBarWidth = 3;

/// Replaces the asterisks of masked passwords in `text` with bullets.
QString withPasswordBullets(QString text)
{
    static const QRegularExpression maskedPasswordPattern(u"(?<!\\*)\\*{8}(?!\\*)"_s);
    return text.replace(maskedPasswordPattern, QString(kMaskedPassword.size(), u'\u2022'));
}

} // namespace

DiffView::DiffView() : m_gutter(new QWidget(this))
{
    m_gutter->installEventFilter(this);
    setReadOnly(true);
    // Configuration files read from left to right in every language.
    setLayoutDirection(Qt::LeftToRight);
    setWordWrapMode(QTextOption::WrapAtWordBoundaryOrAnywhere);
    setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    setTabChangesFocus(true);
    setUndoRedoEnabled(false);
    connect(this, &QPlainTextEdit::updateRequest, m_gutter, [this](const QRect &rect, int dy) {
        if (dy != 0)
            m_gutter->scroll(0, dy);
        else
            m_gutter->update(0, rect.y(), m_gutter->width(), rect.height());
    });
    applyFont();
}

void DiffView::show(const FileDiff &diff)
{
    setRows(diff);
    QStringList texts;
    for (const Row &row : std::as_const(m_rows))
        texts.append(row.text);
    setPlainText(texts.join(u'\n'));
    updateGutterGeometry();
    highlightChangedLines();
    m_currentHunkIndex = -1;
    setCurrentHunkIndex(m_changes.isEmpty() ? -1 : 0);
}

void DiffView::showNote(const QString &text)
{
    show({});
    setPlainText(text);
}

void DiffView::setCurrentHunkIndex(int change)
{
    m_currentHunkIndex = change >= 0 && change < changeCount() ? change : -1;
    if (m_currentHunkIndex >= 0) {
        const ChangedRowRange &span = m_changes[m_currentHunkIndex];
        // Scroll to four lines above the change, so that the heading of the diff hunk and its
        // context lines stay visible.
        const QTextBlock top = document()->findBlockByNumber(std::max(0, span.first - 4));
        verticalScrollBar()->setValue(top.firstLineNumber());
        setTextCursor(QTextCursor(document()->findBlockByNumber(span.first)));
    }
    m_gutter->update();
    emit currentHunkChanged(m_currentHunkIndex);
}

void DiffView::goToLine(int lineNumberInNewFile)
{
    for (int i = 0; i < changeCount(); ++i) {
        for (int row = m_changes[i].first; row <= m_changes[i].last; ++row) {
            if (m_rows[row].newLineNumber >= lineNumberInNewFile)
                return setCurrentHunkIndex(i);
        }
    }
}

void DiffView::resizeEvent(QResizeEvent *event)
{
    QPlainTextEdit::resizeEvent(event);
    updateGutterGeometry();
}

void DiffView::changeEvent(QEvent *event)
{
    QPlainTextEdit::changeEvent(event);
    if (event->type() == QEvent::PaletteChange)
        highlightChangedLines();
    if (event->type() == QEvent::ApplicationFontChange)
        applyFont();
}

bool DiffView::eventFilter(QObject *watched, QEvent *event)
{
    if (watched != m_gutter || event->type() != QEvent::Paint)
        return QPlainTextEdit::eventFilter(watched, event);
    paintGutter(static_cast<QPaintEvent *>(event)->rect());
    return true;
}

void DiffView::setRows(const FileDiff &diff)
{
    m_rows.clear();
    m_changes.clear();
    m_currentHunkIndex = -1;
    Row nextRow;
    for (const QStringView line : QStringTokenizer(diff.unified, u'\n')) {
        if (line.startsWith(u'@'))
            addHeading(line, nextRow);
        else if (!m_changes.isEmpty() && !line.isEmpty() && !line.startsWith(u'\\'))
            // Only lines inside a hunk get here. The diff's file header and its "\ No newline at
            // end of file" notes are skipped.
            addLine(line, nextRow);
    }
}

/// Parses `hunkHeader`, the "@@ -1,3 +1,4 @@" line of a unified diff, and adds a heading row such
/// as "Lines 1 to 4". Stores the hunk's first old and new line number in `nextRow`.
void DiffView::addHeading(QStringView hunkHeader, Row &nextRow)
{
    static const QRegularExpression hunkHeaderPattern(
        uR"(^@@ -(\d+)(?:,(\d+))? \+(\d+)(?:,(\d+))? @@)"_s);
    const QRegularExpressionMatch match = hunkHeaderPattern.match(hunkHeader);
    nextRow.oldLineNumber = match.captured(1).toInt();
    nextRow.newLineNumber = match.captured(3).toInt();
    // The heading shows line numbers of the new file, or of the old file if the hunk only removes.
    const bool hasNewLines = match.captured(4) != u'0';
    const int first = hasNewLines ? nextRow.newLineNumber : nextRow.oldLineNumber;
    const int lineCountCaptureGroup = hasNewLines ? 4 : 2;
    const int offsetOfLastHunkLine = match.hasCaptured(lineCountCaptureGroup)
                                         ? match.captured(lineCountCaptureGroup).toInt() - 1
                                         : 0;
    m_rows.append({RowKind::Heading, 0, 0,
                   tr("Lines %1 to %2").arg(first).arg(first + offsetOfLastHunkLine)});
    m_changes.append({-1, -1});
}

void DiffView::addLine(QStringView line, Row &nextRow)
{
    const RowKind kind = line.startsWith(u'+')   ? RowKind::Added
                         : line.startsWith(u'-') ? RowKind::Removed
                                                 : RowKind::Context;
    if (kind != RowKind::Context) {
        ChangedRowRange &span = m_changes.last();
        span.last = int(m_rows.size());
        span.first = span.first < 0 ? span.last : span.first;
    }
    if (line.endsWith(u'\r'))
        line.chop(1);
    m_rows.append({kind, kind == RowKind::Added ? 0 : nextRow.oldLineNumber++,
                   kind == RowKind::Removed ? 0 : nextRow.newLineNumber++,
                   withPasswordBullets(line.sliced(1).toString())});
}

void DiffView::highlightChangedLines()
{
    m_highlightSelections.clear();
    for (int i = 0; i < m_rows.size();) {
        const Row &row = m_rows[i];
        if (row.kind == RowKind::Heading) {
            highlightRows(i, i, palette().color(QPalette::AlternateBase));
            highlightRange(i, 0, row.text.size(), palette().color(QPalette::AlternateBase));
            m_highlightSelections.last().format.setForeground(secondaryTextColour(palette()));
        }
        if (!isAddedOrRemoved(row.kind)) {
            ++i;
            continue;
        }
        int end = i;
        while (end < m_rows.size() && isAddedOrRemoved(m_rows[end].kind)) {
            const int first = end;
            const RowKind kind = m_rows[first].kind;
            while (end < m_rows.size() && m_rows[end].kind == kind)
                ++end;
            highlightRows(
                first, end - 1,
                diffColour(kind == RowKind::Added ? DiffColour::AddedLine : DiffColour::RemovedLine,
                           palette()));
        }
        highlightChangedWords(i, end);
        i = end;
    }
    setExtraSelections(m_highlightSelections);
}

/// Highlights the changed words in the diff rows from `first` up to, but excluding, `end`. The
/// first removed line is compared with the first added line, the second with the second, and so on.
void DiffView::highlightChangedWords(int first, int end)
{
    int middle = first;
    while (middle < end && m_rows[middle].kind == RowKind::Removed)
        ++middle;
    for (int i = 0; first + i < middle && middle + i < end; ++i) {
        const LineHighlights marks =
            findChangedWords(m_rows[first + i].text, m_rows[middle + i].text);
        highlightRange(first + i, marks.before.start, marks.before.length,
                       diffColour(DiffColour::RemovedWords, palette()));
        highlightRange(middle + i, marks.after.start, marks.after.length,
                       diffColour(DiffColour::AddedWords, palette()));
    }
}

/// Colours the rows from `first` to `last` across the full width, including wrapped lines.
void DiffView::highlightRows(int first, int last, const QColor &colour)
{
    QTextEdit::ExtraSelection selection;
    selection.format.setBackground(colour);
    selection.format.setProperty(QTextFormat::FullWidthSelection, true);
    selection.cursor = QTextCursor(document()->findBlockByNumber(first));
    selection.cursor.setPosition(document()->findBlockByNumber(last).position(),
                                 QTextCursor::KeepAnchor);
    selection.cursor.movePosition(QTextCursor::EndOfBlock, QTextCursor::KeepAnchor);
    selection.cursor.movePosition(QTextCursor::NextCharacter, QTextCursor::KeepAnchor);
    m_highlightSelections.append(selection);
}

void DiffView::highlightRange(int row, qsizetype start, qsizetype length, const QColor &colour)
{
    if (length == 0)
        return;
    QTextEdit::ExtraSelection selection;
    selection.format.setBackground(colour);
    selection.cursor = QTextCursor(document()->findBlockByNumber(row));
    const int from = selection.cursor.position() + int(start);
    selection.cursor.setPosition(from);
    selection.cursor.setPosition(from + int(length), QTextCursor::KeepAnchor);
    m_highlightSelections.append(selection);
}

void DiffView::applyFont()
{
    setFont(monospaceFont());
    updateGutterGeometry();
}

int DiffView::lineNumberWidth() const
{
    int highestLineNumber = 99;
    for (const Row &row : m_rows)
        highestLineNumber = std::max({highestLineNumber, row.oldLineNumber, row.newLineNumber});
    return fontMetrics().horizontalAdvance(QString::number(highestLineNumber)) +
           2 * Grid(this).chars(0.8);
}

int DiffView::gutterWidth() const
{
    return kCurrentHunkBarWidth + 2 * lineNumberWidth() + Grid(this).chars(2);
}

void DiffView::updateGutterGeometry()
{
    setViewportMargins(gutterWidth(), 0, 0, 0);
    const QRect contents = contentsRect();
    m_gutter->setGeometry(contents.left(), contents.top(), gutterWidth(), contents.height());
}

void DiffView::paintGutter(const QRect &dirty) const
{
    QPainter painter(m_gutter);
    painter.fillRect(dirty, palette().color(QPalette::Base));
    painter.setFont(font());
    QTextBlock block = firstVisibleBlock();
    QRectF blockRect = blockBoundingGeometry(block).translated(contentOffset());
    while (block.isValid() && blockRect.top() <= dirty.bottom()) {
        const int top = qRound(blockRect.top());
        const QRect row(0, top, m_gutter->width(), qRound(blockRect.bottom()) - top);
        if (block.blockNumber() < m_rows.size())
            paintGutterRow(painter, row, block.blockNumber());
        block = block.next();
        blockRect = QRectF(blockRect.left(), blockRect.bottom(), blockRect.width(),
                           blockBoundingRect(block).height());
    }
    painter.setPen(hairlineColour(palette()));
    const int edge = kCurrentHunkBarWidth + 2 * lineNumberWidth();
    painter.drawLine(edge, dirty.top(), edge, dirty.bottom());
}

void DiffView::paintGutterRow(QPainter &painter, const QRect &row, int number) const
{
    const Row &line = m_rows[number];
    const bool isAdded = line.kind == RowKind::Added;
    if (line.kind == RowKind::Heading)
        painter.fillRect(row, palette().color(QPalette::AlternateBase));
    else if (isAddedOrRemoved(line.kind))
        painter.fillRect(
            row, diffColour(isAdded ? DiffColour::AddedLine : DiffColour::RemovedLine, palette()));
    if (m_currentHunkIndex >= 0 && number >= m_changes[m_currentHunkIndex].first &&
        number <= m_changes[m_currentHunkIndex].last)
        painter.fillRect(0, row.top(), kCurrentHunkBarWidth, row.height(),
                         palette().color(QPalette::Highlight));
    const int width = lineNumberWidth();
    QRect cell(kCurrentHunkBarWidth, row.top(), width - Grid(this).chars(0.8),
               fontMetrics().height());
    painter.setPen(secondaryTextColour(palette()));
    if (line.oldLineNumber > 0)
        painter.drawText(cell, Qt::AlignRight | Qt::AlignVCenter,
                         QString::number(line.oldLineNumber));
    cell.translate(width, 0);
    if (line.newLineNumber > 0)
        painter.drawText(cell, Qt::AlignRight | Qt::AlignVCenter,
                         QString::number(line.newLineNumber));
    if (!isAddedOrRemoved(line.kind))
        return;
    painter.setPen(isAdded ? successColour(palette()) : severityColour(Severity::Error, palette()));
    const QRect plusMinusRect(kCurrentHunkBarWidth + 2 * width, row.top(), Grid(this).chars(2),
                              cell.height());
    painter.drawText(plusMinusRect, Qt::AlignCenter, isAdded ? u"+"_s : u"\u2212"_s);
}

} // namespace das
