#include "operate/import/readclusterpopover.h"

#include "base/plan/planpaths.h"
#include "frame/look/appstyle.h"
#include "frame/session/background.h"
#include "frame/widgets/controls.h"
#include "frame/widgets/fieldhelp.h"
#include "frame/widgets/pathlist.h"
#include "frame/widgets/screenreader.h"
#include "frame/widgets/secondarylabel.h"
#include "frame/widgets/stateicon.h"

#include <QDir>
#include <QDragEnterEvent>
#include <QFileInfo>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>

namespace das {

namespace {

constexpr qreal kImportPopoverWidthChars = 84;
/// The list of installation folders scrolls if it has more rows than this. The limit is seven,
/// because the example cluster in WSO2's clustering guide has seven nodes.
constexpr int kMaxVisibleFolderRows = 7;

Result<ImportedCluster> importFromFolders(const QStringList &homes)
{
    const auto opened = openInstallations(homes);
    return opened ? importHomes(*opened) : std::unexpected(opened.error().error);
}

} // namespace

ReadClusterPopover::ReadClusterPopover(QWidget *host)
    : Popover(host),
      m_installationFolderList(new PathList(
          u"home"_s, kMaxVisibleFolderRows,
          {.accessibleName = tr("Installation folders"), .addButtonText = tr("&Add folder...")}))
{
    setObjectName(u"readClusterPopover"_s);
    setAcceptDrops(true);
    QVBoxLayout *layout = createTitledLayout(tr("Import existing cluster"));
    layout->addWidget(new SecondaryLabel(
        tr("DAS Setup changes nothing on the nodes and does not import passwords.")));
    layout->addLayout(createAddressRow());
    m_foldersHintLabel =
        new SecondaryLabel(tr("Or add the installation folder of each node, or an unpacked copy of "
                              "its configuration. You can also drop folders here."));
    layout->addWidget(m_foldersHintLabel);
    layout->addWidget(m_installationFolderList);
    layout->addLayout(buildFooter(), 1);
    connect(m_installationFolderList, &PathList::addPathRequested, this,
            &ReadClusterPopover::addFolderRequested);
    connect(m_installationFolderList, &PathList::pathsEdited, this,
            &ReadClusterPopover::resetImport);
    connect(&m_watcher, &QFutureWatcherBase::finished, this, &ReadClusterPopover::finishImport);
    connect(this, &Popover::closed, this, &ReadClusterPopover::resetImport);
    resetImport();
}

ReadClusterPopover::~ReadClusterPopover()
{
    m_watcher.cancel();
}

void ReadClusterPopover::openWithFolders(const QStringList &homes, QWidget *anchor)
{
    addInstallationFolders(homes);
    if (isHidden())
        openAt(anchor, Grid(this).chars(kImportPopoverWidthChars));
    if (!homes.isEmpty())
        m_importButton->setFocus();
}

void ReadClusterPopover::addInstallationFolders(const QStringList &homes)
{
    if (homes.isEmpty())
        return;
    QStringList paths = m_installationFolderList->paths();
    for (const QString &home : homes)
        paths += installationFoldersIn(QDir::cleanPath(QFileInfo(home).absoluteFilePath()));
    paths.removeDuplicates();
    m_installationFolderList->setPaths(paths);
    resetImport();
}

void ReadClusterPopover::dragEnterEvent(QDragEnterEvent *event)
{
    if (!draggedFolders(*event->mimeData()).isEmpty())
        event->acceptProposedAction();
}

void ReadClusterPopover::dropEvent(QDropEvent *event)
{
    event->acceptProposedAction();
    addInstallationFolders(draggedFolders(*event->mimeData()));
}

QLayout *ReadClusterPopover::createAddressRow()
{
    m_address = new QLineEdit;
    m_address->setObjectName(u"readAddressEdit"_s);
    m_address->setPlaceholderText(u"admin@192.0.2.11"_s);
    m_address->setLayoutDirection(Qt::LeftToRight);
    setHelp(*m_address, tr("The SSH user and the address of one node. DAS Setup finds the others. "
                           "If its server is stopped, add the folder: admin@192.0.2.11:/opt/das"));
    connect(m_address, &QLineEdit::textChanged, this, &ReadClusterPopover::resetImport);
    m_password = new QLineEdit;
    m_password->setObjectName(u"readSudoEdit"_s);
    m_password->setEchoMode(QLineEdit::Password);
    updatePasswordFieldTexts();
    connect(m_password, &QLineEdit::textChanged, this, &ReadClusterPopover::refresh);
    auto *label = new QLabel(tr("One &node, over SSH"));
    label->setBuddy(m_address);
    auto *row = newLayout<QHBoxLayout>();
    row->addWidget(label);
    row->addWidget(m_address, 1);
    row->addWidget(m_password, 1);
    return row;
}

void ReadClusterPopover::updatePasswordFieldTexts()
{
    const bool isForSsh = m_remoteImport.passwordKind() != PasswordKind::Sudo;
    m_password->setPlaceholderText(isForSsh ? tr("SSH password") : tr("Password for sudo"));
    m_password->setAccessibleName(m_password->placeholderText());
    setHelp(*m_password, isForSsh ? tr("The password of the SSH user. It is not saved.")
                                  : tr("The sudo password on the nodes. It is not saved."));
}

QLayout *ReadClusterPopover::buildFooter()
{
    const Grid grid(this);
    auto *state = newLayout<QHBoxLayout>();
    m_stateIcon = new StateIcon;
    state->addWidget(m_stateIcon, 0, Qt::AlignTop);
    m_statusLabel = new SecondaryLabel;
    m_statusLabel->setObjectName(u"readStateLabel"_s);
    m_statusLabel->setAlignment(Qt::AlignTop);
    m_statusLabel->setTextInteractionFlags(Qt::TextSelectableByMouse);
    // Reserve two lines for an error message, so that the layout does not jump.
    m_statusLabel->setMinimumHeight(grid.lines(2));
    state->addWidget(m_statusLabel, 1);
    QPushButton *cancel = newButton(tr("Cancel"), u"readCancelButton"_s);
    connect(cancel, &QPushButton::clicked, this, &ReadClusterPopover::closeAndReturnFocus);
    m_importButton = newButton({}, u"readHomesButton"_s);
    setEmphasis(*m_importButton, ButtonEmphasis::Main);
    connect(m_importButton, &QPushButton::clicked, this, &ReadClusterPopover::accept);
    m_skipHostButton = newButton(tr("&Skip"), u"readSkipButton"_s);
    connect(m_skipHostButton, &QPushButton::clicked, this, [this] {
        m_remoteImport.decline();
        runImport(m_remoteImport);
    });
    auto *buttons = newLayout<QHBoxLayout>();
    buttons->addStretch();
    for (QPushButton *button : {cancel, m_skipHostButton, m_importButton})
        buttons->addWidget(button);
    auto *footer = newLayout<QVBoxLayout>();
    footer->addLayout(state, 1);
    footer->addLayout(buttons);
    return footer;
}

QStringList ReadClusterPopover::addresses() const
{
    return m_address->text().simplified().split(u' ', Qt::SkipEmptyParts);
}

void ReadClusterPopover::accept()
{
    if (!m_importButton->isEnabled())
        return;
    if (m_remoteImport.asksForPassword())
        m_remoteImport.setPassword(m_password->text());
    runImport(m_remoteImport.question() == RemoteImport::Question::None ? RemoteImport(addresses())
                                                                        : m_remoteImport);
}

void ReadClusterPopover::runImport(const RemoteImport &remote)
{
    QStringList paths;
    for (const QString &path : m_installationFolderList->paths())
        paths.append(QDir(resolvePlanPath(path, {})).absolutePath());
    m_watcher.setFuture(runInBackground(
        [remote, isRemote = !addresses().isEmpty(), paths](QPromise<ImportAttempt> &promise) {
            ImportAttempt attempt{remote, {}};
            if (!isRemote)
                attempt.cluster = importFromFolders(paths);
            else if (const Result<> runResult =
                         attempt.remote.run([&] { return promise.isCanceled(); });
                     !runResult)
                attempt.cluster = std::unexpected(runResult.error());
            else if (attempt.remote.question() == RemoteImport::Question::None)
                attempt.cluster = attempt.remote.import({}, paths);
            promise.addResult(attempt);
        }));
    m_remoteImport = RemoteImport();
    showStatus(u"running"_s, tr("Importing..."));
    refresh();
}

void ReadClusterPopover::finishImport()
{
    if (m_watcher.future().resultCount() == 0)
        return; // A cancelled import has no result.
    const ImportAttempt attempt = m_watcher.result();
    resetImport();
    if (!attempt.cluster) {
        m_remoteImport = attempt.remote;
        askForPasswordOrHostKeyTrust();
    } else if (!*attempt.cluster) {
        showStatus(u"error"_s, attempt.cluster->error().text());
    } else {
        closeAndReturnFocus();
        emit clusterImported(**attempt.cluster);
    }
}

void ReadClusterPopover::askForPasswordOrHostKeyTrust()
{
    const QStringList &hosts = m_remoteImport.hostsAwaitingAnswer();
    const auto count = static_cast<int>(hosts.size());
    const bool needsPassword = m_remoteImport.asksForPassword();
    const QString passwordPromptText = m_remoteImport.passwordKind() != PasswordKind::Sudo
                                           ? tr("Enter the SSH password for %1.")
                                           : tr("Enter the password for sudo on %1.");
    updatePasswordFieldTexts();
    refresh();
    showStatus(u"hint"_s, needsPassword ? passwordPromptText.arg(hosts.first())
                          : m_remoteImport.question() == RemoteImport::Question::HostKeys
                              ? tr("%n unknown host keys. Trust them?", nullptr, count) + u'\n' +
                                    hosts.join(u'\n')
                              : tr("Sign in to %n more hosts of the cluster?", nullptr, count) +
                                    u'\n' + hosts.join(u", "_s));
    (needsPassword ? static_cast<QWidget *>(m_password) : m_importButton)->setFocus();
}

/// Cancels a running import and discards its state, because the folders or hosts may have changed.
void ReadClusterPopover::resetImport()
{
    m_watcher.cancel();
    m_watcher.setFuture({});
    m_remoteImport = RemoteImport();
    m_password->clear();
    const bool areAddressesValid = std::ranges::all_of(addresses(), isSshAddress);
    showStatus({},
               !areAddressesValid ||
                       (addresses().isEmpty() && m_installationFolderList->paths().isEmpty())
                   ? tr("Enter USER@HOST, or add one installation folder per node.")
                   : tr("The plan takes the value that most nodes have. Differences are listed for "
                        "review."));
    refresh();
}

void ReadClusterPopover::refresh()
{
    using enum RemoteImport::Question;
    const RemoteImport::Question question = m_remoteImport.question();
    const auto count = static_cast<int>(m_installationFolderList->paths().size());
    const bool isRemote = !addresses().isEmpty();
    m_importButton->setText(question == HostKeys     ? tr("Trust")
                            : question != None       ? tr("Sign in")
                            : isRemote || count == 0 ? tr("Import")
                                                     : tr("Import %n nodes", nullptr, count));
    m_importButton->setEnabled(
        (isRemote ? std::ranges::all_of(addresses(), isSshAddress) : count > 0) &&
        !m_watcher.isRunning() &&
        (!m_remoteImport.asksForPassword() || !m_password->text().isEmpty()));
    // Hide the folder list to make room while the import waits for an answer, such as a password.
    m_foldersHintLabel->setVisible(question == None);
    m_installationFolderList->setVisible(question == None);
    m_skipHostButton->setVisible(question != None);
    m_password->setVisible(m_remoteImport.asksForPassword());
}

void ReadClusterPopover::showStatus(const QString &iconName, const QString &text)
{
    m_stateIcon->setVisible(!iconName.isEmpty());
    m_stateIcon->setIcon(iconName);
    m_statusLabel->setText(text);
    growToFitContent();
    if (!iconName.isEmpty())
        announce(*m_statusLabel, text);
}

QStringList draggedFolders(const QMimeData &data)
{
    QStringList folders;
    for (const QUrl &url : data.urls()) {
        if (url.isLocalFile() && QFileInfo(url.toLocalFile()).isDir())
            folders.append(url.toLocalFile());
    }
    return folders;
}

} // namespace das
