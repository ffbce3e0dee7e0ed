#pragma once

#include <QList>
#include <QString>

class QWidget;

namespace das::test {

/// A text that is visible in a window or exposed to screen readers.
struct WindowText {
    QString text;
    /// The widget's class and object name, and the kind of text, for use in failure messages.
    QString place;
};

/// Returns the texts, tool tips and accessible names of all visible widgets in `window`. The text
/// of shell commands is left out.
QList<WindowText> visibleTextsInWindow(QWidget &window);

/// Returns the labels, buttons and tab bars that are too narrow for their text.
QList<WindowText> truncatedTexts(QWidget &window);

/// Returns the texts whose mnemonic (Alt and a letter) is already used by another visible control.
QList<WindowText> duplicateMnemonics(QWidget &window);

/// Returns true if `widget` is neither covered, nor scrolled away, nor too low for its content.
bool isWhollyInSight(const QWidget *widget);

} // namespace das::test
