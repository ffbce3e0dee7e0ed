#include "frame/widgets/screenreader.h"

#include "base/support/literals.h"

#include <QAccessibleWidget>
#include <QStringList>
#include <QTimer>

namespace das {

namespace {

/// A one-pixel widget that makes screen readers speak a text, because Qt lacks an announcement
/// event before version 6.8. It sets the text as its accessible name and then sends two events:
/// QAccessible::ObjectShow for Linux and QAccessible::Alert for other systems.
class ScreenReaderAnnouncer : public QWidget {
    Q_OBJECT

public:
    explicit ScreenReaderAnnouncer(QWidget *window) : QWidget(window)
    {
        setFixedSize(1, 1);
        setAttribute(Qt::WA_TransparentForMouseEvents);
        lower();
        show();
        m_announcementTimer.setSingleShot(true);
        connect(&m_announcementTimer, &QTimer::timeout, this,
                &ScreenReaderAnnouncer::sendAnnouncement);
    }

    /// Queues `text`. Texts queued during one pass of the event loop form a single announcement.
    void queueAnnouncement(const QString &text)
    {
        m_pendingAnnouncements.append(text);
        m_announcementTimer.start();
    }

private:
    void sendAnnouncement()
    {
        setAccessibleName(m_pendingAnnouncements.join(u'\n'));
        m_pendingAnnouncements.clear();
        for (const QAccessible::Event kind : {QAccessible::ObjectShow, QAccessible::Alert}) {
            QAccessibleEvent event(this, kind);
            QAccessible::updateAccessibility(&event);
        }
    }

    QTimer m_announcementTimer;
    QStringList m_pendingAnnouncements;
};

QAccessibleInterface *createAccessibleInterface(const QString &className, QObject *object)
{
    auto *widget = qobject_cast<QWidget *>(object);
    if (widget == nullptr)
        return nullptr;
    if (qobject_cast<ScreenReaderAnnouncer *>(widget) != nullptr)
        return new QAccessibleWidget(widget, QAccessible::Notification);
    // Give QScrollArea the generic QAccessibleWidget interface for screen readers. Qt's own
    // interface for scroll areas does not handle hidden scroll bars safely.
    if (className == "QScrollArea"_L1)
        return new QAccessibleWidget(widget);
    return nullptr;
}

} // namespace

void installAccessibilityWorkarounds()
{
    QAccessible::installFactory(createAccessibleInterface);
}

void announce(const QWidget &sourceWidget, const QString &text)
{
    if (!sourceWidget.isVisible() || text.isEmpty())
        return;
    auto *announcer =
        sourceWidget.window()->findChild<ScreenReaderAnnouncer *>({}, Qt::FindDirectChildrenOnly);
    if (announcer == nullptr)
        announcer = new ScreenReaderAnnouncer(sourceWidget.window());
    announcer->queueAnnouncement(text);
}

} // namespace das

#include "screenreader.moc"
