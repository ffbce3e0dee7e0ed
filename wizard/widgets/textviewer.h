#pragma once

#include <QString>

class QTextBrowser;
class QWidget;

namespace das {

/// Opens a dialog over `window` and returns its empty text browser for the caller to fill. The
/// dialog deletes itself when it is closed.
QTextBrowser *openTextViewer(QWidget *window, const QString &title);

} // namespace das
