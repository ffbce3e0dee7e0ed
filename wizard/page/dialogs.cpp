#include "page/dialogs.h"

#include "widgets/reader.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QLineEdit>
#include <QMessageBox>
#include <QPushButton>
#include <QSettings>
#include <QStandardPaths>
#include <QTextBrowser>

// Q_INIT_RESOURCE declares a function of the global namespace.
static void initialiseGuide()
{
    Q_INIT_RESOURCE(guide);
}

namespace das {

namespace {

const QString kLastFolder = u"folders/last"_s;

QString folderSetting(const QString &folderKey)
{
    return u"folders/"_s + folderKey;
}

/// Where such a file was chosen last, or any.
QString folderFor(const QString &folderKey)
{
    const QSettings settings;
    for (const QString &key : {folderSetting(folderKey), kLastFolder}) {
        const QString folder = settings.value(key).toString();
        if (!folder.isEmpty() && QDir(folder).exists())
            return folder;
    }
    const QString downloads = QStandardPaths::writableLocation(QStandardPaths::DownloadLocation);
    const bool isDownloaded = folderKey == "packs"_L1 || folderKey == "jars"_L1;
    return isDownloaded && QDir(downloads).exists() ? downloads : QDir::homePath();
}

void showFileDialog(QFileDialog *dialog, const QString &folderKey,
                    const Dialogs::PathAnswer &answer)
{
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setDirectory(folderFor(folderKey));
    QObject::connect(dialog, &QFileDialog::fileSelected, dialog,
                     [folderKey, answer](const QString &path) {
                         for (const QString &key : {folderSetting(folderKey), kLastFolder})
                             QSettings().setValue(key, QFileInfo(path).absolutePath());
                         answer(path);
                     });
    dialog->open();
}

QMessageBox *newMessageBox(QWidget *window, const QString &text, const QString &detail = {})
{
    auto *box = new QMessageBox(window);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setText(text);
    box->setInformativeText(detail);
    return box;
}

void showQuestion(QMessageBox *box, const QString &yes, QMessageBox::ButtonRole yesRole,
                  const QString &no, const std::function<void(bool)> &answer)
{
    QPushButton *accept = box->addButton(yes, yesRole);
    QPushButton *refuse = box->addButton(no, QMessageBox::RejectRole);
    box->setDefaultButton(yesRole == QMessageBox::DestructiveRole ? refuse : accept);
    box->setEscapeButton(refuse);
    QObject::connect(box, &QMessageBox::finished, box,
                     [box, accept, answer] { answer(box->clickedButton() == accept); });
    box->open();
}

} // namespace

Dialogs::Dialogs(QWidget *window) : m_window(window) {}

void Dialogs::openFile(const QString &title, const QString &filter, const QString &folderKey,
                       const PathAnswer &answer)
{
    auto *dialog = new QFileDialog(m_window, title, {}, filter);
    dialog->setFileMode(QFileDialog::ExistingFile);
    showFileDialog(dialog, folderKey, answer);
}

void Dialogs::saveFile(const QString &title, const QString &filter, const QString &folderKey,
                       const QString &proposal, const PathAnswer &answer)
{
    auto *dialog = new QFileDialog(m_window, title, {}, filter);
    dialog->setAcceptMode(QFileDialog::AcceptSave);
    dialog->setDefaultSuffix(QFileInfo(proposal).suffix());
    showFileDialog(dialog, folderKey, answer);
    dialog->selectFile(proposal);
    // Qt's own dialog selects nothing, so that a typed name would be appended.
    if (auto *name = dialog->findChild<QLineEdit *>(u"fileNameEdit"_s))
        name->setSelection(0, int(QFileInfo(proposal).completeBaseName().size()));
}

void Dialogs::chooseFolder(const QString &title, const QString &folderKey, const PathAnswer &answer)
{
    auto *dialog = new QFileDialog(m_window, title);
    dialog->setFileMode(QFileDialog::Directory);
    dialog->setOption(QFileDialog::ShowDirsOnly);
    showFileDialog(dialog, folderKey, answer);
}

void Dialogs::askToSave(const QString &planName, const std::function<void(SaveAnswer)> &answer)
{
    QMessageBox *box =
        newMessageBox(m_window, tr("Save changes to %1 before closing?").arg(planName));
    QPushButton *save = box->addButton(tr("&Save"), QMessageBox::AcceptRole);
    QPushButton *discard =
        box->addButton(tr("&Close without saving"), QMessageBox::DestructiveRole);
    QPushButton *goOn = box->addButton(tr("&Keep editing"), QMessageBox::RejectRole);
    box->setDefaultButton(save);
    box->setEscapeButton(goOn);
    connect(box, &QMessageBox::finished, box, [box, save, discard, answer] {
        if (box->clickedButton() == save)
            answer(SaveAnswer::Save);
        else if (box->clickedButton() == discard)
            answer(SaveAnswer::CloseWithoutSaving);
        else
            answer(SaveAnswer::GoOnEditing);
    });
    box->open();
}

void Dialogs::ask(const QString &text, const QString &detail, const QString &yes, const QString &no,
                  const std::function<void(bool)> &answer)
{
    showQuestion(newMessageBox(m_window, text, detail), yes, QMessageBox::AcceptRole, no, answer);
}

void Dialogs::confirm(const QString &text, const QString &detail, const QString &yes,
                      const QString &no, const std::function<void(bool)> &answer)
{
    showQuestion(newMessageBox(m_window, text, detail), yes, QMessageBox::DestructiveRole, no,
                 answer);
}

void Dialogs::showText(const QString &text, const QString &detail)
{
    QMessageBox *box = newMessageBox(m_window, text, detail);
    box->addButton(QMessageBox::Close);
    box->open();
}

void Dialogs::showHelp(const QString &title, const QString &text, const QList<FieldHelp> &fields)
{
    QString page = u"<p>%1</p>"_s.arg(text.toHtmlEscaped());
    for (const FieldHelp &field : fields)
        page += u"<p><b>%1</b><br>%2</p>"_s.arg(field.label.toHtmlEscaped(),
                                                field.text.toHtmlEscaped());
    initialiseGuide();
    page += u"<p><a href=\"qrc:/das/guide/README.md\">%1</a></p>"_s.arg(
        tr("User's guide").toHtmlEscaped());
    openReader(m_window, title)->setHtml(page);
}

void Dialogs::showError(const QString &text, const Error &error)
{
    showText(text, error.text());
}

} // namespace das
