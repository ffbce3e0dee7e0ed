#pragma once

#include <QMap>
#include <QWidget>

#include <optional>

class QTabBar;

namespace das {

/// The tabs of the Review page, in their order. Change and Drawing have the same content, and only
/// one of them is offered.
enum class ReviewTab : quint8 { Change, Missing, Drawing, Network, Folders, Details, Files };

/// Shows one part of the review at a time. A tab is offered only while it has something to show.
class ReviewTabs : public QWidget {
    Q_OBJECT

public:
    ReviewTabs();

    /// Returns the row of titles. The owner may move it into a layout that has more room.
    QWidget *bar() const;
    /// Adopts `content` as the widget of `tab`.
    void setContent(ReviewTab tab, QWidget *content);
    QWidget *content(ReviewTab tab) const { return m_contents.value(tab); }
    /// Offers the tabs that have `titles`. `openingTab` is shown unless the user has chosen another
    /// tab, or works in one.
    void offer(const QMap<ReviewTab, QString> &titles, ReviewTab openingTab);
    /// Shows `tab` as a click on it does. Does nothing if it is not offered.
    void choose(ReviewTab tab);
    /// Makes the next call of offer() show its opening tab.
    void forgetChoice() { m_chosenTab.reset(); }
    ReviewTab current() const { return m_currentTab; }

signals:
    void chosen();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void arrangeTitles();
    void showTab(ReviewTab tab);

    QTabBar *m_bar;
    QMap<ReviewTab, QWidget *> m_contents;
    QMap<ReviewTab, QString> m_titles; ///< The argument of offer().
    QList<ReviewTab> m_offeredTabs;    ///< The tabs of the bar, in its order.
    ReviewTab m_currentTab = ReviewTab::Drawing;
    std::optional<ReviewTab> m_chosenTab;
};

} // namespace das
