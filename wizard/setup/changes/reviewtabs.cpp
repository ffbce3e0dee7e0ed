#include "setup/changes/reviewtabs.h"

#include "base/support/literals.h"
#include "frame/look/colours.h"
#include "frame/look/controlpainter.h"
#include "frame/widgets/controls.h"

#include <QBoxLayout>
#include <QFocusEvent>
#include <QPainter>
#include <QStyleOptionTab>
#include <QTabBar>

namespace das {

namespace {

/// A row of plain titles above a hairline, of which the current one is bold and underlined.
class UnderlinedTabBar : public QTabBar {
public:
    UnderlinedTabBar()
    {
        setExpanding(false);
        setUsesScrollButtons(false);
        setElideMode(Qt::ElideRight);
    }

protected:
    /// Returns the size with a bold title, so that choosing a tab moves nothing.
    QSize tabSizeHint(int index) const override
    {
        const Grid grid(this);
        return {QFontMetrics(boldFont()).horizontalAdvance(tabText(index)) + grid.lines(4.0 / 3),
                grid.controlHeight()};
    }

    void paintEvent(QPaintEvent * /*event*/) override
    {
        QPainter painter(this);
        painter.fillRect(0, height() - 1, width(), 1, hairlineColour(palette()));
        for (int i = 0; i < count(); ++i) {
            QStyleOptionTab option;
            initStyleOption(&option, i);
            ControlPainter(painter, option).paintTab();
            const bool isCurrent = i == currentIndex();
            if (isCurrent && m_showsFocus)
                ControlPainter(painter, option).paintFocusRing();
            painter.setFont(isCurrent ? boldFont() : font());
            painter.setPen(isCurrent ? accentColour(palette()) : secondaryTextColour(palette()));
            painter.drawText(
                option.rect, Qt::AlignCenter,
                painter.fontMetrics().elidedText(tabText(i), elideMode(), option.rect.width()));
        }
    }

    /// The page opens with the focus here, which needs no ring before the user has pressed a key.
    void focusInEvent(QFocusEvent *event) override
    {
        m_showsFocus = event->reason() != Qt::OtherFocusReason;
        QTabBar::focusInEvent(event);
    }

    void keyPressEvent(QKeyEvent *event) override
    {
        m_showsFocus = true;
        QTabBar::keyPressEvent(event);
    }

private:
    QFont boldFont() const { return scaledFont(font(), 1, QFont::DemiBold); }

    bool m_showsFocus = false;
};

} // namespace

ReviewTabs::ReviewTabs() : m_bar(new UnderlinedTabBar)
{
    m_bar->setObjectName(u"reviewTabs"_s);
    m_bar->setAccessibleName(tr("Parts of the review"));
    newLayout<QVBoxLayout>(this, 2.0 / 3)->addWidget(m_bar);
    const auto chooseAt = [this](int index) {
        if (index >= 0)
            choose(m_offeredTabs[index]);
    };
    connect(m_bar, &QTabBar::currentChanged, this, chooseAt);
    connect(m_bar, &QTabBar::tabBarClicked, this, chooseAt);
    m_bar->installEventFilter(this);
    setFocusProxy(m_bar);
}

QWidget *ReviewTabs::bar() const
{
    return m_bar;
}

void ReviewTabs::setContent(ReviewTab tab, QWidget *content)
{
    m_contents.insert(tab, content);
    if (layout()->indexOf(content) < 0)
        static_cast<QBoxLayout *>(layout())->addWidget(content, 1);
    content->hide();
}

void ReviewTabs::offer(const QMap<ReviewTab, QString> &titles, ReviewTab openingTab)
{
    m_titles = titles;
    arrangeTitles();
    if (m_chosenTab && !titles.contains(*m_chosenTab))
        m_chosenTab.reset();
    const bool isInUse = titles.contains(m_currentTab) &&
                         content(m_currentTab)->isAncestorOf(QApplication::focusWidget());
    showTab(m_chosenTab.value_or(isInUse ? m_currentTab : openingTab));
}

/// While the pointer is on the bar, no tab leaves its place, and a new one comes last.
void ReviewTabs::arrangeTitles()
{
    if (!m_bar->underMouse())
        m_offeredTabs.clear();
    for (const ReviewTab tab : m_titles.keys()) {
        if (!m_offeredTabs.contains(tab))
            m_offeredTabs.append(tab);
    }
    const QSignalBlocker blocker(m_bar);
    while (m_bar->count() > m_offeredTabs.size())
        m_bar->removeTab(m_bar->count() - 1);
    for (int i = 0; i < m_offeredTabs.size(); ++i) {
        const QString title = m_titles.value(m_offeredTabs[i], m_bar->tabText(i));
        if (i == m_bar->count())
            m_bar->addTab(title);
        else if (m_bar->tabText(i) != title)
            m_bar->setTabText(i, title);
    }
    m_bar->setCurrentIndex(int(m_offeredTabs.indexOf(m_currentTab)));
}

bool ReviewTabs::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() == QEvent::Leave)
        arrangeTitles();
    return false;
}

void ReviewTabs::choose(ReviewTab tab)
{
    if (!m_titles.contains(tab))
        return arrangeTitles(); // A withdrawn tab stays under the pointer, and is ignored.
    m_chosenTab = tab;
    showTab(tab);
    emit chosen();
}

void ReviewTabs::showTab(ReviewTab tab)
{
    if (content(tab) != content(m_currentTab)) {
        // A hidden widget would pass the focus on to whatever follows it.
        if (content(m_currentTab)->isAncestorOf(QApplication::focusWidget()))
            m_bar->setFocus();
        content(m_currentTab)->hide();
    }
    m_currentTab = tab;
    content(tab)->show();
    const QSignalBlocker blocker(m_bar);
    m_bar->setCurrentIndex(int(m_offeredTabs.indexOf(tab)));
}

} // namespace das
