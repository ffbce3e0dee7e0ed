#include "frame/widgets/helppanel.h"

#include "base/support/literals.h"
#include "frame/look/colours.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/edges.h"

#include <QBoxLayout>
#include <QDesktopServices>
#include <QKeyEvent>
#include <QLabel>
#include <QPainter>
#include <QStyle>
#include <QTextBlock>
#include <QTextBrowser>
#include <QTextTable>
#include <QToolButton>

namespace das {

/// A text browser that fits images, code and tables to its width. It also implements links to
/// headings, which Qt's Markdown support lacks.
class HelpPanel::Browser : public QTextBrowser {
public:
    QVariant loadResource(int type, const QUrl &name) override
    {
        const QVariant resource = QTextBrowser::loadResource(type, name);
        if (type != QTextDocument::ImageResource)
            return resource;
        const qreal horizontalMargins =
            2 * document()->documentMargin() + document()->indentWidth();
        return QImage::fromData(resource.toByteArray())
            .scaledToWidth(viewport()->width() - int(horizontalMargins), Qt::SmoothTransformation);
    }

    /// Wraps long lines of code, and gives tables single borders.
    void fitContentToWidth()
    {
        QTextCursor edit(document());
        edit.beginEditBlock(); // Otherwise each change lays the whole page out again.
        for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
            QTextBlockFormat format = block.blockFormat();
            if (!format.nonBreakableLines())
                continue;
            format.setNonBreakableLines(false);
            QTextCursor(block).setBlockFormat(format);
        }
        for (QTextFrame *frame : document()->rootFrame()->childFrames()) {
            auto *table = qobject_cast<QTextTable *>(frame);
            if (table == nullptr)
                continue;
            QTextTableFormat format = table->format();
            format.setBorderCollapse(true);
            format.setBorderStyle(QTextFrameFormat::BorderStyle_Solid);
            format.setBorderBrush(hairlineColour(palette()));
            format.setCellPadding(Grid(this).lines(1.0 / 4));
            table->setFormat(format);
        }
        edit.endEditBlock();
    }

protected:
    void doSetSource(const QUrl &name, QTextDocument::ResourceType type) override
    {
        if (name.isLocalFile()) { // QTextBrowser would try to show a folder itself.
            QDesktopServices::openUrl(name);
            return;
        }
        // The panel becomes wider first, because the images are scaled while they are loaded.
        auto *panel = static_cast<HelpPanel *>(parentWidget());
        panel->m_showsGuide = true;
        panel->m_title->setText(HelpPanel::tr("User's guide"));
        panel->placeInWindow();
        QTextBrowser::doSetSource(name, type);
        fitContentToWidth();
        for (QTextBlock block = document()->begin(); block.isValid(); block = block.next()) {
            if (block.blockFormat().headingLevel() == 0 ||
                block.text().toLower().replace(u' ', u'-') != name.fragment())
                continue;
            // Move the cursor to the end of the document before moving it to the linked heading. Qt
            // then scrolls upwards, which leaves the heading at the top of the viewport instead of
            // at the bottom.
            moveCursor(QTextCursor::End);
            setTextCursor(QTextCursor(block));
        }
    }
};

HelpPanel &HelpPanel::open(QWidget &window, const QString &title)
{
    // A new panel has no history, so Back cannot lead to the help of another page.
    if (HelpPanel *previous = ifOpenIn(window))
        previous->closeAndReturnFocus();
    auto *panel = new HelpPanel(window);
    panel->m_title->setText(title);
    panel->m_browser->setAccessibleName(title);
    panel->show();
    panel->placeInWindow();
    panel->setFocus(Qt::OtherFocusReason);
    return *panel;
}

HelpPanel *HelpPanel::ifOpenIn(const QWidget &window)
{
    return window.findChild<HelpPanel *>({}, Qt::FindDirectChildrenOnly);
}

