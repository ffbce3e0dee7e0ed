#include "deploy/bundlestarget.h"

#include "bundle/bundle.h"
#include "change/changecalculator.h"
#include "connections/connectiontests.h"
#include "review/plannedchanges.h"
#include "session/sessioninput.h"
#include "support/fileio.h"
#include "widgets/controls.h"
#include "widgets/fieldhelp.h"
#include "widgets/plantable.h"
#include "widgets/wrappingcheckbox.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QDateTime>
#include <QDir>
#include <QDirIterator>
#include <QFileInfo>
#include <QLineEdit>
#include <QLocale>
#include <QPushButton>
#include <QSettings>

#include <algorithm>

namespace das {

namespace {

qint64 totalFileSize(const QString &path)
{
    if (!QFileInfo(path).isDir())
        return QFileInfo(path).size();
    qint64 totalSize = 0;
    QDirIterator files(path, QDir::Files, QDirIterator::Subdirectories);
    while (files.hasNext()) {
        files.next();
        totalSize += files.fileInfo().size();
    }
    return totalSize;
}

QString sizeText(qint64 size)
{
    return QLocale().formattedDataSize(size, size < 1'000'000 ? 0 : 1, QLocale::DataSizeSIFormat);
}

/// Returns the status text for a bundle file that is about to be created: "new", or "replaces the
/// one from TIME" if the file already exists.
QString newOrReplacedBundleText(const QFileInfo &info)
{
    if (!info.exists())
        return BundlesTarget::tr("new");
    const QDateTime time = info.lastModified();
    const bool isToday = time.date() == QDate::currentDate();
    return BundlesTarget::tr("replaces the one from %1")
        .arg(isToday ? time.time().toString(u"HH:mm"_s) : time.date().toString(Qt::ISODate));
}

/// The QSettings key that stores, for each plan file, the folder in which its node bundles were
/// last created.
const QString kBundleFoldersSettingsKey = u"write/writeFolderEdit"_s;

} // namespace

BundlesTarget::BundlesTarget(PlanPage &page, PlanSession &session)
    : DeployTarget(page, session,
                   {u"bundles"_s, tr("Node bund&les"),
                    tr("Creates one zip per node, for someone else to install.")}),
      m_model(new DeployModel(
          tr("Bundle"), {{.title = tr("Size"), .text = &DeployRow::sizeOrPath, .isNumber = true}},
          this)),
      m_fields(new QWidget),
      m_table(newReadOnlyTable(m_model, u"bundlesTable"_s, tr("Bundles"), {30, 30, 14},
                               DeployModel::StateColumn))
{
    addFields();
    m_table->setVisibleRowRange(1);
}

QWidget *BundlesTarget::resultView()
{
    return m_table;
}

/// The table is shown if it has to say that a bundle will be replaced.
bool BundlesTarget::showsViewBeforeDeployment() const
{
    return std::ranges::any_of(outputFileNames(), [this](const QString &name) {
        return QFileInfo::exists(folder() + u'/' + name);
    });
}

void BundlesTarget::refresh()
{
    prefillOutputFolder();
    showPlannedBundles();
    m_replaceAdminPasswordCheckBox->setChecked(
        session().newPasswordNames().contains(kAdminPasswordName));
    m_replaceAdminPasswordCheckBox->setEnabled(plan().security.hasCustomAdminPassword);
    // The option "Include the whole product" copies entries directly from WSO2's zip file into each
    // bundle. It is therefore disabled if the user has chosen an unpacked folder instead.
    const QFileInfo source(session().resolvePath(plan().source));
    const bool isZip = !plan().source.isEmpty() && source.isFile();
    m_includeProductCheckBox->setEnabled(isZip);
    m_includeProductCheckBox->setLabel(
        isZip ? tr("Include the whole product (%1 each)").arg(sizeText(source.size()))
              : tr("Include the whole product (requires the pack's zip)"));
}

QString BundlesTarget::reasonNotReady() const
{
    if (isProductPackMissing())
        return tr("Choose a product pack");
    if (changes().state() == PlannedChanges::State::NotPossible)
        return tr("The bundles cannot be created yet");
    if (folder().isEmpty())
        return tr("Choose a folder");
    return QDir::isAbsolutePath(folder()) ? QString() : tr("Enter the full path of the folder");
}

DeployMessage BundlesTarget::readyMessage() const
{
    if (isProductPackMissing())
        return {u"hint"_s, tr("Choose a product pack"),
                tr("Bundles are created from the original files."), tr("Show")};
    if (changes().state() == PlannedChanges::State::NotPossible)
        return {u"error"_s, tr("The bundles cannot be created yet"), changes().error().text(),
                tr("Show")};
    return {{},
            tr("%n bundles and the cluster folder will be created", nullptr, count()),
            tr("Bundles contain passwords. Share them only over a secure channel.")};
}

void BundlesTarget::handleFixButtonClick()
{
    emit page().stepRequested(isProductPackMissing() ? u"start"_s
                                                     : changes().stepIdForFixingError());
}

void BundlesTarget::handleSecondaryButtonClick()
{
    page().dialogs().openInBrowser(folder() + u"/cluster/"_s + kRunbookFileName);
}

QString BundlesTarget::nextButtonText() const
{
    return tr("&Create %n bundles", nullptr, count());
}

void BundlesTarget::confirm(const std::function<void(bool)> &answer)
{
    const bool hasFilesNotFromThisPlan =
        containsForeignFiles(folder(), deploymentInputFromSession(session()), outputFileNames());
    m_foreignFileOverwritePolicy =
        hasFilesNotFromThisPlan ? ForeignExportPolicy::Replace : ForeignExportPolicy::Refuse;
    if (!hasFilesNotFromThisPlan)
        return answer(true);
    page().dialogs().confirm(
        tr("Replace files that this plan did not create?"),
        tr("%1 already contains such files. To keep them in place, choose another folder.")
                .arg(folder()) +
            u' ' + tr("Replaced files are kept, with ~ at the end of their names."),
        tr("&Replace files"), tr("Cancel"), answer);
}

void BundlesTarget::start()
{
    QVariantMap folders = QSettings().value(kBundleFoldersSettingsKey).toMap();
    folders.removeIf([](auto entry) { return !QFile::exists(entry.key()); });
    // Remember the output folder for the next time, keyed by the path of the plan file. This is not
    // possible for a plan that has not been saved yet.
    if (!session().filePath().isEmpty()) {
        m_prefilledOutputFolder = m_folder->text();
        folders.insert(session().filePath(), m_prefilledOutputFolder);
    }
    QSettings().setValue(kBundleFoldersSettingsKey, folders);
    const bool includesProductFiles =
        m_includeProductCheckBox->isChecked() && m_includeProductCheckBox->isEnabled();
    DeploymentInput input = deploymentInputFromSession(session());
    input.replacesKey = m_replaceKeyCheckBox->isChecked();
    m_keepsKey = doBundlesKeepKey(input);
    m_readiness =
        ConnectionTests::of(session()).readiness(packsBehindBundles(plan(), session().packs()));
    startWriting([input, path = folder(), readiness = m_readiness,
                  foreignExportPolicy = m_foreignFileOverwritePolicy,
                  kind = includesProductFiles ? BundleKind::WholePack : BundleKind::ChangedFiles](
                     const ProgressCallback &progress) -> Result<QStringList> {
        return writeBundles(input, path, progress, kind, foreignExportPolicy, readiness)
            .map([](const ExportResult &written) { return written.paths; });
    });
}

QString BundlesTarget::showProgress(int completedCount)
{
    m_model->setRowInProgress(completedCount);
    return tr("Creating bundle %1 of %2: %3")
        .arg(completedCount + 1)
        .arg(count())
        .arg(plan().nodes.value(completedCount).id);
}

QString BundlesTarget::folder() const
{
    const QString path = m_folder->text().trimmed();
    return path.isEmpty() ? path : QDir::cleanPath(session().resolvePath(path));
}

void BundlesTarget::addFields()
{
    m_folder = new QLineEdit;
    m_folder->setObjectName(u"writeFolderEdit"_s);
    setHelp(*m_folder,
            tr("The files are created here, on this computer. They are not copied to the nodes."));
    QPushButton *chooseButton = newButton(tr("Choose..."), u"chooseFolderButton"_s);
    connect(chooseButton, &QPushButton::clicked, this, [this] {
        page().dialogs().chooseFolder(tr("Folder for the bundles"), methodDescription().id,
                                      [this](const QString &path) { m_folder->setText(path); });
    });
    connect(m_folder, &QLineEdit::textChanged, this, &DeployTarget::deploymentResultOutdated);
    m_includeProductCheckBox = new WrappingCheckBox(
        {}, u"wholePacksCheck"_s,
        tr("Each bundle contains the complete server, for hosts without a product pack."));
    connect(m_includeProductCheckBox, &QCheckBox::toggled, this,
            &DeployTarget::deploymentResultOutdated);
    auto *folderRow = newLayout<QHBoxLayout>();
    folderRow->addWidget(withLabelAbove(tr("&Folder"), m_folder), 1);
    folderRow->addWidget(chooseButton, 0, Qt::AlignBottom);
    auto *column = newLayout<QVBoxLayout>(m_fields, 1.0 / 3);
    column->addLayout(folderRow);
    column->addWidget(m_includeProductCheckBox);
    addReplacementCheckBoxes();
}

void BundlesTarget::addReplacementCheckBoxes()
{
    m_replaceAdminPasswordCheckBox = new WrappingCheckBox(
        tr("Replace the administrator password of deployed nodes"), u"replaceAdminPasswordCheck"_s,
        tr("Without this, a node that was deployed before keeps its administrator password."));
    connect(m_replaceAdminPasswordCheckBox, &QCheckBox::clicked, this, [this](bool isChecked) {
        session().setPasswordIsNew(kAdminPasswordName, isChecked);
        emit deploymentResultOutdated();
    });
    m_replaceKeyCheckBox =
        new WrappingCheckBox(tr("Replace the key and the certificate of deployed nodes"),
                             u"replaceKeyCheck"_s, riskTexts(Risk::KeyChange).explanation);
    connect(m_replaceKeyCheckBox, &QCheckBox::clicked, this,
            &DeployTarget::deploymentResultOutdated);
    connect(&session(), &PlanSession::planReplaced, this,
            [this] { m_replaceKeyCheckBox->setChecked(false); });
    m_fields->layout()->addWidget(m_replaceAdminPasswordCheckBox);
    m_fields->layout()->addWidget(m_replaceKeyCheckBox);
}

/// Prefills the output folder with the one that was last used for this plan's bundles, or else with
/// a folder that is named after the plan.
void BundlesTarget::prefillOutputFolder()
{
    if (m_folder->text() != m_prefilledOutputFolder)
        return;
    const QString defaultBundleFolder = session().defaultPlanFolder() + u"/bundles"_s;
    const QVariantMap folders = QSettings().value(kBundleFoldersSettingsKey).toMap();
    m_prefilledOutputFolder = folders.value(session().filePath(), defaultBundleFolder).toString();
    const QSignalBlocker blocker(m_folder);
    if (m_folder->text() != m_prefilledOutputFolder) // Setting a text discards the selection.
        m_folder->setText(m_prefilledOutputFolder);
}

/// Returns the names to create in the output folder: "NODE.zip" for each node, and "cluster/".
QStringList BundlesTarget::outputFileNames() const
{
    QStringList names;
    for (const NodePlan &node : plan().nodes)
        names.append(node.id + u".zip"_s);
    return names.isEmpty() ? names : names << u"cluster/"_s;
}

void BundlesTarget::showPlannedBundles()
{
    QList<DeployRow> rows;
    for (const QString &name : outputFileNames())
        rows.append(
            {.name = name, .text = newOrReplacedBundleText(QFileInfo(folder() + u'/' + name))});
    m_model->setRows(rows);
}

bool BundlesTarget::isProductPackMissing() const
{
    return !QFileInfo::exists(session().resolvePath(plan().source)) && needsProductPack(plan());
}

void BundlesTarget::finishWriting(const Result<QStringList> &paths)
{
    if (paths) {
        DeployMessage message = showCreatedBundles();
        if (std::ranges::any_of(
                *paths, [](const QString &path) { return path.endsWith(kBackupCopySuffix); }))
            message.detail +=
                u' ' + tr("Replaced files are kept, with ~ at the end of their names.");
        if (m_keepsKey)
            message.detail +=
                u' ' + tr("A node that was deployed before keeps its key and its old certificate.");
        return emit finished(DeployPhase::Written, message);
    }
    showPlannedBundles();
    if (isStopRequested())
        return emit finished(DeployPhase::Stopped, {u"hint"_s, tr("Stopped. Nothing was created"),
                                                    tr("The folder has not changed.")});
    m_model->setStateOfAllRows(DeployState::Failed);
    emit finished(DeployPhase::Failed,
                  {u"error"_s, tr("The bundles were not created"), paths.error().text()});
}

DeployMessage BundlesTarget::showCreatedBundles()
{
    QList<DeployRow> createdBundleRows = m_model->rows();
    qint64 totalSize = 0;
    for (DeployRow &row : createdBundleRows) {
        const qint64 size = totalFileSize(folder() + u'/' + row.name);
        row.state = DeployState::Done;
        row.text.clear();
        row.sizeOrPath = sizeText(size);
        totalSize += size;
    }
    m_model->setRows(createdBundleRows);
    DeployMessage message{
        u"ok"_s,
        tr("%n bundles created", nullptr, count()),
        tr("The bundles (%1) contain passwords. Share them only over a secure channel.")
                .arg(sizeText(totalSize)) +
            u'\n' +
            tr("Next, give each zip to the administrator of its node. The runbook lists the steps "
               "in order."),
        {},
        tr("Open &runbook")};
    addFailingRows(message, m_readiness);
    return message;
}

} // namespace das
