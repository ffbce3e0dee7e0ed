#include "deploy/restorepreview.h"

#include "review/diffview.h"
#include "support/text.h"
#include "widgets/controls.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QListWidget>
#include <QSplitter>
#include <QVBoxLayout>

namespace das {

namespace {

void showRestoredFile(DiffView &diff, const QString &home, const RestoredFile &file)
{
    const Result<FileChange> change = restoredFileChange(home, file);
    if (!change)
        diff.showNote(change.error().text());
    else if (change->isBinary)
        diff.showNote(Text::tr("This is not a text file. It is replaced completely."));
    else
        diff.show(diffOf(home, *change, Passwords::Masked));
}

} // namespace

QDialog *newRestorePreview(const QList<BackupHome> &homes, QWidget *parent)
{
    auto *dialog = new QDialog(parent);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    auto *diff = new DiffView;
    diff->setAccessibleName(Text::tr("Changes in the file"));
    const Grid grid(dialog);
    auto *files = new QListWidget;
    files->setObjectName(u"wayBackFiles"_s);
    files->setAccessibleName(Text::tr("Files"));
    QList<std::pair<QString, RestoredFile>> shown; // with their homes
    for (const BackupHome &home : homes) {
        for (const RestoredFile &file : home.files) {
            shown.append({home.home, file});
            auto *item = new QListWidgetItem(
                Text::tr("%1: %2").arg(home.node, QFileInfo(file.file.path).fileName()), files);
            item->setToolTip(file.file.path);
        }
    }
    followItemViewPalette(*files);
    QObject::connect(files, &QListWidget::currentRowChanged, diff, [diff, shown](int row) {
        const auto &[home, file] = shown[row];
        showRestoredFile(*diff, home, file);
    });
    auto *splitter = new QSplitter;
    splitter->addWidget(files);
    splitter->addWidget(diff);
    splitter->setStretchFactor(1, 1);
    splitter->setSizes({grid.x(40), grid.x(100)});
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close);
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    auto *layout = new QVBoxLayout(dialog);
    layout->addWidget(splitter, 1);
    layout->addWidget(buttons);
    dialog->resize(grid.x(140), grid.g(34));
    files->setCurrentRow(0);
    return dialog;
}

} // namespace das
