#include "widgets/textviewer.h"

#include "look/grid.h"
#include "support/literals.h"

#include <QCoreApplication>
#include <QDialog>
#include <QDialogButtonBox>
#include <QImage>
#include <QPushButton>
#include <QTextBlock>
#include <QTextBrowser>
#include <QVBoxLayout>

namespace das {

namespace {

constexpr qreal kViewerWidthChars = 84;
constexpr qreal kViewerHeightLines = 26;

/// A text browser for the user's guide. It scales images to the viewport's width and implements
/// links to headings, which Qt's Markdown support lacks.
class GuideBrowser : public QTextBrowser {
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

protected:
    void doSetSource(const QUrl &name, QTextDocument::ResourceType type) override
    {
        QTextBrowser::doSetSource(name, type);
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

} // namespace

QTextBrowser *openTextViewer(QWidget *window, const QString &title)
{
    auto *dialog = new QDialog(window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    auto *layout = new QVBoxLayout(dialog);
    auto *view = new GuideBrowser;
    view->setOpenExternalLinks(true);
    view->setObjectName(u"helpText"_s);
    view->setAccessibleName(title);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    QPushButton *backButton = buttons->addButton(
        QCoreApplication::translate("das::WizardFooter", "&Back"), QDialogButtonBox::ActionRole);
    backButton->hide();
    QObject::connect(backButton, &QPushButton::clicked, view, &QTextBrowser::backward);
    QObject::connect(view, &QTextBrowser::backwardAvailable, backButton, &QWidget::setVisible);
    layout->addWidget(view);
    layout->addWidget(buttons);
    const Grid grid(dialog);
    dialog->resize(grid.chars(kViewerWidthChars), grid.lines(kViewerHeightLines));
    dialog->open();
    return view;
}

} // namespace das
