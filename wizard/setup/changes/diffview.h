#pragma once

#include "setup/output/linediff.h"

#include <QPlainTextEdit>

namespace das {

/// Shows the diff of one file, with coloured lines and highlighted words. A gutter has the old and
/// new line numbers, the plus and minus signs, and a bar beside the current change.
class DiffView : public QPlainTextEdit {
    Q_OBJECT

public:
    DiffView();

    void show(const FileDiff &diff);
    /// Shows `text` instead of a diff, for example to describe a binary file.
    void showNote(const QString &text);

    int changeCount() const { return int(m_changes.size()); }
    /// Returns the zero-based index of the selected hunk of the diff, or -1 if none is selected.
    int currentHunkIndex() const { return m_currentHunkIndex; }
    void setCurrentHunkIndex(int change);
    /// Scrolls to the block of changed lines that contains line number `lineNumberInNewFile` of the
    /// new file. If that line is unchanged, scrolls to the next block of changed lines.
    void goToLine(int lineNumberInNewFile);

signals:
    void currentHunkChanged(int change);

protected:
    void resizeEvent(QResizeEvent *event) override;
    void changeEvent(QEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    enum class RowKind : quint8 { Heading, Context, Removed, Added };
    /// One displayed line of the diff.
    struct Row {
        RowKind kind = RowKind::Context;
        int oldLineNumber = 0; ///< The line number in the old file, or 0 if there is none.
        int newLineNumber = 0; ///< The line number in the new file, or 0 if there is none.
        QString text;
    };
    /// The indexes of the first and last added or removed row in one hunk (section) of the diff.
    struct ChangedRowRange {
        int first = 0;
        int last = 0;
    };

    static bool isAddedOrRemoved(RowKind kind)
    {
        return kind == RowKind::Removed || kind == RowKind::Added;
    }
    void setRows(const FileDiff &diff);
    void addHeading(QStringView hunkHeader, Row &nextRow);
    void addLine(QStringView line, Row &nextRow);
    void highlightChangedLines();
    void highlightChangedWords(int first, int end);
    void highlightRows(int first, int last, const QColor &colour);
    void highlightRange(int row, qsizetype start, qsizetype length, const QColor &colour);
    void applyFont();
    void updateGutterGeometry();
    int lineNumberWidth() const;
    int gutterWidth() const;
    void paintGutter(const QRect &dirty) const;
    void paintGutterRow(QPainter &painter, const QRect &row, int number) const;

    QList<Row> m_rows;
    QList<ChangedRowRange> m_changes;
    QList<QTextEdit::ExtraSelection> m_highlightSelections;
    /// The strip to the left of the text that shows the line numbers and the plus and minus signs.
    QWidget *m_gutter;
    int m_currentHunkIndex = -1;
};

} // namespace das
