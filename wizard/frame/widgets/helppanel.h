#pragma once

#include <QPointer>
#include <QWidget>

class QLabel;

namespace das {

/// The panel at the side of a window that shows help, the reason for an issue, or the user's guide.
/// The window's content makes room for it if the window is wide enough, and is otherwise covered.
class HelpPanel : public QWidget {
    Q_OBJECT

public:
    /// Opens the panel of `window` with the heading `title`, gives it the focus, and returns it.
    static HelpPanel &open(QWidget &window, const QString &title);
    /// Returns the panel of `window` if it is open, and otherwise nullptr.
    static HelpPanel *ifOpenIn(const QWidget &window);

    void setHtml(const QString &html);
    void setMarkdown(const QString &markdown);
    /// Shows a page of the user's guide, for which the panel becomes wider.
    void setSource(const QUrl &url);
    void closeAndReturnFocus();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    class Browser;

    explicit HelpPanel(QWidget &window);
    void placeInWindow();

    QLabel *m_title;
    Browser *m_browser;
    bool m_showsGuide = false;
    QPointer<QWidget> m_previouslyFocusedWidget;
};

} // namespace das
