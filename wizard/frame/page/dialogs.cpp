#include "frame/page/dialogs.h"

#include "frame/look/appstyle.h"
#include "frame/look/colours.h"
#include "frame/look/grid.h"
#include "frame/session/windowlog.h"
#include "frame/widgets/edges.h"
#include "frame/widgets/helppanel.h"

#include <QDesktopServices>
#include <QDialogButtonBox>
#include <QDir>
#include <QEvent>
#include <QFileDialog>
#include <QFileInfo>
#include <QInputDialog>
#include <QLabel>
#include <QLineEdit>
#include <QMessageBox>
#include <QPainter>
#include <QPushButton>
#include <QSettings>
#include <QStandardPaths>
#include <QWindow>

// Registers the files of the user's guide with Qt's resource system. This function is at global
// scope, because the macro Q_INIT_RESOURCE cannot be used inside a namespace.
static void initGuideResource()
{
    Q_INIT_RESOURCE(guide);
}

namespace das {

namespace {

constexpr qreal kDialogWidthLines = 27;
const QString kLastFolderSettingsKey = u"folders/last"_s;

QString folderSettingsKey(const QString &fileCategory)
{
    return u"folders/"_s + fileCategory;
}

/// Returns the folder in which a file dialog starts: the folder last used for `fileCategory`, else
/// the folder last used for any file, else the user's Downloads or home folder.
QString initialFolderFor(const QString &fileCategory)
{
    const QSettings settings;
    for (const QString &key : {folderSettingsKey(fileCategory), kLastFolderSettingsKey}) {
        const QString folder = settings.value(key).toString();
        if (!folder.isEmpty() && QDir(folder).exists())
            return folder;
    }
    const QString downloadsFolder =
        QStandardPaths::writableLocation(QStandardPaths::DownloadLocation);
    const bool startsInDownloadsFolder = fileCategory == "packs"_L1 || fileCategory == "jars"_L1;
    return startsInDownloadsFolder && QDir(downloadsFolder).exists() ? downloadsFolder
                                                                     : QDir::homePath();
}

void showFileDialog(QFileDialog *dialog, const QString &fileCategory,
                    const std::function<void(const QStringList &)> &callback)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setDirectory(initialFolderFor(fileCategory));
    const auto onSelected = [fileCategory, callback](const QStringList &paths) {
        if (paths.isEmpty())
            return;
        for (const QString &key : {folderSettingsKey(fileCategory), kLastFolderSettingsKey})
            QSettings().setValue(key, QFileInfo(paths.first()).absolutePath());
        callback(paths);
    };
    QObject::connect(dialog, &QFileDialog::filesSelected, dialog, onSelected);
    dialog->open();
}

void showFileDialog(QFileDialog *dialog, const QString &fileCategory,
                    const Dialogs::PathCallback &callback)
{
    showFileDialog(dialog, fileCategory,
                   [callback](const QStringList &paths) { callback(paths.first()); });
}

/// Lets the user drag a dialog that has no title bar by its background.
class DialogDragger : public QObject {
public:
    explicit DialogDragger(QDialog &dialog) : QObject(&dialog) { dialog.installEventFilter(this); }

