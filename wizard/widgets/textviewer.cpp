#include "widgets/textviewer.h"

#include "look/grid.h"
#include "support/literals.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QTextBrowser>
#include <QVBoxLayout>

namespace das {

namespace {

constexpr qreal kViewerWidthChars = 84;
constexpr qreal kViewerHeightLines = 26;

} // namespace

QTextBrowser *openTextViewer(QWidget *window, const QString &title)
{
    auto *dialog = new QDialog(window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(title);
    auto *layout = new QVBoxLayout(dialog);
    auto *view = new QTextBrowser;
    view->setObjectName(u"viewerText"_s);
    view->setAccessibleName(title);
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    layout->addWidget(view);
    layout->addWidget(buttons);
    const Grid grid(dialog);
    dialog->resize(grid.chars(kViewerWidthChars), grid.lines(kViewerHeightLines));
    dialog->open();
    return view;
}

} // namespace das
