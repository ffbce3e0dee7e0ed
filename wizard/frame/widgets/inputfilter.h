#pragma once

#include <QObject>
#include <QStringList>

#include <functional>

class QContextMenuEvent;
class QDropEvent;
class QLineEdit;
class QMimeData;

namespace das {

/// A text or files that the user has brought to a page.
struct SentInput {
    QString text = {}; ///< It is empty if there are files.
    QStringList paths = {};
    QWidget *target = nullptr; ///< The widget that would get the input otherwise.
    bool isTyped = false;      ///< True for the whole text of a field that the user has left.

    /// Returns true if the target would insert a text that the page does not take.
    bool isForTextField() const;
};

/// Returns true if it has dealt with `input`, which then does not reach its target.
using InputHandler = std::function<bool(const SentInput &input)>;

/// Offers a page whatever is pasted or dropped anywhere on it, before a field inserts that. It
/// covers the shortcuts, the context menu of a text field, and the middle mouse button.
class InputFilter : public QObject {
public:
    InputFilter(QWidget &page, InputHandler handler);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    bool offer(const QMimeData *data, QWidget *target) const;
    bool filterDrop(QDropEvent &event, QWidget *target) const;
    bool showContextMenu(QLineEdit &field, const QContextMenuEvent &event);

    QWidget &m_page;
    InputHandler m_handler;
};

} // namespace das