    bool eventFilter(QObject *watched, QEvent *event) override
    {
        return event->type() == QEvent::MouseButtonPress &&
               static_cast<QDialog *>(watched)->windowHandle()->startSystemMove();
    }
};

/// Replaces the title bar of `dialog` with an outline. The bar would only repeat the `question`,
/// and some window managers give it a button to minimize, whatever the dialog asks for.
void presentAsQuestion(QDialog &dialog, const QString &question)
{
    dialog.setAttribute(Qt::WA_DeleteOnClose);
    dialog.setWindowFlag(Qt::FramelessWindowHint);
    dialog.setWindowTitle(question); // Screen readers and task switchers still use the title.
    dialog.setContentsMargins(QMargins() + Grid(&dialog).lines(1.0 / 2));
    new DialogDragger(dialog);
    addOverlay(dialog, [&dialog](QPainter &painter) {
        painter.setPen(outlineColour(dialog.palette()));
        painter.drawRect(QRectF(dialog.rect()).adjusted(0.5, 0.5, -0.5, -0.5));
    });
}

QMessageBox *newMessageBox(QWidget *window, const QString &text, const QString &detail = {})
{
    auto *box = new QMessageBox(window);
    presentAsQuestion(*box, text);
    box->setText(text);
    // QMessageBox has no function for the font of its text, and takes its width from that label.
    for (QLabel *label : box->findChildren<QLabel *>()) {
        if (label->text() != text)
            continue;
        label->setFont(scaledFont(label->font(), 1.2, QFont::Bold));
        label->setMinimumWidth(Grid(box).lines(kDialogWidthLines));
    }
    box->setInformativeText(detail);
    return box;
}

void openAcceptRejectMessageBox(QMessageBox *box, const QString &acceptText,
                                ButtonEmphasis emphasis, const QString &rejectText,
                                const std::function<void(bool)> &reportIsAccepted)
{
    QPushButton *acceptButton = box->addButton(acceptText, QMessageBox::AcceptRole);
    QPushButton *rejectButton = box->addButton(rejectText, QMessageBox::RejectRole);
    box->setDefaultButton(emphasis == ButtonEmphasis::Destructive ? rejectButton : acceptButton);
    setEmphasis(*acceptButton, emphasis);
    box->setEscapeButton(rejectButton);
    QObject::connect(box, &QMessageBox::finished, box, [box, acceptButton, reportIsAccepted] {
        reportIsAccepted(box->clickedButton() == acceptButton);
    });
    box->open();
}

/// Opens `box` with a button for each value of the enumeration `Answer`, in its order: the main
/// answer, the alternative, and the one that cancels.
template <typename Answer>
void openThreeWayMessageBox(QMessageBox *box, const QStringList &texts,
                            const std::function<void(Answer)> &callback)
{
    const QList<QPushButton *> buttons{box->addButton(texts[0], QMessageBox::AcceptRole),
                                       box->addButton(texts[1], QMessageBox::DestructiveRole),
                                       box->addButton(texts[2], QMessageBox::RejectRole)};
    setEmphasis(*buttons.first(), ButtonEmphasis::Main);
    box->setDefaultButton(buttons.first());
    box->setEscapeButton(buttons.last());
    QObject::connect(box, &QMessageBox::finished, box, [box, buttons, callback] {
        const qsizetype index = buttons.indexOf(box->clickedButton());
        callback(Answer(index < 0 ? buttons.size() - 1 : index));
    });
    box->open();
}

} // namespace

Dialogs::Dialogs(QWidget *window) : m_window(window) {}

void Dialogs::openFile(const QString &title, const QString &filter, const QString &fileCategory,
                       const PathCallback &callback)
{
    auto *dialog = new QFileDialog(m_window, title, {}, filter);
    dialog->setFileMode(QFileDialog::ExistingFile);
    showFileDialog(dialog, fileCategory, callback);
}

void Dialogs::openFiles(const QString &title, const QString &filter, const QString &fileCategory,
                        const std::function<void(const QStringList &)> &callback)
{
    auto *dialog = new QFileDialog(m_window, title, {}, filter);
    dialog->setFileMode(QFileDialog::ExistingFiles);
    showFileDialog(dialog, fileCategory, callback);
}

void Dialogs::saveFile(const QString &title, const QString &filter, const QString &fileCategory,
                       const QString &suggestedName, const PathCallback &callback)
{
    auto *dialog = new QFileDialog(m_window, title, {}, filter);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QFileInfo(suggestedName).suffix());
    showFileDialog(dialog, fileCategory, callback);
    dialog->selectFile(suggestedName);
    // Select the file name without its extension, so that typing replaces it. Qt's non-native
    // dialog selects nothing by default.
    if (auto *fileNameEdit = dialog->findChild<QLineEdit *>(u"fileNameEdit"_s))
        fileNameEdit->setSelection(0, int(QFileInfo(suggestedName).completeBaseName().size()));
}

void Dialogs::chooseFolder(const QString &title, const QString &fileCategory,
                           const PathCallback &callback)
{
    auto *dialog = new QFileDialog(m_window, title);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    showFileDialog(dialog, fileCategory, callback);
}

