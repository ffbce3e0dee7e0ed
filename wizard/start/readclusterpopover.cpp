#include "start/readclusterpopover.h"

#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/pathlist.h"
#include "widgets/screenreader.h"
#include "widgets/secondarylabel.h"
#include "widgets/stateicon.h"
#include "work/keptsnapshots.h"

#include <QDir>
#include <QDragEnterEvent>
#include <QFileInfo>
#include <QLineEdit>
#include <QMimeData>
#include <QPushButton>
#include <QtConcurrentRun>

namespace das {

namespace {

constexpr qreal kReadWidth = 84; // x
constexpr int kMaxHomeRows = 7;  ///< as many as the guide's cluster has; more scroll

Result<ImportedCluster> readCluster(const QStringList &homes)
{
    const auto opened = openHomes(homes);
    return opened ? importHomes(*opened) : tl::unexpected(opened.error().error);
}

} // namespace

ReadClusterPopover::ReadClusterPopover(QWidget *host)
    : Popover(host),
      m_homes(new PathList(u"home"_s, kMaxHomeRows,
                           {.accessibleName = tr("Installation folders"),
                            .addButtonText = tr("&Add folder..."),
                            .iconName = u"folder"_s}))
{
    setObjectName(u"readClusterPopover"_s);
    setAcceptDrops(true);
    QVBoxLayout *layout = createTitledLayout(tr("Import existing cluster"));
    layout->addWidget(new SecondaryLabel(
        tr("DAS Setup changes nothing on the nodes and does not import passwords.")));
    layout->addLayout(buildAddress());
    m_homesText = new SecondaryLabel(tr("Or add the installation folder of each node. You can also "
                                        "drop folders or snapshots here."));
    layout->addWidget(m_homesText);
    layout->addWidget(m_homes);
    layout->addLayout(buildFooter(), 1);
    connect(m_homes, &PathList::addPathRequested, this, &ReadClusterPopover::addFolderRequested);
    connect(m_homes, &PathList::pathsRemoved, this, &ReadClusterPopover::stop);
    connect(&m_watcher, &QFutureWatcherBase::finished, this, &ReadClusterPopover::endReading);
    connect(this, &Popover::closed, this, &ReadClusterPopover::stop);
    stop();
}

ReadClusterPopover::~ReadClusterPopover()
{
    m_watcher.cancel();
}

void ReadClusterPopover::openWith(const QStringList &homes, QWidget *anchor)
{
    addHomes(homes);
    if (isHidden())
        openAt(anchor, Grid(this).chars(kReadWidth));
    if (!homes.isEmpty())
        m_homes->setFocus();
}

void ReadClusterPopover::addHomes(const QStringList &homes)
{
    if (homes.isEmpty())
        return;
    QStringList paths = m_homes->paths();
    for (const QString &home : homes)
        paths += installationFoldersIn(QDir::cleanPath(QFileInfo(home).absoluteFilePath()));
    paths.removeDuplicates();
    m_homes->setPaths(paths);
    stop();
}

void ReadClusterPopover::dragEnterEvent(QDragEnterEvent *event)
{
    if (!draggedFolders(*event->mimeData()).isEmpty())
        event->acceptProposedAction();
}

void ReadClusterPopover::dropEvent(QDropEvent *event)
{
    event->acceptProposedAction();
    addHomes(draggedFolders(*event->mimeData()));
}

QLayout *ReadClusterPopover::buildAddress()
{
    m_address = new QLineEdit;
    m_address->setObjectName(u"readAddressEdit"_s);
    m_address->setPlaceholderText(u"admin@192.0.2.11"_s);
    m_address->setLayoutDirection(Qt::LeftToRight);
    setHelp(*m_address, tr("The SSH user and the address of one node. DAS Setup finds the others. "
                           "If its server is stopped, add the folder: admin@192.0.2.11:/opt/das"));
    connect(m_address, &QLineEdit::textChanged, this, &ReadClusterPopover::stop);
    m_password = new QLineEdit;
    m_password->setObjectName(u"readSudoEdit"_s);
    m_password->setEchoMode(QLineEdit::Password);
    describePasswordField();
    connect(m_password, &QLineEdit::textChanged, this, &ReadClusterPopover::refresh);
    auto *label = new QLabel(tr("One &node, over SSH"));
    label->setBuddy(m_address);
    auto *row = newLayout<QHBoxLayout>();
    row->addWidget(label);
    row->addWidget(m_address, 1);
    row->addWidget(m_password, 1);
    return row;
}

void ReadClusterPopover::describePasswordField()
{
    const bool isForSsh = m_remote.question() == RemoteImport::Question::SshPassword;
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
    m_state = new SecondaryLabel;
    m_state->setObjectName(u"readStateLabel"_s);
    m_state->setAlignment(Qt::AlignTop);
    m_state->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_state->setMinimumHeight(grid.lines(2)); // an error has two lines: nothing jumps
    state->addWidget(m_state, 1);
    QPushButton *cancel = newButton(tr("Cancel"), u"readCancelButton"_s);
    connect(cancel, &QPushButton::clicked, this, &ReadClusterPopover::closeAndReturnFocus);
    m_read = newButton({}, u"readHomesButton"_s);
    connect(m_read, &QPushButton::clicked, this, &ReadClusterPopover::accept);
    m_skip = newButton(tr("&Skip"), u"readSkipButton"_s);
    connect(m_skip, &QPushButton::clicked, this, [this] {
        m_remote.decline();
        continueWith(m_remote);
    });
    auto *buttons = newLayout<QHBoxLayout>();
    buttons->addStretch();
    for (QPushButton *button : {cancel, m_skip, m_read})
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
    if (!m_read->isEnabled())
        return;
    if (m_remote.asksForPassword())
        m_remote.setPassword(m_password->text());
    continueWith(m_remote.question() == RemoteImport::Question::None ? RemoteImport(addresses())
                                                                     : m_remote);
}

void ReadClusterPopover::continueWith(const RemoteImport &remote)
{
    m_watcher.setFuture(QtConcurrent::run([remote, isRemote = !addresses().isEmpty(),
                                           paths = m_homes->paths()](QPromise<Reading> &promise) {
        Reading reading{remote, {}};
        if (!isRemote)
            reading.cluster = readCluster(paths);
        else if (const Result<> ran = reading.remote.run([&] { return promise.isCanceled(); });
                 !ran)
            reading.cluster = tl::unexpected(ran.error());
        else if (reading.remote.question() == RemoteImport::Question::None)
            reading.cluster = reading.remote.import(newSnapshotFolder(), {}, paths);
        promise.addResult(reading);
    }));
    m_remote = RemoteImport();
    say(u"running"_s, tr("Importing. You can keep working."));
    refresh();
}

void ReadClusterPopover::endReading()
{
    if (m_watcher.future().resultCount() == 0)
        return; // what was stopped
    const Reading reading = m_watcher.result();
    stop();
    if (!reading.cluster) {
        m_remote = reading.remote;
        showQuestion();
    } else if (!*reading.cluster) {
        say(u"error"_s, reading.cluster->error().text());
    } else {
        closeAndReturnFocus();
        emit clusterRead(**reading.cluster);
    }
}

void ReadClusterPopover::showQuestion()
{
    const QStringList &hosts = m_remote.subjects();
    const auto count = static_cast<int>(hosts.size());
    const bool isOfPassword = m_remote.asksForPassword();
    const QString passwordRequest = m_remote.question() == RemoteImport::Question::SshPassword
                                        ? tr("Enter the SSH password for %1.")
                                        : tr("Enter the password for sudo on %1.");
    describePasswordField();
    refresh();
    say(u"hint"_s,
        isOfPassword ? passwordRequest.arg(hosts.first())
        : m_remote.question() == RemoteImport::Question::HostKeys
            ? tr("%n unknown host keys. Trust them?", nullptr, count) + u'\n' + hosts.join(u'\n')
            : tr("Sign in to %n more hosts of the cluster?", nullptr, count) + u'\n' +
                  hosts.join(u", "_s));
    (isOfPassword ? static_cast<QWidget *>(m_password) : m_read)->setFocus();
}

/// What is read of other folders or hosts is dropped.
void ReadClusterPopover::stop()
{
    m_watcher.cancel();
    m_watcher.setFuture({});
    m_remote = RemoteImport();
    m_password->clear();
    const bool isAddress = std::ranges::all_of(addresses(), isSshAddress);
    say({}, !isAddress || (addresses().isEmpty() && m_homes->paths().isEmpty())
                ? tr("Enter USER@HOST, or add one installation folder per node.")
                : tr("The plan takes the value that most nodes have. Differences are listed for "
                     "review."));
    refresh();
}

void ReadClusterPopover::refresh()
{
    using enum RemoteImport::Question;
    const RemoteImport::Question question = m_remote.question();
    const auto count = static_cast<int>(m_homes->paths().size());
    const bool isRemote = !addresses().isEmpty();
    m_read->setText(question == HostKeys     ? tr("Trust")
                    : question != None       ? tr("Sign in")
                    : isRemote || count == 0 ? tr("Import")
                                             : tr("Import %n nodes", nullptr, count));
    m_read->setEnabled((isRemote ? std::ranges::all_of(addresses(), isSshAddress) : count > 0) &&
                       !m_watcher.isRunning() &&
                       (!m_remote.asksForPassword() || !m_password->text().isEmpty()));
    m_homesText->setVisible(question == None); // a question takes their room
    m_homes->setVisible(question == None);
    m_skip->setVisible(question != None);
    m_password->setVisible(m_remote.asksForPassword());
}

void ReadClusterPopover::say(const QString &iconName, const QString &text)
{
    m_stateIcon->setVisible(!iconName.isEmpty());
    m_stateIcon->setIcon(iconName);
    m_state->setText(text);
    growToFitContent();
    if (!iconName.isEmpty())
        announce(*m_state, text);
}

QStringList draggedFolders(const QMimeData &data)
{
    QStringList folders;
    for (const QUrl &url : data.urls()) {
        if (url.isLocalFile() &&
            (QFileInfo(url.toLocalFile()).isDir() || isSnapshotFile(url.toLocalFile())))
            folders.append(url.toLocalFile());
    }
    return folders;
}

} // namespace das