HelpPanel::HelpPanel(QWidget &window)
    : QWidget(&window),
      m_title(newHeading({}, 1.2)),
      m_browser(new Browser),
      m_previouslyFocusedWidget(window.focusWidget())
{
    setObjectName(u"helpPanel"_s);
    setAccessibleName(tr("Help"));
    setFocusProxy(m_browser);
    setAttribute(Qt::WA_NoMousePropagation);
    m_title->setWordWrap(true);
    m_browser->setObjectName(u"helpText"_s);
    m_browser->setOpenExternalLinks(true);
    m_browser->setFrameShape(QFrame::NoFrame);
    addScrollEdges(*m_browser);
    m_browser->viewport()->setAutoFillBackground(false);
    m_browser->document()->setDocumentMargin(0);
    QToolButton *backButton = newToolButton(u"chevronleft"_s, tr("Back"), u"helpBackButton"_s);
    QToolButton *closeButton = newToolButton(u"close"_s, tr("Close help"), u"closeHelpButton"_s);

    const Grid grid(this);
    auto *column = newLayout<QVBoxLayout>(this, 2.0 / 3);
    column->setContentsMargins(
        marginsMirroredForRtl(grid.lines(), grid.lines(1.25), grid.lines(2.0 / 3), grid.lines()));
    auto *header = newLayout<QHBoxLayout>();
    column->addLayout(header);
    header->addWidget(backButton);
    header->addWidget(m_title, 1);
    header->addWidget(closeButton);
    column->addWidget(m_browser, 1);
    backButton->hide();

    connect(backButton, &QToolButton::clicked, m_browser, &QTextBrowser::backward);
    connect(m_browser, &QTextBrowser::backwardAvailable, backButton, &QWidget::setVisible);
    connect(closeButton, &QToolButton::clicked, this, &HelpPanel::closeAndReturnFocus);
    window.installEventFilter(this);
}

void HelpPanel::setHtml(const QString &html)
{
    m_browser->setHtml(html);
}

void HelpPanel::setMarkdown(const QString &markdown)
{
    m_browser->setMarkdown(markdown);
    m_browser->fitContentToWidth();
}

void HelpPanel::setSource(const QUrl &url)
{
    m_browser->setSource(url);
}

void HelpPanel::closeAndReturnFocus()
{
    if (m_previouslyFocusedWidget != nullptr && m_previouslyFocusedWidget->isVisible() &&
        isAncestorOf(window()->focusWidget()))
        m_previouslyFocusedWidget->setFocus(Qt::OtherFocusReason);
    parentWidget()->removeEventFilter(this);
    parentWidget()->setContentsMargins({});
    setParent(nullptr);
    deleteLater();
}

bool HelpPanel::eventFilter(QObject * /*watched*/, QEvent *event)
{
    if (event->type() == QEvent::Resize)
        placeInWindow();
    return false;
}

void HelpPanel::keyPressEvent(QKeyEvent *event)
{
    // Enter must not reach the window, where it would click the default button.
    if (event->key() == Qt::Key_Escape)
        closeAndReturnFocus();
    else if (event->key() != Qt::Key_Return && event->key() != Qt::Key_Enter)
        QWidget::keyPressEvent(event);
}

void HelpPanel::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.fillRect(rect(), panelColour(palette()));
    painter.fillRect(QStyle::visualRect(layoutDirection(), rect(), QRect(0, 0, 1, height())),
                     hairlineColour(palette()));
}

void HelpPanel::placeInWindow()
{
    constexpr qreal kMinContentWidthChars = 125;
    QWidget &window = *parentWidget();
    const int width = std::min(Grid(this).lines(m_showsGuide ? 38 : 18), window.width());
    const bool hasRoom = window.width() - width >= Grid(this).chars(kMinContentWidthChars);
    const QMargins margins = marginsMirroredForRtl(0, 0, hasRoom ? width : 0, 0);
    setGeometry(QStyle::alignedRect(layoutDirection(), Qt::AlignRight, {width, window.height()},
                                    window.rect()));
    if (window.contentsMargins() != margins)
        window.setContentsMargins(margins);
}

} // namespace das
