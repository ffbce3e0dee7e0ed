#pragma once

#include <QString>

class QTextBrowser;
class QWidget;

namespace das {

/// Opens a dialog for a long text, such as a log, and returns its empty view. The dialog deletes
/// itself when it is closed.
QTextBrowser *openTextViewer(QWidget *window, const QString &title);

} // namespace das
