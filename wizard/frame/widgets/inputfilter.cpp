#include "frame/widgets/inputfilter.h"

#include "base/support/literals.h"

#include <QAbstractSpinBox>
#include <QApplication>
#include <QClipboard>
#include <QDropEvent>
#include <QLineEdit>
#include <QMenu>
#include <QMimeData>

namespace das {

namespace {

QStringList localPathsIn(const QMimeData &data)
{
    QStringList paths;
    for (const QUrl &url : data.urls()) {
        if (url.isLocalFile())
            paths.append(url.toLocalFile());
    }
    return paths;
}

} // namespace

bool SentInput::isForTextField() const
{
    return qobject_cast<QLineEdit *>(target) != nullptr ||
           qobject_cast<QAbstractSpinBox *>(target) != nullptr;
}

InputFilter::InputFilter(QWidget &page, InputHandler handler)
    : QObject(&page),
      m_page(page),
      m_handler(std::move(handler))
{
    page.setAcceptDrops(true);
    QCoreApplication::instance()->installEventFilter(this); // The editors of cells come and go.
}

bool InputFilter::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type != QEvent::KeyPress && type != QEvent::MouseButtonRelease &&
        type != QEvent::ContextMenu && type != QEvent::DragEnter && type != QEvent::Drop)
        return false;
    auto *widget = qobject_cast<QWidget *>(watched);
    if (widget == nullptr || !m_page.isAncestorOf(widget) || !widget->isEnabled())
        return false;
    const QClipboard &clipboard = *QApplication::clipboard();
    if (type == QEvent::KeyPress)
        return static_cast<QKeyEvent *>(event)->matches(QKeySequence::Paste) &&
               offer(clipboard.mimeData(), widget);
    if (type == QEvent::DragEnter || type == QEvent::Drop)
        return filterDrop(*static_cast<QDropEvent *>(event), widget);
    auto *field = qobject_cast<QLineEdit *>(widget);
    if (field == nullptr)
        return false;
    if (type == QEvent::ContextMenu)
        return showContextMenu(*field, *static_cast<QContextMenuEvent *>(event));
    return static_cast<QMouseEvent *>(event)->button() == Qt::MiddleButton &&
           offer(clipboard.mimeData(QClipboard::Selection), field);
}

bool InputFilter::offer(const QMimeData *data, QWidget *target) const
{
    if (data == nullptr)
        return false;
    const QStringList paths = localPathsIn(*data);
    return m_handler(
        {.text = paths.isEmpty() ? data->text() : QString(), .paths = paths, .target = target});
}

bool InputFilter::filterDrop(QDropEvent &event, QWidget *target) const
{
    const QMimeData &data = *event.mimeData();
    // The window opens a plan file, and a drag within the window moves a text or a row.
    if (!data.hasText() || event.source() != nullptr ||
        localPathsIn(data).value(0).endsWith(".dasplan"_L1))
        return false;
    if (event.type() == QEvent::DragEnter ? target != &m_page : !offer(&data, target))
        return false;
    event.setDropAction(Qt::CopyAction);
    event.accept();
    return true;
}

bool InputFilter::showContextMenu(QLineEdit &field, const QContextMenuEvent &event)
{
    if (field.contextMenuPolicy() != Qt::DefaultContextMenu)
        return false;
    QMenu *menu = field.createStandardContextMenu();
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (QAction *action : menu->actions()) {
        // Only its connection tells the action "Paste" from the others.
        if (!disconnect(action, SIGNAL(triggered()), &field, SLOT(paste())) &&
            !disconnect(action, &QAction::triggered, &field, &QLineEdit::paste))
            continue;
        connect(action, &QAction::triggered, &field, [this, &field] {
            if (!offer(QApplication::clipboard()->mimeData(), &field))
                field.paste();
        });
    }
    menu->popup(event.globalPos());
    return true;
}

} // namespace das