void Dialogs::askToSave(const QString &planName, const std::function<void(SaveAnswer)> &callback)
{
    openThreeWayMessageBox(
        newMessageBox(m_window, tr("Save changes to %1 before closing?").arg(planName)),
        {tr("&Save"), tr("&Close without saving"), tr("&Keep editing")}, callback);
}

void Dialogs::askToMove(const QString &planName, const std::function<void(MoveAnswer)> &callback)
{
    openThreeWayMessageBox(
        newMessageBox(
            m_window, tr("Move %1 to another file?").arg(planName),
            tr("It stays the same cluster, and takes its passwords along. The old file is "
               "removed, and its keystore and bundles stay where they are. A second "
               "cluster needs its own databases and secrets.")),
        {tr("&Move..."), tr("&New cluster like this one"), tr("Cancel")}, callback);
}

void Dialogs::ask(const QString &text, const QString &detail, const QString &acceptText,
                  const QString &rejectText, const std::function<void(bool)> &callback)
{
    openAcceptRejectMessageBox(newMessageBox(m_window, text, detail), acceptText,
                               ButtonEmphasis::Main, rejectText, callback);
}

void Dialogs::confirm(const QString &text, const QString &detail, const QString &acceptText,
                      const QString &rejectText, const std::function<void(bool)> &callback)
{
    openAcceptRejectMessageBox(newMessageBox(m_window, text, detail), acceptText,
                               ButtonEmphasis::Destructive, rejectText, callback);
}

void Dialogs::askForPassword(const QString &label, const QString &acceptText,
                             const std::function<void(QString)> &callback)
{
    auto *dialog = new QInputDialog(m_window);
    presentAsQuestion(*dialog, label);
    dialog->setLabelText(label);
    dialog->setTextEchoMode(QLineEdit::Password);
    dialog->setOkButtonText(acceptText);
    dialog->resize(Grid(dialog).lines(kDialogWidthLines), dialog->sizeHint().height());
    if (const auto *buttons = dialog->findChild<QDialogButtonBox *>())
        setEmphasis(*buttons->button(QDialogButtonBox::Ok), ButtonEmphasis::Main);
    connect(dialog, &QDialog::finished, dialog, [dialog, callback](int result) {
        callback(result == QDialog::Accepted ? dialog->textValue() : QString());
    });
    dialog->open();
}

void Dialogs::showText(const QString &text, const QString &detail)
{
    QMessageBox *box = newMessageBox(m_window, text, detail);
    box->addButton(QMessageBox::Close);
    box->open();
}

void Dialogs::showHelp(const QString &title, const QString &text, const QList<FieldHelp> &fields)
{
    QString html;
    for (const QString &paragraph : text.split(u"\n\n"_s))
        html += u"<p>%1</p>"_s.arg(paragraph.toHtmlEscaped());
    for (const FieldHelp &field : fields)
        html += u"<p><b>%1</b><br>%2</p>"_s.arg(field.label.toHtmlEscaped(),
                                                field.text.toHtmlEscaped());
    const QString logs = windowLogFolder();
    html += u"<p>%1<br><a href=\"%2\">%3</a></p>"_s.arg(
        tr("If something has failed, send the newest log in this folder:").toHtmlEscaped(),
        QUrl::fromLocalFile(logs).toString(QUrl::FullyEncoded).toHtmlEscaped(),
        logs.toHtmlEscaped());
    initGuideResource();
    html += u"<p><a href=\"qrc:/das/guide/README.md\">%1</a></p>"_s.arg(
        tr("User's guide").toHtmlEscaped());
    HelpPanel::open(*m_window, title).setHtml(html);
}

void Dialogs::openInBrowser(const QString &path)
{
    if (!QFileInfo::exists(path))
        showError(tr("Cannot open the page"), {tr("The file no longer exists"), path});
    else if (!QDesktopServices::openUrl(QUrl::fromLocalFile(path)))
        showError(tr("Cannot open the page"), {tr("Open this file in a browser yourself"), path});
}

void Dialogs::showGuide()
{
    initGuideResource();
    HelpPanel::open(*m_window, tr("User's guide")).setSource(QUrl(u"qrc:/das/guide/README.md"_s));
}

void Dialogs::showError(const QString &text, const Error &error)
{
    qCInfo(lcWindow).noquote() << text + u':' << error.text();
    showText(text, error.text());
}

} // namespace das
